#include "harness/suites/core/templates/look.hpp"

#include "harness/catalog/blueprint_objects.hpp"
#include "harness/suites/core/templates/suite.hpp"

namespace skidpad::suites::templates {
namespace {

using namespace std::chrono_literals;
using client::machines::MachineProcess;
using runtime::Result;
using runtime::Task;
using skidpad::catalog::Blueprint;
using skidpad::catalog::Plane;
using skidpad::catalog::PlannedService;

struct Host {
  std::string name;
  bool etcd = false, control_plane = false, worker = false;
  std::vector<MachineProcess> processes;

  bool is_in(Plane plane) const {
    return plane == Plane::any || (plane == Plane::etcd && etcd) || (plane == Plane::orchestration && control_plane) ||
           plane == (worker ? Plane::compute : Plane::not_compute);
  }
};

Task<Result<std::vector<Host>>> list_hosts(scenario::RunContext& run) {
  auto machines = co_await run.driver.machines().list();
  if (!machines) co_return machines.error();
  std::vector<Host> hosts;
  for (auto& machine : machines.value()) {
    const std::string role = machine.spec.labels["role"];
    if (role == "hollow") continue;
    Host host{machine.spec.name, machine.spec.labels.contains("etcd"), role == "control-plane", role == "worker"};
    const auto node = std::ranges::find(run.assets.plan.nodes, host.name, &cluster::NodePlan::name);
    if (node != run.assets.plan.nodes.end()) host = {node->name, node->etcd, node->control_plane, node->worker};
    auto processes = co_await run.driver.machines().processes(host.name);
    if (!processes) co_return processes.error();
    host.processes = std::move(processes.value());
    hosts.push_back(std::move(host));
  }
  co_return hosts;
}

/// The name is not enough: a node's balancer is a kube-proxy too, and an operator may run another etcd.
bool is_component(const MachineProcess& process, const std::string& component) {
  const auto mentions = [&process](std::string_view text) {
    return std::ranges::any_of(process.argv, [text](const std::string& word) { return word.find(text) != word.npos; });
  };
  return process.name() == component && process.state != "zombie" && !mentions("--apiserver-balancer=") &&
         (component != "etcd" || mentions("/etc/kubernetes/pki/etcd/"));
}

std::vector<std::string> flags_named_like(std::vector<std::string> command, const std::vector<std::string>& flags) {
  const auto name_of = [](std::string_view flag) { return flag.substr(0, flag.find('=')); };
  std::erase_if(command, [&](const std::string& word) { return std::ranges::count(flags, name_of(word), name_of) == 0; });
  return command;
}

ServiceSeen see_on_hosts(const PlannedService& service, const std::vector<Host>& hosts) {
  ServiceSeen seen{.component = service.component, .flags = service.flags};
  if (service.running_check && service.health_check) seen.port = service.health_check->port.value_or(0);
  for (const Host& host : hosts) {
    if (host.is_in(service.plane)) seen.hosts.push_back(host.name);
    else if (service.component == "kubelet") continue;  // this kubelet belongs to another service
    for (const MachineProcess& process : host.processes) {
      if (!service.component.empty() && is_component(process, service.component)) {
        seen.instances.push_back({host.name, flags_named_like(process.argv, service.flags)});
      }
    }
  }
  seen.scale = service.is_global ? std::ssize(seen.hosts) : service.scale;
  return seen;
}

Task<Result<void>> see_in_api(client::KubernetesClient& admin, const PlannedService& service, ServiceSeen& seen) {
  const std::string name = object_name(service);
  if (service.component.empty()) {
    client::ListOptions options;
    options.namespace_name = skidpad::catalog::services_namespace;
    options.label_selector = std::string(skidpad::catalog::service_label) + "=" + name;
    const auto pods = co_await admin.list(client::types::pods, std::move(options));
    if (!pods) co_return pods.error();
    for (const auto& pod : pods.value().items) {
      if (client::is_pod_ready(*pod)) seen.instances.push_back({runtime::text_at(*pod, {"spec", "nodeName"})});
    }
  }
  if (!service.running_check) co_return runtime::success();
  static const client::ResourceType health_checks{"skidpad.dev", "v1", "healthchecks", "HealthCheck", client::Scope::namespaced};
  const auto found = co_await admin.get(health_checks, skidpad::catalog::services_namespace, name);
  if (!found) co_return found.error().code == runtime::ErrorCode::not_found ? Result<void>(runtime::success()) : found.error();
  const Json& check = found.value();
  const bool is_current =
      runtime::integer_at(check, {"status", "observedGeneration"}) == runtime::integer_at(check, {"metadata", "generation"});
  if (!is_current || runtime::integer_at(check, {"spec", "port"}) != service.running_check->port) co_return runtime::success();
  for (const Json& member : runtime::list_at(check, {"status", "members"})) {
    seen.health[runtime::text_at(member, {"name"})] = runtime::text_at(member, {"state"});
  }
  co_return runtime::success();
}

/// The components already run, while other services have yet to start. If the template has a known flaw, the wait only adds the agents'
/// reports.
runtime::Duration time_to_match(const Blueprint& blueprint) {
  if (!blueprint.flaws.empty()) return 20s;
  std::chrono::milliseconds longest{};
  for (const PlannedService& service : blueprint.services) {
    if (!service.running_check) continue;
    const auto& check = *service.running_check;
    std::chrono::milliseconds time(check.interval.value_or(2000) * (check.healthy_threshold.value_or(2) + 1));
    if (service.component.empty()) {
      time = (time + std::chrono::milliseconds(check.initializing_timeout.value_or(0))) * (service.scale_policy ? service.scale : 1);
    }
    longest = std::max(longest, time);
  }
  return 1min + std::min<std::chrono::milliseconds>(longest, 1h);
}

}  // namespace

Task<TemplateLook> see_template(scenario::RunContext& run, const Blueprint& blueprint, std::string not_made) {
  TemplateLook look;
  look.subject = blueprint.version;
  look.separated = blueprint.separates_planes;
  look.not_made = std::move(not_made);
  for (const auto& flaw : blueprint.flaws) look.flaws.push_back(to_text(flaw.problem));
  const auto hosts = co_await list_hosts(run);
  if (!hosts) look.error = "listing the machines' processes: " + hosts.error().message;
  for (const PlannedService& service : blueprint.services) {
    if (!look.error.empty()) break;
    ServiceSeen& seen = look.services[service.name] = see_on_hosts(service, hosts.value());
    if (!look.not_made.empty()) continue;
    const auto asked = co_await see_in_api(*run.admin, service, seen);
    if (!asked) look.error = "looking at the service " + service.name + ": " + asked.error().message;
  }
  look.time = run.now();
  co_return look;
}

Task<bool> look_at_template(scenario::RunContext& run, const Blueprint& blueprint) {
  const runtime::Duration due = run.now() + time_to_match(blueprint);
  for (;;) {
    const TemplateLook look = co_await see_template(run, blueprint);
    check::Findings found;
    judge_look(look, found);
    const bool has_settled = look.error.empty() && found.violations.size() == look.flaws.size();
    if (has_settled || run.now() >= due) {
      run.recorder.event(look.time, look.subject, look);
      co_return has_settled&& look.flaws.empty();
    }
    co_await run.runtime.sleep_for(1s);
  }
}

}  // namespace skidpad::suites::templates
