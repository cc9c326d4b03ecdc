// The steps that add and remove machines, and move pods between them.
#include "controllers/common/node_tracker.hpp"
#include "controllers/plane_mover/gentle_drain.hpp"
#include "controllers/plane_mover/mover.hpp"

namespace skidpad::controllers::plane_mover {
namespace {

constexpr const char* cordon_mark = "skidpad.dev/cordoned-for-move";
/// An API server outlives its mirror pod: it serves open watches until its termination grace period of 30 seconds is over.
constexpr std::chrono::seconds api_server_ends_within(33);

std::string role_key(const std::string& role) { return "node-role.kubernetes.io/" + role; }
Json taint_of(const Slot& slot) { return {{"key", role_key(slot.role)}, {"effect", "NoSchedule"}}; }

Json roles_patch(const Json& node, const Slot& slot) {
  Json patch;
  Json& labels = patch["metadata"]["labels"];
  labels[role_key("etcd")] = slot.etcd ? Json("") : Json();
  labels[role_key("worker")] = slot.workload ? Json("") : Json();
  labels[role_key(slot.role)] = "";
  if (slot.role == "worker") labels["skidpad.dev/pool"] = "first";
  Json taints = runtime::list_at(node, {"spec", "taints"});
  const bool was_tainted = std::erase_if(taints.get_ref<Json::array_t&>(), [&slot](const Json& taint) {
    return runtime::text_at(taint, {"key"}) == role_key(slot.role);
  }) > 0;
  if (was_tainted != slot.workload) return patch;
  if (!slot.workload) taints.push_back(taint_of(slot));
  patch["spec"]["taints"] = std::move(taints);
  patch["metadata"]["resourceVersion"] = client::resource_version_of(node);  // others change that list, too
  return patch;
}

/// No two replicas share a machine where there are machines enough.
Json spread_patch(const Json& deployment, std::int64_t replicas, std::int64_t machines) {
  const Json term = {{"topologyKey", "kubernetes.io/hostname"}, {"labelSelector", runtime::find(deployment, {"spec", "selector"})}};
  const Json rule = {{"requiredDuringSchedulingIgnoredDuringExecution", Json::array({term})}};
  Json patch = {{"spec", {{"replicas", replicas}}}};
  if (replicas > 1) patch["spec"]["template"]["spec"]["affinity"] = replicas <= machines ? Json{{"podAntiAffinity", rule}} : Json();
  return patch;
}

bool is_rolled_out(const Json& deployment) {
  const auto is_full = [&deployment](const char* count) {
    return runtime::integer_at(deployment, {"status", count}) == runtime::integer_at(deployment, {"spec", "replicas"});
  };
  return runtime::integer_at(deployment, {"status", "observedGeneration"}) == runtime::integer_at(deployment, {"metadata", "generation"}) &&
         is_full("replicas") && is_full("updatedReplicas") && is_full("readyReplicas");
}

}  // namespace

Task<Result<void>> Mover::give_roles(const Host& host, Slot slot) {
  return patch_node(host, host.node ? roles_patch(*host.node, slot) : Json());
}

Mover::Wait Mover::add_machine(const Host& host) {
  if (is_unwanted()) co_return co_await turn_back(Action::remove_machine, "the spec has changed");
  if (!host.machine) {
    if (host.node || seen_.addresses.contains(host.address())) {
      co_return co_await turn_back(Action::remove_machine, "its name or address is taken");
    }
    if (std::string trouble = trouble_beside(seen_, host.slot.name); !trouble.empty()) co_return trouble;
    CO_TRY(client::machines::MachineSpec machine,
           co_await kit_.machine_for(runtime_, provider_, host.slot, with_lasting_members(goal_, status_.slots)));
    machine.labels[machine_label::added] = "true";
    if (host.slot.runs_api()) machine.labels[machine_label::standby] = "true";
    waiting_since_ = runtime_.now();
    CO_TRY(co_await provider_.create(std::move(machine)));
    co_return "its machine was requested";
  }
  CO_TRY(co_await give_roles(host, host.slot));
  if (std::string trouble = trouble_of(seen_, host); !trouble.empty()) {
    if (is_late()) co_return co_await turn_back(Action::remove_machine, "it did not join in time: " + trouble);
    co_return trouble;
  }
  CO_TRY(co_await mark_machine(host, machine_label::standby, ""));
  if (host.slot.role != "worker") status_.put(host.slot);
  co_return over;
}

/// Taints all control-plane machines before the first pod is evicted, so that no pod moves twice.
Mover::Wait Mover::move_workload() {
  if (std::string trouble = trouble_beside(seen_, step().slot.name); !trouble.empty()) co_return trouble;
  // The spec may have changed meanwhile.
  const bool is_open = goal_.control_plane_takes_workload(seen_.workers()) || seen_.workers() == 0;
  PodList pods;
  for (Slot& slot : status_.slots) {
    if (!slot.runs_api()) continue;
    const Host& host = seen_.host(slot.name);
    slot.workload = is_open;
    CO_TRY(co_await give_roles(host, slot));
    if (is_open) continue;
    CO_TRY(const PodList present, co_await pods_to_drain(api_, host.name()));
    const auto must_go = [&slot](const client::ObjectPointer& pod) {
      return !client::controller_of(*pod).is_null() && !client::tolerates(runtime::list_at(*pod, {"spec", "tolerations"}), taint_of(slot));
    };
    std::ranges::copy_if(present, std::back_inserter(pods), must_go);
  }
  co_return co_await drain_gently(api_, std::move(pods));
}

/// Replicas that all started on a standalone node would be lost together with that node.
Mover::Wait Mover::spread_controllers() {
  const std::int64_t machines = std::min(goal_.control_plane, status_.count("control-plane"));
  std::string waits_for;
  for (const std::string& name : settings_.controllers) {
    auto read = co_await api_.get(client::types::deployments, "kube-system", name);
    if (!read && read.error().code == runtime::ErrorCode::not_found) continue;
    CO_TRY(Json deployment, std::move(read));
    if (!runtime::find(deployment, {"spec", "template", "spec", "nodeSelector"}).contains(role_key("control-plane"))) continue;
    const Json patch = spread_patch(
        deployment, name == settings_.controller_on_each ? machines : runtime::integer_at(deployment, {"spec", "replicas"}), machines);
    Json patched = deployment;
    patched.merge_patch(patch);
    if (patched != deployment) {
      CO_TRY(deployment, co_await api_.patch(client::types::deployments, "kube-system", name, client::PatchType::merge, patch));
    }
    if (!is_rolled_out(deployment)) waits_for = "Deployment " + name + " is rolling out";
  }
  if (!waits_for.empty() && !is_late()) co_return waits_for;
  status_.controllers_spread_for = machines;
  co_return over;
}

Mover::Wait Mover::remove_machine(const Host& host) {
  if (host.machine && !host.is_marked(machine_label::leaving)) co_return co_await empty_machine(host);
  // Drop the slot first, so that the control-plane healer does not treat the machine as lost.
  if (std::erase_if(status_.slots, [&host](const Slot& slot) { return slot.name == host.slot.name; }) > 0) co_return "it has lost its seat";
  if (host.is_ready()) {
    if (std::string trouble = trouble_beside(seen_, host.slot.name); !trouble.empty()) co_return trouble;
    if (!host.pods.empty() && !is_late()) {  // stopped pods close their connections; a deleted machine would just fall silent
      const client::machines::Reconfiguration change{.stop = {"kube-scheduler", "kube-controller-manager", "kube-apiserver"}};
      CO_TRY(co_await configuration_.change(host.name(), change));
      co_return "its static pods are stopping";
    }
    if (host.machine && host.slot.runs_api() && runtime_.now() < waiting_since_ + api_server_ends_within) {
      co_return "its API server is closing its watches";
    }
  }
  if (host.machine) {
    CO_TRY(co_await provider_.remove(host.name()));
  }
  CO_TRY(co_await delete_pods_of(api_, host.name()));
  if (host.node) {
    CO_TRY(co_await api_.remove(client::types::nodes, "", host.name()));
  }
  co_return over;
}

/// Until this is done, the machine can go back into service.
Mover::Wait Mover::empty_machine(const Host& host) {
  if (host.node) {
    const bool has_served =
        host.slot.role == "worker" ? host.is_ready() : std::ranges::count(status_.slots, host.slot.name, &Slot::name) > 0;
    const bool stays = has_served && is_unwanted();
    Json patch = stays ? uncordon_patch(*host.node, cordon_mark) : cordon_patch(*host.node, cordon_mark);
    const bool is_owners_mark = client::annotations_of(*host.node).contains(annotations::skip_remediation) &&
                                client::annotation(*host.node, annotations::skip_remediation) != program_name;
    if (!is_owners_mark) patch["metadata"]["annotations"][annotations::skip_remediation] = stays ? Json() : Json(program_name);
    CO_TRY(co_await patch_node(host, std::move(patch)));
    if (stays) co_return co_await withdraw("the spec has changed");
    if (seen_.healed_workers.contains(host.name()) && !is_late()) co_return "the node healer would still replace it";
  }
  if (host.is_ready()) {
    if (std::string trouble = trouble_beside(seen_, host.slot.name); !trouble.empty()) co_return trouble;
    CO_TRY(PodList remaining, co_await pods_to_drain(api_, host.name()));
    if (!remaining.empty()) co_return co_await drain_gently(api_, std::move(remaining));
  } else if (host.is_running()) {  // a silent kubelet's pods may still serve, and may be what has blocked the drain
    CO_TRY(const PodList stranded, co_await pods_to_drain(api_, host.name()));
    if (std::ranges::any_of(stranded, [](const client::ObjectPointer& pod) { return client::is_pod_active(*pod); })) {
      co_return "node " + host.name() + " is not Ready, and still has pods";
    }
  }
  const client::machines::Reconfiguration change{.labels = {{machine_label::leaving, "true"}, {machine_label::standby, "true"}}};
  CO_TRY(co_await configuration_.change(host.name(), change));
  co_await runtime_.sleep_for(settings_.balancer_delay);
  waiting_since_ = runtime_.now();
  co_return "the balancers are leaving it";
}

}  // namespace skidpad::controllers::plane_mover
