#include "harness/check/remediation.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/gauges.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/machine_requests.hpp"
#include "harness/check/metrics.hpp"

namespace skidpad::check {
namespace {
using history::Effect;
namespace kind = history::event_kind;

bool is_deletion(const history::Event& event) { return event.kind == kind::object && runtime::text_at(event.fields, {"change"}) == "deleted"; }

const history::Event* last_deletion(const history::RunRecord& record, const std::string& subject) {
  const history::Event* last = nullptr;
  for (const history::Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (is_deletion(event) && event.subject == subject) last = &event;
  }
  return last;
}

/// When each pod that was on the node left it; those that never did, when the cleanup began.
std::map<std::string, Duration> pods_left(const history::RunRecord& record, const std::string& node, Duration gone) {
  std::map<std::string, Duration> left;
  const Duration end = begin_of_cleanup(record);
  for (const history::Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind != kind::object || !event.subject.starts_with("Pod/") || runtime::text_at(event.fields, {"node"}) != node) continue;
    if (event.time > gone && !left.contains(event.subject)) continue;  // put there by a scheduler that heard late: for the garbage collector
    left[event.subject] = is_deletion(event) ? event.time : Duration::max();
  }
  for (auto& [pod, time] : left) time = std::min(time, end);
  return left;
}

/// By somebody else than the healer.
bool was_deleted_by_fault(const history::RunRecord& record, const std::string& node, Duration time) {
  return std::any_of(record.events.begin(), record.events.end(), [&](const history::Event& event) {
    const Json& targets = runtime::list_at(event.fields, {"targets"});
    return history::effects_of(event).has(Effect::node_deleted) && std::chrono::abs(event.time - time) <= heard_late_max && std::find(targets.begin(), targets.end(), node) != targets.end();
  });
}

/// What is wrong with an event which says that a new machine has had its time to join; "" if nothing.
std::string given_up_early(const history::RunRecord& record, const std::vector<Remediation>& remediations, const history::Event& event) {
  if (event.kind != kind::remediation || runtime::text_at(event.fields, {"reason"}).find("has not become Ready within") == std::string::npos) return "";
  const auto one = std::find_if(remediations.begin(), remediations.end(), [&](const Remediation& each) { return each.node == event.subject && each.ended == event.time; });
  if (one == remediations.end()) return "";
  Duration ordered = one->started;
  for (const history::Event& other : record.events) {
    if (other.time > ordered && other.time <= event.time && other.subject == "Node/" + one->node && runtime::text_at(other.fields, {"reason"}) == "MachineCreated") ordered = other.time;
  }
  if (2 * (event.time - ordered) >= record.header.timers.healer_never_joined_after) return "";
  // We may have heard of the order late, and one who takes over has only the calendar.
  if (overlaps(hindrances(record, hits_provider), one->started - record.header.timers.leader_lease_duration, event.time)) return "";
  return "at " + describe(event.time) + ": the replacement of " + event.subject + " is given up after only " + describe(event.time - ordered);
}

bool lasts_at(const history::FaultInterval& fault, Duration time) { return fault.injected <= time && (!fault.healed || *fault.healed > time); }

}  // namespace

std::vector<Remediation> remediations(const std::vector<history::Event>& events) {
  std::vector<Remediation> all;
  std::map<std::string, bool> node_healthy;
  std::map<std::string, Duration> last_healthy;
  constexpr Duration decision_time_max = std::chrono::milliseconds(200);  // from the healer's last look at the nodes to its Event
  // The healer counts workers alone. Former releases did not record which nodes these are.
  const bool are_workers_known = std::any_of(events.begin(), events.end(), [](const history::Event& event) { return event.fields.contains("worker"); });
  const auto open_of = [&all](const std::string& node) -> Remediation* {
    for (Remediation& remediation : all)
      if (remediation.node == node && !remediation.ended) return &remediation;
    return nullptr;
  };
  for (const history::Event& event : events) {
    if (event.kind == kind::object && event.subject.starts_with("Node/") && (!are_workers_known || runtime::bool_at(event.fields, {"worker"}))) {
      if (runtime::text_at(event.fields, {"change"}) == "deleted") node_healthy.erase(event.subject);
      else if (event.fields.contains("healthy") && std::exchange(node_healthy[event.subject], runtime::bool_at(event.fields, {"healthy"}))) last_healthy[event.subject] = event.time;
    }
    if (event.kind != kind::remediation) continue;
    const std::string state = runtime::text_at(event.fields, {"state"});
    if (state == "started" && !open_of(event.subject)) {
      Remediation remediation;
      remediation.node = event.subject;
      remediation.started = event.time;
      remediation.nodes_known = node_healthy.size();
      for (const auto& [node, healthy] : node_healthy) {
        const bool is_news = node != "Node/" + event.subject && last_healthy.contains(node) && event.time - last_healthy.at(node) < decision_time_max;
        remediation.nodes_unhealthy += healthy || is_news ? 0 : 1;
      }
      all.push_back(std::move(remediation));
    } else if (state == "finished" || state == "failed") {
      if (Remediation* open = open_of(event.subject)) {
        open->ended = event.time;
        open->finished = state == "finished";
      }
    }
  }
  return all;
}

