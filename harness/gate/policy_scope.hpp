/// @file policy_scope.hpp
/// Applies a policy to its scenarios and its template: which runs it asks for, and which limits and exceptions apply to each.
/// Promise: every key that applies to nothing is in idle_keys(). A scenario is left out only if it was named through a suite, and only for
/// a reason that follows from its file, never from what a run or this machine says.
#pragma once

#include <compare>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "harness/gate/policy.hpp"
#include "harness/gate/template_rules.hpp"
#include "harness/gate/template_variants.hpp"
#include "harness/scenario/named_scenarios.hpp"

namespace skidpad::gate {

/// One run that the policy asks for.
struct Cell {
  std::string scenario;
  std::string driver;
  std::string release;                      ///< "": any
  std::uint64_t seed = 1;
  std::string answers = {};                 ///< the name of an answer set
  std::string from = {};                    ///< the version that an upgrade starts from; "": not an upgrade
  friend auto operator<=>(const Cell&, const Cell&) = default;
};
/// "node-loss, sim, v1.32.13, seed 1"
std::string to_text(const Cell& cell);

/// Whether skidpad gives the cluster its topology, its timers and its template.
bool makes_its_cluster(const std::string& driver);
/// Whether the policy asks for upgrades, by its key or by naming their scenario.
bool wants_upgrades(const Policy& policy);

/// A scenario of a suite that cannot be run.
struct LeftOut {
  std::string name;                         ///< "disk-full, sim, v1.32.13"
  std::string reason;
};

struct ScopeOptions {
  std::string scenario_folder;              ///< where bundled scenarios are
  std::string template_release;             ///< "": the template names none
  bool takes_any_release = false;           ///< if the policy names no release; used for statements without a basis
  /// Why a driver can never inject a kind of fault, on any machine; "" if it may be able to.
  std::function<std::string(const std::string& driver, std::string_view fault)> why_never;
  std::set<std::string> signed_scenarios = {};  ///< when a statement is verified: the scenarios that it rests on
  scenario::EarlierScenarios earlier = {};
  std::shared_ptr<const TemplateVariants> trials = {};  ///< null: only the release is known, or asked for
};

class PolicyScope {
 public:
  /// Throws UsageError if a scenario does not exist, or if its file is not the one that the policy names.
  PolicyScope(Policy policy, ScopeOptions options);

  const Policy& policy() const { return policy_; }
  const std::string& template_release() const { return options_.template_release; }
  const TemplateVariants* trials() const { return options_.trials.get(); }
  /// The losses that must be survived, according to the policy's key and its scenarios. For a scenario with an exception, the runs decide.
  WantedSurvivals wanted_survivals() const;
  /// Empty: any release.
  const std::vector<std::string>& releases() const { return releases_; }
  /// In the order of the policy.
  const std::vector<Cell>& cells() const { return cells_; }
  const std::vector<LeftOut>& left_out() const { return left_out_; }
  /// A complete error message for each key that applies to nothing, with its position in the file.
  const std::vector<std::string>& idle_keys() const { return idle_keys_; }

  const scenario::NamedScenarios& scenarios() const { return scenarios_; }
  /// For the user, if the policy leaves open what `conformance` means; otherwise "".
  const std::string& note_on_profile() const { return note_on_profile_; }

  /// Null if the policy has no scenario of that name.
  const scenario::NamedScenario* find(const std::string& name) const;
  /// The digest of the scenario file's bytes, as runs record it.
  const std::string& digest_of(const std::string& scenario) const;
  std::optional<Duration> recovery_max_of(const std::string& scenario) const;
  /// Includes expired exceptions.
  std::vector<const Exception*> exceptions_for(const std::string& scenario) const;

 private:
  void read_scenarios();
  void choose_releases();
  std::string why_left_out(const scenario::NamedScenario& wanted, const std::string& driver, const std::string& release) const;
  /// The names of the answer sets that produce different clusters on this driver.
  std::vector<std::string> answer_sets_on(const std::string& driver) const;
  /// Why a scenario of a suite does not fit the template with these answers; "" if it fits.
  std::string why_unfit(const scenario::NamedScenario& wanted, const std::string& answers) const;
  /// Whether the scenario's cluster has this topology with any set of answers.
  bool has_topology(const scenario::NamedScenario& wanted, const std::string& topology) const;
  void add_cells(Cell cell);
  void add_scenario_cells(const scenario::NamedScenario& wanted, const std::string& driver, const std::string& release);
  void add_upgrade_cells(const std::string& driver);
  void make_cells();
  /// The scenarios that `word` stands for and that have runs. If there are none, adds the key to idle_keys().
  std::vector<std::string> scenarios_at(const Place& place, const std::string& word);
  void apply_limits();
  void apply_exception(std::size_t index);
  bool can_judge(const std::string& scenario, const std::string& guarantee) const;
  void check_demands();
  void note_idle(const Place& place, const std::string& what) { idle_keys_.push_back(mistake_at(policy_, place, what)); }

  Policy policy_;
  ScopeOptions options_;
  scenario::NamedScenarios scenarios_;
  std::vector<std::string> releases_;
  std::vector<Cell> cells_;
  std::map<std::string, std::set<std::string>> drivers_of_;  ///< by scenario, only for scenarios with runs
  std::vector<LeftOut> left_out_;
  std::map<std::string, Duration> limits_;
  std::multimap<std::string, std::size_t> exceptions_;  ///< by scenario: indices into the policy's exceptions
  std::vector<std::string> idle_keys_;
  std::string note_on_profile_;
};

}  // namespace skidpad::gate
