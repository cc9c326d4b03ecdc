#include "harness/driver/adopted/supervised_machines.hpp"

namespace skidpad::driver::adopted {
namespace {

using runtime::Result;
using runtime::Task;

Task<Result<void>> restore_machine(client::machines::MachineProviderClient& machines, client::machines::Machine machine,
                                   std::vector<std::string>& done) {
  constexpr int continue_signal = 18;
  const std::string& name = machine.spec.name;
  if (machine.state == client::machines::MachineState::off) {
    CO_TRY(co_await machines.set_power(name, true));
    done.push_back(name + ": switched on");
  }
  if (machine.state != client::machines::MachineState::running) co_return runtime::success();
  (void)co_await machines.set_paused(name, false);  // not every host can pause a machine
  const client::machines::DiskChange sound{
      .full = false, .sync_delay = runtime::Duration::zero(), .write_delay = runtime::Duration::zero()};
  const auto changed = co_await machines.change_disk(name, sound);
  if (!changed && changed.error().code != runtime::ErrorCode::unsupported) co_return changed.error();
  CO_TRY(const auto processes, co_await machines.processes(name));
  for (const client::machines::MachineProcess& process : processes) {
    if (process.state != "stopped") continue;
    CO_TRY(co_await machines.signal_process(name, process, continue_signal));
    done.push_back(name + ": resumed process " + std::to_string(process.pid));
  }
  co_return runtime::success();
}

}  // namespace

Task<Result<void>> restore_supervised(client::machines::MachineProviderClient& machines, std::vector<std::string>& done) {
  Result<void> first = co_await machines.heal_all_links();
  CO_TRY(const auto all, co_await machines.list());
  for (const client::machines::Machine& machine : all) {
    const auto restored = co_await restore_machine(machines, machine, done);
    if (!restored && first) first = runtime::wrap(restored.error(), machine.spec.name);
  }
  co_return first;
}

}  // namespace skidpad::driver::adopted
