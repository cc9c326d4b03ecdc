/// @file events.hpp
/// What is recorded of the releases that a cluster runs, from the API's objects in the order of their changes.
#pragma once

#include <algorithm>

#include "harness/history/typed_event.hpp"

namespace skidpad::suites::upgrades {

using history::EventFields;
using history::TypedEvent;

/// Subject: COMPONENT/NODE/POD, or kubelet/NODE.
struct InstanceSeen : TypedEvent {
  static constexpr std::string_view kind = "release_instance";
  std::string version;
  std::string emulated;  ///< the minor version that it behaves as, "1.32", where that is not its own
  bool runs = false;     ///< its program runs, as far as its kubelet has reported
  bool ready = false;
  bool leaves = false;    ///< somebody deleted it
  bool asks_own = false;  ///< it talks to no API server but its node's
  bool gone = false;
  void fields(EventFields& f) {
    f.sparse("version", version), f.sparse("emulated", emulated), f.field("runs", runs), f.field("ready", ready),
        f.sparse("leaves", leaves), f.sparse("asks_own", asks_own), f.sparse("gone", gone);
  }
};

/// The ClusterVersion. Subject: version.
struct ClusterVersion : TypedEvent {
  static constexpr std::string_view kind = "cluster_version";
  struct Component {
    std::string name, state, to;
    std::int64_t done = 0, of = 0;
    void fields(EventFields& f) {
      f.required("name", name), f.field("state", state), f.field("to", to), f.field("done", done), f.field("of", of);
    }
  };
  struct Etcd {
    std::optional<std::string> version;  ///< earlier releases did not record it
    std::string to;
    std::int64_t done = 0;  ///< members upgraded
    std::string backup;     ///< when it was taken
    void fields(EventFields& f) { f.sparse("version", version), f.field("to", to), f.field("done", done), f.field("backup", backup); }
  };

  // What the administrator wants.
  std::string desired;
  bool cancelled = false, paused = false, force = false, automatic = false;
  runtime::Duration delay{};
  bool own_request = false;  ///< the operator wrote `desired`

  // What the operator says.
  bool seen = false;  ///< it has observed the newest spec
  std::string version, progress, failure;
  std::map<std::string, std::string> conditions;  ///< statuses by type
  std::vector<Component> components;
  std::string going_to;  ///< the release of the upgrade under way
  bool back = false;     ///< that upgrade is being rolled back
  bool halted = false;
  std::optional<std::int64_t> on_trial_ms;  ///< the full proving time, while it runs
  std::optional<Etcd> etcd;                 ///< unless etcd is being rolled back
  std::string etcd_back;                    ///< the etcd release that is being rolled back

  void fields(EventFields& f) {
    f.field("desired", desired), f.field("cancelled", cancelled), f.sparse("paused", paused), f.sparse("force", force),
        f.sparse("automatic", automatic), f.milliseconds("delay_ms", delay), f.sparse("own_wish", own_request);
    f.field("seen", seen), f.field("version", version), f.field("progress", progress), f.field("failure", failure),
        f.field("conditions", conditions), f.field("components", components);
    f.sparse("going_to", going_to), f.sparse("back", back), f.sparse("halted", halted), f.sparse("on_trial_ms", on_trial_ms),
        f.sparse("etcd", etcd), f.sparse("etcd_back", etcd_back);
  }
  bool is(const std::string& condition) const { return conditions.contains(condition) && conditions.at(condition) == "True"; }
  /// Null if it is not listed.
  const Component* component(std::string_view name) const {
    const auto found = std::ranges::find(components, name, &Component::name);
    return found == components.end() ? nullptr : &*found;
  }
  Etcd of_etcd() const { return etcd.value_or(Etcd()); }
};

/// Subject: Kind/NAME of a component's workload.
struct WorkloadSeen : TypedEvent {
  static constexpr std::string_view kind = "release_workload";
  std::string version;
  std::vector<std::string> flags;
  /// Names of flags that are not the administrator's: a version of the cluster's template sets them.
  std::vector<std::string> of_template = {};
  void fields(EventFields& f) { f.field("version", version), f.field("flags", flags), f.sparse("of_template", of_template); }
};

/// Subject: a release.
struct ReleaseOffered : TypedEvent {
  static constexpr std::string_view kind = "release_offered";
  std::int64_t storage_version = 0;
  std::string etcd;  ///< if the release includes an etcd version
  std::string flaw;  ///< a deliberate flaw, if it has one
  void fields(EventFields& f) { f.field("storage_version", storage_version), f.sparse("etcd", etcd), f.sparse("flaw", flaw); }
};

/// After the recovery.
struct UpgradeBackups : TypedEvent {
  static constexpr std::string_view kind = "upgrade_backups";
  std::vector<std::string> nodes;           ///< control-plane nodes that hold a backup of the operator's
  std::map<std::string, std::string> etcd;  ///< the version of each node's member
  void fields(EventFields& f) { f.field("nodes", nodes), f.sparse("etcd", etcd); }
};

}  // namespace skidpad::suites::upgrades
