/// @file scenario.hpp
/// One scenario as plain data: a hypothesis, the cluster it is about, what is done to it, and what must then hold.
/// Promise: a Scenario that came from load_scenario() is sensible in itself (counts, names, targets, deadlines agree).
/// Limits: it knows nothing of drivers or of the timers in force; the runner resolves targets and spans when it plans.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/check/end_facts.hpp"
#include "harness/cluster/addon.hpp"
#include "harness/fault/fault_type.hpp"
#include "harness/fault/processes.hpp"
#include "harness/language/settings.hpp"
#include "harness/scenario/data/data_spec.hpp"
#include "harness/scenario/install/install_entry.hpp"
#include "harness/scenario/images/image_source.hpp"
#include "harness/scenario/objects/object_check.hpp"
#include "harness/scenario/own/own_deployment.hpp"
#include "harness/scenario/own/trial.hpp"
#include "harness/scenario/probes/probe.hpp"
#include "harness/scenario/redfish/redfish_settings.hpp"
#include "harness/scenario/steps/step.hpp"

namespace skidpad::scenario {

using namespace language;

enum class DriverName { sim, process, kind, remote };
enum class ProfileName { kubernetes, fast, sparse, eased, kind, crowded };
using cluster::TopologyType;
enum class Hosting { static_pods, self_hosted };

/// How many nodes play which role. With overlapping planes the etcd members live on the
/// control-plane nodes, and without workers those carry the workload too.
struct Topology {
  TopologyType type = TopologyType::overlapping_planes;
  std::uint32_t etcd = 3;
  std::uint32_t control_plane = 3;
  std::uint32_t workers = 0;
  std::uint32_t zones = 0;                  ///< of the workers; 0: none
  Hosting hosting = Hosting::static_pods;   ///< of API servers, scheduler and controller-manager
  std::optional<TimeSpan> certificate_lifetime;  ///< none: a year
  std::optional<TimeSpan> authority_lifetime;    ///< none: ten years
  bool encrypted_secrets = false;
  bool etcd_in_pods = false;                ///< otherwise static pods, whatever the hosting
  std::optional<std::string> etcd_release;  ///< none: the one that is there
  std::vector<std::string> etcd_arguments;  ///< "--snapshot-count=100"
  std::optional<std::string> release;       ///< of Kubernetes; none: that of the command line
  std::uint32_t dns_replicas = 0;           ///< pods of cluster DNS; 0: every node answers for itself
  std::optional<TimeSpan> restart_wait_max;  ///< of kubelets, for a container that keeps ending; none: that of the profile
  friend bool operator==(const Topology&, const Topology&) = default;
};

/// Nodes that play a role; a standalone node plays all three.
std::uint32_t node_count(const Topology& topology, Role role);
std::uint32_t node_count(const Topology& topology);
/// Nodes that a target stands for; 1 where only the run can tell.
std::uint32_t node_count(const Topology& topology, const Target& target);

/// A release of Kubernetes that the cluster can be taken to.
struct OfferedRelease {
  std::string version;                      ///< "v1.33.12", next_patch or next_minor
  std::optional<cluster::ReleaseFlaw> flaw;
  std::vector<std::string> etcd = {};       ///< as KubernetesRelease has it
  std::optional<InlineJson> objects = {}, migration = {};
  friend bool operator==(const OfferedRelease&, const OfferedRelease&) = default;
};

struct NodeRepair {
  bool acts = true;                             ///< enabled, and not paused
  std::optional<TimeSpan> unhealthy_after;      ///< Ready is not True for this long
  std::optional<TimeSpan> never_joined_after;   ///< machine made, node never seen
  Amount max_unhealthy;                         ///< the fuse: above it nothing is remediated
};

/// Keeps one etcd cluster on the workers; the targets managed_etcd_* mean that one, and so does `traffic` of kind etcd, which else goes to the cluster's own.
struct ManagedEtcdSettings {
  std::uint32_t size = 3;
  bool auto_recover = false;
  std::optional<TimeSpan> grace;                ///< before a quorum that is lost for good is repaired
  std::optional<TimeSpan> backup_every;         ///< none: no backups
  bool tls = false;
};

/// A controller that is not named does not run.
struct Controllers {
  std::map<std::string, Settings, std::less<>> settings;  ///< by their words; see harness/cluster/addon.hpp
  std::vector<OwnDeployment> own = {};
  friend bool operator==(const Controllers&, const Controllers&) = default;

