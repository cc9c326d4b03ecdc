/// @file spreader_prompt.hpp
/// Whether the pod spreader moved a pod whenever one was due. It may rest after a move that did not help, until the workload has been even again.
/// Limits: takes a Deployment from its pods' names, and expects that its disruption budget allows a move. Judges each only while it has as many pods as it ever had.
#pragma once

#include "harness/history/record.hpp"

namespace skidpad::check {

/// Times in which it stayed idle, for people. None where no pod spreader ran.
std::vector<std::string> find_idle_spreader(const history::RunRecord& record);

}  // namespace skidpad::check
