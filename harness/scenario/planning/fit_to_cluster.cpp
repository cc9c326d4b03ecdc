#include "harness/scenario/planning/fit_to_cluster.hpp"

#include <algorithm>

#include "harness/check/guarantee_type.hpp"
#include "harness/cluster/installed_controllers.hpp"
#include "harness/cluster/own_controller.hpp"
#include "harness/fault/processes.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/scenario/asked_guarantees.hpp"
#include "harness/scenario/planning/fit_to_access.hpp"
#include "harness/scenario/planning/lost_workers.hpp"
#include "harness/scenario/probes/probe_checks.hpp"
#include "harness/scenario/words.hpp"
#include "harness/scenario/planning/workload_objects.hpp"
#include "harness/scenario/planning/workload_registry.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::scenario {
namespace {

bool means_etcd(const Target& target) {
  using Choice = Target::Choice;
  const bool by_role =
      (target.choice == Choice::one || target.choice == Choice::all || target.choice == Choice::indexed) && target.role == Role::etcd;
  return by_role || target.choice == Choice::etcd_leader || target.choice == Choice::etcd_follower ||
         target.choice == Choice::etcd_minority || target.choice == Choice::etcd_majority;
}

/// Settings that are chosen when a cluster is created. Whether an existing cluster has them cannot be seen from outside.
std::string asks_for_making(const Topology& topology) {
  if (topology.etcd_in_pods) return "etcd in pods of the API";
  if (topology.certificate_lifetime || topology.authority_lifetime) return "certificates that end soon";
  if (topology.encrypted_secrets) return "Secrets that are encrypted in its own way";
  if (topology.etcd_release || !topology.etcd_arguments.empty()) return "a certain etcd";
  if (topology.release) return "a certain release of Kubernetes";
  if (topology.restart_wait_max) return "kubelets that restart containers within a certain time";
  return "";
}

/// The user's own controller already runs in the cluster, as its administrator has set it up. That instance is tested, and no other is
/// started.
void leave_own_controller(Scenario& scenario, Fit& fit) {
  if (scenario.controllers.settings.erase(cluster::own_controller_word) == 0) return;
  scenario.expect.nodes_replaced.reset();
  fit.left_out.push_back("own_controller is not started: what is judged is what the cluster does with the controllers that it has");
}

/// The node healer may be missing, unless the scenario pauses it. Without it, the cluster's own controllers are tested. Any other
/// controller is the point of its scenario, and is required.
std::string lacks_controller(Scenario& scenario, const cluster::ExistingCluster& cluster, Fit& fit) {
  for (const cluster::Addon* addon : cluster::addons()) {
    const std::string word(addon->word), why = cluster::why_not_installed(*addon, cluster);
    if (!scenario.controllers.runs(word) || cluster.spec.controllers.contains(word) || why.empty()) continue;
    if (word != cluster::word_for(cluster::Duty::replaces_nodes) || scenario.controllers.settings.at(word).flag("paused")) {
      return "the scenario is about the controller " + word + ", which is not installed in the cluster; " + why;
    }
    scenario.controllers.settings.erase(word);
    fit.left_out.push_back("there is no node healer of skidpad's: what is judged is what the cluster does by itself");
  }
  return "";
}

std::string lacks_etcd(Scenario& scenario, const cluster::ExistingCluster& cluster, Fit& fit) {
  if (cluster.lacks_etcd.empty()) return "";
  const auto& traffic = scenario.workload.traffic;
  const bool asks = std::any_of(traffic.begin(), traffic.end(), [](const Traffic& one) { return one.kind == TrafficKind::etcd; });
  const bool hits = std::any_of(scenario.faults.begin(), scenario.faults.end(),
                                [](const Fault& fault) { return means_etcd(fault.target) || fault.process == "etcd"; });
  if (asks || hits) return "the scenario is about etcd, and " + cluster.lacks_etcd;
  if (scenario.steady_state.etcd_healthy) fit.left_out.push_back("whether etcd is healthy: " + cluster.lacks_etcd);
  if (scenario.stop_when.etcd_healthy_below) fit.left_out.push_back("whether too few etcd members are healthy: " + cluster.lacks_etcd);
  scenario.steady_state.etcd_healthy.reset();
  scenario.stop_when.etcd_healthy_below.reset();
  return "";
}

/// k3s cannot lose one component and keep the others.
std::string lacks_own_process(const Scenario& scenario, const cluster::ExistingCluster& cluster) {
  if (!cluster.one_process) return "";
  for (const Fault& fault : scenario.faults) {
    const fault::ProcessType* process = fault::find_process(fault.process.value_or(""));
    if (process == nullptr || !process->controller.empty() || process->self_hosted_only || process->word == "workload" ||
        process->word == "cluster_dns") {
      continue;
    }
    return "the scenario is about the process " + fault::program_of(process->word) + ", and k3s runs all components of a node in one";
  }
  return "";
}

/// The commands under `machines` make only nodes that join, and nothing removes an additional one.
std::string lacks_added_worker(const Scenario& scenario, const cluster::ExistingCluster& cluster) {
  if (!cluster.makes_machines) return "";
  for (const Fault& fault : scenario.faults) {
    const bool adds = fault.effects().has(history::Effect::worker_added);
    if (adds ? !fault.settings.flag("joins") : fault.kind->word == "abandon_worker" || fault.kind->word == "name_taken") {
      return "the scenario needs a machine that never joins, which skidpad creates only on sim and process";
    }
    if (adds && !cluster.is_disposable) return "the scenario adds a worker for good, which skidpad does only to a new kind cluster";
  }
  return "";
}

/// Pods request less CPU where there is little, but each still counts against a node's pod limit.
std::string lacks_room(const Scenario& scenario, const cluster::ExistingCluster& cluster) {
  if (cluster.rooms.empty()) return "";
  const std::int64_t wanted = pod_count(scenario.workload);
  std::int64_t places = 0;
  for (const cluster::NodeRoom& room : cluster.rooms) places += room.pods;
  if (wanted <= places) return "";
  return "the scenario's workload is " + std::to_string(wanted) + " pods, and the cluster's nodes take " + std::to_string(places) + " more";
}

/// A lost worker's pods move to other workers. If there are none, the workload is down as long as the node is. Drops the limits on that
/// downtime, and returns whether there were any.
bool spare_lone_worker(Scenario& scenario, Fit& fit) {
  const auto& roles = scenario.blast_radius.roles;
  const bool loses_node = std::any_of(scenario.faults.begin(), scenario.faults.end(),
                                      [](const Fault& fault) { return fault.effects().has(history::Effect::power_lost); });
  if (!loses_node || std::find(roles.begin(), roles.end(), Role::worker) == roles.end()) return false;
  const std::size_t before = fit.left_out.size();
  for (const Probe& probe : scenario.probes) {
    if (asks_workload(scenario, probe) && scenario.expect.downtime_max.erase(probe.name) + scenario.expect.gap_max.erase(probe.name) > 0) {
      fit.left_out.push_back("how long " + probe.name + " is away: the cluster has no other worker for its pods");
    }
  }
  return fit.left_out.size() > before;
}

/// Ignores `nothing_left_behind`, which every run ends with.
bool asks_for_nothing(const Scenario& scenario) {
  Expect rest = scenario.expect;
  std::erase(rest.guarantees, suites::core::guarantee::nothing_left_behind.name);
  return rest == Expect{};
}

/// Drops the "; expected ..." part of a message, and keeps the part about the cluster.
std::string without_advice(const Problem& problem) { return problem.path + ": " + problem.what.substr(0, problem.what.find("; expected")); }

std::string misfit(Scenario& scenario, const cluster::ExistingCluster& cluster, Fit& fit) {
  if (const std::string wanted = asks_for_making(scenario.topology); !wanted.empty()) {
    return "the scenario needs a cluster that is made for it, with " + wanted;
  }
  if (std::any_of(scenario.faults.begin(), scenario.faults.end(), [](const Fault& fault) { return fault.during.has_value(); })) {
    return "the scenario is about how a cluster comes up, and this one is up";
  }
  if (std::any_of(scenario.faults.begin(), scenario.faults.end(),
                  [](const Fault& fault) { return fault.settings.has("snapshot_before"); })) {
    return "the scenario destroys the cluster's data, which skidpad never does to an existing cluster";
  }
  if (std::any_of(scenario.faults.begin(), scenario.faults.end(),
                  [](const Fault& fault) { return fault.settings.text("addresses") == "changed"; })) {
    return "the scenario changes node addresses, which skidpad never does to an existing cluster";
  }
  const auto damages_member = [](const Fault& fault) { return fault.effects().has(history::Effect::member_damaged); };
  if ((cluster.makes_machines || scenario.controllers.have(cluster::Duty::replaces_control_plane)) &&
      std::ranges::any_of(scenario.faults, damages_member)) {
    return "the scenario damages etcd's data, which skidpad does only on sim and process";
  }
  if (std::string missing = lacks_own_process(scenario, cluster); !missing.empty()) return missing;
  if (std::string missing = lacks_added_worker(scenario, cluster); !missing.empty()) return missing;
  Topology& topology = scenario.topology;
  const bool wants_zones = topology.zones > 0;
  const bool wants_workers = topology.workers > 1;
  const bool may_touch_all = scenario.blast_radius.nodes >= node_count(topology);
  if (topology.dns_replicas > 0) fit.left_out.emplace_back("topology.dns_replicas: cluster DNS keeps the replicas that it has");
  topology = Topology{};
  topology.type = cluster.spec.topology;
  topology.etcd = static_cast<std::uint32_t>(cluster.spec.etcd_count);
  topology.control_plane = static_cast<std::uint32_t>(cluster.spec.control_plane_count);
  topology.workers = static_cast<std::uint32_t>(cluster.spec.worker_count);
  topology.zones = wants_zones ? static_cast<std::uint32_t>(cluster.spec.zone_count) : 0;
  scenario.blast_radius.nodes = may_touch_all ? node_count(topology) : std::min(scenario.blast_radius.nodes, node_count(topology));
  if (std::string why = fit_to_access(scenario, cluster, fit); !why.empty()) return why;
  if ((!scenario.workload.deployments.empty() || std::ranges::any_of(scenario.probes, asks_from_pod)) && cluster.workload_image.empty()) {
    return "the scenario's workload needs an image that the cluster can run; --workload-image, or workload_image in the inventory, names "
           "one";
  }
  if (std::string why = hide_workload_registry(scenario, cluster, fit); !why.empty()) return why;
  if (std::string crowded = lacks_room(scenario, cluster); !crowded.empty()) return crowded;
  if (std::string why = fit_lost_machines(scenario, cluster, fit); !why.empty()) return why;
  const bool drains = std::ranges::any_of(scenario.faults, [](const Fault& fault) { return fault.kind->word == "drain_node"; });
  const bool has_budget = std::ranges::any_of(scenario.workload.deployments,
                                              [](const WorkloadDeployment& deployment) { return deployment.available_min.has_value(); });
  if (drains && has_budget && wants_workers && node_count(topology, Role::worker) == 1) {
    return "the scenario drains a worker, and the cluster has no other worker for its pods";
  }
  const bool spared = wants_workers && topology.workers == 1 && spare_lone_worker(scenario, fit);
  const bool has_own = scenario.controllers.runs(cluster::own_controller_word);
  leave_own_controller(scenario, fit);
  if (std::string missing = lacks_controller(scenario, cluster, fit); !missing.empty()) return missing;
  const bool is_about_zones = wants_zones && scenario.controllers.have(cluster::Duty::replaces_nodes) &&
                              std::ranges::count(scenario.expect.guarantees, "dark_zone_left_alone") > 0;
  if (is_about_zones && topology.zones < 2) {
    return "the scenario is about the outage of one zone, and the cluster's workers are not in several zones";
  }
  if (const auto etcd = scenario.controllers.managed_etcd();
      etcd && etcd->backup_every && !cluster.is_disposable &&
      !cluster.spec.controllers.contains(cluster::word_for(cluster::Duty::manages_etcd))) {
    return "the scenario needs skidpad's backup store, whose password is public, so it is installed only in a new kind cluster";
  }
  if (!cluster.is_disposable && std::ranges::any_of(scenario.faults, [](const Fault& fault) { return fault.settings.has("flag"); })) {
    return "the scenario changes the flags of the control plane for good, which skidpad never does to an existing cluster";
  }
  if (std::string missing = lacks_etcd(scenario, cluster, fit); !missing.empty()) return missing;
  if (!scenario.controllers.have(cluster::Duty::replaces_nodes) && !scenario.redfish && !has_own) {
    if (cluster.replaces_nodes && hits_workers_alone(scenario)) leave_replacement_to_cluster(scenario, fit);
    else if (std::string why = do_without_lost_workers(scenario, fit); !why.empty()) return why;
  }
  if (scenario.expect.nodes_replaced == 0 && !scenario.controllers.have(cluster::Duty::replaces_nodes)) {
    scenario.expect.nodes_replaced.reset();
  }
  if (const auto dropped = drop_unjudgeable(scenario); !dropped.empty()) {
    fit.left_out.push_back("not judged, since the cluster has nothing that they are about: " + runtime::joined(dropped, ", "));
  }
  if (spared && asks_for_nothing(scenario)) {
    return "the scenario is about the pods of a lost worker, and the cluster has no other worker for them";
  }
  if (const auto problem = find_contradiction(scenario)) return "the scenario does not fit the cluster: " + without_advice(*problem);
  if (scenario.blast_radius.nodes > cluster.touched_max) {
    return "the scenario may touch " + std::to_string(scenario.blast_radius.nodes) + " nodes, and the inventory allows " +
           std::to_string(cluster.touched_max) + " (nodes_max)" +
           (has_only_api(cluster) ? "; `skidpad discover --api-only` writes one that you can edit" : "");
  }
  return "";
}

}  // namespace

Fit fit_to_cluster(Scenario& scenario, const cluster::ExistingCluster& cluster) {
  Fit fit;
  Scenario fitted = scenario;
  fit.misfit = misfit(fitted, cluster, fit);
  if (!fit.misfit.empty()) return {.misfit = std::move(fit.misfit)};
  scenario = std::move(fitted);
  return fit;
}

}  // namespace skidpad::scenario
