#include "harness/fault/pod_object_fault.hpp"

#include "harness/cluster/addon.hpp"
#include "harness/cluster/own_controller.hpp"
#include "harness/fault/asking_again.hpp"
#include "harness/fault/component_pods.hpp"
#include "harness/fault/processes.hpp"
#include "harness/fault/stored_metadata.hpp"
#include "harness/fault/stored_object.hpp"

namespace skidpad::fault {
namespace {

class PodObjectFault final : public LastingFault {
 public:
  PodObjectFault(Scene scene, Component component, std::vector<TargetMachine> targets, std::optional<Duration> grace_period)
      : scene_(scene), component_(std::move(component)), targets_(std::move(targets)), grace_period_(grace_period) {}

  Task<Result<void>> inject() override {
    CO_TRY(hit_, co_await pods_of(scene_, component_, targets_));
    for (const ComponentPod& pod : hit_) {
      CO_TRY(co_await remove(pod));
    }
    co_return runtime::success();
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = store_name(scene_);
    confirmation.independent = true;
    confirmation.confirmed = true;
    for (const auto& [name, uid, key, namespace_name] : hit_) {
      auto stored = co_await read_stored(scene_, key);
      std::string found;
      if (!stored) found = "could not be read: " + stored.error().message;
      else if (!stored.value()) found = "is not there";
      else if (stored.value()->value.find(uid) == std::string::npos) found = "is another object by now";
      else if (stored_metadata(stored.value()->value).is_deleting) found = "is marked for deletion";
      else found = "is still there";
      if (!stored || found == "is still there") confirmation.confirmed = false;
      confirmation.evidence += (confirmation.evidence.empty() ? "" : "; ") + key + " " + found;
    }
    co_return confirmation;
  }

 private:
  /// An API server whose own pod goes may not answer any more, so the next one is asked, if need be one that only a checkpoint brings
  /// back; the UID makes asking twice harmless.
  Task<Result<void>> remove(ComponentPod pod) {
    client::DeleteOptions exactly;
    exactly.uid = pod.uid;
    if (grace_period_) exactly.grace_period_seconds = std::chrono::ceil<std::chrono::seconds>(*grace_period_).count();
    const auto ask = [&] { return scene_.admin.remove(client::types::pods, pod.namespace_name, pod.name, exactly); };
    const auto removed = co_await ask_until_answered(scene_.driver.runtime(), ask);
    if (removed || removed.error().code == runtime::ErrorCode::not_found || removed.error().code == runtime::ErrorCode::conflict) co_return runtime::success();
    co_return removed.error();
  }

  Scene scene_;
  Component component_;
  std::vector<TargetMachine> targets_;
  std::optional<Duration> grace_period_;
  std::vector<ComponentPod> hit_;
};

}  // namespace

std::unique_ptr<Fault> make_pod_object_fault(Scene scene, std::string program, std::vector<TargetMachine> targets) {
  return std::make_unique<PodObjectFault>(scene, Component{.program = std::move(program)}, std::move(targets), std::nullopt);
}

namespace {

std::optional<Objection> check_owned_by_api(const Circumstances& it) {
  const std::string healer = cluster::word_for(cluster::Duty::replaces_nodes), keeper = cluster::word_for(cluster::Duty::manages_etcd);
  const bool owned = it.process == healer || it.process == cluster::own_controller_word || (it.self_hosted && it.process != "etcd" && it.process != "kubelet" && it.process != "workload" && it.process != bootstrapping_process());
  if (owned || (it.process == "etcd" && it.controllers.contains(keeper))) return std::nullopt;
  return Objection{"process", std::string(it.process) + " has no pods in kube-system that the API owns; expected " + healer + ", own_controller, etcd with controllers." + keeper + ", or a part of the control plane with topology.hosting: self_hosted"};
}

}  // namespace

namespace types {

FaultType delete_pods() {
  return {.word = "delete_pods",
          .about = "the pods of a selector or of a component are deleted through the API; not for static pods",
          .witness = "the object as stored in etcd",
          .takes_process = true,
          .takes_pods = true,
          .keys = {Key{"grace_period", Need::optional, "time that the pods get to end, in whole seconds; 0s deletes them by force. Their own when absent", language::SpanRule{.zero_allowed = true}}},
          .needs_in_cluster = "pods by selector, the node healer, or a self-hosted control plane",
          .touches = "Pod",
          .touches_how = "deletes pods",
          .effects = {history::Effect::pods_deleted},
          .object = check_owned_by_api,
          .make = [](Order order) -> std::unique_ptr<Fault> {
            const auto grace = order.settings.span("grace_period");
            Component component{.program = std::move(order.program), .selected = std::move(order.pods)};
            return std::make_unique<PodObjectFault>(order.scene, std::move(component), std::move(order.targets), grace ? std::optional(order.resolved(*grace)) : std::nullopt);
          }};
}

}  // namespace types

}  // namespace skidpad::fault
