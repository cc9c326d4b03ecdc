/// @file suite.hpp
/// The user's Helm charts: their installation, upgrade, rollback and removal.
#pragma once

#include "harness/suites/suite.hpp"

namespace skidpad::suites::charts {

const Suite& suite();

}  // namespace skidpad::suites::charts
