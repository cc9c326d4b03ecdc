#include "harness/check/faults_made.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/run_end.hpp"

namespace skidpad::check {

using history::Event;
namespace kind = history::event_kind;

ConductResult check_faults_recorded(const history::RunRecord& record, const std::vector<history::FaultInterval>& faults) {
  const auto& wanted = record.header.expectations.faults;
  const auto count = [&record](std::string_view event_kind) { return std::count_if(record.events.begin(), record.events.end(), [event_kind](const Event& event) { return event.kind == event_kind; }); };
  // Those that are known not to have been made are told by faults_made, an end before its time by record_complete.
  if (!wanted || count(kind::fault_not_made) > 0 || check_record_complete(record).verdict != Verdict::pass) return left_out();
  std::multiset<std::string> missing(wanted->begin(), wanted->end());
  for (const history::FaultInterval& fault : faults)
    if (const auto found = missing.find(fault.kind); found != missing.end()) missing.erase(found);
  if (missing.empty()) return left_out();
  return {Verdict::unknown, "the scenario makes " + counted(wanted->size(), "fault") + ", and the record has no " + listed({missing.begin(), missing.end()})};
}

ConductResult check_faults_made(const history::RunRecord& record, const std::vector<history::FaultInterval>& faults) {
  std::vector<std::string> evidence;
  for (const Event& event : record.events)
    if (event.kind == kind::fault_not_made) evidence.push_back(event.subject + ": " + runtime::text_at(event.fields, {"reason"}));
  if (!evidence.empty()) {
    std::string reason = counted(evidence.size(), "fault") + " not made; " + evidence.front();
    return {Verdict::unknown, std::move(reason), std::move(evidence)};
  }
  for (const history::FaultInterval& fault : faults)
    if (fault.trigger) evidence.push_back(fault.id + ": " + fault.trigger->when + ", " + fault.trigger->seen);
  const auto& asked = record.header.expectations.guarantees;  // by the plan of a scenario with such faults
  const bool expected = std::find(asked.begin(), asked.end(), "faults_made") != asked.end();
  if (evidence.empty()) return expected ? ConductResult{Verdict::not_applicable, "the run ended before their moment"} : left_out();
  std::string reason = counted(evidence.size(), "fault") + " made at the moment waited for";
  return {Verdict::pass, std::move(reason), std::move(evidence)};
}

ConductResult check_faults_witnessed(const std::vector<history::FaultInterval>& faults) {
  if (faults.empty()) return {Verdict::not_applicable, "no fault in this run"};
  std::vector<std::string> evidence;
  std::size_t unwitnessed = 0;
  for (const history::FaultInterval& fault : faults) {
    const std::string who = fault.id + " (" + fault.kind + " on " + listed(fault.targets) + ")";
    bool confirmed = false, denied = false;
    for (const history::Witness& witness : fault.witnesses) {
      if (!witness.independent && !is_mishap(fault)) continue;  // nobody but the simulator sees a single call
      confirmed |= witness.confirmed;
      denied |= !witness.confirmed;
      evidence.push_back(who + ": " + witness.name + (witness.confirmed ? " confirms" : " denies") + (witness.evidence.empty() ? "" : ": " + witness.evidence));
    }
    if (confirmed && !denied) continue;
    ++unwitnessed;
    if (!confirmed && !denied) evidence.push_back(who + ": no independent witness");
  }
  if (unwitnessed > 0) return {Verdict::unknown, std::to_string(unwitnessed) + " of " + counted(faults.size(), "fault") + " not proven to have happened", std::move(evidence)};
  return {Verdict::pass, counted(faults.size(), "fault") + " witnessed", std::move(evidence)};
}

ConductResult check_faults_healed(const history::RunRecord& record) {
  std::size_t healed = 0;
  std::vector<std::string> evidence;
  for (const Event& event : record.events) {
    healed += event.kind == kind::fault_healed;
    if (event.kind == kind::fault_not_healed) evidence.push_back("at " + describe(event.time) + ": " + event.subject + ": " + runtime::text_at(event.fields, {"reason"}));
  }
  if (!evidence.empty()) {
    std::string reason = counted(evidence.size(), "fault") + " could not be taken back; " + evidence.front();
    return {Verdict::unknown, std::move(reason), std::move(evidence)};
  }
  if (healed == 0) return {Verdict::not_applicable, "no fault was to be taken back"};
  return {Verdict::pass, counted(healed, "fault") + " taken back"};
}

/// Kubelets that report to a frozen API server, or to one behind a bad link, are not heard either, wherever they are, until they turn to another one.
bool is_unheard_by_server(const history::RunRecord& record, const std::vector<history::FaultInterval>& faults, const std::set<std::string>& workers, Duration time) {
  return std::any_of(faults.begin(), faults.end(), [&](const history::FaultInterval& fault) {
    const bool frozen = fault.process == "kube_apiserver" && fault.effects.has(history::Effect::process_frozen);
    const bool hampered = fault.healed && fault.effects.has(history::Effect::member_hit) && !fault.effects.has(history::Effect::power_lost) && !is_on(workers, fault);
    if (time < fault.injected) return false;
    // A report that was under way when its server lost power is given up later than quick timers miss it.
    constexpr Duration report_time_max = std::chrono::seconds(10);
    const bool is_off = fault.effects.has(history::Effect::power_lost) && !is_on(workers, fault);
    if (is_off && record.header.timers.node_monitor_grace_period < report_time_max && time <= fault.injected + report_time_max) return true;
    if (!frozen && !hampered) return false;
    return !fault.healed || time <= *fault.healed + record.header.timers.node_monitor_grace_period;
  });
}

/// While no API server answers, none hears a kubelet: the controller-manager that leads next calls every node silent until it has reported again.
/// Whoever watches may be told of both much later, and then at once.
class ApiSilence {
 public:
  explicit ApiSilence(Duration grace) : grace_(grace) {}
  void follow(const Event& event) {
    if (event.kind != kind::level || event.subject != "api") return;
    const bool is_down = runtime::integer_at(event.fields, {"healthy"}) == 0;
    if (std::exchange(is_down_, is_down) && !is_down) back_ = event.time;
  }
  bool explains(Duration silent, Duration heard) const { return is_down_ || (back_ && (silent <= *back_ + grace_ || heard <= silent + told_at_once)); }
  bool has_been() const { return is_down_ || back_; }