ConductResult check_remediations_at_once(const std::vector<Remediation>& remediations, std::int64_t at_once_max) {
  ConductResult result;
  std::int64_t most = 0;
  for (const Remediation& one : remediations) {
    std::vector<std::string> together;
    for (const Remediation& other : remediations) {
      const bool running = other.started <= one.started && (!other.ended || *other.ended > one.started || &other == &one);
      if (running) together.push_back(other.node);
    }
    const auto count = static_cast<std::int64_t>(together.size());
    if (count > at_once_max)
      result.evidence.push_back("at " + describe(one.started) + ": " + listed(together) + " remediated at once");
    most = std::max(most, count);
  }
  result.verdict = result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = "at most " + std::to_string(most) + " at once, allowed " + std::to_string(at_once_max);
  return result;
}

ConductResult check_patience(const history::RunRecord& record, const std::vector<Remediation>& remediations) {
  // A healer that starts meanwhile reads the time off the Node, in whole seconds.
  const Duration wanted = record.header.timers.healer_unhealthy_after - record.header.timers.node_monitor_period - std::chrono::seconds(1);
  const history::Effects gone_or_asked_for{Effect::machine_gone, Effect::disk_lost, Effect::node_deleted, Effect::node_marked};
  ConductResult result;
  std::map<std::string, Duration> away_since;  ///< by node
  std::set<std::string> excused, joined;
  for (const history::Event& event : record.events) {
    if (const std::string early = given_up_early(record, remediations, event); !early.empty()) result.evidence.push_back(early);
    if (history::effects_of(event).has_any(gone_or_asked_for)) {
      for (const Json& target : runtime::list_at(event.fields, {"targets"})) excused.insert(target.get<std::string>());
    }
    if (event.kind == kind::object && event.subject.starts_with("Node/")) {
      const std::string node = event.subject.substr(std::string_view("Node/").size());
      joined.insert(node);
      if (runtime::bool_at(event.fields, {"healthy"})) away_since.erase(node);
      else away_since.try_emplace(node, event.time);
    }
    const bool started = event.kind == kind::remediation && runtime::text_at(event.fields, {"state"}) == "started";
    if (!started || excused.contains(event.subject) || !joined.contains(event.subject)) continue;
    const auto since = away_since.find(event.subject);
    const Duration away = since == away_since.end() ? Duration::zero() : event.time - since->second;
    if (away < wanted) result.evidence.push_back("at " + describe(event.time) + ": " + event.subject + " is replaced after it was not Ready for " + describe(away));
  }
  result.verdict = result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = result.evidence.empty() ? counted(remediations.size(), "remediation") + ", each in its time" : result.evidence.front();
  return result;
}