  /// Null if none of `own` has this name.
  const OwnDeployment* find_own(std::string_view name) const;
  /// Whether it is named, and not with `enabled: false`.
  bool runs(std::string_view word) const;
  // What the harness itself goes by.
  bool have(cluster::Duty duty) const { return runs(cluster::word_for(duty)); }
  std::optional<NodeRepair> node_repair() const;
  std::optional<ManagedEtcdSettings> managed_etcd() const;
};

enum class WorkloadImage { echo, kv };

struct WorkloadDeployment {
  std::string name;
  WorkloadImage image = WorkloadImage::echo;
  std::uint32_t replicas = 1;
  std::optional<std::uint32_t> available_min;  ///< of a PodDisruptionBudget
  std::optional<std::string> service;   ///< name of the Service in front
  bool slow_to_end = false;             ///< its pods use most of their grace period
  bool renewed_after_snapshot = false;  ///< new pods for all of them, before the loss that the snapshot is for
  bool stateful = false;                ///< a StatefulSet instead of a Deployment
  friend bool operator==(const WorkloadDeployment&, const WorkloadDeployment&) = default;
};

enum class TrafficKind { http, kv, api, etcd };

/// Recorded requests of several clients, one after the other each.
struct Traffic {
  TrafficKind kind = TrafficKind::http;
  std::optional<std::string> service;   ///< http, kv
  Origin from = Origin::outside;        ///< http
  std::uint32_t keys = 10;              ///< all but http: few keys make clients meet
  std::uint32_t clients = 1;
  std::uint32_t watchers = 0;           ///< api, etcd: they follow the keys, and what they are told is judged
  TimeSpan every;       ///< from one request of a client to its next
  friend bool operator==(const Traffic&, const Traffic&) = default;
};

struct Workload {
  std::vector<WorkloadDeployment> deployments;
  std::vector<Traffic> traffic;
  friend bool operator==(const Workload&, const Workload&) = default;
};

/// What holds before the faults and must hold again after them.
struct SteadyState {
  TimeSpan hold;                              ///< without a break
  TimeSpan within;                            ///< to be reached before the faults
  std::optional<Amount> nodes_ready;
  std::optional<Amount> pods_ready;
  std::optional<Amount> etcd_healthy;
  std::optional<Amount> api_servers_ready;
  std::optional<Amount> managed_etcd_healthy;
  std::optional<Ratio> probe_success;         ///< least share of probes answered well while it holds
  std::vector<ObjectCheck> objects;           ///< beside what is installed
  friend bool operator==(const SteadyState&, const SteadyState&) = default;
};

/// A word of the language for a type of fault, which describes everything else about it.
struct FaultKind {
  const fault::FaultType* type = &fault::fault_types().front();
  const fault::FaultType* operator->() const { return type; }
  friend bool operator==(const FaultKind&, const FaultKind&) = default;
};
/// The type must exist.
FaultKind fault_kind(std::string_view word);
inline FaultKind fault_kind(fault::Kind kind) { return fault_kind(kind().word); }

/// How far a control plane that hosts itself has come.
enum class Creation { bootstrap, pivot, etcd_moved };

/// One fault. Which members and settings mean something depends on its type; see fields.hpp.
struct Fault {
  FaultKind kind;
  std::optional<std::string> name;      ///< for same_as_<name> in a later fault
  std::optional<Creation> during;       ///< while the cluster is being created; `at` counts from there
  std::optional<TimeSpan> at;           ///< since the steady state had held; neither given means at once
  std::optional<TimeSpan> after;        ///< since the previous fault was witnessed
  std::optional<std::string> when;      ///< a word of triggers.hpp, seen since the previous fault; `at` counts from there
  std::optional<TimeSpan> latest;       ///< since the previous fault: then it is made though its moment has not come
  std::optional<bool> is_optional;      ///< the run goes on if it cannot be made
  Target target{.choice = Target::Choice::none};
  std::optional<std::string> process;   ///< see harness/fault/processes.hpp
  std::optional<Target> from;           ///< links to these nodes only; none means to every other node
  Settings settings;                    ///< the type's own keys
  std::optional<TimeSpan> duration;     ///< until the harness takes it back; none: it stays to the end of the run
  std::optional<bool> until_recovered;  ///< it is taken back sooner if the cluster recovers in spite of it
  std::optional<Awaited> awaited{};     ///< where `when` is its word
  Step step{};
  std::optional<std::string> note{};
  TranslatedFrom translated_from{};
  friend bool operator==(const Fault&, const Fault&) = default;

