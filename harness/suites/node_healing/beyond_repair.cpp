// When the node healer is right to leave workers lost. Exploration does not report that.
#include <ranges>

#include "harness/check/impairments.hpp"
#include "harness/client/message_codes.hpp"
#include "harness/suites/node_healing/judges.hpp"
#include "harness/suites/node_healing/suite.hpp"

namespace skidpad::suites::node_healing {
namespace {

bool was_hindered(const JudgedRun& run) {
  return std::ranges::any_of(run.faults, [&run](const FaultInterval& fault) {
    return run.hits_control_plane(fault) || fault.effects.has_any({Effect::provider_failing, Effect::machines_delayed});
  });
}

/// The events up to the runner's last check of the steady state.
auto before_audit(const JudgedRun& run) {
  return run.events |
         std::views::take_while([end = run.phase("steady_state_after").value_or(run.end)](const Seen& event) { return event.time <= end; });
}

bool is_fuse_blown(const JudgedRun& run) {
  std::set<std::string> lost, begun;  // workers whose replacement has yet to begin; workers whose replacement has begun
  bool is_restricted = false;
  for (const Seen& event : run.events) {
    if (const FaultInterval* const fault = run.fault_at(event); fault != nullptr && fault->effects.has(Effect::machine_gone)) {
      lost.insert(fault->targets.begin(), fault->targets.end());
    }
    if (const ObjectSeen* const node = event.node(); node != nullptr && node->wish == "replace" && !begun.contains(node->name())) {
      lost.insert(node->name());
    }
    const auto* const step = event.as<RemediationStep>();
    if (step == nullptr) continue;
    if (step->state == "started" && lost.erase(step->subject) > 0) begun.insert(step->subject);
    if (step->state != "finished") is_restricted = step->state == "restricted";
  }
  return is_restricted && run.expected.unhealthy_nodes_max && lost.size() > unhealthy_workers_max(run) && was_hindered(run);
}

/// The healer takes the loss of a whole zone for an outage of a room or a switch, which will come back. False if any other worker is
/// unavailable too.
bool is_zone_lost_at_once(const JudgedRun& run) {
  std::map<std::string, std::map<std::string, std::optional<Duration>>> silent_since;  // by zone and node
  for (const Seen& event : before_audit(run)) {
    const ObjectSeen* const node = event.node();
    if (node == nullptr || node->zone.empty()) continue;
    auto& since = silent_since[node->zone][node->name()];
    since = node->is_healthy() ? std::nullopt : std::optional(since.value_or(event.time));
    if (node->is_deleted()) silent_since[node->zone].erase(node->name());
  }
  bool is_any_lost = false;
  for (const auto& [zone, nodes] : silent_since) {
    std::multiset<Duration> times;
    for (const auto& node : nodes) {
      if (!node.second) continue;
      if (std::ranges::none_of(run.faults, [&node](const FaultInterval& fault) {
        return fault.effects.has(Effect::node_silent) && fault.is_on(node.first);
      })) {
        return false;
      }
      times.insert(*node.second);
    }
    if (times.empty()) continue;
    const bool is_at_once = *times.rbegin() - *times.begin() < run.timers.node_monitor_grace_period + run.timers.node_monitor_period / 2;
    if (!is_at_once || times.size() < std::max<std::size_t>(2, nodes.size())) return false;
    is_any_lost = true;
  }
  return is_any_lost;
}

/// The healer tries five times to replace a worker, and then leaves its slot alone for an hour.
bool has_healer_given_up(const JudgedRun& run) {
  constexpr int tries_max = 5;
  const Impairments shortages = during(run, Effects{Effect::machines_delayed});
  int in_vain = 0;
  std::ptrdiff_t short_lived = 0;  // replacements that were destroyed count as well
  for (const Seen& event : run.events) {
    if (const FaultInterval* const fault = run.fault_at(event); fault != nullptr && fault->effects.has(Effect::machine_gone)) {
      short_lived += std::ranges::count_if(fault->targets, [](const std::string& node) { return node != place_of(node); });
    }
    const RemediationStep* const failure = event.remediation("failed");
    if (failure == nullptr) continue;
    if (in_vain > 0 && in_vain + short_lived >= tries_max && client::message_code::given_up().is_in(failure->reason)) return true;
    in_vain += touches_any(shortages, {event.time, event.time}) ? 1 : 0;
  }
  return false;
}

/// The healer had not recorded that the old machine is gone, and now leaves the Node alone as requested.
bool is_replacement_held_for_good(const JudgedRun& run) {
  std::string replaced;
  std::map<std::string, std::string> wishes;
  for (const Seen& event : before_audit(run)) {
    if (const auto* const step = event.as<RemediationStep>()) replaced = step->state == "started" ? step->subject : "";
    if (const ObjectSeen* const node = event.node()) wishes[node->name()] = node->is_deleted() ? "" : node->wish;
  }
  return wishes[replaced] == "leave_alone" && was_hindered(run);
}

}  // namespace

std::string why_beyond_repair(const JudgedRun& run) {
  if (is_zone_lost_at_once(run)) return "its faults together made all workers of a zone unreachable at once, and those are not replaced";
  if (is_replacement_held_for_good(run)) {
    return "the administrator paused a replacement permanently before the delayed node healer had finished";
  }
  if (has_healer_given_up(run)) return "no new machines were available until the node healer had run out of retries";
  return is_fuse_blown(run) ? "while the node healer was delayed, more workers were lost than max_unhealthy allows" : "";
}

}  // namespace skidpad::suites::node_healing
