#include "harness/explore/absences.hpp"

#include <algorithm>

#include "harness/explore/side_faults.hpp"

namespace skidpad::explore {

using runtime::Random;
using scenario::Fault;
using scenario::Scenario;

namespace {

constexpr std::size_t absences_max = 4;

std::vector<Fault> ways_to_go(const Scenario& scenario) {
  std::vector<Fault> ways;
  if (scenario.topology.workers > 1 || (scenario.topology.workers > 0 && scenario.controllers.have(cluster::Duty::upgrades_cluster))) {
    ways = {optional_fault(types::power_off, "one_worker"), optional_fault(types::stop_process, "one_worker", "kubelet"),
            optional_fault(types::runtime_stopped, "one_worker")};
  }
  if (!may_lose_control_plane_node(scenario)) return ways;
  ways.push_back(optional_fault(types::power_off, "one_control_plane"));
  // The operator replaces etcd members, and must check that the others are healthy.
  if (scenario.controllers.have(cluster::Duty::upgrades_cluster) && scenario.topology.etcd > 1) {
    ways.insert(ways.end(), 3, optional_fault(types::kill_process, "one_etcd", "etcd"));
  }
  return ways;
}

}  // namespace

std::vector<Fault> draw_absences(const Scenario& scenario, const std::vector<std::string>& steps, const TimerValue& timer_value,
                                 Random& random) {
  const std::vector<Fault> ways = ways_to_go(scenario);
  if (ways.empty() || steps.empty()) return {};
  const Duration grace = timer_value(language::Timer::node_monitor_grace_period);
  Fault fault = ways[random.below(ways.size())];
  fault.name = "absent_" + std::to_string(scenario.faults.size());
  const language::Target same = language::parse_target("same_as_" + *fault.name).value.value();
  std::vector<Fault> absences;
  // Picks one step from each part of the sequence, so that late steps are hit too.
  const std::size_t count = std::min(absences_max, steps.size());
  for (std::size_t stretch = 0; stretch < count; ++stretch) {
    const std::size_t begin = stretch * steps.size() / count, end = (stretch + 1) * steps.size() / count;
    fault.when = steps[begin + random.below(end - begin)];
    fault.latest = rounded((stretch == 0 ? 12 : 5) * grace);
    fault.duration = rounded(long_tailed(random, 3 * grace / 2, 5 * grace / 2));
    absences.push_back(fault);
    fault.name.reset();
    fault.target = same;
  }
  return absences;
}

}  // namespace skidpad::explore