  /// What the record calls it. @param index  its place among the faults
  std::string id(std::size_t index) const { return name.value_or(std::string(kind->word) + "-" + std::to_string(index + 1)); }
  bool is(fault::Kind other) const { return kind->word == other().word; }
  history::Effects effects() const { return fault::effects_of(*kind.type, process.value_or("")); }
  bool skips_time() const { return effects().has(history::Effect::time_skipped); }
  bool runs_commands() const { return kind->needs == driver::Capability::own_programs && !kind->is_step; }
  bool is_helm_step() const { return kind->word.starts_with("helm_"); }
  bool is_in_background() const { return settings.flag("background"); }
  /// Whether it hits certain pods, and not their nodes or a program there.
  bool hits_pods() const;
  /// Whether it is to hit them alone, by fault::OnPods, where that is possible.
  bool aims_at_pods() const { return kind->on_pods.make != nullptr && (kind->takes_pods || (target.selection.pods && settings.text("scope") != "nodes")); }
  /// Of the process that it hits; "" for none.
  std::string layer() const { return process ? std::string(fault::layer_of_process(*process)) : std::string(hits_pods() ? "workload" : ""); }
};

enum class MishapKind { failing, timed_out, answer_lost, killed, frozen, clock_jump };

/// The others hit the controller itself.
inline bool spoils_calls(MishapKind how) { return how == MishapKind::failing || how == MishapKind::timed_out || how == MishapKind::answer_lost; }

/// A disk answers at once, and time passes for nobody meanwhile.
inline bool can_hit_files(MishapKind how) { return how == MishapKind::failing || how == MishapKind::answer_lost || how == MishapKind::killed; }

/// Trouble at one certain call of a simulated controller, whenever that comes.
struct Mishap {
  std::string process;
  std::string call;                  ///< "PATCH /api/v1/nodes/*"
  std::uint32_t skip = 0;            ///< of such calls, since the run began, or since `at`
  MishapKind how = MishapKind::failing;
  std::optional<TimeSpan> duration;
  std::optional<TimeSpan> at;        ///< since the fault phase began; earlier calls do not count
  friend bool operator==(const Mishap&, const Mishap&) = default;
};

/// What the faults may touch, declared before they are made and asserted after.
struct BlastRadius {
  std::uint32_t nodes = 0;
  std::vector<Role> roles;
  std::vector<std::string> objects;     ///< Kubernetes kinds, such as Node or Pod
  friend bool operator==(const BlastRadius&, const BlastRadius&) = default;
};

/// When a run ends at once and takes everything back. What is absent ends none.
struct StopWhen {
  std::optional<TimeSpan> api_down;                 ///< no API server has been ready for so long
  std::optional<std::uint32_t> nodes_ready_below;
  std::optional<std::uint32_t> etcd_healthy_below;
  std::optional<std::uint32_t> pods_ready_below;    ///< of the workload
  friend bool operator==(const StopWhen&, const StopWhen&) = default;
};

/// Times count from the first fault.
struct Expect {
  std::optional<TimeSpan> detected_within;
  std::optional<TimeSpan> decided_within;
  std::optional<TimeSpan> acted_within;
  std::optional<TimeSpan> converged_within;
  std::optional<TimeSpan> redundancy_within;
  std::optional<TimeSpan> recovered_within;           ///< steady state regained; beside the floor, if it counts in it
  std::map<std::string, TimeSpan> downtime_max;       ///< by probe: the sum of its gaps
  std::map<std::string, TimeSpan> gap_max;            ///< by probe: the longest one
  std::optional<std::uint32_t> nodes_replaced;        ///< exactly
  std::vector<std::string> guarantees;                ///< names of check::guarantee_types()
  std::vector<std::string> end;                       ///< see check::facts_of_end()
  std::vector<ObjectExpectation> objects;
  std::vector<EndCommand> commands;
  friend bool operator==(const Expect&, const Expect&) = default;

