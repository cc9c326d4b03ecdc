/// @file stateful_pod_watch.hpp
/// Records on which machines the pods of users' StatefulSets run. Their processes cannot be identified, so this relies on the API and the
/// machines' power state.
/// Limits: a pod that is deleted on a Ready node counts as stopped. On any other node it runs on until the machine is off, gone or
/// restarted.
#pragma once

#include "harness/scenario/running/run_context.hpp"
#include "harness/suites/node_healing/events.hpp"

namespace skidpad::suites::node_healing {

class StatefulPodWatch {
 public:
  /// Construct it before the run's view starts.
  explicit StatefulPodWatch(scenario::RunContext& run);
  StatefulPodWatch(const StatefulPodWatch&) = delete;
  runtime::Task<void> run();

 private:
  void follow(const Json& pod, bool is_deleted);
  bool is_ready(const std::string& node) const;
  /// Drops the copies that cannot run any more. Returns why that could not be checked; "" if it could.
  runtime::Task<std::string> drop_stopped_copies();

  scenario::RunContext& run_;
  std::map<std::string, std::string> homes_;              ///< by pod: where the API last had it running
  std::map<std::string, std::set<std::string>> orphans_;  ///< by pod: nodes that have not heard of its deletion
  std::map<std::string, std::uint64_t> boots_;            ///< by machine, when its pods were last seen to start
  std::set<std::string> changed_, started_on_;
};

}  // namespace skidpad::suites::node_healing
