#include "harness/suites/node_healing/writer_watch.hpp"

#include "harness/scenario/planning/workload_objects.hpp"
#include "harness/suites/node_healing/events.hpp"

namespace skidpad::suites::node_healing {
namespace {

runtime::Task<Writers> sweep_for_writers(client::machines::MachineProviderClient& provider) {
  const auto machines = co_await provider.list();
  if (!machines) co_return Writers{.error = machines.error().message};
  Writers seen;
  for (const client::machines::Machine& machine : machines.value()) {
    if (machine.state == client::machines::MachineState::off && machine.last_error.empty()) continue;
    const auto processes = co_await provider.processes(machine.spec.name);
    if (!processes) {
      seen.unread.push_back(machine.spec.name);
      continue;
    }
    std::set<std::string> pods;
    for (const client::machines::MachineProcess& process : processes.value()) {
      for (const std::string& argument : process.argv) {
        if (argument.starts_with(scenario::writer_flag)) pods.insert(argument.substr(scenario::writer_flag.size()));
      }
    }
    for (const std::string& pod : pods) seen.machines[pod].push_back(machine.spec.name);
  }
  co_return seen;
}

}  // namespace

runtime::Task<void> watch_writers(scenario::RunContext& run) {
  // In an existing cluster, each listing runs a command on a node.
  const std::chrono::milliseconds interval(run.driver.existing() != nullptr ? 2000 : 500);
  Json recorded;
  for (;;) {
    Writers seen = co_await sweep_for_writers(run.driver.machines());
    // A pod may have moved, or a machine may have gone, in the middle of a sweep.
    const bool is_doubtful =
        !seen.unread.empty() || std::ranges::any_of(seen.machines, [](const auto& pod) { return pod.second.size() > 1; });
    if (is_doubtful) seen = co_await sweep_for_writers(run.driver.machines());
    const Json fields = history::EventFields::write(seen);
    if (std::exchange(recorded, fields) != fields) run.recorder.event(run.now(), "workload", std::move(seen));
    co_await run.runtime.sleep_for(interval);
  }
}

}  // namespace skidpad::suites::node_healing
