// The healer begins to replace a lost worker soon after it can. Judged only while the fuse blocks nothing and exactly one worker is
// unavailable. Workers whose replacement has failed, and zones that are entirely down, are not counted.
#include "harness/suites/node_healing/judges.hpp"
#include "harness/suites/node_healing/judges/worker_absences.hpp"

namespace skidpad::suites::node_healing {
namespace {

class DueWorkers {
 public:
  explicit DueWorkers(const Observed& run) : run_(run) {}

  /// Records which worker has been due for replacement up to `now`.
  void pass(Duration now) {
    if (is_busy_ || absences_.unhealthy_count() > unhealthy_workers_max(run_)) return;
    const auto waits = [this](const auto& worker) { return !failed_.contains(worker.first) && !dark_.contains(worker.first); };
    if (std::ranges::count_if(absences_.since, waits) != 1) return;
    const auto& [worker, since] = *std::ranges::find_if(absences_.since, waits);
    const Duration ripe = since + run_.timers.healer_unhealthy_after;
    if (now > ripe) turns[{worker, std::max({ripe, absences_.changed, next_try_[place_of(worker)].second})}] = now;
  }

  void follow(const Seen& event) {
    if (const ObjectSeen* const worker = event.worker()) {
      absences_.follow(*worker);
    } else if (const auto* const step = event.as<RemediationStep>()) {
      follow(*step);
    } else {
      return;
    }
    dark_ = absences_.in_dark_zones(run_.timers.node_monitor_grace_period + run_.timers.node_monitor_period);
  }

  std::map<std::pair<std::string, Duration>, Duration> turns;  ///< end of each due period, by worker and start
  bool acts = false;

 private:
  void follow(const RemediationStep& step) {
    acts = acts || step.state == "started";
    is_busy_ = step.state == "started" || (is_busy_ && step.state == "restricted");
    absences_.changed = step.time;
    if (step.state == "failed") failed_.insert(step.subject);
    if (step.state != "finished") return;
    absences_.since.erase(step.subject);
    auto& [count, time] = next_try_[place_of(step.subject)];
    if (step.time - time >= 1h) count = 0;
    time = step.time + healers_wait_after(++count);
  }

  const Observed& run_;
  WorkerAbsences absences_;
  std::set<std::string> failed_, dark_;
  std::map<std::string, std::pair<int, Duration>> next_try_;  ///< by worker slot: replacements so far, and when the next may begin
  bool is_busy_ = false;
};

Findings judge_prompt(const Observed& run) {
  Findings found;
  // After an outage of the API, the healer lets kubelets report first.
  const Duration patience = run.timers.node_monitor_grace_period + run.look + 30s;
  DueWorkers turns(run);
  for (const Seen& event : run.events) {
    turns.pass(event.time);
    turns.follow(event);
  }
  turns.pass(run.end);
  if (!turns.acts) return found.nothing_to_judge("the node healer replaced no node");
  for (const auto& [turn, until] : turns.turns) {
    found.lasted({"late", turn.first}, {turn.second, until}, patience,
                 "the healer had not begun to replace " + turn.first + ", whose timeout had expired");
  }
  return turns.turns.empty() ? found.nothing_to_judge("no worker was NotReady for long without being replaced")
                             : found.held("it began as soon as it could");
}

}  // namespace

const GuaranteeType guarantee::healer_prompt{.name = "healer_prompt",
                                             .claim = "The node healer started to replace each lost worker without delay",
                                             .when = "a worker was NotReady for long",
                                             .details = "Reads `remediation` and `object` events of nodes.",
                                             .judge = judge_prompt};

}  // namespace skidpad::suites::node_healing
