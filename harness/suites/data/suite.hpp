/// @file suite.hpp
/// The user's data store: whether it kept what it acknowledged, and when it accepted writes. The clients are in harness/scenario/data.
#pragma once

#include "harness/suites/suite.hpp"

namespace skidpad::suites::data {

const Suite& suite();

}  // namespace skidpad::suites::data
