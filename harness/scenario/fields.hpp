/// @file fields.hpp
/// The one table of the language: every key, whether it must be there, what it accepts, and a sentence about it.
/// The loader, the writer, the JSON Schema and the reference are all visitors of these describe() functions, so a new key
/// is one line here and a member in scenario.hpp.
/// A visitor has `template <class T, class Rule> void field(const Field&, T& member, const Rule&)`.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "harness/cluster/addon.hpp"
#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/scenario/controller_call.hpp"
#include "harness/scenario/probes/probe_fields.hpp"
#include "harness/scenario/scenario.hpp"
#include "harness/scenario/selectors/selection_fields.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::scenario {

ChoiceRule behaviour_rule();
TextRule etcd_release_rule();   ///< three numbers
TextRule etcd_argument_rule();  ///< --name=value
ChoiceRule guarantee_rule();
ChoiceRule trigger_rule();
ChoiceRule controller_rule();
TextRule fact_rule();

/// Records whose fields depend on their `kind`.
template <class T>
inline constexpr bool is_tagged = false;
template <>
inline constexpr bool is_tagged<Fault> = true;
template <>
inline constexpr bool is_tagged<Probe> = true;
template <>
inline constexpr bool is_tagged<Traffic> = true;

template <class Visitor>
void describe(Visitor& visit, Topology& it) {
  visit.field(Field{"type", Need::derived, "how the planes share machines; overlapping-planes by default"}, it.type, Plain{});
  visit.field(Field{"etcd", Need::derived, "voting etcd members: 1, 3, 5 or 7; 3 by default, or 1 where three do not fit"}, it.etcd, CountRule{1, 7});
  visit.field(Field{"control_plane", Need::derived, "control-plane nodes; by default one for each etcd member, or 2 with separated planes"}, it.control_plane, CountRule{1, 9});
  visit.field(Field{"workers", Need::derived, "worker nodes, 5 by default and none if standalone; with 0 the control-plane nodes run the workload, unless planes are separated. Driver process makes at most 250 nodes in all"}, it.workers, CountRule{0, 2000});
  visit.field(Field{"zones", Need::optional, "number of zones that the workers are divided into, in order; none when absent"}, it.zones, CountRule{0, 9});
  visit.field(Field{"dns_replicas", Need::optional, "pods of cluster DNS (Deployment kube-system/coredns) on the workers of drivers sim and process; when absent, 2 if a fault targets cluster DNS, and otherwise every node answers for itself. An existing cluster keeps its own DNS"},
              it.dns_replicas, CountRule{0, 9});
  visit.field(Field{"hosting", Need::optional, "where API servers, scheduler and controller-manager run"}, it.hosting, Plain{});
  visit.field(Field{"certificate_lifetime", Need::optional, "lifetime of the certificates of control plane, etcd and kubelets, which are renewed in time; a year when absent"}, it.certificate_lifetime, SpanRule{});
  visit.field(Field{"authority_lifetime", Need::optional, "lifetime of the initial certificate authorities; ten years when absent"}, it.authority_lifetime, SpanRule{});
  visit.field(Field{"encrypted_secrets", Need::optional, "whether Secrets are encrypted in etcd; needs a self-hosted control plane"}, it.encrypted_secrets, Plain{});
  visit.field(Field{"etcd_in_pods", Need::optional, "whether etcd also moves into pods when the control plane is self-hosted"}, it.etcd_in_pods, Plain{});
  visit.field(Field{"etcd_release", Need::optional, "exact release of the cluster's own etcd, such as 3.5.4, for all members; the available one when absent"}, it.etcd_release, etcd_release_rule());
  visit.field(Field{"etcd_arguments", Need::optional, "additional arguments for each member of the cluster's own etcd, such as --snapshot-count=100"}, it.etcd_arguments,
              ListRule<TextRule>{etcd_argument_rule(), 0, 20, true});
  visit.field(Field{"release", Need::optional, "Kubernetes release at the beginning; the one from the command line when absent"}, it.release, cluster::release_rule());
  visit.field(Field{"restart_wait_max", Need::optional, "longest restart backoff of skidpad's own kubelets; the timer profile's value when absent"}, it.restart_wait_max, SpanRule{});
}

