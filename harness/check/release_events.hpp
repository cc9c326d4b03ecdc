/// @file release_events.hpp
/// What is recorded of the releases that a cluster runs, and that record as the checks read it: who runs which version at a moment.
/// Recorded by harness/scenario/release_watch.hpp, from the API's objects in the order of their changes.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/check/calm.hpp"
#include "harness/check/verdict.hpp"
#include "harness/history/record.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::check {

/// Subject: COMPONENT/NODE/POD, or kubelet/NODE. version; runs, ready; leaves: somebody deleted it; gone; emulated: the minor version that it behaves
/// as, "1.32", where that is not its own; asks_own: it talks to no API server but its node's.
inline constexpr std::string_view instance_event = "release_instance";
/// Subject: version. The ClusterVersion: desired, cancelled, version, seen (the operator knows the newest wish), conditions by type, components, failure;
/// etcd, unless that is being taken back: version, to, done (members), backup (when it was taken). Where they apply: paused, force, automatic, delay_ms;
/// own_wish: the operator wrote `desired`; going_to: the release of the upgrade under way; halted; back: that upgrade is being taken back;
/// etcd_back: the release of etcd that is; on_trial_ms: the full proving time, while it runs.
inline constexpr std::string_view cluster_version_event = "cluster_version";
/// Subject: Kind/NAME of a component's workload. version, flags.
inline constexpr std::string_view workload_event = "release_workload";
/// Subject: a release that is offered. storage_version; etcd, where it brings one; flaw, where it has one on purpose.
inline constexpr std::string_view offered_event = "release_offered";
/// Subject: after. nodes: those of the control plane that hold a backup of the version operator's.
inline constexpr std::string_view upgrade_backups_event = "upgrade_backups";

inline constexpr std::string_view api_server_component = "kube-apiserver";

struct ReleaseInstance {
  std::string subject;
  std::string component;
  std::string node;
  runtime::Version version;
  std::string emulated;  ///< likewise; "" = it is itself
  bool runs = false;     ///< its program does, as far as its kubelet has said
  bool ready = false;
  bool leaves = false;
  bool asks_own = false;  ///< talks to no API server but its node's
  /// "v1.33.12", or "v1.33.12 as v1.32".
  std::string release() const { return version.text + (emulated.empty() ? "" : " as v" + emulated); }
  runtime::Duration created{};  ///< when it was first seen
  runtime::Duration seen{};     ///< when this last changed
};

class ReleaseInstances {
 public:
  /// The instance as it was before the event; none if it is new, or the event tells of no instance.
  std::optional<ReleaseInstance> apply(const history::Event& event);
  /// Null if it is gone.
  const ReleaseInstance* find(std::string_view subject) const;
  const std::map<std::string, ReleaseInstance, std::less<>>& all() const { return instances_; }

 private:
  std::map<std::string, ReleaseInstance, std::less<>> instances_;
};

/// Whether such a fault explains that an instance went, or is not what it was.
bool takes_instance(const history::FaultInterval& fault, const ReleaseInstance& instance);
/// Whether one that was injected since the instance last changed does.
bool is_faults_doing(const std::vector<history::FaultInterval>& faults, const ReleaseInstance& instance, runtime::Duration now);
/// Whether somebody took a Ready instance away.
bool is_taken(const std::optional<ReleaseInstance>& before, const ReleaseInstance* now);

inline bool is_upgrade_wish(const history::FaultInterval& fault) { return fault.kind == "upgrade_cluster"; }
/// The times of faults that touch more than workers; an owner's wish for an upgrade is none. `is_harmless` leaves more out.
std::vector<Disturbance> hits_on_control_plane(const history::RunRecord& record, const FaultFilter& is_harmless = {});
/// When the control plane first lost a disk, or the end of time: after that its objects may come from a snapshot, and change without anybody's doing.
runtime::Duration first_setback(const history::RunRecord& record);

}  // namespace skidpad::check
