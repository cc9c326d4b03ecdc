#include "harness/suites/node_healing/stateful_pod_watch.hpp"

#include "harness/scenario/own/users_pods.hpp"

namespace skidpad::suites::node_healing {
namespace {

bool has_only_terminated_containers(const Json& pod) {
  const Json& statuses = runtime::list_at(pod, {"status", "containerStatuses"});
  return !statuses.empty() && std::all_of(statuses.begin(), statuses.end(),
                                          [](const Json& status) { return runtime::find(status, {"state"}).contains("terminated"); });
}

bool is_stopped_for_deletion(const Json& pod) { return client::is_deleting(pod) && has_only_terminated_containers(pod); }

}  // namespace

StatefulPodWatch::StatefulPodWatch(scenario::RunContext& run) : run_(run) {
  client::InformerHandler handler;
  handler.added = [this](const client::ObjectPointer& pod) { follow(*pod, false); };
  handler.updated = [this](const client::ObjectPointer& before, const client::ObjectPointer& pod) {
    if (client::uid_of(*before) != client::uid_of(*pod)) follow(*before, true);
    // After a partition, a kubelet may report that it has stopped the pod before its Node is Ready again.
    if (is_stopped_for_deletion(*pod) && !has_only_terminated_containers(*before)) homes_.erase(client::key_of(*pod));
    follow(*pod, false);
  };
  handler.deleted = [this](const client::ObjectPointer& pod) { follow(*pod, true); };
  run.view->pod_informer().add_handler(std::move(handler));
}

bool StatefulPodWatch::is_ready(const std::string& node) const {
  const client::ObjectPointer found = run_.view->node_informer().store().find(node);
  return found && client::is_node_ready(*found);
}

void StatefulPodWatch::follow(const Json& pod, bool is_deleted) {
  if (runtime::text_at(client::controller_of(pod), {"kind"}) != "StatefulSet" || !scenario::is_users_pod(run_, pod)) return;
  const std::string key = client::key_of(pod), node = runtime::text_at(pod, {"spec", "nodeName"});
  if (is_deleted) {
    if (homes_.erase(key) > 0 && !is_ready(node)) orphans_[key].insert(node);
  } else if (runtime::text_at(pod, {"status", "phase"}) == "Running" && !is_stopped_for_deletion(pod)) {
    const bool is_new = std::exchange(homes_[key], node) != node;
    if (is_new) changed_.insert(key);
    if (is_ready(node) && (is_new || client::is_pod_ready(pod))) started_on_.insert(node);
  }
}

runtime::Task<std::string> StatefulPodWatch::drop_stopped_copies() {
  const auto machines = co_await run_.driver.machines().list();
  const std::set<std::string> started_on = std::exchange(started_on_, {});
  if (!machines) co_return machines.error().message;
  std::set<std::string> unheard;
  for (const client::machines::Machine& machine : machines.value()) {
    const std::string& name = machine.spec.name;
    if (started_on.contains(name) || !boots_.contains(name)) boots_[name] = machine.boot_count;
    const bool has_power = machine.state != client::machines::MachineState::off || !machine.last_error.empty();
    if (has_power && machine.state != client::machines::MachineState::provisioning && boots_[name] == machine.boot_count &&
        !is_ready(name)) {
      unheard.insert(name);
    }
  }
  for (auto& [pod, nodes] : orphans_) std::erase_if(nodes, [&unheard](const std::string& node) { return !unheard.contains(node); });
  std::erase_if(orphans_, [](const auto& pod) { return pod.second.empty(); });
  co_return "";
}

runtime::Task<void> StatefulPodWatch::run() {
  for (;;) {
    co_await run_.runtime.sleep_for(std::chrono::milliseconds(500));
    if (changed_.empty() && started_on_.empty() && orphans_.empty()) continue;
    const std::set<std::string> changed = std::exchange(changed_, {});
    const std::string error = co_await drop_stopped_copies();
    Writers seen;
    for (const std::string& pod : changed) {
      if (!homes_.contains(pod)) continue;
      std::set<std::string> machines{homes_[pod]};
      if (orphans_.contains(pod) && error.empty()) machines.insert(orphans_[pod].begin(), orphans_[pod].end());
      else if (orphans_.contains(pod)) seen.error = error;
      seen.machines[pod].assign(machines.begin(), machines.end());
    }
    if (!seen.machines.empty()) run_.recorder.event(run_.now(), "applications", std::move(seen));
  }
}

}  // namespace skidpad::suites::node_healing