template <class Visitor>
void describe(Visitor& visit, OfferedRelease& it) {
  visit.field(Field{"version", Need::required, "such as v1.33.12; or next_patch or next_minor, relative to the release at the beginning"}, it.version, cluster::offered_release_rule());
  visit.field(Field{"flaw", Need::optional, "a deliberate defect in the release; none when absent"}, it.flaw, Plain{});
  visit.field(Field{"etcd", Need::optional, "etcd releases that come with it, such as 3.5.33: the cluster's own members are upgraded to the last, by way of the others; not upgraded when absent"}, it.etcd,
              ListRule<TextRule>{etcd_release_rule(), 0, 9, true});
  visit.field(Field{"objects", Need::optional, "up to 500 manifests for `kube-system` that it manages: Deployments, DaemonSets, StatefulSets, PodDisruptionBudgets, Services, ConfigMaps, ServiceAccounts, HealthChecks and ScalePolicies. "
                                               "After a successful upgrade, other such objects with the label `skidpad.dev/managed: release` are deleted. Nothing is applied or deleted when absent"}, it.objects, Plain{});
  visit.field(Field{"migration", Need::optional, "the `spec` of a Job that must succeed once, in `kube-system`, before the first component changes. Its `activeDeadlineSeconds` is the progress deadline unless it says otherwise; none when absent"}, it.migration, Plain{});
}

template <class Visitor>
void describe(Visitor& visit, Controllers& it) {
  for (const cluster::Addon* controller : cluster::addons()) {
    if (controller->word.empty() || controller->self_hosted_only) continue;
    std::optional<Settings> settings;
    if (const auto named = it.settings.find(controller->word); named != it.settings.end()) settings = named->second;
    visit.field(Field{controller->word, Need::optional, controller->about}, settings, KeysRule{controller->keys});
    if (settings) it.settings.insert_or_assign(std::string(controller->word), std::move(*settings));
  }
  visit.field(Field{"own", Need::optional, "your own controllers, each named by its Deployment. Their calls to the API are recorded and judged"}, it.own, ListRule<Plain>{{}, 0, 100, false});
}

/// Keys as data, in the shape of a record.
struct SettingsRecord {
  std::span<const Key> keys;
  Settings& settings;
};
template <class Visitor>
void describe(Visitor& visit, SettingsRecord& it) {
  describe_settings(visit, it.keys, it.settings);
}

template <class Visitor>
void describe(Visitor& visit, WorkloadDeployment& it) {
  visit.field(Field{"name", Need::required, "name of the Deployment"}, it.name, name_rule());
  visit.field(Field{"image", Need::required, "what its pods run"}, it.image, Plain{});
  visit.field(Field{"replicas", Need::required, "number of pods"}, it.replicas, CountRule{1, 1000});
  visit.field(Field{"available_min", Need::optional, "how many pods must stay Ready when pods are evicted (a PodDisruptionBudget); no budget when absent"}, it.available_min, CountRule{1, 1000});
  visit.field(Field{"service", Need::optional, "name of the Service in front of it; none when absent"}, it.service, name_rule());
  visit.field(Field{"slow_to_end", Need::optional, "whether its pods keep serving for three quarters of their termination grace period"}, it.slow_to_end, Plain{});
  visit.field(Field{"renewed_after_snapshot", Need::optional, "whether all its pods are replaced between a snapshot (`snapshot_before`) and the loss of etcd's data"}, it.renewed_after_snapshot, Plain{});
  visit.field(Field{"stateful", Need::optional, "whether it is a StatefulSet instead, whose pods must never run twice"}, it.stateful, Plain{});
}

