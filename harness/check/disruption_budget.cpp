#include "harness/check/disruption_budget.hpp"

#include <algorithm>
#include <map>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/remediation.hpp"

namespace skidpad::check {
namespace {

using runtime::Duration;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

bool takes_pods(const history::FaultInterval& fault) {
  using enum history::Effect;
  return fault.process == "workload" || fault.effects.has_any({power_lost, machine_gone, disk_lost, node_silent, node_deleted});
}

/// A node healer drains only so long, and a budget cannot give way while those who make and place other pods are hindered, or pods elsewhere are away.
bool was_drained_in_vain(const history::RunRecord& record, const std::string& node, Duration now) {
  const auto spares_them = [](const history::FaultInterval& fault) { return fault.process != "kube_scheduler" && fault.process != "kube_controller_manager"; };
  const auto takes_others = [&](const history::FaultInterval& fault) { return takes_pods(fault) && !fault.is_on(node); };
  std::vector<Disturbance> hindered = both(hindrances(record, spares_them), times_of(record, takes_others));
  const std::vector<Remediation> replacements = remediations(record.events);
  // The pods of a worker that never comes back are away until it is replaced.
  for (const history::FaultInterval& fault : history::fault_intervals(record.events)) {
    const auto replaced = std::ranges::find_if(replacements, [&fault](const Remediation& one) { return fault.is_on(one.node) && one.started > fault.injected; });
    if (takes_others(fault) && !fault.healed && replaced != replacements.end()) hindered.push_back({fault.injected, replaced->started});
  }
  return std::ranges::any_of(replacements, [&](const Remediation& one) {
    const bool has_waited = now - one.started >= record.header.timers.healer_unhealthy_after - heard_late_max && one.ended.value_or(now) >= now - heard_late_max;
    return one.node == node && has_waited && overlaps(hindered, one.started, now);
  });
}

}  // namespace

ConductResult check_disruption_budget(const history::RunRecord& record) {
  const auto faults = history::fault_intervals(record.events);
  std::map<std::string, Duration> healthy_since;  ///< by pod
  const auto is_excused = [&](const std::string& pod, const std::string& node, Duration now) {
    return std::any_of(faults.begin(), faults.end(), [&](const history::FaultInterval& fault) {
      const bool meanwhile = healthy_since[pod] <= fault.injected && fault.injected <= now;
      // Its pods may be Ready again before the node is, which is then emptied for its long absence.
      const bool lately = fault.healed && fault.injected <= now && now <= *fault.healed + record.header.timers.node_monitor_grace_period;
      return (meanwhile || lately) && takes_pods(fault) && fault.is_on(node);
    });
  };
  ConductResult result;
  std::size_t taken = 0;
  bool watched = false, ended = false;
  for (const history::Event& event : record.events) {
    if (history::is_cleanup(event)) {
      ended = true;
      break;
    }
    if (event.kind != disruption_budget_event) continue;
    watched = true;
    for (const Json& pod : list_at(event.fields, {"came"})) healthy_since[text_at(pod, {"pod"})] = event.time;
    const std::int64_t healthy = integer_at(event.fields, {"healthy"}), demanded = integer_at(event.fields, {"demanded"});
    for (const Json& one : list_at(event.fields, {"taken"})) {
      const std::string pod = text_at(one, {"pod"}), node = text_at(one, {"node"});
      if (is_excused(pod, node, event.time)) continue;
      ++taken;
      if (healthy < demanded && !was_drained_in_vain(record, node, event.time))
        result.evidence.push_back("at " + describe(event.time) + ": " + pod + " on " + node + " was taken away, which left " + event.subject + " " + counted(static_cast<std::size_t>(healthy), "healthy pod") +
                                  " where it demands " + std::to_string(demanded));
    }
  }
  if (!watched) return {Verdict::not_applicable, "no disruption budget was watched"};
  if (!result.evidence.empty()) return {Verdict::fail, result.evidence.front(), std::move(result.evidence)};
  if (!ended) return {Verdict::unknown, "the record ends before the run did"};
  return {Verdict::pass, counted(taken, "pod") + " taken away, and every budget had its healthy pods left"};
}

const GuaranteeType guarantee::disruption_budget_kept{
    .name = "disruption_budget_kept",
    .claim = "Nobody took a healthy pod away that its disruption budget could not spare",
    .meaning = "no pod is taken away by choice that its disruption budget cannot spare",
    .judged = Judged::when_asked,
    .needs = Requirement::disruption_budget,
    .judge = of_record<check_disruption_budget>};

}  // namespace skidpad::check