ConductResult check_cleared(const history::RunRecord& record, const std::vector<Remediation>& remediations) {
  constexpr Duration stay_max = std::chrono::seconds(10);
  std::vector<Disturbance> errors = times_of(record, [](const history::FaultInterval& fault) { return fault.effects == history::Effects() || fault.effects.has(Effect::machines_locked); });
  for (Disturbance& one : errors) one.end += rest_after_errors(one.end - one.begin, record.header.timers);
  const std::vector<Disturbance> hindered = both(hindrances(record), errors);
  // Of a Node that went while our watch was broken we know only what it was before.
  constexpr Duration unwatched_max = std::chrono::seconds(30);
  std::vector<Disturbance> api_outages;
  for (const history::FaultInterval& fault : faults_beyond_workers(record)) {
    if (fault.layer == "api" || (fault.effects.has(Effect::member_hit) && !fault.effects.has(Effect::backups_troubled))) api_outages.push_back(time_of(fault));
  }
  ConductResult result;
  std::size_t removed = 0;
  for (const Remediation& one : remediations) {
    const history::Event* deletion = last_deletion(record, "Node/" + one.node);
    if (deletion == nullptr) continue;
    ++removed;
    const bool by_healer = deletion->time >= one.started && !was_deleted_by_fault(record, one.node, deletion->time);
    const bool saw_its_end = !overlaps(api_outages, deletion->time - unwatched_max, deletion->time);
    if (by_healer && saw_its_end && !runtime::bool_at(deletion->fields, {"unschedulable"}))
      result.evidence.push_back("at " + describe(deletion->time) + ": " + one.node + " was deleted without having been cordoned");
    const Duration gone = std::max(deletion->time, one.started);
    // A scheduler whose watch is broken as well may still bind pods to it.
    const auto came_too_late = [&](const std::string& pod) {
      const auto first = std::ranges::find_if(record.events, [&pod](const history::Event& event) { return event.subject == pod; });
      return !saw_its_end && first != record.events.end() && first->time > one.started;
    };
    for (const auto& [pod, left] : pods_left(record, one.node, gone))
      if (longest_calm(hindered, gone, left) > stay_max && !came_too_late(pod)) result.evidence.push_back(pod + " stayed on " + one.node + " for " + describe(left - gone) + " after that was gone");
  }
  result.verdict = result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = result.evidence.empty() ? counted(removed, "node") + " removed, each cordoned and emptied" : result.evidence.front();
  return result;
}

ConductResult check_machine_first(const history::RunRecord& record, const std::vector<history::FaultInterval>& faults) {
  std::map<std::string, Duration> begun;  ///< replacements: from then on a machine may have been deleted
  std::set<std::string> deleted_by_faults;  ///< Nodes, whose pods the garbage collector then deletes
  const auto has_machine_but_no_power = [&](const std::string& node, Duration time) {
    bool locked = false, off = false;
    for (const history::FaultInterval& fault : faults) {
      if (!lasts_at(fault, time)) continue;
      locked |= fault.effects.has(Effect::machines_locked) && (!begun.contains(node) || fault.injected <= begun.at(node));
      off |= fault.effects.has(Effect::power_lost) && fault.is_on(node);
    }
    return locked && off;
  };
  ConductResult result;
  for (const history::Event& event : record.events) {
    if (event.kind == history::event_kind::remediation && runtime::text_at(event.fields, {"state"}) == "started") begun.try_emplace(event.subject, event.time);
    const bool is_node = event.kind == kind::object && event.subject.starts_with("Node/");
    const std::string node = is_node ? event.subject.substr(std::string_view("Node/").size()) : runtime::text_at(event.fields, {"node"});
    if (is_node) deleted_by_faults.erase(node);
    if (!is_deletion(event)) continue;
    if (is_node && was_deleted_by_fault(record, node, event.time)) deleted_by_faults.insert(node);
    const std::string phase = runtime::text_at(event.fields, {"phase"});
    if (phase == "Failed" || phase == "Succeeded") continue;  // it writes no more, and the API deletes it at once
    if (has_machine_but_no_power(node, event.time) && !deleted_by_faults.contains(node))
      result.evidence.push_back("at " + describe(event.time) + ": " + event.subject + " was deleted while the machine " + node + " was there");
  }
  result.verdict = result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = result.evidence.empty() ? "no machine that could not be deleted was taken for gone" : result.evidence.front();
  return result;
}

namespace {

enum class Urgency { asked_for, no_node, no_machine, silent };

struct Waiting {
  Urgency urgency = Urgency::silent;
  std::string created;  ///< RFC 3339: sorts by age
  Duration ripe{};      ///< from then on the healer may have begun with it
};

/// What the healer may see of a worker that it has not begun to replace; none: it needs no replacement.
std::optional<Waiting> waiting_of(const history::Event& node, bool destroyed, Duration unhealthy_after) {
  const std::string wish = runtime::text_at(node.fields, {"wish"});
  if (is_deletion(node)) return Waiting{Urgency::no_node, "", node.time};
  const std::string created = runtime::text_at(node.fields, {"created"});
  if (wish == "replace") return Waiting{Urgency::asked_for, created, node.time};
  if (wish == "leave_alone" || runtime::bool_at(node.fields, {"healthy"})) return std::nullopt;
  return destroyed ? Waiting{Urgency::no_machine, created, node.time} : Waiting{Urgency::silent, created, node.time + unhealthy_after};
}

}  // namespace

