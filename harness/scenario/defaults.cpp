#include "harness/scenario/defaults.hpp"

#include <algorithm>

#include "harness/runtime/sha256.hpp"
#include "harness/scenario/asked_guarantees.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/moved_topology.hpp"
#include "harness/scenario/objects/planned_objects.hpp"
#include "harness/scenario/own/own_rules.hpp"
#include "harness/scenario/probes/probe_checks.hpp"
#include "harness/scenario/reach.hpp"
#include "harness/scenario/rest/rest_rules.hpp"
#include "harness/scenario/selectors/selection.hpp"
#include "harness/scenario/triggers.hpp"
#include "harness/scenario/planning/upgrade_interruptions.hpp"
#include "harness/scenario/words.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::scenario {
namespace {

TimeSpan span_from(std::string_view text) { return parse_time_span(text).value.value(); }

/// A span that is at least as long as each of the two, whatever the timers are.
TimeSpan covering(TimeSpan one, const TimeSpan& other) {
  TimeSpan rest;
  one.fixed = std::max(one.fixed, other.fixed);
  for (const TimeSpan::Multiple& multiple : other.multiples) {
    const auto same = std::ranges::find(one.multiples, multiple.timer, &TimeSpan::Multiple::timer);
    if (same == one.multiples.end()) rest.multiples.push_back(multiple);
    else same->thousandths = std::max(same->thousandths, multiple.thousandths);
  }
  return one + rest;
}

/// The processes that a fault hits or waits for.
std::vector<const fault::ProcessType*> processes_in(const Fault& fault) {
  std::vector processes{fault::find_process(fault.process.value_or("")),
                        fault::find_process(fault.when ? find_trigger(*fault.when)->process : "")};
  std::erase(processes, nullptr);
  return processes;
}

bool has_condition(const SteadyState& state) {
  return state != SteadyState{.hold = state.hold, .within = state.within, .objects = state.objects};
}

bool restores_cluster(const Fault& fault) { return fault.settings.has("snapshot_before"); }

bool needs_self_hosting(const Fault& fault) {
  const fault::ProcessType* process = fault::find_process(fault.process.value_or(""));
  const bool hits_control_plane = process != nullptr && process->runs_on == Role::control_plane && process->controller.empty();
  if (hits_control_plane && fault.effects().has(history::Effect::pods_deleted)) return true;  // the API cannot delete static pods
  return fault.kind->self_hosted_only || fault.kind->self_hosted_by_default || fault.during || restores_cluster(fault) ||
         std::ranges::any_of(processes_in(fault), &fault::ProcessType::self_hosted_only);
}

bool needs_controller(const Fault& fault, const cluster::Addon& controller) {
  return fault.kind->default_controller == controller.word || fault.target.lease == controller.program ||
         (controller.duty == cluster::Duty::manages_etcd && means_managed_etcd(fault.target)) ||
         std::ranges::count(processes_in(fault), controller.word, &fault::ProcessType::controller) > 0;
}

std::string default_hypothesis(const Scenario& it) {
  const Fault& first = it.faults.front();
  return "The cluster recovers from " + std::string(first.kind->word) + (first.process ? " (" + *first.process + ")" : "") + " on " +
         to_text(first.target) + (it.faults.size() > 1 ? " and the faults that follow." : ".");
}

/// Whether a fault destroys a machine that is not just a worker, and the default steady state requires it back.
bool needs_new_control_plane_machine(const Scenario& it) {
  const Topology topology = largest_topology(it);
  if (it.topology.hosting == Hosting::self_hosted || topology.etcd < 3 || has_condition(it.steady_state)) return false;
  const NodeSet workers = nodes_with(topology, Role::worker);
  return std::ranges::any_of(it.faults, [&](const Fault& fault) {
    const NodeSet pool = reach(topology, fault.target).pool;
    return fault.effects().has(history::Effect::machine_gone) && !pool.empty() && std::ranges::find_first_of(pool, workers) == pool.end();
  });
}

/// If so, skidpad adds nothing by default that would heal the cluster or take up room in it.
bool is_about_own_things(const Scenario& it) { return !it.install.empty() || !it.controllers.own.empty(); }

bool refers_to_default_workload(const Scenario& it) {
  const auto hits_it = [](const Fault& fault) {
    const bool means_its_pods = !fault.target.selection.pods && (fault.process == "workload" || fault.kind->word == "fail_pods");
    return means_its_pods || fault.target.choice == Target::Choice::worker_with_workload || fault.kind->word == "scale_up";
  };
  const bool limits_its_probe = it.probes.empty() && (it.expect.downtime_max.contains("web") || it.expect.gap_max.contains("web"));
  if (!it.install.empty()) {
    return limits_its_probe || std::ranges::any_of(it.faults, [](const Fault& fault) { return fault.kind->word == "scale_up"; });
  }
  return limits_its_probe || it.steady_state.pods_ready || it.stop_when.pods_ready_below || std::ranges::any_of(it.faults, hits_it);
}

Controllers default_controllers(const Scenario& it) {
  // A controller that repairs nodes must stay up (controllers_up), which it cannot while the whole cluster is restored.
  const bool is_repair_welcome = !is_about_own_things(it) || it.expect.nodes_replaced;
  const bool wants_repair =
      !it.redfish && is_repair_welcome && largest_topology(it).workers > 0 && std::ranges::none_of(it.faults, restores_cluster);
  Controllers controllers;
  for (const cluster::Addon* controller : cluster::addons()) {
    if (controller->word.empty() || controller->self_hosted_only || controller->main == nullptr) continue;
    const bool repairs_workers = controller->duty == cluster::Duty::replaces_nodes && wants_repair;
    const bool repairs_control_plane = controller->duty == cluster::Duty::replaces_control_plane && needs_new_control_plane_machine(it);
    if (repairs_workers || repairs_control_plane ||
        std::ranges::any_of(it.faults, [&](const Fault& fault) { return needs_controller(fault, *controller); })) {
      controllers.settings.emplace(controller->word, default_settings(controller->keys));
    }
  }
  return controllers;
}

/// Many trials run at once, so they omit the default traffic and probe if nothing in the scenario refers to them.
bool needs_no_load(const Scenario& it) {
  const bool limits_probes = it.steady_state.probe_success ||
                             std::ranges::any_of(it.expect.probe_limits(), [](const auto& limits) { return !limits.second->empty(); });
  return is_trial_of_steps(it) && it.expect.guarantees.empty() && !limits_probes && !refers_to_default_workload(it);
}

Workload default_workload(const Scenario& it) {
  Workload workload;
  if (const std::uint32_t workers = node_count(it.topology, Role::worker);
      workers > 0 && (!is_about_own_things(it) || refers_to_default_workload(it))) {
    workload.deployments.push_back({.name = "web", .replicas = std::max(workers, 2U), .service = "web"});
  }
  if (needs_no_load(it)) return workload;
  const TrafficKind store = it.controllers.have(cluster::Duty::manages_etcd) ? TrafficKind::etcd : TrafficKind::api;
  workload.traffic.push_back({.kind = store, .keys = 8, .clients = 4, .watchers = 1, .every = span_from("0.1x node_monitor_grace_period")});
  return workload;
}

std::vector<Probe> default_probes(const Scenario& it) {
  if (needs_no_load(it) && it.workload.deployments.empty()) return {};
  const TimeSpan interval = span_from("500ms"), timeout = span_from("1s");
  std::vector<Probe> probes{{.kind = ProbeKind::api_read, .name = "api", .interval = interval, .timeout = timeout}};
  for (const WorkloadDeployment& deployment : it.workload.deployments) {
    if (!deployment.service || deployment.service == "api" || probes.size() == probe_count_max) continue;
    probes.push_back({.name = *deployment.service, .service = deployment.service, .interval = interval, .timeout = timeout});
  }
  return probes;
}

/// In addition to the guarantees that every run is judged by.
std::vector<std::string> default_guarantees(Scenario it) {
  const auto restores = [](const Fault& fault) { return restores_cluster(fault) || fault.effects().has(history::Effect::restore_asked); };
  std::vector<std::string>& guarantees = it.expect.guarantees;
  if (std::ranges::any_of(it.faults, restores)) guarantees = {"only_writes_since_snapshot_lost"};
  else guarantees = {"no_acknowledged_write_lost", "linearizable"};
  // A cluster that refuses an upgrade is healthy, but has shown nothing.
  if (asks_for_upgrade(it) && std::ranges::none_of(it.releases, [](const OfferedRelease& release) { return release.flaw.has_value(); })) {
    guarantees.emplace_back("upgrade_completes");
  }
  guarantees.emplace_back("nothing_left_behind");
  (void)drop_unjudgeable(it);
  return guarantees;
}

/// Set only where the number is certain: a single fault removes workers permanently.
std::optional<std::uint32_t> default_nodes_replaced(const Scenario& it) {
  const Fault& fault = it.faults.front();
  const auto repair = it.controllers.node_repair();
  const bool is_for_good = fault.effects().has_any({history::Effect::machine_gone, history::Effect::power_lost}) && !fault.duration &&
                           !fault.is_optional.value_or(false);
  const BlastRadius radius = radius_of_faults(it);
  if (it.faults.size() > 1 || !is_for_good || !repair || !repair->acts || radius.roles != std::vector{Role::worker}) return std::nullopt;
  return radius.nodes;
}

/// Enough to give up on a node, replace it, and sit out the longest restart backoff: 15.5 minutes with the timers of Kubernetes.
TimeSpan time_to_recover(const Scenario& it) {
  TimeSpan time = span_from("2x toleration + 1x healer_unhealthy_after + 30s") + time_to_move(it);
  if (it.controllers.have(cluster::Duty::upgrades_cluster)) {
    time = time + span_from(std::to_string(node_count(it.topology)) + "x toleration + 5m");
  }
  if (const auto etcd = it.controllers.managed_etcd(); etcd && etcd->auto_recover) time = time + etcd->grace.value_or(span_from("10m"));
  return time;
}

/// The end of the last fault plus the time to recover, and no less than any limit that the file sets.
TimeSpan default_deadline(const Scenario& it) {
  const TimeSpan recovery = time_to_recover(it);
  TimeSpan begin, end;
  for (const Fault& fault : it.faults) {
    const TimeSpan at = fault.at.value_or(TimeSpan{});
    if (fault.when) begin = end + fault.latest.value_or(recovery) + at;
    else begin = covering(begin + fault.after.value_or(TimeSpan{}), at);
    end = covering(end, begin + fault.duration.value_or(TimeSpan{}));
  }
  TimeSpan deadline = end + recovery;
  if (it.trial) deadline = deadline + span_from("3m");  // for its disturbances, on a busy host
  const Expect& expect = it.expect;
  for (const auto& limit : {expect.detected_within, expect.decided_within, expect.acted_within, expect.converged_within,
                            expect.redundancy_within, expect.recovered_within}) {
    deadline = covering(deadline, limit.value_or(TimeSpan{}));
  }
  for (const auto& [key, limits] : expect.probe_limits()) {
    for (const auto& [probe, limit] : *limits) deadline = covering(deadline, limit);
  }
  for (const ObjectExpectation& objects : expect.objects) deadline = covering(deadline, objects.within.value_or(TimeSpan{}));
  return deadline;
}

class DefaultsFiller {
 public:
  DefaultsFiller(Scenario& scenario, const Value& document) : it_(scenario), document_(document) {}