template <class Visitor>
void describe(Visitor& visit, Traffic& it) {
  visit.field(Field{"kind", Need::required, "the type of request"}, it.kind, Plain{});
  if (it.kind != TrafficKind::api && it.kind != TrafficKind::etcd) visit.field(Field{"service", Need::required, "name of the Service"}, it.service, name_rule());
  if (it.kind == TrafficKind::http) visit.field(Field{"from", Need::optional, "where the requests come from"}, it.from, Plain{});
  if (it.kind != TrafficKind::http)
    visit.field(Field{"keys", Need::optional, "number of keys that the clients share; with few keys they conflict more often"}, it.keys, CountRule{1, 1000});
  if (it.kind == TrafficKind::api || it.kind == TrafficKind::etcd)
    visit.field(Field{"watchers", Need::optional, "number of clients that watch the keys, for etcd each through a different member; see `watches_complete`"}, it.watchers, CountRule{0, 100});
  visit.field(Field{"clients", Need::required, "number of parallel clients"}, it.clients, CountRule{1, 1000});
  visit.field(Field{"every", Need::required, "time between two requests of a client"}, it.every, SpanRule{});
}

template <class Visitor>
void describe(Visitor& visit, Workload& it) {
  visit.field(Field{"deployments", Need::optional, "what runs on the cluster"}, it.deployments, ListRule<Plain>{{}, 0, 50, false});
  visit.field(Field{"traffic", Need::optional, "recorded requests, whose history is judged"}, it.traffic, ListRule<Plain>{{}, 0, 50, false});
}

template <class Visitor>
void describe(Visitor& visit, SteadyState& it) {
  const AmountRule all_or_count{.all_allowed = true, .share_allowed = false, .count = {0, 50000}};
  visit.field(Field{"hold", Need::derived, "how long all conditions must hold without interruption; 5s by default, and 50ms in a trial, which waits for rest"}, it.hold, SpanRule{});
  visit.field(Field{"within", Need::derived, "time limit for reaching it before the first fault; `hold` plus 5m by default"}, it.within, SpanRule{});
  visit.field(Field{"nodes_ready", Need::optional, "nodes that are Ready"}, it.nodes_ready, all_or_count);
  visit.field(Field{"pods_ready", Need::optional, "pods of the workload that are Ready; without `workload.deployments`, of what `install` brings"}, it.pods_ready, all_or_count);
  visit.field(Field{"etcd_healthy", Need::optional, "etcd members that answer a linearizable read"}, it.etcd_healthy, all_or_count);
  visit.field(Field{"api_servers_ready", Need::optional, "API servers whose /readyz answers"}, it.api_servers_ready, all_or_count);
  visit.field(Field{"managed_etcd_healthy", Need::optional, "voters of the operator's cluster that answer a linearizable read"}, it.managed_etcd_healthy, all_or_count);
  visit.field(Field{"probe_success", Need::optional, "minimum share of successful probes"}, it.probe_success, ShareRule{});
  visit.field(Field{"objects", Need::optional, "checks on objects of any kind, in addition to the other conditions or their defaults, and to the readiness of what is installed"}, it.objects, ListRule<Plain>{{}, 0, 1000, false});
}

ChoiceRule process_rule();