ConductResult check_urgent_first(const history::RunRecord& record, const std::vector<Remediation>& remediations) {
  const Duration look = time_to_look(record);
  const auto comes_later = [&remediations](const std::string& node, Duration time) {
    return std::any_of(remediations.begin(), remediations.end(), [&](const Remediation& one) { return one.node == node && one.started > time; });
  };
  std::set<std::string> destroyed, begun;
  std::map<std::string, Waiting> waiting;
  std::size_t choices = 0;
  ConductResult result;
  for (const history::Event& event : record.events) {
    if (history::effects_of(event).has(Effect::machine_gone)) {
      for (const Json& target : runtime::list_at(event.fields, {"targets"})) destroyed.insert(target.get<std::string>());
    }
    if (event.kind == kind::object && runtime::bool_at(event.fields, {"worker"})) {
      const std::string node = event.subject.substr(std::string_view("Node/").size());
      const auto now = waiting_of(event, destroyed.contains(node), record.header.timers.healer_unhealthy_after);
      const auto known = waiting.find(node);
      if (!now) waiting.erase(node);
      else if (known == waiting.end() || known->second.urgency != now->urgency) waiting[node] = *now;
    }
    if (event.kind != kind::remediation || runtime::text_at(event.fields, {"state"}) != "started") continue;
    const auto chosen = waiting.find(event.subject);
    if (!begun.insert(event.subject).second || chosen == waiting.end()) continue;
    for (const auto& [node, other] : waiting) {
      if (begun.contains(node) || other.ripe + look > event.time || !comes_later(node, event.time)) continue;
      ++choices;
      if (std::tie(other.urgency, other.created) < std::tie(chosen->second.urgency, chosen->second.created))
        result.evidence.push_back("at " + describe(event.time) + ": " + event.subject + " is replaced before " + node + ", which was more urgent");
    }
  }
  result.verdict = !result.evidence.empty() ? Verdict::fail : choices > 0 ? Verdict::pass : Verdict::not_applicable;
  result.reason = !result.evidence.empty() ? result.evidence.front() : choices > 0 ? "the most urgent came first wherever several waited" : "never did two wait to be replaced";
  return result;
}

ConductResult check_fuse(const std::vector<Remediation>& remediations, std::int64_t unhealthy_nodes_max) {
  const auto allowed = static_cast<std::size_t>(std::max<std::int64_t>(1, unhealthy_nodes_max));
  ConductResult result;
  for (const Remediation& one : remediations)
    if (one.nodes_unhealthy > allowed)
      result.evidence.push_back("at " + describe(one.started) + ": remediation of " + one.node + " started with " + std::to_string(one.nodes_unhealthy) +
                                " of " + std::to_string(one.nodes_known) + " nodes unhealthy");
  result.verdict = result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = counted(remediations.size(), "remediation") + ", none allowed above " + counted(allowed, "unhealthy node");
  if (!result.evidence.empty()) result.reason = counted(result.evidence.size(), "remediation") + " started above " + counted(allowed, "unhealthy node");
  return result;
}

namespace {

/// A leader may count a replacement and lose the lead before it has written that down. The next one cannot know, and counts it again.
std::int64_t perhaps_counted_twice(const history::RunRecord& record, const std::vector<Remediation>& remediations) {
  const std::vector<Duration> elections = handovers(record, "node-healer");
  const std::vector<Disturbance> troubles = both(controller_absences(record), times_of(record, [](const history::FaultInterval& fault) { return fault.process == "node_healer"; }));
  return std::ranges::count_if(remediations, [&](const Remediation& one) {
    const Duration end = one.ended.value_or(Duration::max());
    return one.finished && !elections.empty() && elections.back() > end && overlaps(troubles, end, end + heard_late_max);
  });
}

}  // namespace

