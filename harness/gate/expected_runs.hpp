/// @file expected_runs.hpp
/// What each run that a policy asks for must look like. It is derived from the scenario files, never from what a run says about itself.
/// Promise: a run does not count if it has fewer expectations, fewer faults or slower timers than its scenario has today, or if it used
/// another build than it claims.
/// Limits: existing clusters (kind, remote) have their own timers and limits, so there only the scenario's file is compared.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "harness/gate/policy_scope.hpp"
#include "harness/gate/refusal.hpp"
#include "harness/history/record.hpp"

namespace skidpad::gate {

/// What a run recorded about the template that it is evidence for; for an upgrade, about the later version. Null in records from before
/// templates were run.
const Json& tested_blueprint(const history::Header& header);

class ExpectedRuns {
 public:
  explicit ExpectedRuns(const PolicyScope& scope) : scope_(scope), wanted_(scope.cells().begin(), scope.cells().end()) {}

  const PolicyScope& scope() const { return scope_; }
  bool asks_for(const std::string& scenario) const { return scope_.find(scenario) != nullptr; }
  /// The cell that a run belongs to; none if the policy asks for no such run.
  std::optional<Cell> cell_of(const history::Header& header) const;
  /// other_answers, other_upgrade or template_not_run, if that is why a run has no cell.
  std::optional<Refusal> objection_to_trial(const history::Header& header) const;
  /// Why the header disqualifies a run of that cell: other_scenario, stand_in, other_build, template_not_run, other_timers,
  /// weaker_expectations, other_topology.
  /// @param kind  RunHeader::kind; runs of the same kind are compared only once
  std::optional<Refusal> objection_to(const history::Header& header, const std::string& kind);
  /// A note for the user; call it after objection_to(). "" if every file of the scenarios could be compared.
  std::string note_on_absent_files() const;
  /// missing_faults if these fault kinds differ from those of the run's scenario. On an existing cluster, the faults depend on the cluster
  /// and are not compared.
  std::optional<Refusal> objection_to_faults(const history::Header& header, std::multiset<std::string> made) const;
  /// The argument for `skidpad run`: the name of a bundled scenario, or a path.
  std::string argument_of(const std::string& scenario) const;

 private:
  /// Null if the run's answers match no set.
  const AnsweredTemplate* set_of(const history::Header& header) const;
  history::Header planned(const scenario::NamedScenario& known, const history::Header& header) const;

  const PolicyScope& scope_;
  std::set<Cell> wanted_;
  std::map<std::string, std::optional<Refusal>> objections_;  ///< by kind
  /// By scenario and digests.
  std::map<std::pair<std::string, std::map<std::string, std::string>>, std::vector<std::string>> changed_files_;
  std::set<std::string> absent_files_;
};

}  // namespace skidpad::gate