  /// The limits of probes, each with its key.
  std::vector<std::pair<std::string, const std::map<std::string, TimeSpan>*>> probe_limits() const { return {{"downtime_max", &downtime_max}, {"gap_max", &gap_max}}; }
};

/// The keys that a file left out, such as "deadline" or "topology.workers". A scenario means the same with them written, so they never make two unequal.
struct DefaultsTaken {
  std::vector<std::string> keys;
  bool has(std::string_view key) const { return std::find(keys.begin(), keys.end(), key) != keys.end(); }
  friend bool operator==(const DefaultsTaken&, const DefaultsTaken&) { return true; }
};

struct UserFiles;

/// What was read from this machine when the scenario was loaded (install/user_files.hpp); null if it was only parsed. It never makes two unequal.
struct LoadedFiles {
  std::shared_ptr<const UserFiles> files;
  friend bool operator==(const LoadedFiles&, const LoadedFiles&) { return true; }
};

struct Scenario {
  std::string name;
  std::string hypothesis;                     ///< the file's first comment
  std::vector<std::string> behaviours;        ///< rows of the conformance profile; a user's own scenario may name none
  std::vector<DriverName> drivers;            ///< empty: every driver that can
  std::optional<ProfileName> profile;         ///< none: the driver's own
  Topology topology;
  std::vector<OfferedRelease> releases;       ///< empty: what there is, or the next patch and the next minor version
  Images images;
  std::vector<InstallEntry> install;
  Controllers controllers;
  std::optional<RedfishSettings> redfish;
  Workload workload;
  std::optional<DataSpec> data;
  SteadyState steady_state;
  std::vector<Fault> faults;
  std::vector<Mishap> mishaps;
  std::optional<TrialSpec> trial;
  BlastRadius blast_radius;
  StopWhen stop_when;
  std::vector<Probe> probes;
  Expect expect;
  TimeSpan deadline;                          ///< for the whole recovery, from the first fault
  std::optional<TimeSpan> give_up_after;      ///< for each recovery, from the end of the faults before it
  DefaultsTaken defaults;
  /// Then "workload" means the installed pods, in targets, `pods_ready` and `stop_when`.
  bool is_workload_installed() const { return !install.empty() && workload.deployments.empty(); }
  LoadedFiles loaded;
  friend bool operator==(const Scenario&, const Scenario&) = default;
};

inline bool hits_workers_alone(const Scenario& scenario) { return scenario.blast_radius.roles == std::vector{Role::worker}; }

inline bool has_traffic(const Scenario& scenario, TrafficKind kind) {
  return std::any_of(scenario.workload.traffic.begin(), scenario.workload.traffic.end(), [kind](const Traffic& traffic) { return traffic.kind == kind; });
}

/// Something wrong, and where in the scenario ("faults[0].target").
struct Problem {
  std::string path;
  std::string what;   ///< "...; expected ..."
};

/// The first thing in a scenario that contradicts itself, if any: counts, names, targets, deadlines.
std::optional<Problem> find_contradiction(const Scenario& scenario);
/// The same for spans that can be compared only under the timers in force; for the runner's plan.
std::optional<Problem> find_contradiction(const Scenario& scenario, const std::function<Duration(Timer)>& timer_value);

}  // namespace skidpad::scenario
