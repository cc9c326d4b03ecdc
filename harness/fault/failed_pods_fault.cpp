/// Pods terminate permanently and stay in the API in phase Failed, as after an eviction by their kubelet or a graceful shutdown of their
/// node.
/// Promise: their own kubelet, real or not, terminates them: each pod gets an activeDeadlineSeconds that has passed.
/// Witness: etcd, where the kubelet's reason is stored with the pod, unless the pod's owner has already deleted it.
#include "harness/cluster/addon.hpp"
#include "harness/cluster/object_undo.hpp"
#include "harness/fault/component_pods.hpp"
#include "harness/fault/asking_again.hpp"
#include "harness/fault/processes.hpp"
#include "harness/fault/stored_object.hpp"

namespace skidpad::fault {
namespace {

class FailedPodsFault final : public LastingFault {
 public:
  FailedPodsFault(Scene scene, Component component, std::vector<TargetMachine> targets)
      : scene_(scene), component_(std::move(component)), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    CO_TRY(hit_, co_await pods_of(scene_, component_, targets_));
    for (const ComponentPod& pod : hit_) {
      if (!component_.program.empty() || !component_.selected.empty()) {
        CO_TRY(co_await cluster::write_down(scene_.admin, scene_.driver.existing(),
                                            cluster::undo_of_failure(pod.namespace_name, pod.name, pod.uid)));
      }
      const Json patch = {{"metadata", {{"uid", pod.uid}}}, {"spec", {{"activeDeadlineSeconds", 1}}}};
      const auto ask = [&] {
        return scene_.admin.patch(client::types::pods, pod.namespace_name, pod.name, client::PatchType::merge, patch);
      };
      const auto patched = co_await ask_until_answered(scene_.driver.runtime(), ask);
      if (!patched && patched.error().code != runtime::ErrorCode::not_found) co_return patched.error();
    }
    co_return runtime::success();
  }

  Task<Confirmation> witness() override {
    constexpr Duration ended_within = std::chrono::minutes(2);  // a real kubelet checks every minute, and a pod has a grace period
    runtime::Runtime& runtime = scene_.driver.runtime();
    const runtime::Instant due = runtime.now() + ended_within;
    Confirmation confirmation{.witness = store_name(scene_), .independent = true, .confirmed = true};
    for (const ComponentPod& pod : hit_) {
      std::string end = co_await end_of(pod);
      while (end.empty() && runtime.now() < due) {
        co_await runtime.sleep_for(std::chrono::milliseconds(200));
        end = co_await end_of(pod);
      }
      confirmation.confirmed = confirmation.confirmed && !end.empty();
      confirmation.evidence +=
          (confirmation.evidence.empty() ? "" : "; ") + pod.etcd_key + " " + (end.empty() ? "was not seen to fail" : end);
    }
    co_return confirmation;
  }

 private:
  /// "" while the pod runs, or if etcd does not answer.
  Task<std::string> end_of(ComponentPod pod) {
    const auto stored = co_await read_stored(scene_, pod.etcd_key);
    if (!stored) co_return "";
    if (!stored.value() || stored.value()->value.find(pod.uid) == std::string::npos) co_return "is gone";
    co_return stored.value()->value.find("DeadlineExceeded") == std::string::npos ? "" : "has failed";
  }

  Scene scene_;
  Component component_;
  std::vector<TargetMachine> targets_;
  std::vector<ComponentPod> hit_;
};

std::optional<Objection> check_may_fail(const Circumstances& it) {
  const bool may_hit_own_etcd = it.self_hosted && std::any_of(it.pool.begin(), it.pool.end(), [&it](const auto& node) {
    return it.nodes.at(language::Role::etcd).contains(node);
  });
  const std::string keeper = cluster::word_for(cluster::Duty::manages_etcd);
  const bool is_member = it.process == "etcd" && it.controllers.contains(keeper) && !may_hit_own_etcd;
  const bool is_stock_controller = it.self_hosted && (it.process == "kube_scheduler" || it.process == "kube_controller_manager");
  // Checkpoints copy the deadline, but the checkpoints of an API server or a checkpointer must run when their parent pods do not.
  if (it.process == "workload" || is_member || is_stock_controller ||
      (it.controllers.contains(it.process) && !find_process(it.process)->self_hosted_only)) {
    return std::nullopt;
  }
  return Objection{"process", std::string(it.process) +
                                  " has no pods that the API owns, or the cluster rests on their checkpoints; expected workload, one of "
                                  "`controllers`, etcd on workers with controllers." +
                                  keeper + ", or kube_scheduler or kube_controller_manager with topology.hosting: self_hosted"};
}

}  // namespace

namespace types {

FaultType fail_pods() {
  return {.word = "fail_pods",
          .about =
              "the kubelet terminates the pods of a selector, of a controller, of the etcd operator's cluster or of the workload; they "
              "stay in the API in phase Failed",
          .witness = "the object as stored in etcd",
          .takes_process = true,
          .takes_pods = true,
          .touches = "Pod",
          .touches_how = "lets pods fail",
          .effects = {history::Effect::process_ended},
          .object = check_may_fail,
          .make = [](Order order) -> std::unique_ptr<Fault> {
    Component component =
        order.program == "workload" ? Component{.namespace_name = order.workload_namespace} : Component{.program = order.program};
    component.selected = std::move(order.pods);
    return std::make_unique<FailedPodsFault>(order.scene, std::move(component), std::move(order.targets));
  }};
}

}  // namespace types
}  // namespace skidpad::fault
