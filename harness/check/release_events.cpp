#include "harness/check/release_events.hpp"

#include "harness/check/calm.hpp"

#include <algorithm>

namespace skidpad::check {

using runtime::bool_at;
using runtime::text_at;

std::optional<ReleaseInstance> ReleaseInstances::apply(const history::Event& event) {
  if (event.kind != instance_event) return std::nullopt;
  const auto known = instances_.find(event.subject);
  std::optional<ReleaseInstance> before;
  if (known != instances_.end()) before = known->second;
  if (bool_at(event.fields, {"gone"})) {
    if (known != instances_.end()) instances_.erase(known);
    return before;
  }
  ReleaseInstance now;
  now.subject = event.subject;
  const std::size_t slash = event.subject.find('/');
  now.component = event.subject.substr(0, slash);
  now.node = event.subject.substr(slash + 1, event.subject.find('/', slash + 1) - slash - 1);
  if (auto version = runtime::parse_version(text_at(event.fields, {"version"}))) now.version = std::move(version.value());
  now.emulated = text_at(event.fields, {"emulated"});
  now.runs = bool_at(event.fields, {"runs"});
  now.ready = bool_at(event.fields, {"ready"});
  now.leaves = bool_at(event.fields, {"leaves"});
  now.asks_own = bool_at(event.fields, {"asks_own"});
  now.created = before ? before->created : event.time;
  now.seen = event.time;
  instances_[event.subject] = std::move(now);
  return before;
}

const ReleaseInstance* ReleaseInstances::find(std::string_view subject) const {
  const auto found = instances_.find(subject);
  return found == instances_.end() ? nullptr : &found->second;
}

bool takes_instance(const history::FaultInterval& fault, const ReleaseInstance& instance) {
  using enum history::Effect;
  std::string process = fault.process;
  std::replace(process.begin(), process.end(), '_', '-');
  const bool hits = process == instance.component || fault.effects.has_any({power_lost, machine_gone, disk_lost, node_silent, node_deleted, node_marked});
  return hits && fault.is_on(instance.node);
}

bool is_faults_doing(const std::vector<history::FaultInterval>& faults, const ReleaseInstance& instance, runtime::Duration now) {
  return std::any_of(faults.begin(), faults.end(), [&](const auto& fault) { return fault.injected >= instance.seen && fault.injected <= now && takes_instance(fault, instance); });
}

bool is_taken(const std::optional<ReleaseInstance>& before, const ReleaseInstance* now) { return before && before->ready && !before->leaves && (now == nullptr || now->leaves); }

std::vector<Disturbance> hits_on_control_plane(const history::RunRecord& record, const FaultFilter& is_harmless) {
  const std::set<std::string> workers = workers_of(record);
  return times_of(record, [&](const history::FaultInterval& fault) { return !is_upgrade_wish(fault) && !is_on(workers, fault) && !(is_harmless && is_harmless(fault)); });
}

runtime::Duration first_setback(const history::RunRecord& record) {
  for (const history::FaultInterval& fault : faults_beyond_workers(record)) {
    if (fault.effects.has(history::Effect::disk_lost)) return fault.injected;
  }
  return runtime::Duration::max();
}

}  // namespace skidpad::check
