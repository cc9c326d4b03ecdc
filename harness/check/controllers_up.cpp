#include "harness/check/controllers_up.hpp"

#include <algorithm>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/check/metrics.hpp"

namespace skidpad::check {
namespace {

/// So long were as many of its instances hit by faults as there are: two, or all on the only control-plane node.
Duration silenced(const history::RunRecord& record, const std::string& job) {
  const auto control_plane = record.header.topology.find("control_plane");
  const int hits_of_all = control_plane != record.header.topology.end() && control_plane->second == "1" ? 1 : 2;
  const history::Timers& timers = record.header.timers;
  std::vector<std::pair<Duration, int>> changes;
  for (const history::FaultInterval& fault : faults_beyond_workers(record)) {
    const bool is_one_off = fault.effects.has(history::Effect::power_lost) && fault.targets.size() <= 1 && hits_of_all > 1;
    const bool has_no_kubelet = fault.process == "kubelet" && fault.effects.has(history::Effect::process_frozen);  // nothing there is restarted, or Ready to be asked
    if (!fault.healed || !(is_one_off || has_no_kubelet)) continue;
    const int nodes = std::max<int>(1, static_cast<int>(fault.targets.size()));
    changes.emplace_back(fault.injected, nodes);  // one may have been on each
    changes.emplace_back(*fault.healed + 2 * timers.probe_period, -nodes);
  }
  for (const history::FaultInterval& fault : history::fault_intervals(record.events)) {
    std::string program = fault.process;
    std::replace(program.begin(), program.end(), '_', '-');
    if (program != job) continue;
    const Duration restart = fault.effects.has(history::Effect::process_ended) ? timers.kubelet_relist_period + timers.kubelet_backoff_initial + 2 * timers.probe_period : Duration::zero();
    const int instances = std::max<int>(1, static_cast<int>(fault.targets.size()));
    changes.emplace_back(fault.injected, instances);
    changes.emplace_back(std::max(fault.healed.value_or(fault.injected), fault.injected) + back_off_after(fault, timers) + restart, -instances);
  }
  std::sort(changes.begin(), changes.end());
  Duration all{}, since{};
  int hits = 0;
  for (const auto& [time, change] : changes) {
    if (hits >= hits_of_all) all += time - since;
    hits += change;
    since = time;
  }
  return all;
}

}  // namespace

ConductResult check_controllers_up(const history::RunRecord& record) {
  const history::Expectations& expectations = record.header.expectations;
  if (expectations.controllers_up.empty()) return {Verdict::not_applicable, "no controller named"};
  const Duration allowed = expectations.controller_down_max.value_or(2 * record.header.timers.leader_lease_duration);
  std::vector<std::string> evidence, down, unseen;
  for (const std::string& job : expectations.controllers_up) {
    const auto availability = job_availability(record.metrics, job);
    if (!availability) {
      unseen.push_back(job);
      continue;
    }
    evidence.push_back(job + ": " + counted(availability->scrapes, "scrape") + ", longest without an answer " + describe(availability->down_longest));
    if (availability->down_longest > allowed + silenced(record, job)) down.push_back(job + " for " + describe(availability->down_longest));
  }
  if (!down.empty()) return {Verdict::fail, "no answer from " + listed(down) + ", allowed " + describe(allowed), std::move(evidence)};
  if (!unseen.empty()) return {Verdict::unknown, "never scraped: " + listed(unseen), std::move(evidence)};
  return {Verdict::pass, listed(expectations.controllers_up) + " answered all along", std::move(evidence)};
}

const GuaranteeType guarantee::controllers_up{
    .name = "controllers_up",
    .claim = "Each controller had an instance that answered its metrics endpoint",
    .meaning = "of each controller an instance answers throughout",
    .judge = of_record<check_controllers_up>};

}  // namespace skidpad::check