template <class Visitor>
void describe(Visitor& visit, Fault& it) {
  const fault::FaultType& type = *it.kind.type;
  visit.field(Field{"name", Need::optional, "lets a later fault say `target: same_as_NAME`"}, it.name, fault_name_rule());
  visit.field(Field{"at", Need::optional, "time since the fault phase began, or since the trigger in `when` fired; immediately when no time is given"}, it.at,
              SpanRule{.zero_allowed = true});
  visit.field(Field{"after", Need::optional, "time since the previous fault was witnessed; for the first, like `at`"}, it.after, SpanRule{.zero_allowed = true});
  visit.field(Field{"note", Need::optional, "a remark that the run prints and records with the fault"}, it.note, line_rule("one line of ASCII text"));
  WhenKey when{it.when, it.awaited};
  visit.field(Field{"when", Need::optional, "trigger, state of an object or Event to wait for, after the previous fault"}, when, trigger_rule());
  visit.field(Field{"latest", Need::optional, "time after the previous fault at which it is injected even if the trigger has not fired"}, it.latest, SpanRule{});
  visit.field(Field{"optional", Need::optional, "true: if it cannot be injected, the run continues without it, and `faults_made` is unknown"}, it.is_optional, Plain{});
  visit.field(Field{"kind", Need::required, "the type of fault"}, it.kind, Plain{});
  if (type.is_step) describe_step(visit, type.word, it.step);
  else visit.field(Field{"target", type.takes_process ? Need::derived : Need::required, "the nodes or pods that it affects; required unless `process` is an own controller, `cluster_dns` or `kube_proxy`"}, it.target, Plain{});
  if (type.takes_process) visit.field(Field{"process", type.takes_pods ? Need::derived : Need::required, type.takes_pods ? "the process that it affects; required unless `target` selects pods, which it then affects" : "the process that it affects"}, it.process, process_rule());
  if (type.takes_links) visit.field(Field{"from", Need::optional, "the nodes or pods at the other end; all others when absent"}, it.from, Plain{});
  describe_settings(visit, type.keys, it.settings);
  if (type.during_creation)
    visit.field(Field{"during", Need::optional, "inject it at this step of the creation of a self-hosted cluster; `at` counts from there. Faults on calls then need the bootstrapper as `process`, and `target: control_plane_0`"}, it.during, Plain{});
  if (type.lasts != fault::Lasts::for_good) {
    const Need need = type.lasts == fault::Lasts::always_for_a_time ? Need::required : Need::optional;
    visit.field(Field{"duration", need, type.lasts_about}, it.duration, SpanRule{});
    visit.field(Field{"until_recovered", Need::optional, "true: it ends early, once the steady state holds, all other faults are over, and the node healer and etcd operator are idle"}, it.until_recovered, Plain{});
  }
}

template <class Visitor>
void describe(Visitor& visit, Mishap& it) {
  visit.field(Field{"process", Need::required, "the controller that makes the call"}, it.process, controller_rule());
  visit.field(Field{"call", Need::required, "HTTP method and path without a query, or `READ`, `WRITE`, `RENAME` (new name) or `REMOVE` and a file; `*` matches any text. Listing a directory is a `READ` with a final slash. If the call never comes, the run is unknown"}, it.call, call_pattern_rule());
  visit.field(Field{"at", Need::optional, "time since the fault phase began; earlier calls go through and are not counted"}, it.at, SpanRule{.zero_allowed = true});
  visit.field(Field{"skip", Need::optional, "number of such calls that go through first, counted over all instances from the start of the run, or from `at`"}, it.skip, CountRule{0, 100'000'000});
  visit.field(Field{"how", Need::required, "what happens; for a file, only `failing`, `answer_lost` or `killed`"}, it.how, Plain{});
  visit.field(Field{"duration", Need::optional, "how long it lasts; when absent, an error is injected into a single call"}, it.duration, SpanRule{});
}

template <class Visitor>
void describe(Visitor& visit, BlastRadius& it) {
  visit.field(Field{"nodes", Need::required, "number of distinct nodes that the faults may touch"}, it.nodes, CountRule{1, 2000});
  visit.field(Field{"roles", Need::required, "roles that those nodes may play"}, it.roles, ListRule<Plain>{{}, 1, 3, true});
  visit.field(Field{"objects", Need::optional, "kinds of Kubernetes objects that the faults may touch directly"}, it.objects,
              ListRule<TextRule>{object_rule(), 0, 50, true});
}

template <class Visitor>
void describe(Visitor& visit, StopWhen& it) {
  visit.field(Field{"api_down", Need::optional, "no API server has been ready for this long"}, it.api_down, SpanRule{});
  visit.field(Field{"nodes_ready_below", Need::optional, "fewer nodes are Ready"}, it.nodes_ready_below, CountRule{1, 2000});
  visit.field(Field{"etcd_healthy_below", Need::optional, "fewer etcd members answer a linearizable read"}, it.etcd_healthy_below, CountRule{1, 7});
  visit.field(Field{"pods_ready_below", Need::optional, "fewer pods of the workload are Ready"}, it.pods_ready_below, CountRule{1, 1000});
}

