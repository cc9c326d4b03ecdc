/// @file own_etcd_exchanges.hpp
/// When the version operator may exchange a member of the cluster's own etcd, and when it must. A part of the guarantee upgrades_careful.
/// Reads `exchanges` of the event machine_requests: machine, program, image, and in seconds of the run asked and, if it took effect, done.
/// Limit: which member is down is known from the faults, so only moments are judged at which they explain all that is missing.
#pragma once

#include <string>
#include <vector>

#include "harness/history/record.hpp"

namespace skidpad::check {

/// One line for each mistake before `until`: a sound member was exchanged while another was down; a release was taken back for a member that did not have it; or
/// the broken member was not taken back when that could be done.
std::vector<std::string> mistakes_in_etcd_exchanges(const history::RunRecord& record, runtime::Duration until);

}  // namespace skidpad::check
