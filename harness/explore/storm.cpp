#include "harness/explore/storm.hpp"

#include "harness/explore/side_faults.hpp"
#include "harness/fault/etcd_release_fault.hpp"
#include "harness/scenario/triggers.hpp"

namespace skidpad::explore {

using namespace std::chrono_literals;
using runtime::Random;
using scenario::Fault;
using scenario::Scenario;

namespace {

struct Trouble {
  fault::Kind kind;
  std::string_view target, process;
  std::size_t weight = 1;
  Duration longest{};  ///< zero: it is over at once
  bool needs_peers = false;
};

constexpr Trouble troubles[] = {
    {.kind = types::kill_process, .target = "etcd_leader", .process = "etcd", .weight = 4},
    {.kind = types::kill_process, .target = "etcd_follower", .process = "etcd", .weight = 2, .needs_peers = true},
    {.kind = types::stop_process, .target = "one_etcd", .process = "etcd", .longest = 5s},
    {.kind = types::slow_disk, .target = "etcd_leader", .weight = 3, .longest = 20s},
    {.kind = types::partition, .target = "etcd_follower", .weight = 2, .longest = 45s, .needs_peers = true},
    {.kind = types::partition, .target = "etcd_leader", .longest = 45s, .needs_peers = true},
};

Fault draw_trouble(const Scenario& scenario, const TimerValue& timer_value, Random& random) {
  std::vector<const Trouble*> possible;
  for (const Trouble& trouble : troubles) {
    if (!trouble.needs_peers || scenario.topology.etcd > 1) possible.insert(possible.end(), trouble.weight, &trouble);
  }
  const Trouble& chosen = *possible[random.below(possible.size())];
  Fault fault = optional_fault(chosen.kind, scenario.topology.etcd > 1 ? chosen.target : "one_etcd", chosen.process);
  if (chosen.kind == types::slow_disk) {
    fault.settings.set("delay", rounded(long_tailed(random, 1ms, 200ms)));
    fault.settings.set("write_delay", rounded(long_tailed(random, 30ms, 1s)));
  }
  if (chosen.longest > Duration::zero()) fault.duration = rounded(long_tailed(random, chosen.longest / 4, chosen.longest));
  const Duration election = timer_value(language::Timer::etcd_election_timeout);
  fault.after = rounded(long_tailed(random, 2 * election + 1s, 2 * election + 8s));
  return fault;
}

Fault change_to(const std::string& release) {
  Fault fault = optional_fault(types::change_etcd_release, "all_etcd");
  fault.is_optional.reset();
  fault.settings.set(fault::etcd_release_key, release);
  return fault;
}

}  // namespace

bool has_own_etcd_on_trial(const Scenario& scenario) {
  return has_traffic(scenario, scenario::TrafficKind::etcd) && !scenario.controllers.have(cluster::Duty::manages_etcd);
}

std::vector<Fault> draw_storm(const Scenario& scenario, const std::string& older_etcd, const TimerValue& timer_value, Random& random) {
  std::vector<Fault> faults;
  const auto add_troubles = [&](std::uint64_t count) {
    for (; count > 0; --count) faults.push_back(draw_trouble(scenario, timer_value, random));
  };
  add_troubles(6 + random.below(5));
  if (older_etcd.empty() || scenario.topology.etcd == 1 || random.chance({1, 2})) return faults;
  Fault& back = faults.emplace_back(change_to(older_etcd));
  back.when = scenario::recovered;
  back.settings.set(fault::etcd_from_snapshot_key, true);
  faults.emplace_back(change_to(std::string(language::etcd_version_first))).after = rounded(5s);
  add_troubles(2 + random.below(3));
  return faults;
}

}  // namespace skidpad::explore
