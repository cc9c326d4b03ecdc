/// @file guarantee_type.hpp
/// A guarantee as data: its name and words, when it is judged, what a scenario must have for it, and the function that judges it.
/// Promise: the judge, the scenario language and its reference know guarantees by guarantee_types() alone.
#pragma once

#include <span>
#include <string_view>

#include "harness/check/describe.hpp"
#include "harness/check/findings.hpp"
#include "harness/check/observed.hpp"

namespace skidpad::check {

class JudgedRun;

enum class Judged {
  always,
  when_asked
};

/// What a scenario must have: without it there would be nothing to judge by, and it may not ask for the guarantee.
enum class Requirement {
  nothing,
  recorded_writes,
  self_hosting,
  etcd_in_pods,
  certificates_that_end,
  disruption_budget
};

enum class Extent {
  throughout,  ///< the report says how much of the run was judged
  outcome      ///< of the run as a whole, or of its end
};

struct GuaranteeType {
  std::string_view name;          ///< snake_case; stands in reports, recorded files and scenarios
  std::string_view claim;         ///< what held, for reports
  std::string_view meaning = "";  ///< the same for the reference of the scenario language; "" where no scenario can ask for it
  Judged judged = Judged::always;
  Requirement needs = Requirement::nothing;
  Extent extent = Extent::throughout;
  Findings (*judge)(const Observed& run) = nullptr;
  /// Instead, for a guarantee about the faults themselves or the recovery from them.
  Findings (*judge_faults)(const JudgedRun& run) = nullptr;
  /// Why the faults did not put it to the test; "" if they did. Can only turn a pass into unknown.
  std::string (*untested)(const JudgedRun& run) = nullptr;
};

/// Those of all suites, in the order of a report. Defined in harness/suites/registry.cpp.
std::span<const GuaranteeType* const> guarantee_types();
/// Null if there is none of that name.
const GuaranteeType* find_guarantee_type(std::string_view name);

}  // namespace skidpad::check
