/// @file subject_board.hpp
/// Derives the state of each subject of a run from its pods and from the faults that hit them, and records each change.
/// Cost: when a pod changes, only the pods of its own workload and Services are examined.
#pragma once

#include "harness/scenario/running/change_log.hpp"
#include "harness/history/subject_events.hpp"
#include "harness/scenario/subjects/fault_reach.hpp"

namespace skidpad::scenario {

/// "StatefulSet/shop/db"
std::string subject_id(const Json& object);
/// The ID of the pod's Deployment, StatefulSet, DaemonSet or bare ReplicaSet, or else the pod's own ID.
std::string workload_of(const Json& pod);

/// When to trust a status that says Ready.
enum class Belief {
  unless_stopped,
  only_if_observed
};

class SubjectBoard {
 public:
  SubjectBoard(RunContext& run, const FaultReach& reach) : run_(run), reach_(reach), log_(run.runtime, run.recorder, run.start) {}

  /// Called after each batch of changes.
  std::function<void()> on_change;

  /// A workload or a Service. @param object  null when it is gone
  void set_object(const std::string& id, client::ObjectPointer object);
  /// @param pod  null when it is gone
  void set_pod(const std::string& key, client::ObjectPointer pod);
  /// For an object whose health is known only from its status. @param trouble  "" if it is healthy
  void set_status(const std::string& id, std::string trouble, bool has_status);
  /// Sets whether the scenario requires the subject to recover. By default, it must recover if it has been healthy.
  void require(const std::string& id, bool is_required);
  /// Call when a step has written to the object, which may belong to a subject.
  void record_write(const Json& object) const;
  /// Call when a step deletes the subject.
  void release(const std::string& id);
  /// Call when a fault or a node has changed. Records nothing by itself.
  void look_again();

  /// Processes changes until it is stopped.
  Task<void> run();
  void begin_recording();
  /// Processes all changes so far.
  void update();

  bool has(const std::string& id) const { return subjects_.contains(id); }
  bool is_named(const std::string& id) const { return named_.contains(id); }
  bool is_required_by_name(const std::string& id) const { return is_named(id) && named_.at(id); }
  /// Null if it is no subject.
  const history::SubjectSeen* find(const std::string& id) const;
  /// The pod counts of all workloads together.
  Health pods() const { return pods_counted_; }
  std::vector<client::ObjectPointer> ready_pods() const;
  /// The ports of a Service that never had an endpoint, although its other ports did.
  std::vector<std::string> ports_never_served(const std::string& id) const;
  /// What is wrong with the first subject that must recover and has not; "" if all have.
  std::string first_trouble() const;
  /// Returns the pod or workload with the status that it should have by now; none if its status is already correct.
  std::optional<Json> corrected(const Json& object, Belief belief) const;

 private:
  struct Pod {
    client::ObjectPointer object;
    std::string workload, trouble;
    std::vector<std::string> faults;
    bool is_unobserved = false, is_node_away = false, is_stand_in = false;
  };
  struct Subject {
    client::ObjectPointer object;
    client::ObjectPointer last_object;  ///< kept when the object is deleted
    history::SubjectSeen seen;
    bool has_pods = true, was_healthy = false;
    // Only for a Service:
    bool has_had_members = false;
    std::optional<bool> began_idle;  ///< whether it needed no endpoint when the recording began
    std::vector<std::string> last_selected;      ///< workloads
    std::map<std::int64_t, bool> was_port_served;
  };

  void examine(Pod& pod) const;
  void mark(const std::string& id);
  void count_pods(const std::string& id, history::SubjectSeen& seen);
  void update_workload(const std::string& id, Subject& subject);
  void check_ports(const std::string& id, Subject& service);
  /// The installed workloads with `replicas: 0` whose pods the Service would select.
  std::vector<std::string> selected_without_replicas(const Json& service) const;
  /// Whether the Service would miss the pods of this workload, if it had any.
  bool would_miss(const Subject& service, const std::string& workload) const;
  std::string why_no_pod_matches(const std::string& id, const Json& service);
  void update_service(const std::string& id, Subject& subject);
  void publish(const std::string& id, Subject& subject);

  RunContext& run_;
  const FaultReach& reach_;
  ChangeLog log_;
  std::map<std::string, Pod> pods_;  ///< by key
  std::map<std::string, Subject> subjects_;
  std::map<std::string, std::map<std::string, const Pod*>> members_;  ///< by subject and key
  std::map<std::string, std::set<std::string>> portless_;  ///< by Service: the keys of the pods that have its labels, but none of its ports
  std::map<std::string, bool> named_;
  std::set<std::string> changed_, broken_;
  Health pods_counted_;
  runtime::Event has_changed_;
  bool is_recording_ = false;
};

}  // namespace skidpad::scenario
