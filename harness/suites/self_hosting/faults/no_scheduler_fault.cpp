/// Not a fault, but an administrator's action: a self-hosted control plane has no scheduler for a while.
/// Promise: the scheduler's Deployment gets back the number of replicas that it had.
/// Witness: etcd, which has the revision that the API server answered with, or a later one.
#include "harness/fault/fault_type.hpp"
#include "harness/fault/asking_again.hpp"
#include "harness/fault/written_object.hpp"

namespace skidpad::fault {
namespace {

class NoSchedulerFault final : public Fault {
 public:
  explicit NoSchedulerFault(Scene scene) : scene_(scene) {}

  Task<Result<void>> inject() override {
    CO_TRY(const Json deployment, co_await scene_.admin.get(client::types::deployments, "kube-system", "kube-scheduler"));
    replicas_ = runtime::integer_at(deployment, {"spec", "replicas"});
    if (replicas_ == 0) co_return runtime::Error(runtime::ErrorCode::conflict, "kube-scheduler is scaled to zero already");
    co_return co_await scale_to(0);
  }
  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override {
    if (replicas_ == 0) co_return runtime::success();
    co_return co_await scale_to(replicas_);
  }

  Task<Confirmation> witness() override {
    return witness_write(scene_.etcd, "/registry/deployments/kube-system/kube-scheduler", written_at_);
  }

 private:
  Task<Result<void>> scale_to(std::int64_t replicas) {
    const Json patch = {{"spec", {{"replicas", replicas}}}};
    const auto ask = [&] {
      return scene_.admin.patch(client::types::deployments, "kube-system", "kube-scheduler", client::PatchType::merge, patch);
    };
    CO_TRY(const Json written, co_await ask_until_answered(scene_.driver.runtime(), ask));
    written_at_ = revision_of(written);
    co_return runtime::success();
  }

  Scene scene_;
  std::int64_t replicas_ = 0;
  client::Revision written_at_{};
};

std::optional<Objection> needs_own_scheduler(const Circumstances& it) {
  if (it.self_hosted) return std::nullopt;
  return Objection{"kind", "the API does not own the scheduler; expected topology.hosting: self_hosted"};
}

}  // namespace

namespace types {

FaultType no_scheduler() {
  return {.word = "no_scheduler",
          .about = "an administrator's action: the scheduler of a self-hosted control plane is scaled to zero",
          .witness = "the object as stored in etcd",
          .lasts = Lasts::always_for_a_time,
          .overlap = Overlap::refused_in_the_cluster,
          .needs_in_cluster = "a self-hosted control plane",
          .self_hosted_only = true,
          .effects = {history::Effect::scheduler_unwanted},
          .object = needs_own_scheduler,
          .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<NoSchedulerFault>(std::move(order).scene); }};
}

}  // namespace types
}  // namespace skidpad::fault
