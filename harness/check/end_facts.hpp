/// @file end_facts.hpp
/// How a run ended, as far as an administrator would notice. Not among the facts: when things happened, and names that are drawn.
#pragma once

#include "harness/check/findings.hpp"
#include "harness/check/judged_run.hpp"

namespace skidpad::check {

/// Values by name for people: "worker machines" is "5".
using EndFacts = std::map<std::string, std::string>;

/// Those of all suites. Defined in harness/suites/registry.cpp.
EndFacts end_facts(const JudgedRun& run);

/// For a scenario to expect: "worker machines: 5". Without the inventory, which has a guarantee of its own.
std::vector<std::string> facts_of_end(const history::RunRecord& record);

/// What differs between the ends of two runs of one seed, one with a controller's crash and one without. Unknown if one did not come to its
/// end.
Guarantee check_same_end(const history::RunRecord& with_crash, const history::RunRecord& without);

/// The name of a fact that only a scenario can expect: it may differ from run to run without anybody's mistake.
inline constexpr char unlabelled_workers[] = "unlabelled workers";

}  // namespace skidpad::check
