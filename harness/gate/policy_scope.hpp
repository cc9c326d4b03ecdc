/// @file policy_scope.hpp
/// A policy beside its scenarios and its template: which runs it asks for, and which limits and exceptions apply to each.
/// Promise: every key that applies to nothing is in idle_keys(). A scenario is left out only as one of a suite, and for a reason that
/// follows from its file, never from what a run or this machine says.
#pragma once

#include <compare>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "harness/gate/policy.hpp"
#include "harness/scenario/named_scenarios.hpp"

namespace skidpad::gate {

/// One run that the policy asks for.
struct Cell {
  std::string scenario;
  std::string driver;
  std::string release;                      ///< "": any
  std::uint64_t seed = 1;
  friend auto operator<=>(const Cell&, const Cell&) = default;
};
/// "node-loss, sim, v1.32.13, seed 1"
std::string to_text(const Cell& cell);

/// A scenario of a suite that no run can be made of.
struct LeftOut {
  std::string name;                         ///< "disk-full, sim, v1.32.13"
  std::string reason;
};

struct ScopeOptions {
  std::string scenario_folder;              ///< where bundled scenarios are
  std::string template_release;             ///< "": the template names none
  bool takes_any_release = false;           ///< where the policy names none, as for statements without a basis
  /// Why a driver can make a kind of fault on no machine; "" if it may.
  std::function<std::string(const std::string& driver, std::string_view fault)> why_never;
  std::set<std::string> signed_scenarios = {};  ///< that a statement rests on, where one is verified
};

class PolicyScope {
 public:
  /// Throws UsageError: a scenario that is not there, or another file than the policy names.
  PolicyScope(Policy policy, ScopeOptions options);

  const Policy& policy() const { return policy_; }
  const std::string& template_release() const { return options_.template_release; }
  /// Empty: any one.
  const std::vector<std::string>& releases() const { return releases_; }
  /// In the order of the policy.
  const std::vector<Cell>& cells() const { return cells_; }
  const std::vector<LeftOut>& left_out() const { return left_out_; }
  /// Each as a whole error, with its place.
  const std::vector<std::string>& idle_keys() const { return idle_keys_; }

  /// Null if the policy has no scenario of that name.
  const scenario::NamedScenario* find(const std::string& name) const;
  /// Of the file's bytes, as runs record it.
  const std::string& digest_of(const std::string& scenario) const { return digests_.at(scenario); }
  std::optional<Duration> recovery_max_of(const std::string& scenario) const;
  /// Whether they have ended or not.
  std::vector<const Exception*> exceptions_for(const std::string& scenario) const;

 private:
  void read_scenarios();
  void choose_releases();
  std::string why_left_out(const scenario::NamedScenario& wanted, const std::string& driver, const std::string& release) const;
  void make_cells();
  /// Those with runs that a word stands for; notes the key as idle if there are none.
  std::vector<std::string> scenarios_at(const Place& place, const std::string& word);
  void apply_limits();
  void apply_exception(std::size_t index);
  bool can_judge(const std::string& scenario, const std::string& guarantee) const;
  void check_demands();
  void note_idle(const Place& place, const std::string& what) { idle_keys_.push_back(mistake_at(policy_, place, what)); }

  Policy policy_;
  ScopeOptions options_;
  scenario::NamedScenarios scenarios_;
  std::map<std::string, std::string> digests_;
  std::vector<std::string> releases_;
  std::vector<Cell> cells_;
  std::map<std::string, std::set<std::string>> drivers_of_;  ///< by scenario, of those with runs
  std::vector<LeftOut> left_out_;
  std::map<std::string, Duration> limits_;
  std::multimap<std::string, std::size_t> exceptions_;       ///< by scenario, indices of the policy's
  std::vector<std::string> idle_keys_;
};

}  // namespace skidpad::gate
