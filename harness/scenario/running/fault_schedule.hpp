/// @file fault_schedule.hpp
/// Injects a scenario's faults one after the other, each at its time and on the nodes that its target selects at that time. It runs their
/// witnesses, and heals the faults that have an end.
/// Promise: a fault is recorded before it is injected, and stays within the blast radius. If a fault cannot be injected, at the latest by
/// the deadline, its partial effects are undone, and the run is aborted unless the fault is optional. If a fault's trigger never occurs,
/// that is recorded, and the run continues without this fault and the later ones.
#pragma once

#include "harness/check/patience.hpp"
#include "harness/fault/fault.hpp"
#include "harness/scenario/running/run_context.hpp"
#include "harness/scenario/running/snapshot_store.hpp"
#include "harness/scenario/running/steady_state_watch.hpp"
#include "harness/scenario/running/targets.hpp"
#include "harness/scenario/running/trigger_watch.hpp"

namespace skidpad::scenario {

/// The time that a resumed controller needs to become the leader and finish a step.
inline Duration time_to_catch_up(const history::Timers& timers) { return timers.leader_lease_duration + 2 * timers.healer_poll_interval; }
/// The additional time for a controller whose calls have failed: its backoff, and the time after which a judge may call it late.
inline Duration time_until_late(Duration failed_for, const history::Timers& timers) {
  return check::rest_after_errors(failed_for, timers) + timers.leader_lease_duration + std::chrono::seconds(6);
}

struct Aim;
struct ObjectAccess;
struct ScopedFault;
class RestWatch;

class FaultSchedule {
 public:
  /// The arguments must outlive this object.
  FaultSchedule(RunContext& run, SteadyStateWatch& steady_state);
  ~FaultSchedule();

  /// Injects the faults that have `during`, while the cluster is being created.
  Task<void> make_during_creation();
  bool all_made_during_creation() const;
  /// Refuses selectors and steps that cannot work on this cluster.
  Task<void> check_on_cluster();
  /// Injects the remaining faults, starting now.
  Task<void> make_all();
  /// Waits for rest after the faults so far, in a trial or a scenario with `when: at_rest`. Returns false if the run gives up there.
  /// @param recovered_by  until this time, the cluster counts as at rest only if the steady state holds
  Task<bool> await_rest(Instant recovered_by);
  std::size_t made() const { return earlier_.size(); }
  /// Call this when the steady state holds. It ends the faults that last until recovery, once all other faults have ended.
  /// @return  whether every fault that has an end has ended
  bool end_with_recovery();
  /// Until this time, recently disturbed controllers may still have work to finish, although the cluster is healthy.
  Instant controllers_caught_up() const { return controllers_caught_up_; }
  /// After this time, the run no longer waits for a recovery from the faults so far. See Scenario::give_up_after.
  Instant given_up_at() const;
  /// Undoes every fault that is still active, half injected or half healed. Throws only when it is stopped.
  Task<void> heal_all();
  /// Checks etcd after it was lost and restored from a snapshot. Members of the lost etcd must not be in the new one, and clients that
  /// watched the lost etcd must be told to list again.
  Task<void> look_at_restored_etcd();

 private:
  std::string id_of(std::size_t index) const;
  Task<bool> has_reached(Creation step);
  void look_for_trigger_of(std::size_t index);
  Task<std::optional<history::ObservedTrigger>> await_trigger(std::size_t index, Instant due);
  Task<void> begin_to_await(std::size_t index);
  ObjectAccess& objects();
  fault::Scene scene();
  Task<bool> take_aim(std::size_t index, Aim& target, Aim& from);
  void tell_limits(std::size_t index, const Aim& target, const Aim& from, const ScopedFault& scoped);
  Task<void> stay_calm(std::size_t index);
  void leave_out_from(std::size_t index, bool is_given_up);
  void leave_out_from(std::size_t index, std::string reason);
  void go_without(std::size_t index, const char* joint, const std::string& reason);
  Task<void> make(std::size_t index, std::optional<history::ObservedTrigger> trigger);
  Task<void> defer_writes_for(std::size_t index);
  Task<std::string> await_end_of_rivals(std::size_t index, std::vector<fault::TargetMachine> targets);
  Task<runtime::Result<void>> inject(std::size_t index, fault::Fault& fault);
  Task<void> begin_in_background(std::size_t index, std::shared_ptr<fault::Fault> fault);
  Task<void> finish_in_background(std::size_t index, std::shared_ptr<fault::Fault> fault);
  Task<void> have_witnessed(std::string id, std::shared_ptr<fault::Fault> fault);
  void record_confirmation(const std::string& id, const fault::Confirmation& confirmation);
  void witness_those_felt_now();
  void deny_if_never_felt(const std::string& id);
  bool is_at_work() const;
  Situation situation() const;
  std::set<std::string> gone() const;
  std::vector<fault::TargetMachine> machines_but(const std::vector<fault::TargetMachine>& targets) const;
  Task<bool> await_new_worker(std::string id, Instant due);
  Task<StoredSnapshot> store_snapshot(std::string id);
  Task<void> hand_out(const StoredSnapshot& snapshot);
  void await_controllers_after(const Fault& fault, Instant end, Duration failed_for);
  /// @param sooner  ends the wait; may be null
  Task<void> heal_later(std::string id, std::shared_ptr<fault::Fault> fault, Duration after,
                        std::shared_ptr<runtime::Event> sooner = nullptr);
  Task<void> heal_with_recovery(std::size_t index, std::shared_ptr<fault::Fault> fault, Duration latest);
  void record_healing(const std::string& id, const fault::Fault& fault, const runtime::Result<void>& healed);

  RunContext& run_;
  SteadyStateWatch& steady_state_;
  RestWatch* rest_;  ///< one of the run's watchers; null if the run never waits for rest
  Instant noticed_by_{};  ///< by then, any node that the faults so far have silenced is noticed
  std::optional<TriggerWatch> triggers_;  ///< only where a fault waits for one
  std::unique_ptr<ObjectAccess> objects_;  ///< once the run has its cluster
  fault::InForce in_force_;
  std::map<std::string, std::shared_ptr<fault::Fault>> lasting_;  ///< from before their injection until they are healed
  std::set<std::string> unfinished_;  ///< faults whose injection failed, or that are being injected or healed
  std::string being_made_;
  std::set<std::string> in_background_;
  std::map<std::string, std::string> without_effect_;  ///< faults that have had no effect yet, and why
  std::map<std::string, Instant> asked_until_;  ///< each fault's injection time plus its duration
  std::optional<Instant> deadline_;  ///< set from the first fault after the cluster's creation
  std::shared_ptr<runtime::Event> recovered_ = std::make_shared<runtime::Event>();  ///< replaced at each recovery
  std::vector<fault::TargetMachine> new_workers_;  ///< new workers that were targets
  std::map<std::string, std::vector<std::string>> earlier_;  ///< nodes of the faults made so far
  std::set<std::string> gone_;  ///< nodes whose machines are destroyed
  std::vector<fault::TargetMachine> last_without_node_;  ///< machines whose Node the last such fault deleted
  int healings_ = 0;  ///< in progress, of faults that end at a recovery
  Instant controllers_caught_up_{};
  Instant felt_until_{};  ///< when the effects of the faults so far end
  bool cluster_was_whole_ = false;  ///< until it is set, workers may not have joined yet
  struct LostEtcd {
    std::uint64_t cluster_id;
    client::Revision revision;  ///< the newest that anybody saw
  };
  std::optional<LostEtcd> lost_etcd_;
  runtime::TaskGroup healers_;
};

}  // namespace skidpad::scenario
