/// The owner orders one more worker, which may never come up.
/// Promise: the cluster counts as whole only when it has that worker, or one in its place. Nothing takes it away again.
/// Witness: the provider's answer about that machine.
#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {
namespace {

class AddedWorker final : public LastingFault {
 public:
  AddedWorker(Scene scene, client::machines::MachineSpec spec) : machines_(scene.driver.machines()), spec_(std::move(spec)) {}

  Task<Result<void>> inject() override {
    CO_TRY(co_await machines_.create(spec_));
    co_return runtime::success();
  }

  Task<Sighting> witness() override {
    const auto machine = co_await machines_.get(spec_.name);
    Sighting sighting{.witness = "list of machines", .independent = true, .confirmed = machine.has_value()};  // ordered by one request, read by another
    sighting.evidence = machine ? spec_.name + " is " + std::string(client::machines::name(machine.value().state)) : machine.error().message;
    co_return sighting;
  }

 private:
  driver::MachineProviderClient& machines_;
  client::machines::MachineSpec spec_;
};

std::unique_ptr<Fault> make_added_worker(Order order) {
  client::machines::MachineSpec spec = order.assets.worker_template;
  spec.name = cluster::added_worker_prefix + std::to_string(order.seed);
  if (!order.settings.flag("joins")) spec.units.clear();
  return std::make_unique<AddedWorker>(order.scene, std::move(spec));
}

std::optional<Objection> needs_healer_unless_it_joins(const Circumstances& it) {
  if (it.settings.flag("joins") || it.controllers.contains("node_healer")) return std::nullopt;
  return Objection{"joins", "nobody would replace the machine; expected true, or controllers.node_healer"};
}

}  // namespace

namespace types {

FaultType add_worker() {
  return {.word = "add_worker",
          .about = "an owner's action, not a fault: one more worker is ordered, whatever the target",
          .keys = {Key{"joins", Need::optional, "false: its machine runs, but no kubelet ever starts on it", language::FlagRule{}, true}},
          .needs = driver::Capability::replace_machines,
          .effects = {history::Effect::worker_added},
          .object = needs_healer_unless_it_joins,
          .make = make_added_worker};
}

}  // namespace types

}  // namespace skidpad::fault
