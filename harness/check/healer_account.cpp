#include "harness/check/healer_account.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/gauges.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/metrics.hpp"

namespace skidpad::check {
namespace {

using history::Event;
using runtime::bool_at;
using runtime::text_at;
namespace kind = history::event_kind;

/// The workers of one run, event by event.
class Workers {
 public:
  explicit Workers(const history::RunRecord& record) {
    const auto workers = record.header.topology.find("workers");
    if (workers != record.header.topology.end()) wanted_ = std::strtoul(workers->second.c_str(), nullptr, 10);
  }

  /// False from when on more was disturbed than workers, or the healer may rightly count otherwise than we do.
  bool saw(const Event& event) {
    if (event.kind == kind::fault_injected) return is_of_workers(event);
    if (event.kind == kind::remediation) return text_at(event.fields, {"state"}) != "failed";
    if (event.kind != kind::object || !event.subject.starts_with("Node/")) return true;
    const std::string node = event.subject.substr(std::string_view("Node/").size());
    if (!bool_at(event.fields, {"worker"})) {
      others_.insert(node);
      return true;
    }
    const std::string wish = text_at(event.fields, {"wish"});
    const bool deleted = text_at(event.fields, {"change"}) == "deleted";
    if (!deleted && wish != "replace" && bool_at(event.fields, {"healthy"})) well_.insert(node);
    else well_.erase(node);
    if (deleted || well_.contains(node)) ill_.erase(node);
    else ill_.insert(node);
    if (deleted || well_.contains(node) || wish == "leave_alone") waiting_.erase(node);
    else waiting_.try_emplace(node, event.time);
    if (wish == "replace") unwanted_.insert(node);
    else if (wish.empty()) unwanted_.erase(node);
    return wish != "leave_alone" || !(deleted || unwanted_.contains(node));  // of two wishes the record shows only this one
  }

  /// One that is being replaced counts until it is gone, though its replacement may be well already.
  std::size_t unhealthy() const { return std::max(ill_.size(), wanted_ - std::min(wanted_, well_.size())); }
  /// Since when one that may be replaced has been away.
  std::optional<Duration> waiting_since() const {
    const auto first = std::min_element(waiting_.begin(), waiting_.end(), [](const auto& a, const auto& b) { return a.second < b.second; });
    return first == waiting_.end() ? std::nullopt : std::optional<Duration>(first->second);
  }

 private:
  bool is_of_workers(const Event& fault) const {
    using enum history::Effect;
    const Json& targets = runtime::list_at(fault.fields, {"targets"});
    const bool of_others = std::any_of(targets.begin(), targets.end(), [this](const Json& target) { return others_.contains(target.get<std::string>()); });
    return !of_others && (history::effects_of(fault).has_any({power_lost, machine_gone, node_deleted, node_marked}) || text_at(fault.fields, {"process"}) == "kubelet");
  }

