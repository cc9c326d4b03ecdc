// The healer keeps working on a worker until it has a replacement or reports that it has given up. It reports each machine that it orders,
// waits for it as long as configured, also across a change of leaders, and retries soon after a failure.
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

constexpr std::string_view no_order = "no_order", no_end = "no_end", no_retry = "no_retry";

/// What the healer has to do next, and from when on.
struct Owed {
  std::string_view rule;
  Duration due{};
  std::string missing;
};

/// Counts consecutive replacements that failed or did not last. The healer forgets them once a worker has lasted an hour.
class Failures {
 public:
  void begins(Duration now) {
    if (finished_ && now - *finished_ >= 1h) count_ = 0;
    finished_.reset();
  }
  void ordered() { is_ordered_ = true; }
  void failed() { count_ += std::exchange(is_ordered_, false) ? 1 : 0; }
  void finished(Duration now) {
    ++count_;
    is_ordered_ = false;
    finished_ = now;
  }
  Duration wait() const { return healers_wait_after(count_); }

 private:
  int count_ = 0;
  bool is_ordered_ = false;  ///< a machine was ordered for the current replacement
  std::optional<Duration> finished_;
};

/// Even if no new machine is available, the healer must delete a lost one, so that its pods can start elsewhere.
void judge_lost_workers(const Observed& run, Duration patience, Findings& found) {
  const std::vector<Premise> sold_out = run.premises({Effect::machines_sold_out}),
                             losses = run.premises({Effect::power_lost, Effect::machine_gone});
  for (const Remediation& one : remediations(run)) {
    const auto loss =
        std::ranges::find_if(losses, [&one](const Premise& it) { return it.is_on(one.node) && it.time.contains(one.started); });
    if (loss == losses.end() || std::ranges::none_of(sold_out, [&one](const Premise& it) { return it.time.contains(one.started); })) {
      continue;
    }
    Periods kept;
    for (const Seen& event : run.events) {
      if (event.node() != nullptr && event.node()->name() == one.node) {
        kept.set(event.time, !event.node()->is_deleted() && event.node()->wish.empty());
      }
    }
    for (const Interval time : kept.until(run.end)) {
      if (time.contains(one.started)) {
        found.lasted({"node_kept", one.node}, {one.started, std::min(time.end, loss->time.end)}, patience,
                     one.node + " still existed, though it only had to be deleted");
      }
    }
  }
}

Findings judge_persistent(const Observed& run) {
  Findings found;
  const Duration patience = run.timers.node_monitor_grace_period + run.timers.leader_lease_duration + run.look;
  std::map<std::string, bool> is_ready;
  std::string worker;  ///< only one worker is replaced at a time
  Failures failures;
  Owed owed;
  const auto settle = [&](Duration now, Owed next = {}) {
    if (!owed.rule.empty()) {
      found.lasted({owed.rule, worker}, {owed.due, now}, patience, "the replacement of " + worker + " stalled: " + owed.missing);
    }
    return std::exchange(owed, std::move(next)).rule;
  };
  judge_lost_workers(run, patience, found);
  for (const Seen& event : run.events) {
    // The healer may decide differently after another worker is lost or comes back, or after a new request of the administrator.
    if (const ObjectSeen* const node = event.worker()) {
      const bool has_changed = std::exchange(is_ready[node->subject], node->is_healthy()) != node->is_healthy();
      if ((has_changed && (owed.rule == no_retry || node->name() == worker)) || !node->wish.empty()) settle(event.time);
    }
    if (const KubernetesEvent* const order = event.reported("MachineCreated"); order != nullptr && order->subject == "Node/" + worker) {
      failures.ordered();
      settle(event.time,
             {no_end, event.time + run.timers.healer_never_joined_after, "the new machine had neither joined nor been given up"});
    }
    const auto* const step = event.as<RemediationStep>();
    if (step == nullptr) continue;
    const Duration since = owed.due;
    const std::string_view was_owed = settle(event.time);
    if (step->state == "started") {
      worker = step->subject;
      failures.begins(event.time);
      owed = {no_order, event.time, "no Event reports that a machine was requested"};
    } else if (step->state == "finished") {
      failures.finished(event.time);
      if (was_owed == no_order) {
        found.within({"order_unreported", worker}, {since, event.time},
                     worker + " was replaced, and no Event reports that a machine was requested");
      }
    } else if (step->state == "failed") {
      failures.failed();
      if (was_owed == no_end) owed = {no_retry, event.time + failures.wait(), "it was neither retried nor given up"};
    }
  }
  settle(run.end);
  return worker.empty() ? found.nothing_to_judge("the node healer replaced no node")
                        : found.held("it continued until each worker was replaced or given up");
}

}  // namespace

const GuaranteeType guarantee::healer_persistent{
    .name = "healer_persistent",
    .claim = "The node healer retried until it had replaced each worker or given up, and reported the result",
    .when = "there are remediations",
    .details =
        "Each new machine must be reported in an Event and awaited for the configured time, and once more if a wrong clock dated the "
        "request and the healer could not record its failure. A lost worker must be deleted even during `machines_sold_out`.",
    .judge = judge_persistent};

}  // namespace skidpad::suites::node_healing
