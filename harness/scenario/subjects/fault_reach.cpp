#include "harness/scenario/subjects/fault_reach.hpp"

#include "harness/scenario/reach.hpp"
#include "harness/scenario/subjects/subject_board.hpp"

namespace skidpad::scenario {
namespace {

/// Differs as soon as a container has ended or started.
std::string running_instances(const Json& pod) {
  std::string text;
  for (const Json* status : container_statuses(pod)) {
    text += runtime::text_at(*status, {"state", "running", "startedAt"}) + " " +
            std::to_string(runtime::integer_at(*status, {"restartCount"})) + ",";
  }
  return text;
}

/// Null for a fault that the scenario's `faults` do not list, such as a mishap.
const Fault* planned_fault(const Scenario& scenario, const std::string& id) {
  for (std::size_t index = 0; index < scenario.faults.size(); ++index) {
    if (scenario.faults[index].id(index) == id) return &scenario.faults[index];
  }
  return nullptr;
}

bool may_cut_off_api(const Scenario& scenario, const Fault& fault) {
  if (!fault.from) return true;
  if (fault.from->selection.pods) return false;
  const NodeSet others = reach(scenario.topology, *fault.from).pool;
  return std::ranges::find_first_of(others, nodes_with(scenario.topology, Role::control_plane)) != others.end();
}

}  // namespace

std::vector<const Json*> container_statuses(const Json& pod) {
  std::vector<const Json*> all;
  for (const char* list : {"containerStatuses", "initContainerStatuses"}) {
    for (const Json& status : runtime::list_at(pod, {"status", list})) all.push_back(&status);
  }
  return all;
}

bool FaultReach::Hit::covers(const Json& pod) const {
  const bool is_successor = !followed.empty() && followed.contains(workload_of(pod)) && !spared.contains(client::uid_of(pod));
  return is_successor || pods.contains(client::uid_of(pod)) || nodes.contains(runtime::text_at(pod, {"spec", "nodeName"}));
}

FaultReach::Hit FaultReach::hit_of(const history::Event& injected) const {
  using enum history::Effect;
  const Scenario& scenario = run_.plan.scenario;
  const auto fault = history::typed<history::FaultInjected>(injected);
  const Fault* const planned = planned_fault(scenario, fault.subject);
  Hit hit{.id = fault.subject, .effects = history::effects_of(injected), .is_timed = planned != nullptr && planned->duration};
  const bool is_of_pods = fault.process == "workload" || scenario.controllers.find_own(fault.process) != nullptr;
  if (hit.effects.has(barely_felt) || !(is_of_pods || fault.process.empty() || fault.process == "kubelet")) return hit;

  const client::Store& pods = run_.view->pod_informer().store();
  for (const std::string& touched : fault.blast_radius) {
    const client::ObjectPointer pod = is_of_pods && touched.starts_with("Pod/") ? pods.find(touched.substr(4)) : nullptr;
    if (pod) hit.pods[client::uid_of(*pod)] = pod;
  }
  if (!hit.pods.empty()) {
    hit.stops_pods = fault.fault_kind == "kill_process" || fault.fault_kind == "stop_process";  // others wait for their moment
    // Ready then says nothing about whether clients reach the pod.
    hit.silences = fault.fault_kind == "partition" && planned != nullptr && !planned->from;
    if (!hit.is_timed || !planned->aims_at_pods()) return hit;
    for (const auto& [uid, pod] : hit.pods) hit.followed.insert(workload_of(*pod));
    for (const auto& [key, pod] : pods.objects()) hit.spared.insert(client::uid_of(*pod));
    return hit;
  }
  hit.nodes.insert(fault.targets.begin(), fault.targets.end());
  for (const auto& [key, pod] : pods.objects()) {
    if (hit.covers(*pod)) hit.pods[client::uid_of(*pod)] = pod;
  }
  hit.stops_pods = hit.effects.has_any({power_lost, machine_gone}) || fault.fault_kind == "reinstall_machine";
  const bool keeps_kubelet_down = fault.process == "kubelet" && hit.is_timed && hit.effects.has(process_ended);
  hit.silences = keeps_kubelet_down || (hit.effects.has(node_silent) && planned != nullptr && may_cut_off_api(scenario, *planned));
  return hit;
}

bool FaultReach::take(const history::Event& event) {
  namespace kind = history::event_kind;
  const bool is_denied = event.kind == kind::fault_witness && !runtime::bool_at(event.fields, {"confirmed"});
  if (event.kind == kind::fault_injected) {
    hits_.push_back(hit_of(event));
  } else if (is_denied || event.kind == kind::fault_healed || event.kind == kind::fault_not_made) {
    const auto hit = std::ranges::find(hits_, event.subject, &Hit::id);
    if (hit == hits_.end()) return false;
    hit->is_over = true;
    hit->stops_pods = hit->stops_pods && event.kind == kind::fault_healed && !hit->effects.has(history::Effect::process_frozen);
  } else if (event.kind != kind::fault_witness) {
    return false;
  }
  last_change_ = event.time;
  return true;
}

std::vector<std::string> FaultReach::faults_on(const Json& pod) const {
  std::vector<std::string> ids;
  for (const Hit& hit : hits_) {
    if (!hit.is_over && hit.covers(pod)) ids.push_back(hit.id);
  }
  return ids;
}

std::string FaultReach::why_stopped(const Json& pod) const {
  using enum history::Effect;
  for (const Hit& hit : hits_) {
    const auto then = hit.pods.find(client::uid_of(pod));
    if (!hit.stops_pods || then == hit.pods.end()) continue;
    const bool is_kept_down = hit.is_timed && !hit.is_over && hit.effects.has(process_ended);
    if (!is_kept_down && running_instances(*then->second) != running_instances(pod)) continue;
    return (hit.effects.has(process_frozen) ? "frozen by " : "stopped by ") + hit.id;
  }
  return "";
}

bool FaultReach::is_unobserved(const Json& pod) const {
  const auto hides = [&pod](const Hit& hit) {
    return hit.silences && !hit.stops_pods && !hit.is_over && hit.pods.contains(client::uid_of(pod));
  };
  return std::ranges::any_of(hits_, hides);
}

std::string FaultReach::killer_of(const Json& pod, const std::string& container, std::int64_t restarts) const {
  using enum history::Effect;
  for (const Hit& hit : hits_) {
    if (!hit.covers(pod)) continue;
    if (!hit.is_over && hit.is_timed) return hit.id;
    const auto then = hit.pods.find(client::uid_of(pod));
    if (then == hit.pods.end() || !hit.effects.has_any({power_lost, disk_lost, process_ended, process_frozen, pods_deleted})) continue;
    for (const Json* status : container_statuses(*then->second)) {
      if (runtime::text_at(*status, {"name"}) == container && restarts <= runtime::integer_at(*status, {"restartCount"})) return hit.id;
    }
  }
  return "";
}

Duration FaultReach::last_disturbance() const {
  return std::ranges::any_of(hits_, [](const Hit& hit) { return hit.is_timed && !hit.is_over; }) ? run_.now() : last_change_;
}

}  // namespace skidpad::scenario
