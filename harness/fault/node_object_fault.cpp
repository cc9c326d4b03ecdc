#include "harness/fault/node_object_fault.hpp"

#include "harness/cluster/addon.hpp"
#include "harness/cluster/existing_cluster.hpp"
#include "harness/cluster/object_undo.hpp"
#include "harness/fault/fault_type.hpp"
#include "harness/fault/stored_object.hpp"

namespace skidpad::fault {
namespace {

const std::string node_prefix = "/registry/minions/";  // nodes' first name, still in use in the store

class NodeObjectFault final : public LastingFault {
 public:
  NodeObjectFault(Scene scene, std::vector<TargetMachine> targets) : scene_(scene), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    for (const TargetMachine& target : targets_) {
      auto node = co_await scene_.admin.get(client::types::nodes, "", target.name);
      if (!node) co_return node.error();
      uids_[target.name] = client::uid_of(node.value());
      for (const auto& [setting, before] : scene_.in_force.node_settings_before[target.name]) cluster::put_setting(node.value(), setting, before);  // it comes back without other faults
      const cluster::ExistingCluster* const existing = scene_.driver.existing();
      const bool may_be_replaced = existing != nullptr && existing->spec.controllers.contains(cluster::word_for(cluster::Duty::replaces_nodes));
      const cluster::ObjectUndo undo = cluster::undo_of_deletion(node.value(), may_be_replaced ? cluster::Replacements::possible : cluster::Replacements::none);
      CO_TRY(co_await cluster::write_down(scene_.admin, existing, undo));
      auto removed = co_await scene_.admin.remove(client::types::nodes, "", target.name);
      if (!removed) co_return removed.error();
    }
    co_return runtime::success();
  }

  /// The API server said that it is gone; whether it is, its store tells.
  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = store_name(scene_);
    confirmation.independent = true;
    confirmation.confirmed = true;
    for (const auto& [name, uid] : uids_) {
      const std::string key = node_prefix + name;
      auto stored = co_await read_stored(scene_, key);
      std::string found;
      if (!stored) {
        found = "could not be read: " + stored.error().message;
        confirmation.confirmed = false;
      } else if (!stored.value()) {
        found = "is not there";
      } else if (stored.value()->value.find(uid) == std::string::npos) {  // JSON of ours, protobuf of the real server: the UID is text in both
        found = "is another object by now";
      } else {
        found = "is still there";
        confirmation.confirmed = false;
      }
      confirmation.evidence += (confirmation.evidence.empty() ? "" : "; ") + key + " " + found;
    }
    co_return confirmation;
  }

 private:
  Scene scene_;
  std::vector<TargetMachine> targets_;
  std::map<std::string, std::string> uids_;
};

}  // namespace

std::unique_ptr<Fault> make_node_object_fault(Scene scene, std::vector<TargetMachine> targets) {
  return std::make_unique<NodeObjectFault>(scene, std::move(targets));
}

namespace types {

FaultType delete_node() {
  return {.word = "delete_node",
          .about = "the Node object is deleted; the machine keeps running",
          .witness = "the object as stored in etcd",
          .touches = "Node",
          .touches_how = "deletes a Node",
          .effects = {history::Effect::node_deleted},
          .make = [](Order order) { return make_node_object_fault(order.scene, std::move(order.targets)); }};
}

}  // namespace types

}  // namespace skidpad::fault