  /// Each default may depend on those before it.
  void fill(std::string_view file) {
    const bool describes_cluster = is_written("topology") && has_condition(it_.steady_state);
    aim_at_leaders(it_);
    fill_selector_defaults(it_);
    if (it_.hypothesis.empty()) it_.hypothesis = default_hypothesis(it_);
    if (take("name")) it_.name = name_from_file(file);
    fill_topology();
    if (!describes_cluster) {
      if (take("controllers")) it_.controllers = default_controllers(it_);
      if (take("workload")) it_.workload = default_workload(it_);
      else if (take("workload", "traffic")) it_.workload.traffic = default_workload(it_).traffic;
      if (take("probes")) it_.probes = default_probes(it_);
    }
    for (Probe& probe : it_.probes) give_default_times(probe);
    fill_steady_state();
    if (take("blast_radius")) it_.blast_radius = radius_of_faults(it_);
    if (take("expect")) it_.expect = {.nodes_replaced = default_nodes_replaced(it_), .guarantees = default_guarantees(it_)};
    else if (!describes_cluster && take("expect", "guarantees")) it_.expect.guarantees = default_guarantees(it_);
    if (take("deadline")) it_.deadline = writable(default_deadline(it_), "deadline");
  }

 private:
  bool is_written(std::string_view key) const { return document_.find(key) != nullptr; }

