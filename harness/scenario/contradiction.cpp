/// What no single key shows: counts against the topology, names against names, times against times.
#include <algorithm>
#include <set>
#include <string>

#include "harness/check/floor.hpp"
#include "harness/cluster/own_controller.hpp"
#include "harness/cluster/release_contents.hpp"
#include "harness/fault/processes.hpp"
#include "harness/scenario/asked_guarantees.hpp"
#include "harness/scenario/data/data_checks.hpp"
#include "harness/scenario/controller_call.hpp"
#include "harness/scenario/planning/fit_to_template.hpp"
#include "harness/scenario/install/install_language.hpp"
#include "harness/scenario/moved_topology.hpp"
#include "harness/scenario/objects/check_problems.hpp"
#include "harness/scenario/own/own_rules.hpp"
#include "harness/scenario/own/trial_rules.hpp"
#include "harness/scenario/probes/probe_checks.hpp"
#include "harness/scenario/reach.hpp"
#include "harness/scenario/rest/rest_rules.hpp"
#include "harness/scenario/selectors/selection.hpp"
#include "harness/scenario/steps/step_types.hpp"
#include "harness/scenario/planning/stop_conditions.hpp"
#include "harness/scenario/triggers.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::scenario {
namespace {

std::string managed_etcd_key() { return "controllers." + cluster::word_for(cluster::Duty::manages_etcd); }

using Longer = std::function<bool(const TimeSpan&, const TimeSpan&)>;
using Found = std::optional<Problem>;

Found problem(std::string path, std::string what) { return Problem{std::move(path), std::move(what)}; }
std::string item(std::string_view list, std::size_t index) { return std::string(list) + "[" + std::to_string(index) + "]"; }
std::string number_of(std::uint32_t count, std::string_view noun) {
  return std::to_string(count) + " " + std::string(noun) + (count == 1 ? "" : "s");
}

// --- nodes ---

/// What keeps a member a member of its cluster, and the timers that the floor counts with.
bool is_ours_to_say(std::string_view argument) {
  const std::string_view name = argument.substr(2, argument.find('=') - 2);
  constexpr std::string_view names[] = {"name", "data-dir", "wal-dir", "config-file", "force-new-cluster", "client-cert-auth", "peer-client-cert-auth", "heartbeat-interval", "election-timeout"};
  return name.starts_with("initial-") || name.ends_with("-urls") || name.ends_with("-file") || std::find(std::begin(names), std::end(names), name) != std::end(names);
}

Found check_own_etcd(const Topology& it) {
  for (std::size_t i = 0; i < it.etcd_arguments.size(); ++i)
    if (is_ours_to_say(it.etcd_arguments[i])) return problem(item("topology.etcd_arguments", i), in_quotes(it.etcd_arguments[i]) + " is set by skidpad; expected another argument");
  if (it.etcd_in_pods && (it.etcd_release || !it.etcd_arguments.empty()))
    return problem(it.etcd_release ? "topology.etcd_release" : "topology.etcd_arguments", "is for static pods; expected no topology.etcd_in_pods");
  return std::nullopt;
}

Found check_topology(const Topology& it) {
  if (auto found = check_own_etcd(it)) return found;
  if (it.etcd % 2 == 0 && it.etcd > 0)  // an existing cluster may have none on its nodes
    return problem("topology.etcd", std::to_string(it.etcd) + " members tolerate no more failures than " + std::to_string(it.etcd - 1) +
                                        "; expected an odd number");
  if (it.type == TopologyType::standalone) {
    if (it.etcd > 1) return problem("topology.etcd", "a standalone node has one member; expected 1");
    if (it.control_plane != 1) return problem("topology.control_plane", "standalone is one node; expected 1");
    if (it.workers != 0) return problem("topology.workers", "a standalone node runs the workload itself; expected 0");
  }
  if (it.type == TopologyType::overlapping_planes && it.etcd > it.control_plane)
    return problem("topology.etcd", number_of(it.etcd, "member") + " do not fit on " +
                                        number_of(it.control_plane, "control-plane node") +
                                        " with overlapping planes; expected at most " + std::to_string(it.control_plane));
  return std::nullopt;
}

// --- workload and probes ---

bool has_service(const Workload& workload, const std::string& service) {
  return std::any_of(workload.deployments.begin(), workload.deployments.end(),
                     [&](const WorkloadDeployment& deployment) { return deployment.service == service; });
}

Found check_service(const Workload& workload, std::string path, const std::string& service) {
  if (has_service(workload, service)) return std::nullopt;
  std::vector<std::string_view> known;
  for (const auto& deployment : workload.deployments)
    if (deployment.service) known.push_back(*deployment.service);
  const auto near = nearest(service, known);
  return problem(std::move(path), in_quotes(service) + " is not a service of the workload" +
                                      (near.empty() ? std::string() : ", did you mean " + in_quotes(near) + "?") +
                                      "; expected the `service` of a deployment");
}

Found check_workload(const Scenario& it) {
  std::set<std::string_view> names, services;
  for (std::size_t i = 0; i < it.workload.deployments.size(); ++i) {
    const WorkloadDeployment& deployment = it.workload.deployments[i];
    const std::string path = item("workload.deployments", i);
    if (!names.insert(deployment.name).second)
      return problem(path + ".name", in_quotes(deployment.name) + " is given twice; expected each deployment once");
    if (deployment.available_min > deployment.replicas)
      return problem(path + ".available_min", "is " + std::to_string(*deployment.available_min) + ", there are " + number_of(deployment.replicas, "pod") + "; expected at most as many");
    if (deployment.service && !services.insert(*deployment.service).second)
      return problem(path + ".service", in_quotes(*deployment.service) + " is given twice; expected one deployment for each service");
  }
  if (!names.empty() && node_count(it.topology, Role::worker) == 0)
    return problem("workload.deployments", "have no worker to run on; expected topology.workers of at least 1");
  for (std::size_t i = 0; i < it.workload.traffic.size(); ++i) {
    const Traffic& traffic = it.workload.traffic[i];
    const std::string path = item("workload.traffic", i) + ".service";
    if (!traffic.service) continue;
    if (auto found = check_service(it.workload, path, *traffic.service)) return found;
    const auto behind = std::find_if(it.workload.deployments.begin(), it.workload.deployments.end(),
                                     [&](const WorkloadDeployment& deployment) { return deployment.service == traffic.service; });
    if (traffic.kind == TrafficKind::kv && behind->image != WorkloadImage::kv)
      return problem(path, in_quotes(*traffic.service) + " does not store keys; expected the service of a deployment whose image is kv");
  }
  return std::nullopt;
}

Found check_probes(const Scenario& it, const Longer& longer) {
  const bool may_have_services = !it.install.empty();
  std::set<std::string_view> names;
  for (std::size_t i = 0; i < it.probes.size(); ++i) {
    const Probe& probe = it.probes[i];
    if (!names.insert(probe.name).second)
      return problem(item("probes", i) + ".name", in_quotes(probe.name) + " is given twice; expected each probe once");
    if (auto found = find_probe_problem(it, probe, longer)) return problem(item("probes", i) + "." + found->path, found->what);
    if (probe.service && !probe.namespace_name && !may_have_services)
      if (auto found = check_service(it.workload, item("probes", i) + ".service", *probe.service)) return found;
  }
  return std::nullopt;
}

// --- steady state ---

Found check_at_most(std::string path, const std::optional<Amount>& amount, std::size_t total, std::string_view noun) {
  if (!amount) return std::nullopt;
  if (total == 0) return problem(std::move(path), "there are no " + std::string(noun) + "; expected no such condition");
  if (!amount->is_all() && resolve(*amount, total) > total)
    return problem(std::move(path), "asks for " + std::to_string(resolve(*amount, total)) + ", there are " + std::to_string(total) + " " +
                                        std::string(noun) + "; expected all, or at most " +
                                        std::to_string(total));
  return std::nullopt;
}

Found check_steady_state(const Scenario& it, const Longer& longer) {
  const SteadyState& state = it.steady_state;
  std::size_t replicas = 0;
  for (const auto& deployment : it.workload.deployments) replicas += deployment.replicas;
  if (auto found = check_at_most("steady_state.nodes_ready", state.nodes_ready, node_count(it.topology), "nodes")) return found;
  if (auto found = check_at_most("steady_state.pods_ready", state.pods_ready, replicas, "pods"); found && !it.is_workload_installed()) return found;
  if (auto found = check_at_most("steady_state.etcd_healthy", state.etcd_healthy, it.topology.etcd, "etcd members")) return found;
  if (auto found = check_at_most("steady_state.api_servers_ready", state.api_servers_ready, std::max(it.topology.control_plane, 1U), "API servers"))
    return found;
  if (auto found = check_at_most("steady_state.managed_etcd_healthy", state.managed_etcd_healthy, it.controllers.managed_etcd() ? it.controllers.managed_etcd()->size : 0, "members of the etcd operator's cluster"))
    return found;
  if (state.probe_success && it.probes.empty())
    return problem("steady_state.probe_success", "there are no probes; expected no such condition");
  if (!state.nodes_ready && !state.pods_ready && !state.etcd_healthy && !state.api_servers_ready && !state.managed_etcd_healthy && !state.probe_success)
    return problem("steady_state", "has no condition; expected one of nodes_ready, pods_ready, etcd_healthy, api_servers_ready, probe_success");
  if (longer(state.hold, state.within))
    return problem("steady_state.within", "is shorter than `hold`; expected at least " + to_text(state.hold));
  return std::nullopt;
}

// --- faults ---

/// Why a controller does not run; "" if it does.
std::string lacks_controller(const Scenario& it, std::string_view word) {
  if (it.controllers.runs(word)) return "";
  std::string name(word);
  std::replace(name.begin(), name.end(), '_', ' ');
  const cluster::Addon* controller = cluster::find_addon(fault::program_of(word));
  const bool can_be_off = controller != nullptr && std::any_of(controller->keys.begin(), controller->keys.end(), [](const Key& key) { return key.name == "enabled"; });
  return "the " + name + " does not run; expected controllers." + std::string(word) + (can_be_off ? ", enabled" : "");
}

Found check_target(const Scenario& it, const std::string& path, const Target& target) {
  const std::uint32_t of_role = node_count(it.topology, target.role);
  const std::string role(to_word(target.role));
  const std::string there_are = "there " + std::string(of_role == 1 ? "is " : "are ") + number_of(of_role, role + " node");
  using Choice = Target::Choice;
  if ((target.choice == Choice::one && target.count > of_role) || (target.choice == Choice::all && of_role == 0))
    return problem(path, to_text(target) + " asks for too many, " + there_are + "; expected at most as many");
  if (target.choice == Choice::indexed && target.index >= of_role)
    return problem(path, to_text(target) + " does not exist, " + there_are + "; expected an index from 0 to one less");
  if (target.choice == Choice::etcd_follower && it.topology.etcd < 2)
    return problem(path, "a single etcd member has no follower; expected topology.etcd of at least 3");
  if (target.choice == Choice::etcd_minority && it.topology.etcd < 3)
    return problem(path, "etcd with one member can lose none; expected topology.etcd of at least 3");
  std::string controller;
  if (target.choice == Choice::new_worker) controller = cluster::word_for(cluster::Duty::replaces_nodes);
  if (const cluster::Addon* addon = cluster::find_addon(target.lease); addon != nullptr && target.choice == Choice::lease_holder) controller = addon->word;
  if (!controller.empty() && !it.controllers.runs(controller)) return problem(path, lacks_controller(it, controller));
  if (means_managed_etcd(target) && !it.controllers.managed_etcd()) return problem(path, "there is no cluster of the etcd operator; expected " + managed_etcd_key());
  const bool needs_others = target.choice == Choice::managed_etcd_follower || target.choice == Choice::managed_etcd_minority;
  if (needs_others && it.controllers.managed_etcd()->size < 3)
    return problem(path, "the operator's cluster has a single member; expected " + managed_etcd_key() + ".size of at least 3");
  if (target.choice == Choice::worker_with_workload && it.workload.deployments.empty() && it.install.empty())
    return problem(path, "there is no workload; expected workload.deployments");
  if (target.choice == Choice::worker_with_workload && it.topology.workers == 0 && it.topology.type != TopologyType::standalone)
    return problem(path, "there is no worker; expected topology.workers of at least 1");
  return std::nullopt;
}

/// Why the process does not surely run on every node that the target may mean; "" if it does.
std::string lacks_process(const Scenario& it, std::string_view word, const NodeSet& pool) {
  if (it.controllers.find_own(word) != nullptr) return "";
  const fault::ProcessType* process = fault::find_process(word);
  if (process == nullptr) return in_quotes(word) + " is not a process; expected another one";
  if (!process->controller.empty() && !it.controllers.runs(process->controller)) return lacks_controller(it, process->controller);
  if (process->self_hosted_only && it.topology.hosting != Hosting::self_hosted) return "no " + std::string(word) + " runs; expected topology.hosting to be self_hosted";
  if (word == "workload" && it.workload.deployments.empty() && it.install.empty()) return "there is no workload; expected workload.deployments";
  if (!process->runs_on) return "";
  const auto covers = [&](Role role) {
    const NodeSet with = nodes_with(it.topology, role);
    return std::includes(with.begin(), with.end(), pool.begin(), pool.end());
  };
  if (covers(*process->runs_on) || (word == "etcd" && it.controllers.managed_etcd() && covers(Role::worker))) return "";
  return std::string(word) + " does not run on every node that the target may mean; expected a target of the role " + std::string(to_word(*process->runs_on));
}

/// The fault before `index` that carries `name`.
const Fault* earlier(const Scenario& it, std::size_t index, const std::string& name) {
  for (std::size_t i = 0; i < index; ++i)
    if (it.faults[i].name == name) return &it.faults[i];
  return nullptr;
}

/// Follows same_as to a target that says nodes itself. Bounded: each step goes to an earlier fault.
const Target& origin(const Scenario& it, std::size_t index, const Target& target) {
  const Target* at = &target;
  for (std::size_t steps = 0; at->choice == Target::Choice::same_as && steps <= index; ++steps) at = &earlier(it, index, at->fault)->target;
  return *at;
}

Found check_same_as(const Scenario& it, std::size_t index, const std::string& path, const Target& target) {
  if (target.choice != Target::Choice::same_as) return std::nullopt;
  const Fault* before = earlier(it, index, target.fault);
  if (before == nullptr) return problem(path, "no earlier fault is named " + in_quotes(target.fault) + "; expected the `name` of one");
  if (before->skips_time() || before->kind->is_step) return problem(path, in_quotes(target.fault) + " hits no node; expected the `name` of a fault that does");
  const bool needs_node_alone = it.faults[index].effects().has(history::Effect::node_deleted);
  if (before->effects().has(history::Effect::machine_gone) && !needs_node_alone && path.ends_with(".target"))
    return problem(path, in_quotes(target.fault) + " destroys its machines; expected a target that still exists");
  return std::nullopt;
}

Found check_trigger(const Scenario& it, const Fault& fault, const std::string& path) {
  if (fault.latest && (!fault.when || fault.when == recovered)) return problem(path + ".latest", "only applies to a trigger that may not fire; expected `when` with a trigger other than `recovered`");
  if (fault.latest && waits_for_rest(fault)) return problem(path + ".latest", "does not apply to `at_rest`, whose wait ends by itself; expected another trigger");
  if (!fault.when) return std::nullopt;
  if (fault.after) return problem(path + ".after", "contradicts `when`; expected `at` for a delay after that moment");
  if (fault.during) return problem(path + ".when", "contradicts `during`; expected one of the two");
  const std::string& process = find_trigger(*fault.when)->process;
  if (process.empty()) return std::nullopt;
  if (std::string missing = lacks_process(it, process, {}); !missing.empty()) return problem(path + ".when", std::move(missing));
  return std::nullopt;
}

/// It is a round of its own.
Found check_skipped_time(const Scenario& it, std::size_t index, const std::string& path) {
  const Fault& fault = it.faults[index];
  if (fault.when ? fault.when == recovered : index == 0) return std::nullopt;
  if (fault.skips_time()) return problem(path + ".kind", "would skip the time of a repair; expected it as the first fault, or with `when: recovered`");
  if (index > 0 && it.faults[index - 1].skips_time()) return problem(path + ".kind", "follows skipped time; expected `when: recovered`");
  return std::nullopt;
}

Found check_fault(const Scenario& it, std::size_t index, const Longer& longer, const TimeSpan& begin) {
  const Fault& fault = it.faults[index];
  const std::string path = item("faults", index);
  if (fault.name && earlier(it, index, *fault.name) != nullptr)
    return problem(path + ".name", in_quotes(*fault.name) + " is given twice; expected each fault's name once");
  if (auto found = check_trigger(it, fault, path)) return found;
  if (auto found = check_awaited(fault, path)) return found;
  if (auto found = check_step(fault, path)) return found;
  if (fault.when == recovered && index == 0) return problem(path + ".when", "there is no fault before the first to recover from; expected `at`");
  if (auto found = check_skipped_time(it, index, path)) return found;
  if (fault.at && fault.after) return problem(path + ".after", "contradicts `at`; expected one of the two");
  if (auto found = check_same_as(it, index, path + ".target", fault.target)) return found;
  if (auto found = check_target(it, path + ".target", fault.target)) return found;
  if (fault.from) {
    if (auto found = check_same_as(it, index, path + ".from", *fault.from)) return found;
    if (auto found = check_target(it, path + ".from", *fault.from)) return found;
    if (*fault.from == fault.target && fault.target.choice != Target::Choice::selected) return problem(path + ".from", "is the target itself; expected the nodes at the other end");
  }
  const Target& target = origin(it, index, fault.target);
  if (auto found = check_selections(fault, target, path)) return found;
  Reach touched = reach(it.topology, target);
  if (is_placed_by_cluster(target)) touched.pool.clear();  // the run finds out what is on its nodes
  if (fault.process) {
    if (std::string why = lacks_process(it, *fault.process, touched.pool); !why.empty()) return problem(path + ".process", std::move(why));
  }
  if (fault.until_recovered.value_or(false) && !fault.duration) return problem(path + ".until_recovered", "the cluster may never recover; expected a `duration` as the limit");
  const bool is_of_calls = fault.kind->needs_our == "kube-apiserver";
  if (is_of_calls && fault.process == fault::bootstrapping_process()) {
    if (!fault.during) return problem(path + ".process", "has made its calls by then; expected `during`, with disturb_calls, kill_at_each_write or stop_at_each_write");
    if (to_text(fault.target) != "control_plane_0") return problem(path + ".target", "is not where the cluster is bootstrapped; expected control_plane_0");
  }
  if (fault.during) {
    using Choice = Target::Choice;
    if (it.topology.hosting != Hosting::self_hosted) return problem(path + ".during", "nothing bootstraps; expected topology.hosting to be self_hosted");
    if (fault.during == Creation::etcd_moved && !it.topology.etcd_in_pods) return problem(path + ".during", "etcd does not move into pods; expected topology.etcd_in_pods");
    if (is_of_calls && fault.process != fault::bootstrapping_process()) return problem(path + ".during", "only the bootstrapper makes calls that early; expected `process` to be " + fault::bootstrapping_process());
    if (!fault.duration) return problem(path + ".during", "the cluster would never come up; expected a `duration`");
    if (fault.after) return problem(path + ".after", "contradicts `during`; expected `at`");
    if (index > 0 && !it.faults[index - 1].during) return problem(path + ".during", "comes after a fault of the whole cluster; expected it before that");
    const std::set<Choice> by_name{Choice::one, Choice::all, Choice::indexed, Choice::any_node, Choice::all_nodes};
    if (!by_name.contains(fault.target.choice)) return problem(path + ".target", "does not exist that early; expected nodes by their role, any_node or all_nodes");
  }
  if (fault.kind->object && !fault.hits_pods()) {
    fault::Circumstances around{.settings = fault.settings, .process = fault.process ? std::string_view(*fault.process) : "", .target = target, .pool = touched.pool, .count = touched.count};
    for (const Role role : {Role::worker, Role::control_plane, Role::etcd}) around.nodes[role] = nodes_with(it.topology, role);
    around.is_on_pods = fault.aims_at_pods();
    around.has_duration = fault.duration.has_value();
    around.self_hosted = it.topology.hosting == Hosting::self_hosted;
    around.etcd_in_pods = it.topology.etcd_in_pods;
    for (const auto& [word, settings] : it.controllers.settings)
      if (it.controllers.runs(word)) around.controllers.insert(word);
    around.etcd_backups = it.controllers.managed_etcd() && it.controllers.managed_etcd()->backup_every;
    around.longer = longer;
    around.lacks_process = [&](std::string_view process) { return lacks_process(it, process, touched.pool); };
    if (auto objection = fault.kind->object(around)) return problem(path + (objection->key.empty() ? "" : ".") + objection->key, std::move(objection->what));
  }
  const std::string when = fault.after ? ".after" : ".at";
  if (longer(begin, it.deadline)) return problem(path + when, "lies beyond the deadline; expected at most " + to_text(it.deadline));
  if (fault.duration && longer(begin + *fault.duration, it.deadline))
    return problem(path + ".duration", "ends beyond the deadline; expected the fault to end within " + to_text(it.deadline));
  return std::nullopt;
}

/// Whether two faults cannot miss each other's nodes.
bool surely_meet(const Scenario& it, std::size_t first, std::size_t second) {
  const Target &one = origin(it, first, it.faults[first].target), &other = origin(it, second, it.faults[second].target);
  if (&one == &other) return true;
  if (is_placed_by_cluster(one) || is_placed_by_cluster(other)) return false;
  const std::uint32_t managed = it.controllers.managed_etcd() ? it.controllers.managed_etcd()->size : 7;
  const Reach a = reach(it.topology, one, managed), b = reach(it.topology, other, managed);
  NodeSet together = a.pool;
  together.insert(b.pool.begin(), b.pool.end());
  return a.count + b.count > together.size();
}

/// Where that depends on a draw or on the cluster, it is for the run to find out.
Found check_overlap(const Scenario& it, std::size_t index, const Longer& longer) {
  const Fault& later = it.faults[index];
  if (later.kind->overlap == fault::Overlap::adds_up || later.is_optional.value_or(false) || later.when) return std::nullopt;
  for (std::size_t other = 0; other < index; ++other) {
    const Fault& first = it.faults[other];
    if (first.kind != later.kind || first.is_optional.value_or(false) || first.during != later.during) continue;
    const bool by_the_clock = first.duration && later.at && longer(first.at.value_or(TimeSpan{}) + *first.duration, *later.at);
    const bool right_after = first.duration && !later.at && other + 1 == index && longer(*first.duration, later.after.value_or(TimeSpan{}));
    if (first.duration && !by_the_clock && !right_after) continue;
    const bool in_cluster = later.kind->overlap == fault::Overlap::refused_in_the_cluster;
    if (!in_cluster && !surely_meet(it, other, index)) continue;
    return problem(item("faults", index) + (later.after ? ".after" : later.at ? ".at" : ".kind"), "begins while " + item("faults", other) + " lasts, and two " + std::string(to_word(later.kind)) + " cannot overlap" +
                                                                                                    (in_cluster ? "; expected a later time" : " on one node; expected a later time or another target"));
  }
  return std::nullopt;
}

/// @param it  a copy, whose topology follows the moves that its faults ask for
Found check_faults(Scenario it, const Longer& longer) {
  if (auto found = check_own_controllers(it)) return found;
  TimeSpan begin;
  std::optional<Scenario> unmoved;  // until the cluster has recovered, a target may also count in the topology before a move
  for (std::size_t i = 0; i < it.faults.size(); ++i) {
    const Fault& fault = it.faults[i];
    const TimeSpan at = fault.at.value_or(TimeSpan{});
    begin = fault.after ? begin + *fault.after : fault.when ? begin + at : at;  // a moment may come at once
    if (fault.when == recovered) unmoved.reset();
    if (auto found = check_fault(it, i, longer, begin); found && (!unmoved || check_fault(*unmoved, i, longer, begin))) return found;
    if (auto found = check_overlap(it, i, longer)) return found;
    if (asks_for_move(fault) && !unmoved) unmoved = it;
    it.topology = topology_after(std::move(it.topology), fault);
  }
  return std::nullopt;
}

// --- blast radius ---

Found check_blast_radius(Scenario it) {
  it.topology = largest_topology(it);
  const std::uint32_t all = node_count(it.topology);
  if (it.blast_radius.nodes > all)
    return problem("blast_radius.nodes", "is " + std::to_string(it.blast_radius.nodes) + ", there are " + number_of(all, "node") + "; expected at most " + std::to_string(all));
  Scenario by_role = it;  // the run keeps the others within the radius
  std::erase_if(by_role.faults, [](const Fault& fault) { return is_placed_by_cluster(fault.target); });
  if (const std::uint32_t touched = nodes_touched_max(by_role); touched > it.blast_radius.nodes)
    return problem("blast_radius.nodes", "is " + std::to_string(it.blast_radius.nodes) + ", but the faults may touch " + number_of(touched, "node") +
                                             "; expected at least " + std::to_string(touched));
  const NodeSet allowed = nodes_within_radius(it);
  for (std::size_t i = 0; i < it.faults.size(); ++i) {
    const Fault& fault = it.faults[i];
    if (fault.skips_time()) continue;
    const NodeSet pool = reach(it.topology, origin(it, i, fault.target)).pool;
    if (!is_placed_by_cluster(origin(it, i, fault.target)) && !std::includes(allowed.begin(), allowed.end(), pool.begin(), pool.end()))
      return problem("blast_radius.roles", "do not cover " + item("faults", i) + ".target, " + to_text(fault.target) +
                                               "; expected the roles of every node that a fault may touch");
    const std::string touched(fault.kind->touches);
    const auto& objects = it.blast_radius.objects;
    if (!touched.empty() && std::find(objects.begin(), objects.end(), touched) == objects.end())
      return problem("blast_radius.objects", "do not cover " + item("faults", i) + ", which " + std::string(fault.kind->touches_how) + "; expected " + touched + " among them");
  }
  return std::nullopt;
}

// --- expectations ---

/// Whether some fault has a floor at all; packet faults and frozen processes may disturb nothing, so no timer bounds them.
bool has_floor(const Scenario& it) {
  return std::any_of(it.faults.begin(), it.faults.end(), [](const Fault& fault) {
    check::FloorFault floor;
    floor.effects = fault.effects();
    floor.process = fault.process.value_or("");
    floor.layer = fault.layer();
    return check::floor_of(floor, history::kubernetes(), check::NodeReplacement::none).has_value();
  });
}

Found check_floor(const Scenario& it) {
  if (has_floor(it)) return std::nullopt;
  const std::pair<std::string_view, const std::optional<TimeSpan>*> spans[] = {
      {"detected_within", &it.expect.detected_within},   {"decided_within", &it.expect.decided_within},
      {"acted_within", &it.expect.acted_within},         {"converged_within", &it.expect.converged_within},
      {"redundancy_within", &it.expect.redundancy_within}, {"recovered_within", &it.expect.recovered_within},
  };
  constexpr std::string_view why = "counts in the floor, but no timer bounds the recovery from these faults; expected a duration or other timers";
  for (const auto& [name, span] : spans)
    if (*span && (*span)->uses(Timer::floor)) return problem("expect." + std::string(name), std::string(why));
  for (const auto& [key, limits] : it.expect.probe_limits())
    for (const auto& [probe, span] : *limits)
      if (span.uses(Timer::floor)) return problem("expect." + key + "." + probe, std::string(why));
  for (std::size_t i = 0; i < it.expect.objects.size(); ++i)
    if (it.expect.objects[i].within.value_or(TimeSpan()).uses(Timer::floor)) return problem(object_check_path("expect", i) + ".within", std::string(why));
  if (it.deadline.uses(Timer::floor)) return problem("deadline", std::string(why));
  return std::nullopt;
}

Found check_expect(const Scenario& it, const Longer& longer) {
  if (it.expect == Expect{}) return problem("expect", "is empty; expected at least one expectation");
  const std::pair<std::string_view, const std::optional<TimeSpan>*> phases[] = {
      {"detected_within", &it.expect.detected_within},   {"decided_within", &it.expect.decided_within},
      {"acted_within", &it.expect.acted_within},         {"converged_within", &it.expect.converged_within},
      {"redundancy_within", &it.expect.redundancy_within},
  };
  std::string_view last_name;
  const TimeSpan* last = nullptr;
  for (const auto& [name, span] : phases) {
    if (!*span) continue;
    const std::string path = "expect." + std::string(name);
    if (last != nullptr && longer(*last, **span))
      return problem(path, "is shorter than " + std::string(last_name) + ", which comes before it; expected at least " + to_text(*last));
    if (longer(**span, it.deadline)) return problem(path, "lies beyond the deadline; expected at most " + to_text(it.deadline));
    last_name = name;
    last = &**span;
  }
  if (it.expect.recovered_within && longer(*it.expect.recovered_within, it.deadline))
    return problem("expect.recovered_within", "lies beyond the deadline; expected at most " + to_text(it.deadline));
  if (auto found = check_floor(it)) return found;
  for (std::size_t i = 0; i < it.expect.commands.size(); ++i) {
    if (const auto found = find_probe_problem(it, it.expect.commands[i].probe, longer)) return problem(end_command_key(i) + "." + found->path, found->what);
  }
  for (const auto& [key, limits] : it.expect.probe_limits()) {
    for (const auto& [probe, span] : *limits) {
      const std::string path = "expect." + key + "." + probe;
      std::vector<std::string_view> known;
      for (const Probe& candidate : it.probes) known.push_back(candidate.name);
      if (probe.find('/') == std::string::npos && std::find(known.begin(), known.end(), probe) == known.end()) {
        const auto near = nearest(probe, known);
        return problem(path, "is not a probe" + (near.empty() ? std::string() : ", did you mean " + in_quotes(near) + "?") +
                                 "; expected the `name` of one of the probes" + (it.install.empty() ? "" : ", or a subject such as StatefulSet/db"));
      }
      if (longer(span, it.deadline)) return problem(path, "lies beyond the deadline; expected at most " + to_text(it.deadline));
    }
  }
  const auto healer = it.controllers.node_repair();
  if (it.expect.nodes_replaced.value_or(0) > 0 && !(healer && healer->acts) && !it.controllers.runs(cluster::own_controller_word) && it.controllers.own.empty())
    return problem("expect.nodes_replaced", "nothing replaces nodes here; expected controllers." + cluster::word_for(cluster::Duty::replaces_nodes) + ", enabled and not paused, or own_controller");
  return std::nullopt;
}

Found check_managed_etcd(const Scenario& it) {
  if (!it.controllers.managed_etcd()) return std::nullopt;
  const std::uint32_t size = it.controllers.managed_etcd()->size;
  if (size % 2 == 0)
    return problem(managed_etcd_key() + ".size", std::to_string(size) + " members tolerate no more failures than " + std::to_string(size - 1) + "; expected an odd number");
  if (size > it.topology.workers)
    return problem(managed_etcd_key() + ".size", number_of(size, "member") + " do not fit on " + number_of(it.topology.workers, "worker") + "; expected at most as many");
  return std::nullopt;
}

Found check_control_plane_repair(const Scenario& it) {
  if (!it.controllers.have(cluster::Duty::replaces_control_plane) || it.topology.hosting != Hosting::self_hosted) return std::nullopt;
  return problem("controllers." + cluster::word_for(cluster::Duty::replaces_control_plane), "cannot replace the machines of a self-hosted control plane; expected topology.hosting to be static_pods");
}

Found check_etcd_in_pods(const Scenario& it) {
  if (!it.topology.etcd_in_pods) return std::nullopt;
  if (it.topology.hosting != Hosting::self_hosted) return problem("topology.etcd_in_pods", "there is no API to run them at first; expected topology.hosting to be self_hosted");
  if (it.topology.type == TopologyType::separated_planes) return problem("topology.etcd_in_pods", "only the control plane has checkpoints; expected planes that are not separated");
  for (std::size_t i = 0; i < it.faults.size(); ++i) {
    if (!it.faults[i].effects().has(history::Effect::disk_lost)) continue;
    const Reach touched = reach(it.topology, origin(it, i, it.faults[i].target));
    const NodeSet members = nodes_with(it.topology, Role::etcd);
    if (std::any_of(touched.pool.begin(), touched.pool.end(), [&](const auto& node) { return members.contains(node); }))
      return problem(item("faults", i) + ".target", "no controller replaces an etcd member in a pod whose data is lost; expected other nodes, or no topology.etcd_in_pods");
  }
  return std::nullopt;
}

Found check_certificates(const Scenario& it, const Longer& longer) {
  const auto& lifetime = it.topology.certificate_lifetime;
  const TimeSpan least(std::chrono::minutes(25));  // they are dated back by five, and a new one takes up to three to reach its server
  if (it.topology.encrypted_secrets && it.topology.hosting != Hosting::self_hosted)
    return problem("topology.encrypted_secrets", "is not for static pods; expected topology.hosting to be self_hosted");
  if (lifetime && longer(least, *lifetime)) return problem("topology.certificate_lifetime", "is too short to be renewed in time; expected at least " + to_text(least));
  if (lifetime && it.topology.authority_lifetime && it.topology.hosting != Hosting::self_hosted)
    return problem("topology.authority_lifetime", "ends without a successor where there are static pods; expected topology.hosting to be self_hosted");
  const TimeSpan term = lifetime.value_or(TimeSpan(std::chrono::hours(24 * 365)));
  if (it.topology.authority_lifetime && longer(term + term + term, *it.topology.authority_lifetime))
    return problem("topology.authority_lifetime", "expires before the certificates that it signs are renewed; expected at least three times topology.certificate_lifetime");
  return std::nullopt;
}

Found check_mishaps(const Scenario& it) {
  for (std::size_t i = 0; i < it.mishaps.size(); ++i) {
    const Mishap& mishap = it.mishaps[i];
    const std::string path = item("mishaps", i);
    if (std::string missing = lacks_process(it, mishap.process, {}); !missing.empty()) return problem(path + ".process", std::move(missing));
    if (is_file_call(mishap.call) && !can_hit_files(mishap.how)) return problem(path + ".how", std::string(to_word(mishap.how)) + " cannot happen at a file; expected failing, answer_lost or killed");
    if (mishap.how == MishapKind::killed && mishap.duration) return problem(path + ".duration", "a killed controller is restarted by its node; expected none");
    if (mishap.how != MishapKind::killed && !spoils_calls(mishap.how) && !mishap.duration) return problem(path + ".how", std::string(to_word(mishap.how)) + " has to end; expected a `duration`");
  }
  return std::nullopt;
}

std::optional<Problem> check_release_contents(const Scenario& scenario) {
  for (std::size_t i = 0; i < scenario.releases.size(); ++i) {
    const OfferedRelease& release = scenario.releases[i];
    const std::string wrong = cluster::contents_problem({.objects = release.objects.value_or(InlineJson()).text, .migration = release.migration.value_or(InlineJson()).text});
    if (const std::size_t colon = wrong.find(": "); colon != std::string::npos) return Problem{"releases[" + std::to_string(i) + "]." + wrong.substr(0, colon), wrong.substr(colon + 2)};
  }
  return std::nullopt;
}

Found find(const Scenario& scenario, const Longer& longer) {
  if (auto found = check_certificates(scenario, longer)) return found;
  if (auto found = check_etcd_in_pods(scenario)) return found;
  if (auto found = check_managed_etcd(scenario)) return found;
  if (auto found = check_control_plane_repair(scenario)) return found;
  if (auto found = find_problem_with_moves(scenario)) return found;
  if (auto found = find_install_problem(scenario)) return found;
  if (auto found = check_workload(scenario)) return found;
  if (auto found = find_problem_with_data(scenario)) return found;
  if (auto found = check_probes(scenario, longer)) return found;
  if (auto found = check_steady_state(scenario, longer)) return found;
  if (auto found = find_problem_with_objects(scenario, longer)) return found;
  if (auto found = check_faults(scenario, longer)) return found;
  if (auto found = check_mishaps(scenario)) return found;
  if (auto found = check_disturbances(scenario)) return found;
  if (auto found = check_blast_radius(scenario)) return found;
  if (auto found = check_stop_conditions(scenario)) return found;
  if (auto found = check_release_contents(scenario)) return found;
  if (auto found = find_unjudgeable(scenario)) return found;
  return check_expect(scenario, longer);
}

}  // namespace

