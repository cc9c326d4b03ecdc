/// @file fault_schedule.hpp
/// Makes a scenario's faults one after the other, each at its time and on the nodes that its target means then; has them witnessed, and
/// takes back those that end.
/// Promise: a fault is recorded before it is made, and stays within the blast radius. One that cannot be made, at the latest by the
/// deadline, aborts the run unless it is optional, and what there is of it is taken back; one whose moment does not come is recorded as
/// such, and the run goes on without it and those after it.
#pragma once

#include "harness/check/patience.hpp"
#include "harness/fault/fault.hpp"
#include "harness/scenario/run_context.hpp"
#include "harness/scenario/snapshot_store.hpp"
#include "harness/scenario/steady_state_watch.hpp"
#include "harness/scenario/targets.hpp"
#include "harness/scenario/trigger_watch.hpp"

namespace skidpad::scenario {

/// What a controller that runs again needs to take the lead and finish a step.
inline Duration time_to_catch_up(const history::Timers& timers) { return timers.leader_lease_duration + 2 * timers.healer_poll_interval; }
/// Beyond that, for one whose calls have failed: its backoff, and the time after which a judge may call it late.
inline Duration time_until_late(Duration failed_for, const history::Timers& timers) {
  return check::rest_after_errors(failed_for, timers) + timers.leader_lease_duration + std::chrono::seconds(6);
}

struct Aim;
struct ObjectAccess;
struct ScopedFault;
class RestWatch;

class FaultSchedule {
 public:
  /// All outlive it.
  FaultSchedule(RunContext& run, SteadyStateWatch& steady_state);
  ~FaultSchedule();

  /// Those with `during`, while the cluster is being made.
  Task<void> make_during_creation();
  bool all_made_during_creation() const;
  /// Refuses selectors and steps that cannot work on this cluster.
  Task<void> check_on_cluster();
  /// The others, from now on.
  Task<void> make_all();
  /// After the faults so far, in a trial or a scenario with `when: at_rest`. False if the run gives up there.
  /// @param recovered_by  until then there is no rest without the steady state
  Task<bool> await_rest(Instant recovered_by);
  std::size_t made() const { return earlier_.size(); }
  /// The steady state holds: faults that last until then are ended, once all others are. @return  whether no fault with an end still waits
  /// for it
  bool end_with_recovery();
  /// Controllers that were hindered a moment ago may have something to finish until then, though the cluster is whole.
  Instant controllers_caught_up() const { return controllers_caught_up_; }
  /// From then on no recovery from the faults so far is waited for: see Scenario::give_up_after.
  Instant given_up_at() const;
  /// Takes back whatever still lasts, is half made or half healed; never throws but for a stop.
  Task<void> heal_all();
  /// After a snapshot was all that was left of etcd: members of the lost etcd must not find themselves in the new one, and who watched it
  /// must be told to list anew.
  Task<void> look_at_restored_etcd();

 private:
  std::string id_of(std::size_t index) const;
  Task<bool> has_reached(Creation step);
  void look_for_trigger_of(std::size_t index);
  Task<std::optional<history::TriggerSight>> await_trigger(std::size_t index, Instant due);
  Task<void> begin_to_await(std::size_t index);
  ObjectAccess& objects();
  fault::Scene scene();
  Task<bool> take_aim(std::size_t index, Aim& target, Aim& from);
  void tell_limits(std::size_t index, const Aim& target, const Aim& from, const ScopedFault& scoped);
  Task<void> stay_calm(std::size_t index);
  void leave_out_from(std::size_t index, bool is_given_up);
  void leave_out_from(std::size_t index, std::string reason);
  void go_without(std::size_t index, const char* joint, const std::string& reason);
  Task<void> make(std::size_t index, std::optional<history::TriggerSight> trigger);
  Task<void> defer_writes_for(std::size_t index);
  Task<std::string> await_end_of_rivals(std::size_t index, std::vector<fault::TargetMachine> targets);
  Task<runtime::Result<void>> inject(std::size_t index, fault::Fault& fault);
  Task<void> begin_in_background(std::size_t index, std::shared_ptr<fault::Fault> fault);
  Task<void> finish_in_background(std::size_t index, std::shared_ptr<fault::Fault> fault);
  Task<void> have_witnessed(std::string id, std::shared_ptr<fault::Fault> fault);
  void record_sighting(const std::string& id, const fault::Sighting& sighting);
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
  RestWatch* rest_;  ///< one of the run's watchers; null if it never waits for rest
  Instant noticed_by_{};  ///< a node that the faults so far have silenced
  std::optional<TriggerWatch> triggers_;  ///< only where a fault waits for one
  std::unique_ptr<ObjectAccess> objects_;  ///< once the run has its cluster
  fault::InForce in_force_;
  std::map<std::string, std::shared_ptr<fault::Fault>> lasting_;  ///< from before their injection until they are taken back
  std::set<std::string> unfinished_;  ///< those whose injection failed, or that are being injected or healed
  std::string being_made_;
  std::set<std::string> in_background_;
  std::map<std::string, std::string> without_effect_;  ///< those that have had none yet, and why
  std::map<std::string, Instant> asked_until_;  ///< their duration, from their injection
  std::optional<Instant> deadline_;  ///< from the first fault on the whole cluster on
  std::shared_ptr<runtime::Event> recovered_ = std::make_shared<runtime::Event>();  ///< another one for each recovery
  std::vector<fault::TargetMachine> new_workers_;  ///< that were targets
  std::map<std::string, std::vector<std::string>> earlier_;  ///< nodes of the faults made so far
  std::set<std::string> gone_;  ///< those whose machines are destroyed
  std::vector<fault::TargetMachine> last_without_node_;  ///< whose Node the last such fault deleted
  int healings_ = 0;  ///< under way, of faults that end with a recovery
  Instant controllers_caught_up_{};
  Instant felt_until_{};  ///< the faults so far
  bool cluster_was_whole_ = false;  ///< before, workers may not have joined yet
  struct LostEtcd {
    std::uint64_t cluster_id;
    client::Revision revision;  ///< the newest that anybody saw
  };
  std::optional<LostEtcd> lost_etcd_;
  runtime::TaskGroup healers_;
};

}  // namespace skidpad::scenario
