// Not a fault, but an administrator's action: a worker's label skidpad.dev/pool is changed or removed. Witness: etcd.
#include "harness/cluster/cluster_plan.hpp"
#include "harness/fault/fault_type.hpp"
#include "harness/fault/node_edit.hpp"
#include "harness/fault/stored_metadata.hpp"
#include "harness/fault/stored_object.hpp"

namespace skidpad::fault {
namespace {

class NodePoolFault final : public Fault {
 public:
  NodePoolFault(Scene scene, std::string pool, std::vector<TargetMachine> targets)
      : scene_(scene),
        pool_(std::move(pool)),
        label_(scene, std::string("label ") + cluster::pool_label, pool_.empty() ? std::nullopt : std::optional(pool_)),
        targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    for (const TargetMachine& target : targets_) {
      if (pool_.empty()) {  // the healer may not have passed the label on yet
        CO_TRY(const Json node, co_await scene_.admin.get(client::types::nodes, "", target.name));
        if (!client::labels_of(node).contains(cluster::pool_label)) {
          co_return runtime::Error(runtime::ErrorCode::invalid, "node " + target.name + " is in no pool that it could leave");
        }
      }
      auto changed = co_await label_.apply(target.name);
      if (!changed) co_return runtime::wrap(changed.error(), "changing the pool of node " + target.name);
      revisions_[target.name] = std::strtoll(client::resource_version_of(changed.value()).c_str(), nullptr, 10);
    }
    co_return runtime::success();
  }
  bool can_heal() const override { return false; }
  Task<Result<void>> heal() override { co_return runtime::success(); }
  Task<Result<void>> take_back_part() override { return label_.take_back(); }
  std::string without_effect() const override { return label_.without_effect(); }

  /// Reads the Node as of the write, since a controller may undo the change at once.
  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = store_name(scene_);
    confirmation.independent = confirmation.confirmed = true;
    for (const auto& [name, revision] : revisions_) {
      const std::string key = "/registry/minions/" + name;
      const auto stored = co_await read_stored(scene_, key, revision);
      const bool is_so = stored && stored.value() && is_in_pool(stored.value()->value);
      confirmation.confirmed = confirmation.confirmed && is_so;
      confirmation.evidence += (confirmation.evidence.empty() ? "" : "; ") + key + (is_so ? " is in " : " was not seen in ") +
                               (pool_.empty() ? "no pool" : "pool " + pool_);
    }
    co_return confirmation;
  }

 private:
  bool is_in_pool(std::string_view stored) const {
    constexpr std::string_view label = cluster::pool_label;
    constexpr std::size_t bytes_between_max = 3;  // between a label's name and its value, in JSON and in Protobuf
    if (!stored_metadata(stored).labels.contains(cluster::pool_label)) return pool_.empty();
    return !pool_.empty() &&
           stored.substr(stored.find(label) + label.size(), bytes_between_max + pool_.size()).find(pool_) != std::string_view::npos;
  }

  Scene scene_;
  std::string pool_;
  NodeEdit label_;
  std::vector<TargetMachine> targets_;
  std::map<std::string, client::Revision> revisions_;  ///< of the changes, by node
};

const std::array pools{
    language::Word<std::string_view>{"first", "first", "the pool that all workers start in"},
    language::Word<std::string_view>{"second", "second", "another one"},
    language::Word<std::string_view>{"", "none", "the label is removed"},
};

}  // namespace

namespace types {

FaultType change_pool() {
  return {
      .word = "change_pool",
      .about = "an administrator's action: the Node's label `skidpad.dev/pool` is changed, and its replacements must inherit the new value",
      .witness = "the object as stored in etcd",
      .keys = {Key{"pool", Need::required, "the new pool", language::one_of(pools)}},
      .touches = "Node",
      .touches_how = "labels a Node",
      .effects = {history::Effect::pool_changed},
      .make = [](Order order) -> std::unique_ptr<Fault> {
    return std::make_unique<NodePoolFault>(order.scene, std::string(language::meaning(pools, order.settings.text("pool"))),
                                           std::move(order.targets));
  }};
}

}  // namespace types

}  // namespace skidpad::fault
