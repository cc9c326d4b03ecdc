/// @file end_facts.hpp
/// How a run ended, as far as an administrator would notice. The facts exclude times and randomly generated names.
#pragma once

#include "harness/check/findings.hpp"
#include "harness/check/judged_run.hpp"

namespace skidpad::check {

/// Values by human-readable name: "worker machines" is "5".
using EndFacts = std::map<std::string, std::string>;

/// The facts of all suites. Defined in harness/suites/registry.cpp.
EndFacts end_facts(const JudgedRun& run);

/// The facts in the form that a scenario can expect: "worker machines: 5". Excludes the inventory, which has a guarantee of its own.
std::vector<std::string> facts_of_end(const history::RunRecord& record);

/// Compares the ends of two runs of one seed, one with a controller's crash and one without. Unknown if either run did not finish.
Guarantee check_same_end(const history::RunRecord& with_crash, const history::RunRecord& without);

/// A fact that only a scenario can expect, because it may legitimately differ from run to run.
inline constexpr char unlabelled_workers[] = "unlabelled workers";

}  // namespace skidpad::check
