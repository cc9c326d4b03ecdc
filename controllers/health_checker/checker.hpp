/// @file checker.hpp
/// Reconciles HealthChecks: observes, decides, saves the decision in the status, and only then acts on it.
/// Promise: a replacement begins only on objects that were read from the API just before, and only if neither its check nor a rival (see
/// rivals_of()) has changed since. So no crash, late write or second leader can lead to two at once. Nothing is done while nothing changes.
#pragma once

#include "controllers/health_checker/agent_watch.hpp"
#include "controllers/health_checker/annotated_pods.hpp"
#include "controllers/health_checker/assigner.hpp"
#include "controllers/health_checker/journal.hpp"
#include "harness/client/kubernetes/selector.hpp"

namespace skidpad::controllers::health_checker {

class Checker {
 public:
  Checker(client::ControllerHost& host, client::InformerSet& informers, const Settings& settings);
  /// Runs in every replica.
  Task<void> watch();
  /// Needs synced informers. May be called again after leadership was lost and won.
  Task<void> lead();

 private:
  struct Plan {
    explicit Plan(WallTime now) : moment(now) {}
    Moment moment;
    Service service;
    bool begins = false;  ///< whether a replacement begins
    std::vector<ObjectPointer> rivals;
  };
  /// Why a check is reconciled. Of several causes, the last in this list counts.
  enum class Cause {
    timer,  ///< or a retry
    check,  ///< a HealthCheck has changed, mostly by our own write
    cluster
  };
  /// What is kept about each check in the cache.
  struct Tracked {
    client::Selector selector;
    std::string workload;
    std::set<std::string> dependents;  ///< checks whose last decision took this one into account
    Cause cause = Cause::timer;  ///< of its next reconcile
    bool has_written = false;  ///< whether its latest reconcile wrote the status
    Credits credits;
    Instant not_before{};
  };

  void follow_checks();
  void follow_members();
  /// @param pod  a pod, or the pod template of a workload
  void enqueue_checks_of(const std::string& namespace_name, const std::string& workload, const Json& pod);
  void enqueue(const std::string& key, Cause cause = Cause::cluster);
  void enqueue_with_dependents(const std::string& key, Cause cause = Cause::cluster);
  void enqueue_all();

  Task<Result<void>> take_turn(std::string key);
  Task<Result<void>> reconcile(std::string key);
  Service look_at(const Json& check, const NamespaceView& view, Moment& moment) const;
  Plan plan_for(const Json& check, const NamespaceView& view);
  Task<Result<void>> save(ObjectPointer check, const Plan& plan);
  Task<Result<void>> delete_pod(std::string namespace_name, const Service& service);
  void schedule_next(const std::string& key, const Plan& plan);
  /// The wall time, ignoring jumps of this host's clock since this replica became the leader.
  WallTime now() const;

  client::ControllerHost& host_;
  runtime::Runtime& runtime_;
  Settings settings_;
  client::WorkQueue queue_;
  std::map<std::string, Tracked> tracked_;
  Caches caches_;
  AgentWatch agents_;
  Assigner assigner_;
  AnnotatedPods annotated_pods_;
  Journal journal_;
  WallTime clock_origin_{};
};

}  // namespace skidpad::controllers::health_checker
