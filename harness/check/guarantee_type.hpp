/// @file guarantee_type.hpp
/// A guarantee as data: its name and descriptions, when it is judged, what a scenario must have for it, and the function that judges it.
/// Promise: the judge, the scenario language and its reference learn of guarantees only through guarantee_types().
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

/// What a scenario must have before it may ask for the guarantee. Without it, there would be nothing to judge by.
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
  outcome      ///< judges the run as a whole, or its end
};

/// For code that adapts a scenario to another cluster, or varies it.
enum Trait : unsigned {
  about_node_repair = 1,  ///< applies only with a bundled controller that replaces nodes
  needs_peace = 2,        ///< holds only while controllers are undisturbed
  about_the_end = 4,      ///< holds only for exactly the faults that a scenario has
  about_recovery = 8,     ///< fails whenever the cluster does not recover
  about_creation = 16,    ///< fails if the run ends because the cluster was never created
};

struct GuaranteeType {
  std::string_view name;          ///< snake_case; appears in reports, recorded files and scenarios
  std::string_view claim;         ///< what held, for reports
  std::string_view when{};        ///< for the reference: "there are faults"; "" if every run has something to judge
  std::string_view details{};     ///< for the reference: its rules and its evidence
  bool requestable = false;       ///< a scenario may ask for it although it is always judged
  Judged judged = Judged::always;
  Requirement needs = Requirement::nothing;
  Extent extent = Extent::throughout;
  Findings (*judge)(const Observed& run) = nullptr;
  /// Used instead of `judge` for a guarantee about the faults themselves or the recovery from them.
  Findings (*judge_faults)(const JudgedRun& run) = nullptr;
  /// Why the faults did not test the guarantee; "" if they did. Can only turn a pass into unknown.
  std::string (*untested)(const JudgedRun& run) = nullptr;
  unsigned traits = 0;

  bool can_be_requested() const { return requestable || judged == Judged::when_asked; }
  bool has(Trait trait) const { return (traits & trait) != 0; }
};

/// The guarantees of all suites, in the order of a report. Defined in harness/suites/registry.cpp.
std::span<const GuaranteeType* const> guarantee_types();
/// Null if there is none of that name.
const GuaranteeType* find_guarantee_type(std::string_view name);

}  // namespace skidpad::check
