// The operator fulfils requests made in the middle of a run: a further cluster serves, and a single backup is taken once.
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

std::optional<Duration> asked_at(const Observed& run, const Outcome& outcome) {
  for (const Premise& request : run.premises({Effect::object_asked})) {
    if (request.id == outcome.subject) return request.time.begin;
  }
  return std::nullopt;
}

/// The final part of `time`, up to its end, in which at least `size` workers accepted pods.
Interval time_with_hosts(const Observed& run, std::int64_t size, Interval time) {
  std::set<std::string> hosts;
  Periods enough;
  for (const Seen& event : run.events) {
    const ObjectSeen* const worker = event.time <= time.end ? event.worker() : nullptr;
    if (worker == nullptr) continue;
    if (worker->is_healthy() && !worker->unschedulable) hosts.insert(worker->subject);
    else hosts.erase(worker->subject);
    enough.set(event.time, std::ssize(hosts) >= size);
  }
  return {enough.is_open() ? std::max(time.begin, enough.until(time.end).back().begin) : time.end, time.end};
}

Findings judge_added_cluster(const Observed& run) {
  Findings found;
  bool is_asked = false, has_served = false;
  for (const Outcome* const outcome : run.all<Outcome>()) {
    const std::optional<Duration> asked = asked_at(run, *outcome);
    if (!outcome->serving || !outcome->size || !asked) continue;
    is_asked = true;
    has_served = has_served || outcome->serving >= outcome->size;
    // A lost host must be noticed. Each member then takes a few reconciles, and the 5 s for which etcd wants the previous member connected.
    const Duration time_to_grow = run.timers.node_monitor_grace_period + run.timers.healer_unhealthy_after +
                                  run.timers.leader_lease_duration + (*outcome->size + 1) * run.look;
    const Interval time = time_with_hosts(run, *outcome->size, {*asked, outcome->time});
    const std::string evidence = std::to_string(*outcome->serving) + " of " + std::to_string(*outcome->size) +
                                 " members of the requested cluster served (" + outcome->phase + ": " + outcome->reason + ")";
    const bool has_stopped = *outcome->serving == 0 && outcome->phase != "Creating" && !outcome->phase.empty();
    if (has_stopped && time.length() > time_to_grow) found.within({"stopped_serving", outcome->subject}, {*asked, outcome->time}, evidence);
    else if (outcome->serving < outcome->size) found.lasted({"late", outcome->subject}, time, time_to_grow, evidence);
  }
  return has_served ? found.held("all members served")
         : is_asked ? found.cannot_tell("the requested cluster was deleted before all its members served")
                    : found.left_out();
}

Findings judge_single_backup(const Observed& run) {
  Findings found;
  const Duration time_to_back_up = 1min + run.timers.leader_lease_duration + run.look;  // a hanging attempt has to time out
  bool is_taken = false;
  for (const Outcome* const outcome : run.all<Outcome>()) {
    const std::optional<Duration> asked = asked_at(run, *outcome);
    if (!outcome->claimed || !asked) continue;
    const Interval time{*asked, outcome->time};
    if (outcome->claimed > 1) {
      found.at({"several", outcome->subject}, outcome->time,
               std::to_string(*outcome->claimed) + " backups were taken where one was requested");
    } else if (outcome->claimed == 0) {
      found.lasted({"late", outcome->subject}, time, time_to_back_up, "the requested backup had not been taken (" + outcome->reason + ")");
    } else if (outcome->whole != 1) {
      found.within({"not_stored", outcome->subject}, time, "the store did not hold the backup that the operator reported as verified");
    }
    is_taken = is_taken || outcome->whole == 1;
  }
  return is_taken ? found.held("one intact backup was taken") : found.left_out();
}

}  // namespace

const GuaranteeType guarantee::added_etcd_serves{
    .name = "added_etcd_serves",
    .claim = "A newly requested etcd cluster became available",
    .when = "the scenario has `add_etcd`",
    .details = "All members must serve, if the cluster had hosts and enough time before it was deleted (`outcome`).",
    .extent = Extent::outcome,
    .judge = judge_added_cluster};

const GuaranteeType guarantee::single_backup_taken{
    .name = "single_backup_taken",
    .claim = "A one-time backup was taken exactly once",
    .when = "the scenario has `back_up_etcd`",
    .details = "The backup must exist and be intact if there was enough time before the EtcdBackup was deleted (`outcome`).",
    .extent = Extent::outcome,
    .judge = judge_single_backup};

}  // namespace skidpad::suites::etcd_operator
