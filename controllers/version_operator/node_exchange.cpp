#include "controllers/version_operator/node_exchange.hpp"

#include <algorithm>

#include "controllers/common/drain.hpp"

namespace skidpad::controllers::version_operator {

using client::ObjectPointer;
using runtime::ErrorCode;
using runtime::success;
using runtime::text_at;

namespace {

/// On the node being upgraded: "cordoned" by us, or "cordoned-before" by somebody else.
constexpr char work_annotation[] = "skidpad.dev/upgrading-kubelet";
/// The version that the node's machine is about to get. Until the new kubelet starts, the Node shows the old one, and stays Ready for a
/// while.
constexpr char coming_annotation[] = "skidpad.dev/coming-kubelet";

/// Critical pods are not evicted: containers outlive their kubelet, and with one control-plane node these pods would have nowhere to go.
bool is_critical(const ObjectPointer& pod) { return text_at(*pod, {"spec", "priorityClassName"}).starts_with("system-"); }

bool takes_pods(const Json& node) {
  const Json& taints = runtime::list_at(node, {"spec", "taints"});
  const bool repels =
      std::any_of(taints.begin(), taints.end(), [](const Json& taint) { return text_at(taint, {"effect"}) != "PreferNoSchedule"; });
  return client::is_node_ready(node) && !runtime::bool_at(node, {"spec", "unschedulable"}) && !repels;
}

/// Identifies one boot of a node. Between boots, its machine may have been removed, or replaced by another of the same name.
std::string boot_of(const Json& node) { return client::uid_of(node) + "/" + text_at(node, {"status", "nodeInfo", "bootID"}); }

}  // namespace

NodeExchange::NodeExchange(client::KubernetesClient& client, client::EventRecorder& events,
                           client::machines::MachineProviderClient& provider, StaticPodSettling settling)
    : client_(client), events_(events), provider_(provider), settling_(std::move(settling)) {}

Task<Result<Component>> NodeExchange::look(Nodes nodes) {
  CO_TRY(co_await learn_machines(nodes));
  Component component;
  component.name = name_;
  component.kind = "Node";
  component.rollout = Rollout::one_by_one;
  open_.clear();
  held_.clear();
  for (const ObjectPointer& node : nodes) {
    if (takes_pods(*node)) open_.insert(client::name_of(*node));
  }
  for (const ObjectPointer& node : nodes) {
    if (!has_kubelet_[boot_of(*node)]) continue;
    Instance instance;
    instance.name = instance.node = client::name_of(*node);
    instance.uid = client::uid_of(*node);
    instance.version = Version::parse(text_at(*node, {"status", "nodeInfo", "kubeletVersion"}));
    if (const auto coming = Version::parse(client::annotation(*node, coming_annotation)); coming != instance.version) {
      instance.coming = coming;
    }
    instance.begun = client::annotations_of(*node).contains(work_annotation);
    const bool ready = client::is_node_ready(*node);
    instance.serves = ready && !instance.begun;
    instance.held = ready && instance.begun;
    if (!ready) {
      const auto machine = co_await provider_.get(instance.name);
      if (!machine && machine.error().code == ErrorCode::not_found) {
        has_kubelet_[boot_of(*node)] = false;
        continue;
      }
      instance.off = machine && machine.value().state == client::machines::MachineState::off;
      instance.lost = instance.off || !instance.begun;
      instance.trouble = "NotReady";
    }
    if (instance.held) {
      held_.push_back(node);
      auto staying = co_await pods_to_evict(instance.name);
      if (!staying) co_return staying.error();
      if (!staying.value().empty()) instance.trouble = "waits for " + client::key_of(*staying.value().front()) + " to leave";
    }
    component.instances.push_back(std::move(instance));
  }
  component.wanted = component.instances.size();
  co_return component;
}

Task<Result<void>> NodeExchange::learn_machines(std::vector<ObjectPointer> nodes) {
  const auto known = [this](const ObjectPointer& node) { return has_kubelet_.contains(boot_of(*node)); };
  if (std::all_of(nodes.begin(), nodes.end(), known)) co_return success();
  auto machines = co_await provider_.list();
  if (!machines) co_return machines.error();
  if (machines.value().empty()) {
    co_return runtime::Error(ErrorCode::unavailable, "the machine provider lists no machine at all, yet there are nodes");
  }
  std::set<std::string> with_kubelet;
  for (const client::machines::Machine& machine : machines.value()) {
    const auto& units = machine.spec.units;
    if (std::any_of(units.begin(), units.end(), [this](const auto& unit) { return unit.name == name_; })) {
      with_kubelet.insert(machine.spec.name);
    }
  }
  has_kubelet_.clear();
  for (const ObjectPointer& node : nodes) has_kubelet_[boot_of(*node)] = with_kubelet.contains(client::name_of(*node));
  co_return success();
}

Task<Result<void>> NodeExchange::offer(PodProgram) { co_return success(); }

Task<Result<void>> NodeExchange::put_back() {
  for (const ObjectPointer& node : std::exchange(held_, {})) {
    CO_TRY(co_await uncordon(node));
  }
  co_return success();
}

Task<Result<void>> NodeExchange::replace(Instance instance, PodProgram program) {
  auto read = co_await client_.get(client::types::nodes, "", instance.name);
  if (!read) co_return read.error();
  const ObjectPointer node = std::make_shared<const Json>(std::move(read.value()));
  const std::optional<Version> wanted = version_of_image(program.image);
  const bool has_it = instance.version && instance.version == wanted;
  if (has_it && !instance.coming && client::is_node_ready(*node)) {
    CO_TRY(const bool has_settled, co_await settling_.has_settled(node));
    if (!has_settled) co_return success();
    CO_TRY(co_await uncordon(node));
    events_.record(*node, client::types::nodes, client::EventType::normal, "NodeUpgraded",
                   "its kubelet is " + text_at(*node, {"status", "nodeInfo", "kubeletVersion"}));
    co_return success();
  }
  if (!instance.begun && client::is_node_ready(*node)) {
    auto cordoned = co_await cordon(node);
    if (!cordoned) co_return cordoned;
  }
  // Do not drain a silent node: its pods cannot terminate gracefully, and its kubelet may be what needs fixing.
  if (client::is_node_ready(*node)) {
    auto pods = co_await pods_to_evict(instance.name);
    if (!pods) co_return pods.error();
    if (!pods.value().empty()) co_return co_await evict_pods(client_, std::move(pods.value()));
    if (drained_.insert(instance.name + " " + program.image).second) {
      events_.record(*node, client::types::nodes, client::EventType::normal, "NodeDrained", "nothing runs there that could run elsewhere");
    }
  }
  if (wanted && !has_it && instance.coming != wanted && client::is_node_ready(*node)) {
    CO_TRY(co_await note_coming(instance.name, wanted->text()));
  }
  auto exchanged = co_await provider_.exchange_unit(instance.name, name_, std::move(program.image), std::move(program.template_flags));
  if (!exchanged) {
    if (exchanged.error().code == ErrorCode::not_found) has_kubelet_.clear();  // the machine may be gone, so ask the provider again
    co_return exchanged.error();
  }
  if (has_it && instance.coming) co_return co_await note_coming(instance.name, nullptr);
  co_return success();
}

Task<Result<void>> NodeExchange::note_coming(std::string node, Json version) {
  Json patch = Json::object();
  patch["metadata"]["annotations"][coming_annotation] = std::move(version);
  auto patched = co_await client_.patch(client::types::nodes, "", std::move(node), client::PatchType::merge, std::move(patch));
  if (!patched) co_return patched.error();
  co_return success();
}

Task<Result<void>> NodeExchange::cordon(ObjectPointer node) {
  Json patch = cordon_patch(*node, work_annotation);
  auto patched = co_await client_.patch(client::types::nodes, "", client::name_of(*node), client::PatchType::merge, std::move(patch));
  if (!patched) co_return patched.error();
  co_return success();
}

Task<Result<void>> NodeExchange::uncordon(ObjectPointer node) {
  Json patch = uncordon_patch(*node, work_annotation);
  patch["metadata"]["annotations"][coming_annotation] = nullptr;
  auto patched = co_await client_.patch(client::types::nodes, "", client::name_of(*node), client::PatchType::merge, std::move(patch));
  if (!patched) co_return patched.error();
  drained_.clear();
  co_return success();
}

Task<Result<std::vector<ObjectPointer>>> NodeExchange::pods_to_evict(std::string node) {
  const bool has_refuge = std::any_of(open_.begin(), open_.end(), [&](const std::string& other) { return other != node; });
  if (!has_refuge) co_return std::vector<ObjectPointer>();
  CO_TRY(PodList pods, co_await pods_to_drain(client_, std::move(node)));
  std::erase_if(pods, is_critical);
  co_return pods;
}

}  // namespace skidpad::controllers::version_operator