template <class Visitor>
void describe(Visitor& visit, Expect& it) {
  const SpanRule with_floor{.floor_allowed = true, .zero_allowed = false};
  visit.field(Field{"detected_within", Need::optional, "time until the failure is detected"}, it.detected_within, with_floor);
  visit.field(Field{"decided_within", Need::optional, "time until a controller decides what to do"}, it.decided_within, with_floor);
  visit.field(Field{"acted_within", Need::optional, "time until a controller starts to act"}, it.acted_within, with_floor);
  visit.field(Field{"converged_within", Need::optional, "time until the workload is healthy again"}, it.converged_within, with_floor);
  visit.field(Field{"redundancy_within", Need::optional, "time until full redundancy is restored"}, it.redundancy_within, with_floor);
  visit.field(Field{"recovered_within", Need::optional, "time until the steady state, every layer and every probe have recovered"}, it.recovered_within, with_floor);
  visit.field(Field{"downtime_max", Need::optional, "for each probe, all its gaps added up: the times in which it failed, or waited more than a second for its answer. For a subject, named as in StatefulSet/db or StatefulSet/shop/db: the time in which it was down"}, it.downtime_max,
              MapRule<SpanRule>{object_rules::probe_or_subject(), SpanRule{.floor_allowed = true, .zero_allowed = true}});
  visit.field(Field{"gap_max", Need::optional, "for each probe or subject, the longest single gap"}, it.gap_max, MapRule<SpanRule>{object_rules::probe_or_subject(), SpanRule{.floor_allowed = true, .zero_allowed = true}});
  visit.field(Field{"nodes_replaced", Need::optional, "exact number of nodes that are replaced by new machines"}, it.nodes_replaced, CountRule{0, 500});
  visit.field(Field{"objects", Need::optional, "checks on objects of any kind that must hold at the end; the run waits for them until its deadline"}, it.objects, ListRule<Plain>{{}, 0, 1000, false});
  visit.field(Field{"commands", Need::optional, "your own checkers: programs of this machine that run once, in order, after the recovery, and must exit with 0; not on `sim`"}, it.commands, ListRule<Plain>{{}, 0, probe_count_max, false});
  visit.field(Field{"end", Need::optional, "[end facts](#end-facts) that must hold when the run ends"}, it.end, ListRule<TextRule>{fact_rule(), 0, 1000, true});
  visit.field(Field{"guarantees", Need::optional, "guarantees to judge in addition to those that are always judged. Unless both `topology` and a condition in `steady_state` are written, the default is as without `expect`"}, it.guarantees, ListRule<ChoiceRule>{guarantee_rule(), 0, 50, true});
}

