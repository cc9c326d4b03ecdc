/// Fills the disk that holds a node's manifests, checkpoints and certificates. etcd's data is on another disk.
/// Promise: files can still be read and removed. The fault ends if the machine loses power.
/// Witness: an attempt to write a file there.
#include "harness/fault/fault_type.hpp"
#include "harness/fault/shared_states.hpp"

namespace skidpad::fault {
namespace {

class FullConfigDisk final : public Fault {
 public:
  FullConfigDisk(Scene scene, std::vector<TargetMachine> targets)
      : machines_(scene.driver.machines()), states_(scene), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override { return fill(true); }
  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override { return fill(false); }
  std::string without_effect() const override { return states_.without_effect(); }

  Task<Confirmation> witness() override {
    const client::machines::MachineFile probe{"/etc/kubernetes/skidpad-probe", "probe", 0600};
    Confirmation confirmation{.witness = "a write", .independent = true, .confirmed = true};
    for (const TargetMachine& target : targets_) {
      const auto written = co_await machines_.write_file(target.name, probe);
      if (written) (void)co_await machines_.remove_file(target.name, probe.path);
      confirmation.confirmed = confirmation.confirmed && !written && written.error().message.find("no space left") != std::string::npos;
      confirmation.evidence +=
          (confirmation.evidence.empty() ? "" : "; ") + target.name + ": " + (written ? "there is room" : written.error().message);
    }
    co_return confirmation;
  }

 private:
  Task<Result<void>> fill(bool is_full) {
    client::machines::DiskChange change;
    change.config_full = is_full;
    Result<void> result = runtime::success();
    for (const TargetMachine& target : targets_) {
      const std::string state = "the disk with the configuration of " + target.name + " is full";
      auto changing = is_full ? states_.begin(state, machines_.change_disk(target.name, change))
                              : states_.end(state, machines_.change_disk(target.name, change));
      auto changed = co_await changing;
      const bool is_gone = !changed && !is_full && changed.error().code == runtime::ErrorCode::not_found;
      if (!changed && !is_gone && result) result = std::move(changed);
    }
    co_return result;
  }

  driver::MachineProviderClient& machines_;
  SharedStates states_;
  std::vector<TargetMachine> targets_;
};

}  // namespace

namespace types {

FaultType config_disk_full() {
  return {.word = "config_disk_full",
          .about = "the disk with the node's manifests, checkpoints and certificates is full; only on `sim`",
          .witness = "a test write",
          .during_creation = true,
          .lasts = Lasts::always_for_a_time,
          .needs = driver::Capability::fill_config_disks,
          .effects = {history::Effect::files_unwritable},
          .make = [](Order order) -> std::unique_ptr<Fault> {
    return std::make_unique<FullConfigDisk>(order.scene, std::move(order.targets));
  }};
}

}  // namespace types
}  // namespace skidpad::fault
