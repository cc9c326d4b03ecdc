/// @file policy_watch.hpp
/// Follows the workloads that ScalePolicies name, with their pods, and records what changes.
/// Promise: it shares no code with the controller. Of a policy's status it takes only the conditions.
#pragma once

#include "harness/scenario/running/change_log.hpp"
#include "harness/scenario/running/run_context.hpp"

namespace skidpad::suites::scaling {

class PolicyWatch {
 public:
  explicit PolicyWatch(scenario::RunContext& run);
  /// Runs until stopped.
  runtime::Task<void> run();
  /// A policy that has not settled yet, or "".
  const std::string& unsettled() const { return unsettled_; }

 private:
  void look();
  void tell_pods(const std::string& subject, const Json& workload, std::map<std::string, std::string>& pods);

  scenario::RunContext& run_;
  scenario::ChangeLog log_;
  client::InformerSet informers_;
  client::Informer &policies_, &deployments_, &stateful_sets_, &checks_;
  std::set<std::string> workloads_;
  std::map<std::string, std::string> pods_;  ///< the workload of each pod
  std::string unsettled_;
  bool is_dirty_ = true;
};

}  // namespace skidpad::suites::scaling
