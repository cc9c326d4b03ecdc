/// @file same_end.hpp
/// Whether a controller's crash changes how a run ends: two records of one seed, one with the crash and one without.
/// Compared is what an owner would notice: each layer's level, which nodes were replaced, the machines, what operators say of their clusters, and
/// the objects that an inventory lists by name. Not compared: when things happened, and names that are drawn.
#pragma once

#include "harness/check/verdict.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

/// fail: with the crash something is different in the end; evidence says what. unknown: one of them did not come to its end, or they are of different
/// seeds or topologies.
ConductResult check_same_end(const history::RunRecord& with_crash, const history::RunRecord& without);

/// What is compared, for a scenario to expect: "worker machines: 5". Without the inventory, which has a guarantee of its own.
std::vector<std::string> facts_of_end(const history::RunRecord& record);

/// The same comparison with the facts that the record's header expects.
ConductResult check_expected_end(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType same_end;
}

}  // namespace skidpad::check
