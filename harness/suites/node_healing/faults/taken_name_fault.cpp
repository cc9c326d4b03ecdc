/// Somebody else has machines under the names that a node healer will want.
/// Promise: when the fault ends they are deleted again, and any that are already gone are reported.
/// Witness: the provider's answers about these machines.
#include <algorithm>

#include "harness/check/remediations.hpp"
#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {
namespace {

using runtime::ErrorCode;

/// "worker-1-r1" after "worker-1", and "worker-1-r2" after that.
std::string name_after(const std::string& worker) {
  const std::string place = check::place_of(worker);
  return place + "-r" + std::to_string(place == worker ? 1 : std::stoul(worker.substr(place.size() + 2)) + 1);
}

class TakenNames final : public Fault {
 public:
  TakenNames(Scene scene, std::vector<TargetMachine> targets) : machines_(scene.driver.machines()), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    for (const TargetMachine& target : targets_) {
      client::machines::MachineSpec spec;
      spec.name = name_after(target.name);
      spec.labels[owner_label] = "somebody-else";
      taken_.push_back(spec.name);
      const auto made = co_await machines_.create(spec);
      if (!made && !runtime::effect_unknown(made.error().code)) taken_.pop_back();
      if (!made && made.error().code != ErrorCode::conflict) co_return made.error();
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

  Task<Confirmation> witness() override {
    Confirmation confirmation{.witness = "list of machines", .independent = true, .confirmed = true};
    for (const std::string& name : taken_) {
      const auto is_there = co_await is_ours(name);
      const bool is_listed = is_there && is_there.value();
      confirmation.confirmed = confirmation.confirmed && is_listed;
      confirmation.evidence += (confirmation.evidence.empty() ? "" : "; ") + name + (is_listed ? " is somebody else's" : " is not listed");
    }
    co_return confirmation;
  }

 private:
  static constexpr char owner_label[] = "owner";

  Task<Result<bool>> is_ours(std::string name) {
    const auto machine = co_await machines_.get(std::move(name));
    if (!machine && machine.error().code != ErrorCode::not_found) co_return machine.error();
    co_return machine.has_value() && machine.value().spec.labels.contains(owner_label) &&
        machine.value().state != client::machines::MachineState::deleting;
  }

  driver::MachineProviderClient& machines_;
  std::vector<TargetMachine> targets_;
  std::vector<std::string> taken_;
  std::vector<Harm> harmed_;
};

std::optional<Objection> needs_healed_workers(const Circumstances& it) {
  if (!it.controllers.contains("node_healer")) {
    return Objection{"kind", "no controller creates replacements; expected controllers.node_healer"};
  }
  const NodeSet& workers = it.nodes.at(Role::worker);
  if (std::includes(workers.begin(), workers.end(), it.pool.begin(), it.pool.end())) return std::nullopt;
  return Objection{"target", "may be a node that is never replaced; expected workers"};
}

}  // namespace

namespace types {

FaultType name_taken() {
  return {
      .word = "name_taken",
      .about = "an unrelated machine already has the name that the worker's replacement would get",
      .witness = "the provider's list of machines",
      .lasts = Lasts::always_for_a_time,
      .overlap = Overlap::refused_on_one_node,
      .needs = driver::Capability::replace_machines,
      .needs_in_cluster = "the node healer",
      .default_controller = "node_healer",
      .effects = {history::Effect::provider_failing},
      .object = needs_healed_workers,
      .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<TakenNames>(order.scene, std::move(order.targets)); }};
}

}  // namespace types

}  // namespace skidpad::fault
