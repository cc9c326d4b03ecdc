/// @file outdated_status.hpp
/// What a ClusterVersion goes on saying when it is over: the failure of an earlier wish, or a trial and with it the promise of a safe way back.
#pragma once

#include "harness/history/record.hpp"

namespace skidpad::check {

/// Each once, as evidence.
std::vector<std::string> outdated_statements(const history::RunRecord& record);

}  // namespace skidpad::check