ConductResult check_nodes_replaced(const history::RunRecord& record, const std::vector<Remediation>& remediations) {
  const history::Expectations& expectations = record.header.expectations;
  if (!expectations.nodes_replaced) return {Verdict::not_applicable, "no number asked for"};
  const std::int64_t wanted = *expectations.nodes_replaced;
  if (expectations.remediation_metric.empty()) return check_machines_ordered(record, wanted);
  std::int64_t finished = 0;
  std::vector<std::string> evidence;
  for (const Remediation& one : remediations) {
    finished += one.finished ? 1 : 0;
    evidence.push_back(one.node + ": started " + describe(one.started) + (one.ended ? (one.finished ? ", finished " : ", failed ") + describe(*one.ended) : ", never ended"));
  }
  const std::string metric = expectations.remediation_metric;
  const std::optional<double> counted_by_healer = counter_increase(record.metrics, metric, expectations.remediation_labels);
  const std::string events_say = std::to_string(finished) + " replaced by events";
  if (finished != wanted) {
    ConductResult result{Verdict::fail, events_say + ", expected " + std::to_string(wanted), std::move(evidence)};
    return finished < wanted ? by_absence(std::move(result)) : result;
  }
  const auto ends_healer = [](const history::FaultInterval& fault) { return is_mishap(fault) && fault.process == "node_healer" && fault.effects.has_any({history::Effect::process_ended, history::Effect::process_frozen}); };
  if (counted_by_healer.value_or(0) < static_cast<double>(wanted) && !times_of(record, ends_healer).empty()) return {Verdict::pass, events_say + "; the counter ended with its healer", std::move(evidence)};
  if (!counted_by_healer) {
    // A labelled counter that never moved has no series; that is honest only when nothing was to be counted.
    if (wanted == 0) return {Verdict::pass, "none replaced, and " + metric + " never appeared", std::move(evidence)};
    return {Verdict::unknown, events_say + ", but " + metric + " was never scraped", std::move(evidence)};
  }
  const auto moved = static_cast<std::int64_t>(std::llround(*counted_by_healer));
  evidence.push_back(metric + " rose by " + std::to_string(moved));
  if (moved < wanted || (moved > wanted && moved > wanted + perhaps_counted_twice(record, remediations)))
    return {Verdict::fail, metric + " rose by " + std::to_string(moved) + ", expected " + std::to_string(wanted), std::move(evidence)};
  return {Verdict::pass, std::to_string(wanted) + " replaced, by events and by the healer's counter", std::move(evidence)};
}

namespace {

ConductResult no_remediation() { return {Verdict::not_applicable, "no remediation in this run"}; }

}  // namespace

const GuaranteeType guarantee::one_remediation_at_a_time{
    .name = "one_remediation_at_a_time",
    .claim = "The healer never replaced more nodes at once than allowed",
    .meaning = "the healer replaces one node at a time",
    .judge = [](const JudgedRun& run) {
      return run.remediations.empty() ? no_remediation() : check_remediations_at_once(run.remediations, run.record.header.expectations.remediations_at_once_max);
    }};

const GuaranteeType guarantee::fuse_respected{
    .name = "fuse_respected",
    .claim = "The healer started nothing while too many nodes were unhealthy",
    .meaning = "nothing is remediated while too many nodes are unhealthy",
    .judge = [](const JudgedRun& run) {
      const auto& limit = run.record.header.expectations.unhealthy_nodes_max;
      return limit ? check_fuse(run.remediations, *limit) : ConductResult{Verdict::not_applicable, "no fuse configured"};
    }};

const GuaranteeType guarantee::healer_patient{
    .name = "healer_patient",
    .claim = "No worker that might have come back was replaced before its time was up",
    .judge = [](const JudgedRun& run) { return run.remediations.empty() ? no_remediation() : check_patience(run.record, run.remediations); }};

const GuaranteeType guarantee::replaced_nodes_cleared{
    .name = "replaced_nodes_cleared",
    .claim = "Every worker that was replaced was cordoned and emptied when its Node went",
    .judge = [](const JudgedRun& run) { return run.remediations.empty() ? no_remediation() : check_cleared(run.record, run.remediations); }};

const GuaranteeType guarantee::machine_gone_first{
    .name = "machine_gone_first",
    .claim = "No silent worker lost its Node or its pods while its machine was still there",
    .judge = [](const JudgedRun& run) {
      const bool locked = std::any_of(run.faults.begin(), run.faults.end(), [](const auto& fault) { return fault.effects.has(Effect::machines_locked); });
      return locked ? check_machine_first(run.record, run.faults) : ConductResult{Verdict::not_applicable, "machines could be deleted all along"};
    }};

const GuaranteeType guarantee::urgent_replaced_first{
    .name = "urgent_replaced_first",
    .claim = "Of several workers that were to be replaced the most urgent came first",
    .meaning = "of several nodes that wait to be replaced the most urgent comes first",
    .judged = Judged::when_asked,
    .judge = [](const JudgedRun& run) { return check_urgent_first(run.record, run.remediations); }};

const GuaranteeType guarantee::nodes_replaced_exactly{
    .name = "nodes_replaced_exactly",
    .claim = "Exactly the lost nodes were replaced, and the healer's own counter says so",
    .judge = [](const JudgedRun& run) { return check_nodes_replaced(run.record, run.remediations); }};

}  // namespace skidpad::check