template <class Visitor>
void describe(Visitor& visit, Scenario& it) {
  visit.field(Field{"name", Need::derived, "name of the scenario in reports and run directories; by default made from the file name: `My Test.yml` gives my-test"}, it.name, name_rule());
  visit.field(Field{"behaviours", Need::optional, "behaviours of the conformance profile that this tests; every scenario that comes with skidpad names some"}, it.behaviours,
              ListRule<ChoiceRule>{behaviour_rule(), 1, 50, true});
  visit.field(Field{"drivers", Need::optional, "run on these only; on every driver that can when absent"}, it.drivers, ListRule<Plain>{{}, 1, 4, true});
  visit.field(Field{"profile", Need::optional, "timer profile; the driver's own when absent"}, it.profile, Plain{});
  visit.field(Field{"topology", Need::derived, "the cluster; by default 3 control-plane nodes with etcd and 5 workers, self-hosted if a fault needs that"}, it.topology, Plain{});
  visit.field(Field{"releases", Need::optional, "Kubernetes releases on offer to the version operator; the next patch and the next minor version when absent"}, it.releases, ListRule<Plain>{{}, 0, 20, false});
  visit.field(Field{"images", Need::optional, "what runs in the place of the images that match a pattern: `stand_in`, which runs nothing and becomes Ready, the path of a program or an archive, or a map. In a pattern, `*` stands for any text and the tag may be left out; the longest pattern that matches wins. Programs and archives need driver `process`; `kind` and `remote` use the real images"},
              it.images, MapRule<ImageSourceRule>{image_pattern_rule(), {}});
  visit.field(Field{"install", Need::optional, "your manifests, kustomizations and charts, applied in order and each awaited; at most 20,000 objects an entry. On an existing cluster they replace nothing, and are removed afterwards. With this key or `controllers.own`, the node healer and the Deployment `web` are defaults only if the scenario refers to them"}, it.install, ListRule<Plain>{{}, 0, 500, false});
  visit.field(Field{"controllers", Need::optional, "controllers that run on it, with their settings. Unless both `topology` and a condition in `steady_state` are written, the default is the node healer and those that the faults need"}, it.controllers, Plain{});
  visit.field(Field{"redfish", Need::optional, "offers the power of the machines to fence agents in the cluster, as a Redfish service"}, it.redfish, Plain{});
  visit.field(Field{"workload", Need::optional, "what users run on it. Unless both `topology` and a condition in `steady_state` are written, the default is a Deployment `web` and clients that write, which stay unless `traffic` is written"}, it.workload, Plain{});
  visit.field(Field{"data", Need::optional, "clients that write to [your data store](../how-to/data.md) throughout the run, and read it back at the end; not on `sim`"}, it.data, Plain{});
  visit.field(Field{"steady_state", Need::derived, "what holds before and must return; without any condition, all nodes, pods, etcd members, API servers and probes must be healthy"}, it.steady_state, Plain{});
  visit.field(Field{"faults", Need::required, "what is done to the cluster, in order"}, it.faults, ListRule<Plain>{{}, 1, 100, false});
  visit.field(Field{"mishaps", Need::optional, "errors injected into single calls of controllers, in addition to the faults; only on `sim`"}, it.mishaps, ListRule<Plain>{{}, 0, 100, false});
  visit.field(Field{"trial", Need::optional, "disturbs controllers at single calls, and compares the run with undisturbed ones; `{}` is an undisturbed run. `skidpad explore` writes this key"}, it.trial, Plain{});
  visit.field(Field{"blast_radius", Need::derived, "what the faults may touch; by default what their targets can mean. Required on a cluster that skidpad did not create"}, it.blast_radius, Plain{});
  visit.field(Field{"stop_when", Need::optional, "limits for the damage: when one is reached, the run fails at once and all faults are undone"}, it.stop_when, Plain{});
  visit.field(Field{"probes", Need::optional, "requests that measure downtime throughout the run. Unless both `topology` and a condition in `steady_state` are written, the default is one named `api` and one for each Service of `workload`"}, it.probes, ListRule<Plain>{{}, 0, probe_count_max, false});
  visit.field(Field{"expect", Need::derived, "when and how it recovers; by default no acknowledged write is lost, the history is linearizable, a requested upgrade completes, and nothing is left behind"}, it.expect, Plain{});
  visit.field(Field{"deadline", Need::derived, "longest time from the first fault to full recovery; by default the end of the last fault plus `2x toleration + 1x healer_unhealthy_after + 30s`, and more for upgrades and restores"}, it.deadline,
              SpanRule{.floor_allowed = true, .zero_allowed = false});
  visit.field(Field{"give_up_after", Need::optional, "the run fails sooner if the cluster has not recovered this long after all faults so far have ended; for long schedules"}, it.give_up_after,
              SpanRule{.zero_allowed = false});
}

/// The keys a record has; also the proof that it is one.
struct KeyCollector {
  std::vector<std::string_view> keys;
  template <class T, class Rule>
  void field(const Field& field, T&, const Rule&) {
    keys.push_back(field.name);
  }
};
template <class T>
concept Record = requires(KeyCollector& visit, T& it) { describe(visit, it); };

}  // namespace skidpad::scenario
