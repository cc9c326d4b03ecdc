/// An administrator's action rather than a fault: nodes are cordoned and drained, as before maintenance.
/// Promise: DaemonSet pods and static pods stay; heal() uncordons the nodes that were not cordoned before. An eviction that a budget
/// forbids is retried until it succeeds. A careless administrator deletes the pod without an eviction instead.
/// Witness: etcd, where the pods are no longer on the node.
#include "harness/client/kubernetes/daemon_pod.hpp"
#include "harness/client/kubernetes/pod_budgets.hpp"
#include "harness/fault/fault_type.hpp"
#include "harness/fault/node_edit.hpp"
#include "harness/fault/stored_metadata.hpp"
#include "harness/fault/asking_again.hpp"
#include "harness/fault/stored_object.hpp"

namespace skidpad::fault {
namespace {

using namespace std::chrono_literals;

/// As long as a patient administrator waits for budgets.
constexpr Duration drain_time_max = 10min;
constexpr Duration ask_again_after = 500ms;

class NodeDrainFault final : public Fault {
 public:
  NodeDrainFault(Scene scene, bool careless, std::vector<TargetMachine> targets)
      : scene_(scene), cordon_(scene, cluster::cordon_setting, ""), careless_(careless), targets_(std::move(targets)) {}
  /// Removes only these pods, and cordons no node.
  NodeDrainFault(Scene scene, std::vector<client::ObjectPointer> pods) : NodeDrainFault(scene, false, {}) { selected_ = std::move(pods); }

  Task<Result<void>> inject() override {
    for (const TargetMachine& target : targets_) CO_TRY(co_await cordon_.apply(target.name));
    const runtime::Instant due = scene_.driver.runtime().now() + drain_time_max;
    for (const client::ObjectPointer& pod : selected_) {
      CO_TRY(co_await take_away(pod, due));
      taken_[client::key_of(*pod)] = client::uid_of(*pod);
    }
    for (const TargetMachine& target : targets_) {
      client::ListOptions options;
      options.field_selector = "spec.nodeName=" + target.name;
      auto pods = co_await scene_.admin.list_all(client::types::pods, std::move(options));
      if (!pods) co_return pods.error();
      for (const auto& pod : pods.value().items) {
        if (client::comes_back_to_its_node(*pod) || client::is_deleting(*pod)) continue;
        auto gone = co_await take_away(pod, due);
        if (!gone) co_return gone.error();
        taken_[client::namespace_of(*pod) + "/" + client::name_of(*pod)] = client::uid_of(*pod);
      }
    }
    co_return runtime::success();
  }

  bool can_heal() const override { return selected_.empty(); }
  Task<Result<void>> heal() override { return cordon_.take_back(); }
  std::string waits_for() const override { return held_by_; }
  std::string without_effect() const override { return taken_.empty() ? cordon_.without_effect() : ""; }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = store_name(scene_);
    confirmation.independent = true;
    std::size_t left = 0;
    for (const auto& [name, uid] : taken_) {
      auto stored = co_await read_stored(scene_, "/registry/pods/" + name);
      const bool is_there = !stored || (stored.value() && stored.value()->value.find(uid) != std::string::npos &&
                                        !stored_metadata(stored.value()->value).is_deleting);
      left += is_there;
    }
    confirmation.confirmed = left == 0;
    confirmation.evidence = std::to_string(taken_.size() - left) + " of " + std::to_string(taken_.size()) + " pods left or are leaving";
    co_return confirmation;
  }

 private:
  /// The UID makes a repeated request harmless.
  Task<Result<void>> take_away(client::ObjectPointer pod, runtime::Instant due) {
    const std::string namespace_name = client::namespace_of(*pod), name = client::name_of(*pod);
    for (;;) {
      client::DeleteOptions exactly;
      exactly.uid = client::uid_of(*pod);
      Result<Json> asked = Json();
      if (careless_) asked = co_await scene_.admin.remove(client::types::pods, namespace_name, name, exactly);
      else asked = co_await scene_.admin.evict(namespace_name, name, exactly);
      if (asked || asked.error().code == runtime::ErrorCode::not_found || asked.error().code == runtime::ErrorCode::conflict) break;
      std::string why;
      if (asked.error().http_status == 429) why = co_await client::budgets_of(scene_.admin, pod);
      held_by_ = "pod " + client::key_of(*pod) + " cannot be evicted from " + runtime::text_at(*pod, {"spec", "nodeName"}) + ": " +
                 (why.empty() ? asked.error().message : why);
      if (!may_pass(asked.error()) || scene_.driver.runtime().now() >= due) co_return runtime::Error(asked.error().code, held_by_);
      co_await scene_.driver.runtime().sleep_for(ask_again_after);
    }
    held_by_.clear();
    co_return runtime::success();
  }

  Scene scene_;
  NodeEdit cordon_;
  std::string held_by_;
  bool careless_;
  std::vector<TargetMachine> targets_;
  std::vector<client::ObjectPointer> selected_;
  std::map<std::string, std::string> taken_;  ///< UID by namespace/name
};

}  // namespace

namespace types {

FaultType evict_pods() {
  return {
      .word = "evict_pods",
      .about = "the pods of a selector are evicted, as their disruption budgets allow",
      .witness = "the object as stored in etcd",
      .takes_pods = true,
      .touches = "Pod",
      .touches_how = "evicts pods",
      .effects = {history::Effect::pods_deleted},
      .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<NodeDrainFault>(order.scene, std::move(order.pods)); }};
}

FaultType drain_node() {
  return {.word = "drain_node",
          .about = "an administrator's action: the node is cordoned, and its pods are evicted as their budgets allow",
          .witness = "the object as stored in etcd",
          .lasts = Lasts::as_long_as_asked,
          .lasts_about = "time until the node is uncordoned; it stays cordoned when absent",
          .keys = {Key{"careless", Need::optional, "true: pods are deleted regardless of their disruption budgets", language::FlagRule{},
                       false}},
          .touches = "Pod",
          .touches_how = "evicts pods",
          .effects = {history::Effect::node_drained},
          .make = [](Order order) -> std::unique_ptr<Fault> {
    return std::make_unique<NodeDrainFault>(order.scene, order.settings.flag("careless"), std::move(order.targets));
  }};
}

}  // namespace types
}  // namespace skidpad::fault
