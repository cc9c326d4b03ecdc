/// An administrator's request, not a fault: each Deployment of the workload is scaled up for a while.
/// Promise: each Deployment loses as many replicas as it gained, even if something else has scaled it meanwhile.
/// Witness: etcd, which has the revision that the API server answered with, or a later one.
#include "harness/fault/fault_type.hpp"
#include "harness/fault/stored_object.hpp"
#include "harness/fault/written_object.hpp"

namespace skidpad::fault {
namespace {

class ScaledWorkload final : public Fault {
 public:
  ScaledWorkload(Scene scene, std::string namespace_name, std::int64_t pods, std::uint32_t seed)
      : scene_(scene), namespace_(std::move(namespace_name)), mark_("skidpad.dev/scaled-" + std::to_string(seed)), pods_(pods) {}

  Task<Result<void>> inject() override {
    client::ListOptions workload;
    workload.namespace_name = namespace_;
    CO_TRY(const client::ObjectList deployments, co_await scene_.admin.list_all(client::types::deployments, std::move(workload)));
    if (deployments.items.empty()) co_return runtime::Error(runtime::ErrorCode::not_found, "the workload has no Deployment");
    for (const client::ObjectPointer& deployment : deployments.items) {
      const std::string name = client::name_of(*deployment);
      written_at_.try_emplace(name);
      CO_TRY(const Json written, co_await scale(name, true));
      written_at_[name] = revision_of(written);
    }
    co_return runtime::success();
  }

  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override {
    for (const auto& scaled : written_at_) {
      CO_TRY(co_await scale(scaled.first, false));
    }
    co_return runtime::success();
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    for (const auto& scaled : written_at_) {
      const std::string key = "/registry/deployments/" + namespace_ + "/" + scaled.first;
      const auto stored = co_await read_stored(scene_, key);
      confirmation = confirmation_of_write(store_name(scene_), key, stored, scaled.second);
      if (!confirmation.confirmed) break;
    }
    co_return confirmation;
  }

 private:
  Task<Result<Json>> scale(std::string name, bool is_up) {
    client::KubernetesClient::Change change = [this, is_up](Json& deployment) {
      // A write whose answer was lost must not count twice.
      if (client::annotations_of(deployment).contains(mark_) == is_up) return false;
      if (is_up) deployment["metadata"]["annotations"][mark_] = std::to_string(pods_);
      else deployment["metadata"]["annotations"].erase(mark_);
      deployment["spec"]["replicas"] = runtime::integer_at(deployment, {"spec", "replicas"}) + (is_up ? pods_ : -pods_);
      return true;
    };
    co_return co_await scene_.admin.update_with_retry(client::types::deployments, namespace_, std::move(name), std::move(change));
  }

  Scene scene_;
  std::string namespace_, mark_;
  std::int64_t pods_;
  std::map<std::string, client::Revision> written_at_;  ///< by Deployment
};

}  // namespace

namespace types {

FaultType scale_up() {
  return {.word = "scale_up",
          .about = "an administrator's action: each Deployment of the workload is temporarily scaled up; the target is ignored",
          .details = "The pods of overlapping faults add up.",
          .witness = "the object as stored in etcd",
          .lasts = Lasts::always_for_a_time,
          .keys = {Key{"pods", Need::required, "number of additional pods for each Deployment", language::CountRule{1, 1000}}},
          .touches = "Pod",
          .touches_how = "adds and deletes Pods",
          .effects = {history::Effect::workload_changed},
          .make = [](Order order) -> std::unique_ptr<Fault> {
    return std::make_unique<ScaledWorkload>(order.scene, std::move(order.workload_namespace), order.settings.count("pods").value_or(1),
                                            order.seed);
  }};
}

}  // namespace types

}  // namespace skidpad::fault
