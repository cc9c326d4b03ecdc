/// @file observation.hpp
/// One observation of a cluster: what it runs, what it is asked to run, and the saved status. The observer creates it. Later decisions and
/// steps only read it.
#pragma once

#include "controllers/version_operator/etcd_upgrade.hpp"
#include "controllers/version_operator/release.hpp"
#include "controllers/version_operator/release_extras.hpp"

namespace skidpad::controllers::version_operator {

/// What a program should run: a version and, in the first of two stages, the previous minor version that it emulates, "1.32".
struct Target {
  Target(Version version, std::string emulated = "") : version(std::move(version)), emulated(std::move(emulated)) {}
  Version version;
  std::string emulated;
  friend bool operator==(const Target&, const Target&) = default;
};

/// One program that runs a component: a pod, or a node with its kubelet.
struct Instance {
  Instance() {}
  std::string name;
  std::string uid;
  std::string node;
  std::string image;               ///< the image that it runs; "" for a kubelet
  std::optional<Version> version;  ///< the version that it has been given
  std::optional<Version> coming;   ///< for a kubelet: a version that its machine may have been given, but its Node does not show yet
  std::string emulated;            ///< the version that it emulates during an upgrade
  std::string owner_emulated;      ///< the version that it emulates through an administrator's flag, which an upgrade keeps
  bool serves = false;             ///< it does its work, in this very version
  bool is_ready = false;           ///< according to its kubelet; it may serve others although it did not answer us
  bool runs = false;  ///< its container is running
  bool going = false;              ///< it is terminating, and will be replaced
  bool begun = false;              ///< its replacement, which takes several steps, has begun
  bool held = false;               ///< being replaced and healthy; it waits for others to act, not for the release
  bool off = false;                ///< its machine is off
  bool lost = false;               ///< its node is silent, and not because it is being replaced
  bool locks_kubelet_out = false;  ///< an API server that locks out its own node's kubelet
  std::int64_t restarts = 0;
  std::string trouble;             ///< why it does not serve: "CrashLoopBackOff"
  bool is(const Target& target) const { return version == target.version && emulated == target.emulated; }
};

/// The operator itself. If a release includes a new one, it is upgraded first, so that the new one does the rest.
inline constexpr char own_program[] = "version-operator";

enum class Rollout {
  one_by_one,          ///< the operator replaces each instance
  by_its_controller,   ///< the instances' controller replaces them once it is given another release
};

struct Component {
  Component() {}
  std::string name;                ///< as images are named: "kube-apiserver"
  std::string kind;                ///< "DaemonSet", "Deployment", "Node"
  Rollout rollout = Rollout::one_by_one;
  std::string image;               ///< the image for new instances; "" if each has its own
  std::optional<Version> offered;  ///< the version of that image
  std::string offered_emulated;    ///< the version that new instances emulate during an upgrade
  bool owner_emulates = false;     ///< somebody else has set an emulated version, which is left alone
  std::size_t wanted = 0;          ///< instances there should be
  std::vector<Instance> instances; ///< in name order
  bool prepared = false;           ///< something was changed only for the replacement, and must be restored
  bool is_offer_unheard = false;   ///< its controller has not seen the change yet, so a new instance would still be old
};

struct Observation {
  Observation() {}
  Spec spec;
  Status status;
  std::int64_t generation = 0;
  std::string requested_by;
  Releases releases;
  ObservedExtras extras;
  std::string closed_gate;         ///< why the cluster's template allows no further batch now; "" if it does
  std::vector<Component> components;  ///< in the order in which they are upgraded
  std::vector<std::string> removed_apis_used;  ///< uses of APIs that the desired release no longer serves
  std::vector<std::string> nodes_unwell;  ///< "worker-1 (NotReady)"
  std::size_t etcd_members = 0;    ///< members of the cluster's own etcd that run as pods
  std::size_t etcd_ready = 0;
  std::optional<ObservedEtcd> etcd;   ///< none: not observed, or not the operator's to upgrade
  std::optional<WallTime> backup_taken;  ///< etcd's last backup, as noted on the ClusterVersion
  WallTime now{};
  Duration unchanged_for{};        ///< since the last instance was replaced, by our own clock
  Duration on_trial_for{};         ///< since the proving time began, likewise
};

/// Whether all instances of the component run the target, and work.
bool runs(const Component& component, const Target& target);
/// How many instances serve with the target version.
std::size_t count_serving(const Component& component, const Target& target);
/// What everything runs; none while there is more than one version, or something does not work.
std::optional<Version> common_version(const std::vector<Component>& components);

}  // namespace skidpad::controllers::version_operator
