/// @file causes.hpp
/// What was stuck in a run that did not pass, and why, from what the run recorded.
#pragma once

#include "harness/check/judged_run.hpp"

namespace skidpad::check {

/// At most eight lines, the most basic first: etcd and the API, then what the runner found when it gave up, then the objects that are not
/// Ready, each with its last warning.
std::vector<std::string> causes_of(const JudgedRun& run);

}  // namespace skidpad::check
