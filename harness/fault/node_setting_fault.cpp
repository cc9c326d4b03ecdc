#include "harness/fault/node_setting_fault.hpp"

#include "harness/fault/node_edit.hpp"

namespace skidpad::fault {
namespace {

class NodeSettingFault final : public Fault {
 public:
  NodeSettingFault(const Order& order, const std::string& setting, const std::string& value)
      : scene_(order.scene),
        edit_(order.scene, setting, value),
        key_(setting.substr(0, setting.find(':')).substr(setting.find(' ') + 1)),
        targets_(order.targets) {}

  Task<Result<void>> inject() override {
    for (const TargetMachine& target : targets_) CO_TRY(co_await edit_.apply(target.name));
    co_return runtime::success();
  }
  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override { return edit_.take_back(); }
  std::string without_effect() const override { return edit_.without_effect(); }

  Task<Confirmation> witness() override {
    std::size_t found = 0;
    for (const TargetMachine& target : targets_) {
      const auto stored = co_await scene_.etcd.get("/registry/minions/" + target.name);
      found += stored && stored.value() && stored.value()->value.find(key_) != std::string::npos;
    }
    co_return Confirmation{.witness = "etcd",
                           .independent = true,
                           .confirmed = found == targets_.size(),
                           .evidence = std::to_string(found) + " of " + std::to_string(targets_.size()) + " Nodes have " + key_};
  }

 private:
  Scene scene_;
  NodeEdit edit_;
  std::string key_;
  std::vector<TargetMachine> targets_;
};

}  // namespace

std::unique_ptr<Fault> make_node_setting(const Order& order, const std::string& setting, const std::string& value) {
  return std::make_unique<NodeSettingFault>(order, setting, value);
}

}  // namespace skidpad::fault
