// A node shuts down cleanly, as systemd does by default: the kubelet stops, containers get SIGTERM, and the disks are synced before the
// power is cut.
#include "harness/fault/container_processes.hpp"
#include "harness/fault/fault_types.hpp"
#include "harness/fault/machine_fault.hpp"
#include "harness/fault/process_fault.hpp"
#include "harness/runtime/side_by_side.hpp"

namespace skidpad::fault {
namespace {

using client::machines::MachineProcess;
using namespace std::chrono_literals;

class ShutdownFault final : public Fault {
 public:
  explicit ShutdownFault(const Order& order)
      : scene_(order.scene),
        frozen_(order.scene),
        targets_(order.targets),
        grace_period_(order.settings.has("grace_period") ? order.resolved(order.settings.span("grace_period").value()) : 30s),
        power_(make_machine_fault(order.scene, MachineLoss::power_off, order.targets)) {}

  Task<Result<void>> inject() override {
    std::vector<Task<Result<void>>> steps;
    for (const TargetMachine& target : targets_) {  // list all containers first: the API may go down with a target
      CO_TRY(std::vector<MachineProcess> containers, co_await containers_on(target.name));
      steps.push_back(wind_down(target.name, std::move(containers)));
    }
    CO_TRY(co_await runtime::side_by_side(std::move(steps)));
    co_return co_await power_->inject();
  }

  Task<Result<void>> take_back_part() override {
    for (const TargetMachine& target : targets_) co_await signal_now(scene_, frozen_, target.name, "kubelet", continue_signal);
    co_return co_await power_->take_back_part();
  }
  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override { return power_->heal(); }
  std::string without_effect() const override { return power_->without_effect(); }
  std::string nothing_to_heal() const override { return power_->nothing_to_heal(); }

  Task<Confirmation> witness() override {
    Confirmation confirmation = co_await power_->witness();
    confirmation.evidence +=
        "; " + std::to_string(asked_ - outlasting_) + " of " + std::to_string(asked_) + " containers had ended by then";
    co_return confirmation;
  }

 private:
  /// The first process of each container on the node.
  Task<Result<std::vector<MachineProcess>>> containers_on(std::string node) {
    std::vector<MachineProcess> found;
    CO_TRY(const auto machine, co_await scene_.driver.machines().get(node));
    if (machine.state != client::machines::MachineState::running) co_return found;
    client::ListOptions on_it;
    on_it.field_selector = "spec.nodeName=" + node;
    CO_TRY(const auto pods, co_await scene_.admin.list_all(client::types::pods, on_it));
    for (const client::ObjectPointer& pod : pods.items) {
      CO_TRY(const auto processes, co_await container_processes(scene_, pod, std::vector<std::string>()));
      std::ranges::copy(first_processes(processes), std::back_inserter(found));
    }
    co_return found;
  }

  Task<Result<void>> wind_down(std::string node, std::vector<MachineProcess> containers) {
    constexpr int terminate_signal = 15;
    driver::MachineProviderClient& machines = scene_.driver.machines();
    runtime::Runtime& runtime = scene_.driver.runtime();
    co_await signal_now(scene_, frozen_, node, "kubelet", stop_signal);  // it would restart the containers
    asked_ += containers.size();
    for (const MachineProcess& process : containers) (void)co_await machines.signal_process(node, process, terminate_signal);
    for (const runtime::Instant due = runtime.now() + grace_period_; !containers.empty() && runtime.now() < due;) {
      co_await runtime.sleep_for(100ms);
      CO_TRY(const auto running, co_await machines.processes(node));
      std::erase_if(containers, [&running](const MachineProcess& one) {
        return std::ranges::none_of(running, [&one](const MachineProcess& now) {
          return now.pid == one.pid && now.start_time == one.start_time && now.state != "zombie";
        });
      });
    }
    outlasting_ += containers.size();
    // Nothing may acknowledge a write after the sync.
    for (const MachineProcess& process : containers) (void)co_await machines.signal_process(node, process, 9);
    if (!containers.empty()) co_await runtime.sleep_for(500ms);
    client::machines::DiskChange flush;
    flush.flush = true;
    co_return co_await machines.change_disk(node, flush);
  }

  Scene scene_;
  SharedStates frozen_;
  std::vector<TargetMachine> targets_;
  Duration grace_period_;
  std::unique_ptr<Fault> power_;
  std::size_t asked_ = 0, outlasting_ = 0;
};

}  // namespace

FaultType types::shut_down() {
  return {.word = "shutdown",
          .about = "the node's containers get SIGTERM and its disks are synced; then it powers off",
          .details = "The node is not drained and no `preStop` hook runs, as with a kubelet that has no `shutdownGracePeriod`.",
          .witness = "a connection attempt to the node",
          .lasts = Lasts::as_long_as_asked,
          .lasts_about = "time until power returns; it stays off when absent",
          .keys = {Key{"grace_period", Need::optional, "time after which containers are killed; 30s when absent", language::SpanRule{}}},
          .needs = driver::Capability::power_machines,
          .effects = {history::Effect::power_lost, history::Effect::node_silent, history::Effect::member_hit},
          .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<ShutdownFault>(order); }};
}

}  // namespace skidpad::fault
