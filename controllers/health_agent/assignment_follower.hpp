/// @file assignment_follower.hpp
/// Follows this host's assignment, keeps it on disk, carries out its orders, and knows whether the API is down.
/// Promise: an order is carried out only from a fresh API response, never from the disk or from a watch, since it can be withdrawn.
#pragma once

#include "controllers/health_agent/recreator.hpp"
#include "harness/client/kubernetes/informer.hpp"

namespace skidpad::controllers::health_agent {

class AssignmentFollower {
 public:
  AssignmentFollower(client::KubernetesClient& api, const Settings& settings, CheckSet& checks, Recreator& recreator);
  Task<void> run();

  /// Never null.
  std::shared_ptr<const health::Assignment> assignment() const { return assignment_; }
  /// True once several reads in a row have failed, each over a new connection.
  bool is_api_away() const;
  /// Call when a finding has changed: while something fails, the assignment is read more often.
  void wake() { woken_.set(); }

 private:
  /// Reads the assignment. Returns whether assignment() now matches the API.
  Task<bool> read();
  bool take(const Json& config_map);
  Task<void> carry_out_orders();
  bool may_be_up(const AssignedCheck& check, const AssignedTarget& target) const;
  Duration read_period() const;
  std::string path() const { return settings_.state_directory + "/assignment.json"; }

  client::KubernetesClient& api_;
  Runtime& runtime_;
  const Settings& settings_;
  CheckSet& checks_;
  Recreator& recreator_;
  std::shared_ptr<const health::Assignment> assignment_ = std::make_shared<health::Assignment>();
  Json taken_;  ///< the data of the ConfigMap that assignment_ is from
  std::int64_t failed_reads_ = 0;
  std::optional<Instant> api_back_at_;
  bool has_news_ = false;
  runtime::Event woken_;
};

}  // namespace skidpad::controllers::health_agent
