#include "harness/check/added_etcd.hpp"

#include <algorithm>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"

namespace skidpad::check {
namespace {

using history::Event;
using runtime::integer_at;
using runtime::text_at;

/// A lost host is noticed, and each member then takes a few looks, and the 5 s for which etcd wants the last one connected.
Duration time_to_grow(const history::RunRecord& record, std::int64_t size) {
  const history::Timers& timers = record.header.timers;
  return timers.node_monitor_grace_period + timers.healer_unhealthy_after + timers.leader_lease_duration + (size + 1) * time_to_look(record);
}

/// Workers that are Ready and open for pods.
std::int64_t hosts_at(const history::RunRecord& record, Duration time) {
  std::set<std::string> hosts;
  for (const Event& event : record.events) {
    if (event.time > time) break;
    if (event.kind != history::event_kind::object || !runtime::bool_at(event.fields, {"worker"})) continue;
    if (runtime::bool_at(event.fields, {"healthy"}) && !runtime::bool_at(event.fields, {"unschedulable"})) hosts.insert(event.subject);
    else hosts.erase(event.subject);
  }
  return std::ssize(hosts);
}

/// A host that is off is waited for, unless its Node was deleted.
bool is_given_up(const history::RunRecord& record, const history::FaultInterval& loss, Duration from, Duration to) {
  const auto deletes_its_node = [&](const history::FaultInterval& fault) { return fault.effects.has(history::Effect::node_deleted) && fault.targets == loss.targets && fault.injected > loss.injected && fault.injected < from; };
  return loss.effects.has(history::Effect::power_lost) && loss.healed.value_or(to) >= to && !times_of(record, deletes_its_node).empty();
}

}  // namespace

ConductResult check_added_etcd_serves(const history::RunRecord& record) {
  ConductResult result = left_out();
  for (const Event& event : record.events) {
    if (event.kind != outcome_event || !event.fields.contains("serving")) continue;
    const std::int64_t size = integer_at(event.fields, {"size"}), serving = integer_at(event.fields, {"serving"});
    if (serving >= size) {
      result = {Verdict::pass, "all members served", std::move(result.evidence)};
      continue;
    }
    const Duration from = event.time - time_to_grow(record, size);
    const auto is_it = [&event](const history::FaultInterval& fault) { return fault.id == event.subject; };
    const auto hinders = [&](const history::FaultInterval& fault) { return !is_it(fault) && !is_given_up(record, fault, from, event.time); };
    const std::vector<Disturbance> asked = times_of(record, is_it), others = times_of(record, hinders);
    if (asked.empty() || asked.front().begin > from || overlaps(others, from, event.time) || std::min(hosts_at(record, from), hosts_at(record, event.time)) < size) continue;
    const std::string phase = text_at(event.fields, {"phase"});
    if (phase != "Creating" && !phase.empty() && serving == 0 && overlaps(times_of(record, may_take_data), asked.front().begin, event.time)) continue;
    result.evidence.push_back("at " + describe(event.time) + ": " + std::to_string(serving) + " of " + std::to_string(size) + " members of the cluster served that was asked for at " + describe(asked.front().begin) + " (" + phase + ": " + text_at(event.fields, {"reason"}) + ")");
  }
  if (result.evidence.empty()) return result;
  return {Verdict::fail, result.evidence.front(), result.evidence};
}

const GuaranteeType guarantee::added_etcd_serves{
    .name = "added_etcd_serves",
    .claim = "A cluster that the etcd operator was asked for came to serve",
    .judge = of_record<check_added_etcd_serves>};

}  // namespace skidpad::check
