/// The administrator orders one more worker, which may never join. Or orders one that does not join, and deletes it again.
/// Promise: if the worker is meant to stay, the cluster counts as healthy only when it has that worker or a replacement.
/// Witness: the provider's answer about that machine.
#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {
namespace {

class AddedWorker final : public Fault {
 public:
  AddedWorker(Scene scene, client::machines::MachineSpec spec, bool is_abandoned)
      : machines_(scene.driver.machines()), spec_(std::move(spec)), is_abandoned_(is_abandoned) {}

  Task<Result<void>> inject() override {
    CO_TRY(co_await machines_.create(spec_));
    co_return runtime::success();
  }

  bool can_heal() const override { return is_abandoned_; }
  Task<Result<void>> heal() override {
    const auto removed = co_await machines_.remove(spec_.name);
    if (!removed && removed.error().code != runtime::ErrorCode::not_found) co_return removed.error();
    co_return runtime::success();
  }

  Task<Confirmation> witness() override {
    const auto machine = co_await machines_.get(spec_.name);
    // Ordered by one request, read by another.
    Confirmation confirmation{.witness = "list of machines", .independent = true, .confirmed = machine.has_value()};
    confirmation.evidence =
        machine ? spec_.name + " is " + std::string(client::machines::name(machine.value().state)) : machine.error().message;
    co_return confirmation;
  }

 private:
  driver::MachineProviderClient& machines_;
  client::machines::MachineSpec spec_;
  bool is_abandoned_;
};

client::machines::MachineSpec another_worker(const Order& order, bool joins) {
  client::machines::MachineSpec spec = order.assets.worker_template;
  spec.name = cluster::added_worker_prefix + std::to_string(order.seed);
  if (!joins) spec.units.clear();
  return spec;
}

std::optional<Objection> needs_healer_unless_it_joins(const Circumstances& it) {
  if (it.settings.flag("joins") || it.controllers.contains("node_healer")) return std::nullopt;
  return Objection{"joins", "no controller would replace the machine; expected true, or controllers.node_healer"};
}

}  // namespace

namespace types {

FaultType add_worker() {
  return {.word = "add_worker",
          .about = "an administrator's action: one more worker is created; the target is ignored",
          .witness = "the provider's list of machines",
          .keys = {Key{"joins", Need::optional, "false: its machine runs, but no kubelet ever starts on it", language::FlagRule{}, true}},
          .needs = driver::Capability::replace_machines,
          .effects = {history::Effect::worker_added},
          .object = needs_healer_unless_it_joins,
          .make = [](Order order) -> std::unique_ptr<Fault> {
    return std::make_unique<AddedWorker>(order.scene, another_worker(order, order.settings.flag("joins")), false);
  }};
}

FaultType abandon_worker() {
  return {
      .word = "abandon_worker",
      .about = "an administrator's action: one more worker is created, never joins, and is deleted after `duration`; the target is ignored",
      .witness = "the provider's list of machines",
      .lasts = Lasts::always_for_a_time,
      .needs = driver::Capability::replace_machines,
      .make = [](Order order) -> std::unique_ptr<Fault> {
    return std::make_unique<AddedWorker>(order.scene, another_worker(order, false), true);
  }};
}

}  // namespace types

}  // namespace skidpad::fault
