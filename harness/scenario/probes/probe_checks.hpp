/// @file probe_checks.hpp
/// The checks of a probe that need only the scenario's text.
/// Promise: no problem quotes a value that may be a secret.
#pragma once

#include <functional>

#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// Whether the probe calls a Service of the scenario's `workload`.
bool asks_workload(const Scenario& scenario, const Probe& probe);
/// A probe of the API, or a plain GET on the workload. RunningWorkload sends these, and probe_watcher.hpp all others.
bool is_basic(const Scenario& scenario, const Probe& probe);
/// Whether `steady_state.probe_success` counts its failures. Otherwise its last attempt must have succeeded.
bool counts_for_probe_success(const Scenario& scenario, const Probe& probe);
inline bool asks_from_pod(const Probe& probe) { return probe.from == Origin::pod || probe.kind == ProbeKind::dns; }
/// "probes[2]"
inline std::string probe_key(std::size_t index) { return "probes[" + std::to_string(index) + "]"; }
inline std::string end_command_key(std::size_t index) { return "expect.commands[" + std::to_string(index) + "]"; }
/// The probes of `probes` and of `expect.commands`, each with its key.
template <class ScenarioOrConst>
auto keyed_probes(ScenarioOrConst& scenario) {
  std::vector<std::pair<std::string, decltype(scenario.probes.data())>> all;
  for (auto& probe : scenario.probes) all.emplace_back(probe_key(all.size()), &probe);
  for (std::size_t index = 0; auto& command : scenario.expect.commands) all.emplace_back(end_command_key(index++), &command.probe);
  return all;
}
/// 0 for a named port, and for a number that is out of range.
std::uint16_t probe_port_number(const Probe& probe);

/// Fills in the interval and the timeout, if they were left out.
void give_default_times(Probe& probe);

/// The problem's path is a key of the probe. @param longer  whether the first span is known to exceed the second
std::optional<Problem> find_probe_problem(const Scenario& scenario, const Probe& probe,
                                          const std::function<bool(const TimeSpan&, const TimeSpan&)>& longer);

/// Why the probes cannot run in the simulator; "" if they can.
std::string why_probes_are_not_simulated(const Scenario& scenario);

/// Whether `probe_success` is below 100%.
bool tolerates_failed_probes(const Scenario& scenario);

}  // namespace skidpad::scenario