 private:
  static constexpr Duration told_at_once = std::chrono::seconds(1);
  Duration grace_;
  bool is_down_ = false;
  std::optional<Duration> back_;
};

ConductResult check_blast_radius(const history::RunRecord& record, const std::vector<history::FaultInterval>& faults) {
  if (faults.empty()) return {Verdict::not_applicable, "no fault in this run"};
  std::set<std::string> allowed;
  for (const history::FaultInterval& fault : faults) {
    allowed.insert(fault.blast_radius.begin(), fault.blast_radius.end());
    allowed.insert(fault.targets.begin(), fault.targets.end());
  }
  std::set<std::string> healthy_before, workers;
  std::vector<std::string> evidence;
  std::size_t nodes_seen = 0;
  bool injected = false;
  ApiSilence silence(record.header.timers.leader_lease_duration + record.header.timers.node_monitor_grace_period);
  std::map<std::string, Duration> unheard;
  for (const Event& event : record.events) {
    if (event.kind == kind::fault_injected) injected = true;
    if (history::is_cleanup(event)) break;  // the harness itself takes the cluster down now
    silence.follow(event);
    if (event.kind != kind::object || !event.subject.starts_with("Node/")) continue;
    ++nodes_seen;
    const std::string node = event.subject.substr(std::string_view("Node/").size());
    const bool healthy = runtime::text_at(event.fields, {"change"}) != "deleted" && runtime::bool_at(event.fields, {"healthy"});
    if (runtime::bool_at(event.fields, {"worker"})) workers.insert(node);
    if (const auto silent = unheard.find(node); healthy && silent != unheard.end()) {
      if (!silence.explains(silent->second, event.time)) evidence.push_back("at " + describe(silent->second) + ": node " + node + " no longer ready");
      unheard.erase(silent);
    }
    if (!injected) {
      if (healthy) healthy_before.insert(node);
      else healthy_before.erase(node);
    } else if (!healthy && healthy_before.contains(node) && !allowed.contains(node) && !allowed.contains(event.subject)) {
      const bool is_there = runtime::text_at(event.fields, {"change"}) != "deleted";
      if (is_there && is_unheard_by_server(record, faults, workers, event.time)) continue;
      if (is_there && silence.has_been()) {
        unheard.try_emplace(node, event.time);
        continue;
      }
      evidence.push_back("at " + describe(event.time) + ": node " + node + " no longer ready");
      healthy_before.erase(node);
    }
  }
  for (const auto& [node, since] : unheard) evidence.push_back("from " + describe(since) + " on: node " + node + " no longer ready, and it was not back at the end");
  if (!evidence.empty()) return {Verdict::fail, counted(evidence.size(), "node") + " outside the blast radius disturbed", std::move(evidence)};
  if (nodes_seen == 0) return {Verdict::unknown, "no node was watched"};
  return {Verdict::pass, "only " + listed({allowed.begin(), allowed.end()}) + " could be touched, and no other node was"};
}

const GuaranteeType guarantee::faults_recorded{
    .name = "faults_recorded",
    .claim = "The record holds every fault of the scenario",
    .judge = [](const JudgedRun& run) { return check_faults_recorded(run.record, run.faults); }};

const GuaranteeType guarantee::faults_made{
    .name = "faults_made",
    .claim = "Every fault that waits for a moment of the cluster was made",
    .judge = [](const JudgedRun& run) { return check_faults_made(run.record, run.faults); }};

const GuaranteeType guarantee::faults_witnessed{
    .name = "faults_witnessed",
    .claim = "Every fault was seen by a witness independent of its maker",
    .judge = [](const JudgedRun& run) { return check_faults_witnessed(run.faults); }};

const GuaranteeType guarantee::faults_healed{
    .name = "faults_healed",
    .claim = "Every fault that was to end was taken back",
    .judge = of_record<check_faults_healed>};

const GuaranteeType guarantee::blast_radius_kept{
    .name = "blast_radius_kept",
    .claim = "No node outside the declared blast radius was disturbed",
    .judge = [](const JudgedRun& run) { return check_blast_radius(run.record, run.faults); }};

}  // namespace skidpad::check
