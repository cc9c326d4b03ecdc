/// @file observation.hpp
/// One look at a cluster: what it runs, what it is asked to run, and what is remembered. The observer makes it; what is decided and done
/// afterwards only reads it.
#pragma once

#include "controllers/version_operator/etcd_turn.hpp"
#include "controllers/version_operator/release.hpp"
#include "controllers/version_operator/release_extras.hpp"

namespace skidpad::controllers::version_operator {

/// What a program is to be: a version, and in the first of two steps the one before, "1.32", as which it still behaves.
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
  std::string image;               ///< that it runs; "" for a kubelet
  std::optional<Version> version;  ///< that it has been given
  std::optional<Version> coming;   ///< of a kubelet: its machine may have been given this one, of which its Node does not tell yet
  std::string emulated;            ///< as which it behaves for the time of an upgrade
  std::string owner_emulated;      ///< as which it behaves by a flag of its administrator's, which an upgrade keeps
  bool serves = false;             ///< it does its work, in this very version
  bool is_ready = false;           ///< by its kubelet's word: it may serve others though it did not answer us
  bool runs = false;  ///< its container does
  bool going = false;              ///< it ends, and another comes in its place
  bool begun = false;              ///< it is in work: its exchange takes several steps
  bool held = false;               ///< in work and well: others have to act before it gets on, not the release
  bool off = false;                ///< its machine is
  bool lost = false;               ///< its node is silent, and no exchange of it is the reason
  bool locks_kubelet_out = false;  ///< an API server, that of its own node
  std::int64_t restarts = 0;
  std::string trouble;             ///< why it does not serve: "CrashLoopBackOff"
  bool is(const Target& target) const { return version == target.version && emulated == target.emulated; }
};

/// The operator itself, where a release brings a new one: it goes first, so that the new one does the rest.
inline constexpr char own_program[] = "version-operator";

enum class Rollout {
  one_by_one,          ///< the operator exchanges each instance
  by_its_controller,   ///< whoever keeps the instances exchanges them once they are offered another release
};

struct Component {
  Component() {}
  std::string name;                ///< as images are named: "kube-apiserver"
  std::string kind;                ///< "DaemonSet", "Deployment", "Node"
  Rollout rollout = Rollout::one_by_one;
  std::string image;               ///< new instances get it; "" where each has its own
  std::optional<Version> offered;  ///< the version of that image
  std::string offered_emulated;    ///< as which new instances behave for the time of an upgrade
  bool owner_emulates = false;     ///< somebody else told it to behave as another version: that is not touched
  std::size_t wanted = 0;          ///< instances there should be
  std::vector<Instance> instances; ///< in name order
  bool prepared = false;           ///< something was changed for the exchange alone, and is to be put back
  bool is_offer_unheard = false;   ///< by who makes the instances: a new one would be like the old ones
};

struct Observation {
  Observation() {}
  Spec spec;
  Status status;
  std::int64_t generation = 0;
  std::string requested_by;
  Releases releases;
  ExtrasSight extras;
  std::string closed_gate;         ///< why the cluster's template allows no further batch now; "" if it does
  std::vector<Component> components;  ///< in the order in which they are upgraded
  std::vector<std::string> removed_apis_used;  ///< through which objects are written that the desired release does not serve
  std::vector<std::string> nodes_unwell;  ///< "worker-1 (NotReady)"
  std::size_t etcd_members = 0;    ///< of the cluster's own etcd, as far as they are pods
  std::size_t etcd_ready = 0;
  std::optional<EtcdSight> etcd;   ///< none: it is not looked at, or not ours to upgrade
  std::optional<WallTime> backup_taken;  ///< of that etcd, as somebody noted on the ClusterVersion
  WallTime now{};
  Duration unchanged_for{};        ///< since the last instance was exchanged, by our own clock
  Duration on_trial_for{};         ///< since the proving time began, likewise
};

/// Whether all of it is that, and works.
bool runs(const Component& component, const Target& target);
/// How many instances serve as that.
std::size_t count_serving(const Component& component, const Target& target);
/// What everything runs; none while there is more than one version, or something does not work.
std::optional<Version> common_version(const std::vector<Component>& components);

}  // namespace skidpad::controllers::version_operator