  /// Whether the file leaves out the key, or `inner` below it. If so, it is listed as a default.
  bool take(const std::string& key, const std::string& inner = "") {
    const Entry* entry = document_.find(key);
    if (entry != nullptr && (inner.empty() || entry->value.find(inner) != nullptr)) return false;
    const std::string path = entry == nullptr ? key : key + "." + inner;
    if (!it_.defaults.has(path)) it_.defaults.keys.push_back(path);
    return true;
  }

  /// A sum of valid spans may exceed the limits of the language.
  TimeSpan writable(TimeSpan span, const std::string& path) const {
    if (parse_time_span(to_text(span)).value) return span;
    throw Refusal{Stage::sense, locate(document_, path), path,
                  "is missing, and the other times are too long or too varied for a default; expected a duration such as \"30m\""};
  }

  void fill_topology() {
    Topology& topology = it_.topology;
    if (take("topology") && std::ranges::any_of(it_.faults, needs_self_hosting)) topology.hosting = Hosting::self_hosted;
    if (take("topology", "type")) topology.type = TopologyType::overlapping_planes;
    const bool is_alone = topology.type == TopologyType::standalone, overlaps = topology.type == TopologyType::overlapping_planes;
    if (take("topology", "etcd")) topology.etcd = is_alone || (overlaps && topology.control_plane < 3) ? 1 : 3;
    const std::uint32_t control_plane = overlaps ? topology.etcd : 2;
    if (take("topology", "control_plane")) topology.control_plane = is_alone ? 1 : control_plane;
    if (take("topology", "workers")) topology.workers = is_alone ? 0 : 5;
  }

