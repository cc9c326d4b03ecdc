// Whether the node healer reports how its workers are, what it does, and that its fuse holds it back: by its metrics and Events.
#include "harness/check/gauges.hpp"
#include "harness/check/metrics.hpp"
#include "harness/client/message_codes.hpp"
#include "harness/history/plane_events.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

/// The workers of one run, event by event.
class Workers {
 public:
  explicit Workers(const Observed& run) : wanted_(static_cast<std::size_t>(run.topology("workers").value_or(0))) {}

  /// Returns false once the record no longer shows how many workers the healer must count.
  bool follow(const Seen& event) {
    if (event.remediation("failed") != nullptr) return false;
    if (const auto* const move = event.as<history::DesiredTopology>(); move != nullptr && move->slot.starts_with("worker-")) return false;
    const ObjectSeen* const worker = event.worker();
    if (worker == nullptr) return true;
    const std::string node = worker->name();
    places_.insert(place_of(node));
    const bool is_well = worker->is_healthy() && worker->wish != "replace";
    if (is_well) well_.insert(node);
    else well_.erase(node);
    if (worker->is_deleted() || is_well) ill_.erase(node);
    else ill_.insert(node);
    if (worker->is_deleted() || is_well || worker->wish == "leave_alone") waiting_.erase(node);
    else waiting_.try_emplace(node, event.time);
    if (worker->wish == "replace") unwanted_.insert(node);
    else if (worker->wish.empty()) unwanted_.erase(node);
    // If a Node has two requests, the record shows only `leave_alone`.
    return places_.size() <= wanted_ && (worker->wish != "leave_alone" || !(worker->is_deleted() || unwanted_.contains(node)));
  }
  /// A worker that is being replaced counts until it is gone, though its replacement may be Ready already.
  std::size_t unhealthy() const { return std::max(ill_.size(), wanted_ - std::min(wanted_, well_.size())); }
  /// Since when the longest-waiting replaceable worker has been unhealthy.
  std::optional<Duration> waiting_since() const {
    const auto first = std::ranges::min_element(waiting_, {}, [](const auto& one) { return one.second; });
    return first == waiting_.end() ? std::nullopt : std::optional(first->second);
  }

 private:
  std::size_t wanted_;
  std::set<std::string> well_, ill_, unwanted_, places_;
  std::map<std::string, Duration> waiting_;
};

Findings judge_fuse_told(const Observed& run) {
  Findings found;
  const std::size_t allowed = unhealthy_workers_max(run);
  const Duration patience = run.timers.node_monitor_grace_period + run.look;
  Workers workers(run);
  std::optional<Duration> blown, whole, told;  ///< since when the fuse is blown; since when it is not; when it was last reported
  std::map<Duration, Duration> silences;       ///< periods in which the healer should have reported the fuse, but had not
  Duration whole_last{}, until = run.end;
  bool is_busy = false, was_held_back = false;  // the healer first finishes a replacement that it has begun
  const auto pass = [&](Duration now) {
    if (!blown || whole || is_busy || !workers.waiting_since()) return;
    const Duration ripe = std::max(*blown, *workers.waiting_since() + run.timers.healer_unhealthy_after);
    was_held_back = was_held_back || now - ripe > patience;
    if (!told || *told < *blown) silences[ripe] = now;
  };
  if (!run.expected.unhealthy_nodes_max || run.topology("zones")) {
    return found.nothing_to_judge("max_unhealthy never blocked the node healer for long");
  }
  for (const Seen& event : run.events) {
    pass(event.time);
    if (!workers.follow(event)) {
      until = event.time;
      break;
    }
    if (const auto* const step = event.as<RemediationStep>()) {
      if (step->state == "restricted" && told && !whole && *told > whole_last) {
        found.within({"repeated", "node-healer"}, {*told, event.time},
                     "an Event reports again that replacements are blocked, as one did at " + describe(*told));
      }
      if (step->state == "restricted") told = event.time;
      if (is_busy && step->state == "finished" && blown) blown = event.time;
      is_busy = step->state == "started" || (is_busy && step->state != "finished");
    }
    if (workers.unhealthy() <= allowed) {
      whole_last = event.time;
      whole = whole.value_or(event.time);
    } else {
      // The healer may have missed a short moment in which enough workers were healthy.
      if (!blown || (whole && event.time - *whole > run.look)) blown = event.time;
      whole.reset();
    }
  }
  pass(until);
  for (const auto& [from, to] : silences) {
    found.lasted({"unreported", "node-healer"}, {from, to}, patience,
                 "more than " + counted(allowed, "worker") + " were unhealthy, and no Event reports that replacements are blocked");
  }
  found.seen = {{Duration::zero(), until}};
  return was_held_back ? found.held("max_unhealthy blocked the node healer, and an Event reports it")
                       : found.nothing_to_judge("max_unhealthy never blocked the node healer for long");
}