  std::size_t wanted_ = 0;
  std::set<std::string> well_, ill_, unwanted_, others_;
  std::map<std::string, Duration> waiting_;
};

}  // namespace

ConductResult check_fuse_told(const history::RunRecord& record) {
  const auto& limit = record.header.expectations.unhealthy_nodes_max;
  const auto allowed = static_cast<std::size_t>(std::max<std::int64_t>(1, limit.value_or(0)));
  const history::Timers& timers = record.header.timers;
  const Duration look = time_to_look(record);
  ConductResult result;
  result.verdict = Verdict::not_applicable;
  result.reason = "the fuse never held the healer back for long";
  if (!limit || record.header.topology.contains("zones")) return result;
  Workers workers(record);
  std::optional<Duration> blown, whole, told;  ///< since when; when it was last said
  Duration whole_last{};
  bool busy = false;                           ///< what it has begun it ends first
  for (const Event& event : record.events) {
    if (blown && !whole && !busy && workers.waiting_since()) {
      const Duration due = std::max(*blown, *workers.waiting_since() + timers.healer_unhealthy_after) + timers.node_monitor_grace_period + look;
      const bool is_told = told && *told >= *blown;
      if (event.time > due && !is_told && result.evidence.empty())
        result.evidence.push_back("since " + describe(*blown) + " " + counted(workers.unhealthy(), "worker") + " were unhealthy, where " + std::to_string(allowed) + " may be, and no event says that none is replaced");
      if (event.time > due) result.verdict = Verdict::pass;
    }
    if (history::is_cleanup(event) || !workers.saw(event)) break;
    if (event.kind == kind::remediation) {
      const std::string state = text_at(event.fields, {"state"});
      if (state == "restricted" && told && !whole && *told > whole_last)
        result.evidence.push_back("at " + describe(event.time) + ": an event says again that none is replaced, as one did at " + describe(*told));
      if (state == "restricted") told = event.time;
      if (busy && state == "finished" && blown) blown = event.time;
      busy = state == "started" || (busy && state != "finished");
    }
    if (workers.unhealthy() <= allowed) {
      whole_last = event.time;
      whole = whole.value_or(event.time);
    } else {
      // The healer may have missed a short moment in which all was well.
      if (!blown || (whole && event.time - *whole > look)) blown = event.time;
      whole.reset();
    }
  }
  if (!result.evidence.empty()) result.verdict = Verdict::fail;
  if (result.verdict != Verdict::not_applicable) result.reason = result.evidence.empty() ? "the fuse held the healer back, and an event says so" : result.evidence.front();
  return result;
}

namespace {

/// Its counters beside the replacements that its events told of.
void judge_counters(const history::RunRecord& record, Duration look, std::vector<std::string>& evidence) {
  std::map<std::string, std::vector<Duration>> seen{{"started", {}}, {"finished", {}}, {"failed", {}}};
  for (const Remediation& one : remediations(record.events)) {
    seen["started"].push_back(one.started);
    if (one.ended) seen[one.finished ? "finished" : "failed"].push_back(*one.ended);
  }
  std::map<std::string, std::size_t> told;  // more where it could not write an end down, and the replacement then ended otherwise
  for (const Event& event : record.events) {
    if (event.kind != kind::remediation) continue;
    const std::string state = text_at(event.fields, {"state"});
    told[state] += text_at(event.fields, {"reason"}).starts_with("Given up") ? 0 : 1;
    if (state == "restricted") seen[state].push_back(event.time);
  }
  for (const auto& [what, times] : seen) {
    // What happened just before the last scrape may not be in it.
    // Nor does it count a failure that it told of without an answer, if the machine has joined by its next try.
    const std::vector<Disturbance> unanswered = what == "failed" ? times_of(record, is_mishap) : std::vector<Disturbance>();
    const auto settled = std::count_if(times.begin(), times.end(), [&](Duration time) { return time + look < record.metrics.back().time && !overlaps(unanswered, time - heard_late_max, time); });
    const double counted_by_it = counter_increase(record.metrics, record.header.expectations.remediation_metric, {{"result", what}}).value_or(0);
    if (counted_by_it < double(settled) || counted_by_it > double(told[what]))
      evidence.push_back("it counted " + std::to_string(std::int64_t(counted_by_it)) + " as " + what + ", and told of " + std::to_string(times.size()));
  }
}

}  // namespace

ConductResult check_healer_metrics(const history::RunRecord& record) {
  const Duration look = time_to_look(record);
  Truths unhealthy;
  Duration exact_until = Duration::max();
  Workers workers(record);
  for (const Event& event : record.events) {
    if (history::is_cleanup(event) || !workers.saw(event)) {
      exact_until = event.time;
      break;
    }
    if (event.kind == kind::object) unhealthy.push_back({event.time, double(workers.unhealthy())});
  }
  const auto leading = leading_since(record, "node_healer");
  std::set<std::string> leaders;
  ConductResult result;
  for (const history::MetricSample& sample : record.metrics) {
    if (sample.metric != "controller_node_healer_unhealthy_nodes") continue;
    const auto since = leading.find({sample.target, sample.time});
    if (since == leading.end()) continue;
    leaders.insert(sample.target);
    if (since->second > sample.time - look || sample.time + heard_late_max > exact_until) continue;
    const std::set<double> allowed = true_between(unhealthy, sample.time - look, sample.time + heard_late_max);
    if (!allowed.empty() && !allowed.contains(sample.value) && result.evidence.empty())
      result.evidence.push_back("at " + describe(sample.time) + ": it showed " + std::to_string(std::int64_t(sample.value)) + " unhealthy workers, and there were " + std::to_string(std::int64_t(*allowed.begin())));
  }
  const bool one_counted_all = leaders.size() == 1 && handovers(record, "node-healer").size() <= 1;
  if (one_counted_all) judge_counters(record, look, result.evidence);
  result.verdict = leaders.empty() ? Verdict::not_applicable : result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = leaders.empty() ? "no leading node healer was scraped" : result.evidence.empty() ? "its metrics showed what was seen from outside" : result.evidence.front();
  return result;
}

const GuaranteeType guarantee::fuse_told{
    .name = "fuse_told",
    .claim = "Where its fuse held the healer back for long, it said so, once",
    .judge = of_record<check_fuse_told>};

const GuaranteeType guarantee::healer_metrics_exact{
    .name = "healer_metrics_exact",
    .claim = "The healer's metrics showed unhealthy workers and replacements as they were",
    .judge = of_record<check_healer_metrics>};

}  // namespace skidpad::check