  void fill_steady_state() {
    SteadyState& state = it_.steady_state;
    if (take("steady_state", "hold")) state.hold = span_from(it_.trial ? "50ms" : "5s");
    if (take("steady_state", "within")) state.within = writable(state.hold + span_from("5m"), "steady_state.within");
    if (has_condition(state)) return;
    const Amount all;
    if (!asks_objects_to_outlive_workers(it_) && take("steady_state", "nodes_ready")) state.nodes_ready = all;
    if (take("steady_state", "etcd_healthy")) state.etcd_healthy = all;
    if (take("steady_state", "api_servers_ready")) state.api_servers_ready = all;
    if (!it_.workload.deployments.empty() && take("steady_state", "pods_ready")) state.pods_ready = all;
    if (it_.controllers.have(cluster::Duty::manages_etcd) && take("steady_state", "managed_etcd_healthy")) state.managed_etcd_healthy = all;
    if (!it_.probes.empty() && take("steady_state", "probe_success")) state.probe_success = parse_ratio("100%").value;
  }

  Scenario& it_;
  const Value& document_;
};

}  // namespace

void apply_defaults(Scenario& scenario, const Value& document, std::string_view file) { DefaultsFiller(scenario, document).fill(file); }

std::string name_from_file(std::string_view file) {
  constexpr std::size_t length_max = 63, digest_length = 8;
  const std::string stem = std::filesystem::path(file).stem();
  if (name_rule().matches(stem)) return stem;
  std::string name;
  for (const char c : stem) {
    if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) name += c;
    else if (c >= 'A' && c <= 'Z') name += static_cast<char>(c - 'A' + 'a');
    else if (!name.empty() && !name.ends_with('-')) name += '-';
  }
  if (name.empty() || name.front() < 'a') name.insert(0, "scenario-");
  if (name.ends_with('-')) name.pop_back();
  const bool loses_letters = name.size() > length_max || std::ranges::any_of(stem, [](unsigned char c) { return c >= 0x80; });
  if (!loses_letters) return name;
  return name.substr(0, length_max - digest_length - 1) + "-" + runtime::to_hex(runtime::sha256(stem)).substr(0, digest_length);
}

void require_written_blast_radius(const Scenario& scenario, std::string_view file) {
  if (!scenario.defaults.has("blast_radius")) return;
  const std::string what =
      "is missing, and has no default on a cluster that skidpad did not create; expected a line that says what may break, such as `" +
      write_key(scenario, "blast_radius") + "`";
  throw ScenarioError(file, Refusal{Stage::sense, {}, "blast_radius", what});
}

}  // namespace skidpad::scenario
