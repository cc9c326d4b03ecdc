/// @file own_etcd_care.hpp
/// What the version operator owes the cluster's own etcd. A part of the guarantee upgrades_careful.
#pragma once

#include <string>
#include <vector>

#include "harness/history/record.hpp"

namespace skidpad::check {

/// One line for each mistake before `until`.
std::vector<std::string> mistakes_with_own_etcd(const history::RunRecord& record, runtime::Duration until);

}  // namespace skidpad::check
