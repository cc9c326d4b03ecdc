/// Not a fault, but an administrator's action: a taint with the effect PreferNoSchedule makes the scheduler avoid the node.
/// Promise: only that taint is added and removed; pods on the node stay.
/// Witness: etcd.
#include "harness/fault/fault_type.hpp"
#include "harness/fault/node_edit.hpp"
#include "harness/fault/stored_object.hpp"

namespace skidpad::fault {
namespace {

constexpr char avoid_taint[] = "skidpad.dev/avoid";

class NodeAvoidFault final : public Fault {
 public:
  NodeAvoidFault(Scene scene, std::vector<TargetMachine> targets)
      : scene_(scene), taint_(scene, std::string("taint ") + avoid_taint + ":PreferNoSchedule", ""), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    for (const TargetMachine& target : targets_) CO_TRY(co_await taint_.apply(target.name));
    co_return runtime::success();
  }
  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override { return taint_.take_back(); }
  std::string without_effect() const override { return taint_.without_effect(); }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = store_name(scene_);
    confirmation.independent = confirmation.confirmed = true;
    for (const TargetMachine& target : targets_) {
      const std::string key = "/registry/minions/" + target.name;
      auto stored = co_await read_stored(scene_, key);
      const bool holds = stored && stored.value() && stored.value()->value.find(avoid_taint) != std::string::npos;
      confirmation.confirmed = confirmation.confirmed && holds;
      confirmation.evidence += (confirmation.evidence.empty() ? "" : "; ") + key + (holds ? " holds " : " does not hold ") + avoid_taint;
    }
    co_return confirmation;
  }

 private:
  Scene scene_;
  NodeEdit taint_;
  std::vector<TargetMachine> targets_;
};

}  // namespace

namespace types {

FaultType avoid_node() {
  return {.word = "avoid_node",
          .about = "an administrator's action: the node is tainted so that new pods are scheduled to it only if no other node has room",
          .witness = "the object as stored in etcd",
          .lasts = Lasts::as_long_as_asked,
          .touches = "Node",
          .touches_how = "taints a Node",
          .effects = {history::Effect::workload_changed},
          .make = [](Order order) -> std::unique_ptr<Fault> {
    return std::make_unique<NodeAvoidFault>(order.scene, std::move(order.targets));
  }};
}

}  // namespace types

}  // namespace skidpad::fault