/// Compares the healer's counters with the replacements that its Events reported.
void judge_counters(const Observed& run, Findings& found) {
  std::map<std::string, std::vector<Duration>> seen{{"started", {}}, {"finished", {}}, {"failed", {}}};
  for (const Remediation& one : remediations(run)) {
    seen["started"].push_back(one.started);
    if (one.ended) seen[one.finished ? "finished" : "failed"].push_back(*one.ended);
  }
  std::map<std::string, std::size_t> told;  // higher if the healer could not record an outcome, and the replacement then ended differently
  for (const RemediationStep* const step : run.all<RemediationStep>()) {
    told[step->state] += client::message_code::given_up().is_in(step->reason) ? 0 : 1;
    if (step->state == "restricted") seen[step->state].push_back(step->time);
  }
  for (const auto& [what, times] : seen) {
    // The last scrape may miss what happened just before it.
    const auto settled = std::ranges::count_if(times, [&](Duration time) { return time + run.look < run.metrics.back().time; });
    const double count = counter_increase(run.metrics, run.expected.remediation_metric, {{"result", what}}).value_or(0);
    if (count < double(settled) || count > double(told[what])) {
      found.within({count < double(settled) ? "counted_less" : "counted_more", what},
                   {times.empty() ? Duration::zero() : times.front() - heard_late_max, times.empty() ? run.end : times.back()},
                   "it counted " + std::to_string(std::int64_t(count)) + " as " + what + ", and its Events reported " +
                       std::to_string(times.size()));
    }
  }
}

Findings judge_metrics(const Observed& run) {
  Findings found;
  const auto leading = leading_since(run.metrics, "node_healer");
  if (leading.empty()) return found.nothing_to_judge("no leading node healer was scraped");
  Truths unhealthy;
  Duration until = run.end;
  Workers workers(run);
  for (const Seen& event : run.events) {
    if (!workers.follow(event)) {
      until = event.time;
      break;
    }
    if (event.node() != nullptr) unhealthy.push_back({event.time, double(workers.unhealthy())});
  }
  std::set<std::string> leaders;
  for (const history::MetricSample& sample : run.metrics) {
    const auto since =
        sample.metric == "controller_node_healer_unhealthy_nodes" ? leading.find({sample.target, sample.time}) : leading.end();
    if (since == leading.end()) continue;
    leaders.insert(sample.target);
    if (since->second > sample.time - run.look || sample.time + heard_late_max > until) continue;
    const std::set<double> allowed = true_between(unhealthy, sample.time - run.look, sample.time + heard_late_max);
    if (!allowed.empty() && !allowed.contains(sample.value)) {
      found.within({"gauge", sample.target}, {sample.time - run.look, sample.time},
                   "it showed " + std::to_string(std::int64_t(sample.value)) + " unhealthy workers, and there were " +
                       std::to_string(std::int64_t(*allowed.begin())));
    }
  }
  if (leaders.size() == 1 && run.handovers("node-healer").size() <= 1) judge_counters(run, found);
  found.seen = {{Duration::zero(), until}};
  return leaders.empty() ? found.nothing_to_judge("no leading node healer was scraped")
                         : found.held("its metrics matched what was observed");
}

}  // namespace

const GuaranteeType guarantee::fuse_told{.name = "fuse_told",
                                         .claim = "When max_unhealthy blocked the node healer for long, it reported that in one Event",
                                         .when = "`max_unhealthy` blocked replacements for long, in a cluster without zones",
                                         .details = "Reads `object` events of workers and `remediation` with the state `restricted`.",
                                         .judge = judge_fuse_told};

const GuaranteeType guarantee::healer_metrics_exact{
    .name = "healer_metrics_exact",
    .claim = "The node healer's metrics matched the unhealthy workers and the replacements",
    .when = "a leading node healer was scraped",
    .details = "Counters are compared with `remediation` only if one instance was the leader throughout.",
    .judge = judge_metrics};

}  // namespace skidpad::suites::node_healing