std::uint32_t node_count(const Topology& topology, Role role) {
  if (topology.type == TopologyType::standalone) return 1;
  switch (role) {
    case Role::worker:
      if (topology.workers == 0 && topology.type == TopologyType::overlapping_planes) return topology.control_plane;
      return topology.workers;
    case Role::control_plane:
      return topology.control_plane;
    case Role::etcd:
      return topology.etcd;
  }
  return 0;
}

std::uint32_t node_count(const Topology& topology, const Target& target) {
  if (target.choice == Target::Choice::all) return node_count(topology, target.role);
  return target.choice == Target::Choice::one ? target.count : target.selection.count.value_or(1);
}

std::uint32_t node_count(const Topology& topology) {
  switch (topology.type) {
    case TopologyType::standalone:
      return 1;
    case TopologyType::overlapping_planes:
      return std::max(topology.control_plane, topology.etcd) + topology.workers;
    case TopologyType::separated_planes:
      return topology.control_plane + topology.etcd + topology.workers;
  }
  return 0;
}

std::optional<Problem> find_contradiction(const Scenario& scenario) {
  if (auto found = check_topology(scenario.topology)) return found;
  return find(scenario, surely_longer);
}

std::optional<Problem> find_contradiction(const Scenario& scenario, const std::function<Duration(Timer)>& timer_value) {
  if (auto found = check_topology(scenario.topology)) return found;
  return find_contradiction_beside_topology(scenario, timer_value);
}

std::optional<Problem> find_contradiction_beside_topology(const Scenario& scenario, const std::function<Duration(Timer)>& timer_value) {
  return find(scenario, [&](const TimeSpan& left, const TimeSpan& right) {
    return resolve(left, timer_value) > resolve(right, timer_value);
  });
}

}  // namespace skidpad::scenario
