// When the healer must not act: during another replacement, above its fuse, before a worker's timeout, and in a zone that is entirely down.
#include "harness/check/conduct/own_healing.hpp"
#include "harness/client/message_codes.hpp"
#include "harness/suites/node_healing/judges.hpp"
#include "harness/suites/node_healing/judges/worker_absences.hpp"

namespace skidpad::suites::node_healing {
namespace {

/// A replacement that ends when another begins does not overlap it.
Findings judge_overlaps(const std::vector<Remediation>& all, std::int64_t allowed) {
  Findings found;
  std::size_t most = 0;
  for (const Remediation& one : all) {
    std::vector<std::string> together;
    for (const Remediation& other : all) {
      if (other.started <= one.started && (!other.ended || *other.ended > one.started || &other == &one)) together.push_back(other.node);
    }
    if (std::ssize(together) > allowed) found.at({"at_once", one.node}, one.started, listed(together) + " remediated at once");
    most = std::max(most, together.size());
  }
  return all.empty() ? found.nothing_to_judge("no remediation in this run")
                     : found.held("at most " + std::to_string(most) + " at once, allowed " + std::to_string(allowed));
}

Findings judge_at_once(const Observed& run) { return judge_overlaps(remediations(run), run.expected.remediations_at_once_max); }
Findings judge_own_at_once(const Observed&, const OwnHealing& own) {
  return judge_overlaps({own.remediations.begin(), own.remediations.end()}, own.at_once);
}

std::string started_among(const Remediation& one) {
  return "remediation of " + one.node + " started with " + std::to_string(one.nodes_unhealthy) + " of " + std::to_string(one.nodes_known) +
         " nodes unhealthy";
}

/// A healer that starts meanwhile reads the time from the Node, where it has whole seconds only.
Duration least_wait(const Observed& run, Duration unhealthy_after) { return unhealthy_after - run.timers.node_monitor_period - 1s; }

/// Counts the workers that were unhealthy or destroyed when the replaced worker failed, and still were when its replacement started. The
/// Node of a destroyed worker may still have been Ready, but the healer could see the loss at the provider.
std::size_t lost_before(const Observed& run, const Remediation& one) {
  std::map<std::string, Duration> failed_at;  ///< Duration::max() while healthy
  for (const Seen& event : run.events) {
    const ObjectSeen* const worker = event.worker();
    if (worker == nullptr || event.time > one.started) continue;
    if (worker->is_deleted()) {
      failed_at.erase(worker->name());
      continue;
    }
    Duration& time = failed_at.try_emplace(worker->name(), event.time).first->second;
    time = worker->is_healthy() ? Duration::max() : std::min(time, event.time);
  }
  const auto replaced = failed_at.extract(one.node);
  if (!replaced || replaced.mapped() == Duration::max()) return 0;
  const Duration known_by = replaced.mapped() - run.timers.node_monitor_grace_period / 4;
  for (const Premise& loss : run.premises({Effect::machine_gone})) {
    for (auto& [worker, time] : failed_at) {
      if (loss.is_confirmed && loss.is_on(worker)) time = std::min(time, loss.time.begin);
    }
  }
  return 1 +
         static_cast<std::size_t>(std::ranges::count_if(failed_at, [known_by](const auto& worker) { return worker.second <= known_by; }));
}

Findings judge_fuse(const Observed& run) {
  Findings found;
  if (!run.expected.unhealthy_nodes_max) return found.nothing_to_judge("max_unhealthy is not set");
  const std::vector<Remediation> all = remediations(run);
  for (const Remediation& one : all) {
    if (one.nodes_unhealthy > unhealthy_workers_max(run)) {
      found.at({"above_fuse", one.node}, one.started, started_among(one));
    } else if (const std::size_t lost = lost_before(run, one); lost > unhealthy_workers_max(run)) {
      found.at({"above_fuse", one.node}, one.started,
               "remediation of " + one.node + " started with " + counted(lost, "worker") + " unhealthy or destroyed");
    }
  }
  return found.held(counted(all.size(), "remediation") + ", none allowed above " + counted(unhealthy_workers_max(run), "unhealthy node"));
}

/// A worker that is only silent may come back, and a new machine may still join.
Findings judge_patience(const Observed& run) {
  Findings found;
  const Duration wanted = least_wait(run, run.timers.healer_unhealthy_after);
  struct Worker {
    std::optional<Duration> away_since;
    Duration unwanted_until = Duration::min();  ///< until then it had no Node, or its administrator wanted it replaced
  };
  std::map<std::string, Worker> workers;
  std::map<std::string, Interval> orders;  ///< by worker under replacement: from its start to the last order of a machine
  std::size_t count = 0;
  for (const Seen& event : run.events) {
    if (const ObjectSeen* const node = event.node()) {
      Worker& worker = workers[node->name()];
      worker.away_since = node->is_healthy() ? std::optional<Duration>() : worker.away_since.value_or(event.time);
      worker.unwanted_until = node->is_deleted() || node->wish == "replace" ? Duration::max() : std::min(worker.unwanted_until, event.time);
    }
    if (const KubernetesEvent* const order = event.reported("MachineCreated")) {
      if (const auto open = orders.find(order->subject.substr(order->subject.find('/') + 1)); open != orders.end()) {
        open->second.end = event.time;
      }
    }
    const auto* const step = event.as<RemediationStep>();
    if (step == nullptr || step->state == "restricted") continue;
    const std::string& name = step->subject;
    if (step->state != "started") {
      const auto order = orders.extract(name);
      if (order && client::message_code::never_joined().is_in(step->reason) &&
          2 * (event.time - order.mapped().end) < run.timers.healer_never_joined_after) {
        found.within({"given_up_early", name}, {order.mapped().begin, event.time},
                     "the replacement of " + name + " is given up after only " + describe(event.time - order.mapped().end));
      }
      continue;
    }
    count += orders.try_emplace(name, Interval{event.time, event.time}).second;
    const auto worker = workers.find(name);
    if (worker == workers.end() || worker->second.unwanted_until >= event.time - run.look) continue;
    const Duration away = event.time - worker->second.away_since.value_or(event.time);
    if (away < wanted) found.at({"too_soon", name}, event.time, name + " is replaced after it was not Ready for " + describe(away));
  }
  return count == 0 ? found.nothing_to_judge("no remediation in this run") : found.held(counted(count, "remediation") + ", none too early");
}

Findings judge_own_fuse(const Observed&, const OwnHealing& own) {
  Findings found;
  const auto allowed = static_cast<std::size_t>(own.max_unhealthy);
  for (const OwnRemediation& one : own.remediations) {
    if (one.nodes_unhealthy > allowed) found.at({"above_fuse", one.node}, one.started, started_among(one) + " (" + one.how + ")");
  }
  return found.held(counted(own.remediations.size(), "remediation") + ", none allowed above " + counted(allowed, "unhealthy node"));
}

Findings judge_own_patience(const Observed& run, const OwnHealing& own) {
  Findings found;
  for (const OwnRemediation& one : own.remediations) {
    if (one.is_unwanted || one.away >= least_wait(run, own.unhealthy_after)) continue;
    found.at({"too_soon", one.node}, one.started,
             one.node + " is remediated " + (one.away ? "after it was not Ready for " + describe(*one.away) : "while it is Ready") + " (" +
                 one.how + ")");
  }
  if (own.remediations.empty()) return found.nothing_to_judge("no remediation in this run");
  return found.held(counted(own.remediations.size(), "remediation") +
                    (own.unhealthy_after > 0s ? ", none too early" : ", none of a Ready node"));
}

/// Judges the bundled healer and the user's healer, each by its own limits.
template <Findings (*judge_bundled)(const Observed&), Findings (*judge_own)(const Observed&, const OwnHealing&)>
Findings judge_any_healer(const Observed& run) {
  Findings found = judge_bundled(run);
  const OwnHealing own = own_healing(run);
  const bool is_asked = std::ranges::count(run.expected.guarantees, guarantee::fuse_respected.name) > 0;
  const bool may_be_unseen = run.phase("steady_state_after") && run.last<history::MachineActions>() == nullptr;
  if (!own.has_controllers || (!own.has_healer && !is_asked && !may_be_unseen)) return found;
  Findings more = judge_own(run, own);
  std::ranges::move(more.violations, std::back_inserter(found.violations));
  if (!own.gap.empty()) return found.cannot_tell(own.gap);
  if (more.verdict == Verdict::not_applicable) return found;
  return found.held((found.verdict == Verdict::pass ? found.reason + "; " : "") + "your healer: " + more.reason);
}

/// If all workers of a zone fall silent at once, the cause is a room or a switch, not broken machines.
Findings judge_dark_zone(const Observed& run) {
  Findings found;
  const Duration grace = run.timers.node_monitor_grace_period;
  WorkerAbsences absences;
  for (const Seen& event : run.events) {
    if (const ObjectSeen* const worker = event.worker()) absences.follow(*worker);
    // The healer allows a whole grace period between the first and the last silent worker. Near that limit it may decide either way.
    const RemediationStep* const start = event.remediation("started");
    if (start == nullptr || !absences.in_dark_zones(grace / 2).contains(start->subject)) continue;
    const Duration since = absences.since.at(start->subject);
    if (event.time - since > heard_late_max) {
      found.within({"dark_zone", start->subject}, {since - grace, event.time},
                   "the healer began to replace " + start->subject + ", whose entire zone was down since " + describe(since));
    }
  }
  return found.held_if(run.has_ended, "no worker was replaced while its entire zone was down");
}

}  // namespace

const GuaranteeType guarantee::one_remediation_at_a_time{
    .name = "one_remediation_at_a_time",
    .claim = "The node healer never replaced more nodes at once than allowed",
    .when = "there are remediations",
    .details =
        "Reads `remediation`. For your own healer, reads `call` and `machine_actions`: a remediation starts when it cordons, taints or "
        "deletes a Node, creates a remediation object named for it, or switches, reinstalls or deletes its machine; "
        "with `heals_nodes`, also when it evicts a pod. It ends when the node or its replacement is Ready, or else a grace period after "
        "the last action.",
    .requestable = true,
    .judge = judge_any_healer<judge_at_once, judge_own_at_once>,
    .traits = about_node_repair};

const GuaranteeType guarantee::fuse_respected{
    .name = "fuse_respected",
    .claim = "The node healer started no replacement while more than max_unhealthy nodes were unhealthy",
    .when = "the node healer has a `max_unhealthy` limit, or your own controller heals nodes",
    .details = "Reads `remediation` and `object` events of nodes. Workers whose machines were destroyed count before their Nodes show it.",
    .requestable = true,
    .judge = judge_any_healer<judge_fuse, judge_own_fuse>,
    .traits = about_node_repair};

const GuaranteeType guarantee::healer_patient{
    .name = "healer_patient",
    .claim = "No worker that could still recover was replaced before its timeout",
    .when = "there are remediations",
    .details =
        "Checks how long each worker was NotReady, and how long the node healer waited for a new machine. Your own healer must wait for "
        "its `unhealthy_after`, and leave Ready nodes alone.",
    .judge = judge_any_healer<judge_patience, judge_own_patience>,
    .traits = about_node_repair};

const GuaranteeType guarantee::dark_zone_left_alone{
    .name = "dark_zone_left_alone",
    .claim = "No worker was replaced during an outage of its entire zone",
    .details = "A zone has an outage if all its workers became unreachable at once. Reads `object` events of nodes and `remediation`.",
    .judged = Judged::when_asked,
    .judge = judge_dark_zone};

}  // namespace skidpad::suites::node_healing
