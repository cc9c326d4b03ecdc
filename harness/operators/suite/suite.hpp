/// @file suite.hpp
/// Trials: a controller is disturbed at one call, and the run is compared with undisturbed ones.
#pragma once

#include "harness/suites/suite.hpp"

namespace skidpad::suites::trials {

const Suite& suite();

}  // namespace skidpad::suites::trials
