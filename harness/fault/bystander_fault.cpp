/// What other people leave where a controller works: files among a node's manifests, and machines under names that a node healer will want.
/// Promise: when the fault ends they are taken away again, and those that have gone or changed by then are named.
/// Witness: the provider's listings of files and machines.
#include <algorithm>

#include "harness/fault/fault_type.hpp"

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
  StrayFiles(Scene scene, const std::string& id, std::vector<TargetMachine> targets) : machines_(scene.driver.machines()), files_(stray_files_of(id)), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    for (const TargetMachine& target : targets_) {
      for (const MachineFile& file : files_) {
        CO_TRY(co_await machines_.write_file(target.name, file));
      }
    }
    co_return runtime::success();
  }

  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override {
    for (const TargetMachine& target : targets_) {
      for (const MachineFile& file : files_) {
        const auto text = co_await machines_.read_file(target.name, file.path);
        if (!text && text.error().code != ErrorCode::not_found) co_return text.error();
        if (!text || text.value() != file.content) harmed_.push_back({target.name, file.path + (text ? " was changed" : " was removed")});
        if (!text) continue;
        CO_TRY(co_await machines_.remove_file(target.name, file.path));
      }
    }
    co_return runtime::success();
  }
  std::optional<std::vector<Harm>> harm_to_bystanders() const override { return harmed_; }

  Task<Sighting> witness() override {
    Sighting sighting{.witness = "list of files", .independent = true, .confirmed = true};
    for (const TargetMachine& target : targets_) {
      const auto listed = co_await machines_.list_files(target.name, node_directory);
      const auto found = std::count_if(files_.begin(), files_.end(), [&listed](const MachineFile& file) { return listed && listed.value().contains(file.path); });
      sighting.confirmed = sighting.confirmed && found == std::ssize(files_);
      sighting.evidence += (sighting.evidence.empty() ? "" : "; ") + target.name + " has " + std::to_string(found) + " stray files";
    }
    co_return sighting;
  }

 private:
  driver::MachineProviderClient& machines_;
  std::vector<MachineFile> files_;
  std::vector<TargetMachine> targets_;
  std::vector<Harm> harmed_;
};

/// "worker-1-r1" after "worker-1", and "worker-1-r2" after that.
std::string name_after(const std::string& worker) {
  const std::size_t digits = worker.find_last_not_of("0123456789") + 1;
  const bool is_replacement = digits < worker.size() && std::string_view(worker).substr(0, digits).ends_with("-r");
  return is_replacement ? worker.substr(0, digits) + std::to_string(std::stoul(worker.substr(digits)) + 1) : worker + "-r1";
}

class TakenNames final : public Fault {
 public:
  TakenNames(Scene scene, std::vector<TargetMachine> targets) : machines_(scene.driver.machines()), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    for (const TargetMachine& target : targets_) {
      client::machines::MachineSpec spec;
      spec.name = name_after(target.name);
      spec.labels[owner_label] = "somebody-else";
      const auto made = co_await machines_.create(spec);
      if (made) taken_.push_back(spec.name);
      else if (made.error().code != ErrorCode::conflict) co_return made.error();
    }
    if (taken_.empty()) co_return runtime::Error(ErrorCode::conflict, "the targets are being replaced already");
    co_return runtime::success();
  }

  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override {
    for (; !taken_.empty(); taken_.pop_back()) {
      CO_TRY(const bool is_there, co_await is_ours(taken_.back()));
      if (!is_there) harmed_.push_back({taken_.back(), "the machine was deleted"});
      if (!is_there) continue;
      CO_TRY(co_await machines_.remove(taken_.back()));
    }
    co_return runtime::success();
  }
  std::optional<std::vector<Harm>> harm_to_bystanders() const override { return harmed_; }

  Task<Sighting> witness() override {
    Sighting sighting{.witness = "list of machines", .independent = true, .confirmed = true};
    for (const std::string& name : taken_) {
      const auto is_there = co_await is_ours(name);
      const bool is_listed = is_there && is_there.value();
      sighting.confirmed = sighting.confirmed && is_listed;
      sighting.evidence += (sighting.evidence.empty() ? "" : "; ") + name + (is_listed ? " is somebody else's" : " is not listed");
    }
    co_return sighting;
  }

 private:
  static constexpr char owner_label[] = "owner";

  Task<Result<bool>> is_ours(std::string name) {
    const auto machine = co_await machines_.get(std::move(name));
    if (!machine && machine.error().code != ErrorCode::not_found) co_return machine.error();
    co_return machine.has_value() && machine.value().spec.labels.contains(owner_label) && machine.value().state != client::machines::MachineState::deleting;
  }

  driver::MachineProviderClient& machines_;
  std::vector<TargetMachine> targets_;
  std::vector<std::string> taken_;
  std::vector<Harm> harmed_;
};

std::optional<Objection> needs_checkpoints(const Circumstances& it) {
  if (it.self_hosted) return std::nullopt;
  return Objection{"kind", "nobody makes checkpoints; expected topology.hosting to be self_hosted"};
}

std::optional<Objection> needs_healed_workers(const Circumstances& it) {
  if (!it.controllers.contains("node_healer")) return Objection{"kind", "nobody names replacements; expected controllers.node_healer"};
  const NodeSet& workers = it.nodes.at(Role::worker);
  if (std::includes(workers.begin(), workers.end(), it.pool.begin(), it.pool.end())) return std::nullopt;
  return Objection{"target", "may be a node that is never replaced; expected workers"};
}

}  // namespace

namespace types {

FaultType stray_files() {
  return {.word = "stray_files",
          .about = "somebody leaves files among the node's manifests and checkpoints: a half-copied one, an empty one, notes, an editor's backup",
          .lasts = Lasts::always_for_a_time,
          .needs_in_cluster = "a control plane that hosts itself",
          .self_hosted_only = true,
          .effects = {history::Effect::files_strewn},
          .object = needs_checkpoints,
          .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<StrayFiles>(order.scene, "stray-" + std::to_string(order.seed), std::move(order.targets)); }};
}

FaultType name_taken() {
  return {.word = "name_taken",
          .about = "somebody else has a machine under the name that the worker's replacement would get",
          .lasts = Lasts::always_for_a_time,
          .needs = driver::Capability::replace_machines,
          .needs_in_cluster = "the node healer",
          .object = needs_healed_workers,
          .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<TakenNames>(order.scene, std::move(order.targets)); }};
}

}  // namespace types
}  // namespace skidpad::fault
