/// Somebody leaves files among a node's manifests and checkpoints.
/// Promise: when the fault ends they are removed again, and any that are already gone or changed are reported.
/// Witness: the provider's listing of files.
#include <algorithm>

#include "harness/fault/fault_type.hpp"
#include "harness/suites/self_hosting/faults/misled_checkpointer_fault.hpp"

namespace skidpad::fault {
namespace {

using client::machines::MachineFile;
using runtime::ErrorCode;

constexpr char node_directory[] = "/etc/kubernetes";

/// No kubelet runs any of them.
std::vector<MachineFile> stray_files_of(const std::string& id) {
  const std::string manifests = std::string(node_directory) + "/manifests/";
  return {{manifests + id + "-half-copied.json", R"({"apiVersion": "v1", "kind": "Po)", 0600},
          {manifests + id + "-notes.json", R"({"note": "no pod"})", 0600},
          {manifests + "." + id + "-edited.yaml.tmp", "kind: Pod\n", 0600},
          {std::string(node_directory) + "/inactive-manifests/" + id + "-empty.json", "", 0600}};
}

class StrayFiles final : public Fault {
 public:
  StrayFiles(Scene scene, const std::string& id, std::vector<TargetMachine> targets)
      : machines_(scene.driver.machines()), files_(stray_files_of(id)), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    for (const TargetMachine& target : targets_) {
      for (const MachineFile& file : files_) {
        left_.emplace_back(target.name, file);
        CO_TRY(co_await machines_.write_file(target.name, file));
      }
    }
    co_return runtime::success();
  }

  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override {
    for (; !left_.empty(); left_.pop_back()) {
      const auto& [machine, file] = left_.back();
      const auto text = co_await machines_.read_file(machine, file.path);
      if (!text && text.error().code != ErrorCode::not_found) co_return text.error();
      if (text) {
        CO_TRY(co_await machines_.remove_file(machine, file.path));
      }
      if (!text || text.value() != file.content) harmed_.push_back({machine, file.path + (text ? " was changed" : " was removed")});
    }
    co_return runtime::success();
  }
  std::optional<std::vector<Harm>> harm_to_bystanders() const override { return harmed_; }

  Task<Confirmation> witness() override {
    Confirmation confirmation{.witness = "list of files", .independent = true, .confirmed = true};
    for (const TargetMachine& target : targets_) {
      const auto listed = co_await machines_.list_files(target.name, node_directory);
      const auto found = std::count_if(files_.begin(), files_.end(),
                                       [&listed](const MachineFile& file) { return listed && listed.value().contains(file.path); });
      confirmation.confirmed = confirmation.confirmed && found == std::ssize(files_);
      confirmation.evidence += (confirmation.evidence.empty() ? "" : "; ") + target.name + " has " + std::to_string(found) + " stray files";
    }
    co_return confirmation;
  }

 private:
  driver::MachineProviderClient& machines_;
  std::vector<MachineFile> files_;
  std::vector<TargetMachine> targets_;
  std::vector<std::pair<std::string, MachineFile>> left_;  ///< with their machines, until they are removed
  std::vector<Harm> harmed_;
};

}  // namespace

namespace types {

FaultType stray_files() {
  return {.word = "stray_files",
          .about =
              "unrelated files appear among the node's manifests and checkpoints: a partial copy, an empty file, notes, an editor's backup",
          .witness = "the files on the node",
          .lasts = Lasts::always_for_a_time,
          .needs_in_cluster = "a self-hosted control plane",
          .self_hosted_only = true,
          .effects = {history::Effect::files_strewn},
          .object = needs_checkpoints,
          .make = [](Order order) -> std::unique_ptr<Fault> {
    return std::make_unique<StrayFiles>(order.scene, "stray-" + std::to_string(order.seed), std::move(order.targets));
  }};
}

}  // namespace types

}  // namespace skidpad::fault
