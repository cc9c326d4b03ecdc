#include "harness/explore/other_cluster.hpp"

#include <algorithm>

#include "harness/explore/hints.hpp"

namespace skidpad::explore {

using namespace std::chrono_literals;
using language::Role;
using runtime::Random;
using scenario::Scenario;
using scenario::TrafficKind;

namespace {

/// Whether the cluster's own etcd keeps its data and its members through all faults.
bool keeps_own_etcd(const Scenario& scenario) {
  const auto takes_data = [](const scenario::Fault& fault) {
    return fault.during || fault.effects().has(history::Effect::disk_lost) || fault.settings.text("addresses") == "changed";
  };
  if (scenario.topology.etcd_in_pods || scenario.controllers.have(cluster::Duty::upgrades_cluster) ||
      scenario.controllers.have(cluster::Duty::manages_etcd)) {
    return false;
  }
  return hits_workers_alone(scenario) || std::none_of(scenario.faults.begin(), scenario.faults.end(), takes_data);
}

void expect_also(Scenario& scenario, std::initializer_list<const char*> guarantees) {
  std::vector<std::string>& asked = scenario.expect.guarantees;
  for (const char* guarantee : guarantees) {
    if (std::find(asked.begin(), asked.end(), guarantee) == asked.end()) asked.emplace_back(guarantee);
  }
}

std::string one_control_plane_node(Scenario& scenario, Random&) {
  OtherCluster small = small_cluster(std::move(scenario));
  scenario = std::move(small.scenario);
  return small.changes.empty() ? "" : small.changes.front();
}

/// Only where the faults are about etcd's processes alone.
std::string one_etcd_member(Scenario& scenario, Random&) {
  const bool is_about_etcd =
      std::all_of(scenario.faults.begin(), scenario.faults.end(), [](const scenario::Fault& fault) { return fault.process == "etcd"; });
  if (!is_about_etcd || scenario.topology.etcd == 1) return "";
  scenario.topology.etcd = scenario.topology.control_plane = 1;
  return "with one etcd member";
}

std::string separated_planes(Scenario& scenario, Random&) {
  scenario::Topology& topology = scenario.topology;
  if (topology.type != scenario::TopologyType::overlapping_planes || topology.workers == 0 || !hits_workers_alone(scenario)) return "";
  topology.type = scenario::TopologyType::separated_planes;
  return "with separated planes";
}

std::string more_workers(Scenario& scenario, Random& random) {
  if (scenario.topology.workers == 0 || scenario.topology.zones > 0) return "";
  const auto more = static_cast<std::uint32_t>(1 + random.below(3));
  scenario.topology.workers += more;
  scenario.blast_radius.nodes += more;
  return "with " + std::to_string(scenario.topology.workers) + " workers";
}

std::string more_pods(Scenario& scenario, Random& random) {
  if (scenario.workload.deployments.empty()) return "";
  scenario::WorkloadDeployment& deployment = scenario.workload.deployments.front();
  deployment.replicas += static_cast<std::uint32_t>(1 + random.below(deployment.replicas));
  return "with " + std::to_string(deployment.replicas) + " pods of " + deployment.name;
}

/// Makes a controller that drains a node, or moves a pod, deal with terminating pods.
std::string slow_pods(Scenario& scenario, Random&) {
  if (scenario.workload.deployments.empty() || scenario.workload.deployments.front().slow_to_end) return "";
  scenario.workload.deployments.front().slow_to_end = true;
  return "with pods that are slow to terminate";
}

/// State that a controller keeps about a worker's slot shows only when the replacement is hit too.
std::string always_the_same_worker(Scenario& scenario, Random&) {
  using Choice = language::Target::Choice;
  const auto draws_worker = [](const scenario::Fault& fault) {
    return fault.target.choice == Choice::worker_with_workload ||
           (fault.target.choice == Choice::one && fault.target.role == Role::worker && fault.target.count == 1);
  };
  const auto names_one = [](const scenario::Fault& fault) { return fault.target.choice == Choice::indexed; };
  std::vector<scenario::Fault>& faults = scenario.faults;
  if (std::count_if(faults.begin(), faults.end(), draws_worker) != 1 || std::any_of(faults.begin(), faults.end(), names_one)) return "";
  std::find_if(faults.begin(), faults.end(), draws_worker)->target = language::parse_target("worker_0").value.value();
  return "with the same worker each time, or its replacement";
}

std::string writes_to_api(Scenario& scenario, Random&) {
  if (has_traffic(scenario, TrafficKind::api) || !keeps_own_etcd(scenario)) return "";
  scenario.workload.traffic.push_back({.kind = TrafficKind::api,
                                       .keys = 3,
                                       .clients = 2,
                                       .watchers = 1,
                                       .every = language::parse_time_span("0.2x node_monitor_grace_period").value.value()});
  expect_also(scenario, {"no_acknowledged_write_lost", "linearizable"});
  return "with clients that write to the API and watch it";
}

/// From a few writes a second to so many that a member which misses some seconds needs a snapshot.
std::string writes_to_etcd(Scenario& scenario, Random& random) {
  if (has_traffic(scenario, TrafficKind::etcd) || !keeps_own_etcd(scenario)) return "";
  const language::TimeSpan every = rounded(long_tailed(random, 10ms, 100ms));
  scenario.workload.traffic.push_back(
      {.kind = TrafficKind::etcd, .keys = 50, .clients = 10, .watchers = scenario.topology.etcd, .every = every});
  expect_also(scenario, {"no_acknowledged_write_lost", "members_hold_same_data"});
  return "with clients that use etcd every " + language::to_text(every) + " and watch it";
}

/// Makes etcd take snapshots often, and delay its backend commits.
std::string other_etcd_settings(Scenario& scenario, Random& random) {
  if (!scenario.topology.etcd_arguments.empty()) return "";
  std::string told;
  for (const char* argument : {"--snapshot-count=100", "--backend-batch-interval=10s"}) {
    if (random.chance({1, 4})) continue;
    scenario.topology.etcd_arguments.emplace_back(argument);
    told += std::string(" ") + argument;
  }
  return told.empty() ? "" : "with etcd" + told;
}

/// Shifts a fault during the cluster's creation to another time, and may change its duration.
std::string other_creation(Scenario& scenario, Random& random) {
  if (!hits_creation(scenario)) return "";
  scenario::Fault& fault = scenario.faults.front();
  const language::TimeSpan later = rounded(long_tailed(random, 20ms, 20s));
  fault.at = later;
  std::string told = "with " + std::string(fault.kind->word) + " " + language::to_text(later) + " into its step of the creation";
  if (!fault.duration || random.chance({1, 2})) return told;
  fault.duration = rounded(long_tailed(random, 500ms, 1min));
  return told + ", for " + language::to_text(*fault.duration);
}

/// Workers that are down for a while report NotReady instead of falling silent.
std::string runtimes_stop_instead(Scenario& scenario, Random&) {
  // The etcd operator's members would keep running.
  if (!hits_workers_alone(scenario) || scenario.controllers.have(cluster::Duty::manages_etcd)) return "";
  const std::vector<scenario::Fault> before = scenario.faults;
  for (scenario::Fault& fault : scenario.faults) {
    if (!fault.duration || fault.during || fault.from || !fault.effects().has(history::Effect::node_silent) ||
        fault.effects().has_any(history::data_lost)) {
      continue;
    }
    fault.kind = scenario::fault_kind(types::runtime_stopped);
    fault.settings = {};
    fault.process.reset();
  }
  return scenario.faults == before ? "" : "with container runtimes that stop, instead of unreachable workers";
}

constexpr ClusterChange cluster_changes[] = {
    {one_control_plane_node, {2, 3}, {0, 1}}, {one_etcd_member, {1, 4}, {1, 3}}, {separated_planes, {1, 10}, {1, 10}},
    {more_workers, {1, 5}, {1, 10}},          {more_pods, {1, 5}, {1, 5}},       {slow_pods, {1, 3}, {1, 5}},
    {always_the_same_worker, {1, 2}, {1, 3}}, {writes_to_api, {1, 5}, {1, 3}},   {writes_to_etcd, {0, 1}, {7, 8}},
    {other_etcd_settings, {0, 1}, {7, 8}},    {other_creation, {3, 4}, {0, 1}},  {runtimes_stop_instead, {1, 3}, {0, 1}},
};

}  // namespace

bool hits_creation(const Scenario& scenario) { return !scenario.faults.empty() && scenario.faults.front().during.has_value(); }

OtherCluster small_cluster(Scenario scenario) {
  const bool needs_more = !hits_workers_alone(scenario) || scenario.topology.hosting != scenario::Hosting::static_pods ||
                          scenario.controllers.have(cluster::Duty::manages_etcd) ||
                          scenario.controllers.have(cluster::Duty::upgrades_cluster);
  if (needs_more || scenario.topology.control_plane <= 1) return {std::move(scenario), {}};
  Scenario small = scenario;
  small.topology.etcd = std::min<std::uint32_t>(scenario.topology.etcd, 1);
  small.topology.control_plane = 1;
  if (find_contradiction(small)) return {std::move(scenario), {}};
  return {std::move(small), {"with one control-plane node"}};
}

OtherCluster draw_other_cluster(Scenario scenario, bool is_simulated, Random& random) {
  OtherCluster other{std::move(scenario), {}};
  std::vector<ClusterChange> all(std::begin(cluster_changes), std::end(cluster_changes));
  for (const Hints* const suite : hints()) suite->add_cluster_changes(all);
  for (const ClusterChange& each : all) {
    if (!random.chance(is_simulated ? each.simulated : each.real)) continue;
    Scenario changed = other.scenario;
    std::string told = each.change(changed, random);
    if (told.empty() || find_contradiction(changed)) continue;
    other.scenario = std::move(changed);
    other.changes.push_back(std::move(told));
  }
  return other;
}

}  // namespace skidpad::explore
