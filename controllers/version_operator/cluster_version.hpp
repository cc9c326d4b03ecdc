/// @file cluster_version.hpp
/// The ClusterVersion as the operator reads and writes it: what a user asks for, and the full state of an upgrade, so that any leader can
/// continue it.
/// Promise: a status reads back as it was written. Unknown fields of the spec are left to the schema.
#pragma once

#include <optional>
#include <vector>

#include "controllers/common/window.hpp"
#include "controllers/version_operator/version.hpp"
#include "harness/client/kubernetes/object.hpp"

namespace skidpad::controllers::version_operator {

using runtime::Duration;
using runtime::Result;
using runtime::WallTime;

namespace types {
inline const client::ResourceType cluster_versions{"skidpad.dev", "v1", "clusterversions", "ClusterVersion", client::Scope::cluster};
}
/// The name of the cluster's only ClusterVersion.
inline constexpr char object_name[] = "version";

struct Spec {
  Spec() {}
  std::optional<Version> desired;
  std::string channel;
  bool automatic = false;
  Duration delay = std::chrono::hours(24);
  std::optional<Window> window;
  bool paused = false;
  bool cancel = false;
  bool force = false;
  std::optional<Duration> backup_age_max;
  std::optional<Duration> proving_time;  ///< none: the operator's default
};

enum class ComponentState {
  not_started,
  running,
  completed,
  failed,
  back_off
};
std::string_view to_text(ComponentState state);  ///< "NotStarted", ...

struct ComponentStatus {
  ComponentStatus() {}
  std::string name;
  std::string kind;
  ComponentState state = ComponentState::not_started;
  std::string from;
  std::string to;
  std::size_t done = 0;
  std::size_t of = 0;
  std::string message;
  friend bool operator==(const ComponentStatus&, const ComponentStatus&) = default;
};

/// An upgrade in progress, or its rollback.
struct Upgrade {
  Upgrade() {}
  Version from;
  Version to;
  bool back = false;      ///< rolling back to `from`
  std::string why;        ///< why it is rolling back, or waiting for a person
  bool regretted = false; ///< rolling back because the administrator desired `from` again; the release has not failed
  bool halted = false;    ///< a person has to decide
  bool paused = false;    ///< paused on request
  WallTime started{};
  WallTime progressed{};  ///< when one more instance was replaced, or the direction changed
  std::size_t exchanged = 0;  ///< the most replaced instances seen at once, in this direction and stage
  int steps = 1;              ///< stages; 2: new programs first emulate the previous minor version
  std::string emulated;       ///< the emulated version during the first of two stages, "1.32"
  std::optional<WallTime> proving_since;  ///< when the first stage was complete; the second begins after the proving time
  std::int64_t stored = 0;    ///< newest storage format in which any API server may have written
  const Version& goal() const { return back ? from : to; }
  /// Whether everything still behaves as the previous minor version.
  bool is_first_step() const { return !back && !emulated.empty(); }
  friend bool operator==(const Upgrade&, const Upgrade&) = default;
};

struct HistoryEntry {
  HistoryEntry() {}
  std::string version;
  std::string state;      ///< "Partial", "Completed", "RolledBack"
  WallTime started{};
  std::optional<WallTime> completed;
  std::string requested_by;
  bool forced = false;
  friend bool operator==(const HistoryEntry&, const HistoryEntry&) = default;
};
inline constexpr std::size_t history_max = 100;

/// A release that was rolled back. It is not tried again until it is requested again.
struct FailedRelease {
  FailedRelease() {}
  Version version;
  std::int64_t generation = 0;  ///< of the spec that asked for it
  friend bool operator==(const FailedRelease&, const FailedRelease&) = default;
};

/// The cluster's own etcd. Once a Kubernetes release runs everywhere, etcd is upgraded to the version that the release includes.
struct EtcdStatus {
  EtcdStatus() {}
  std::string version;    ///< of the oldest member; "" = not observed
  std::string from;       ///< the version being upgraded from
  std::string to;         ///< the version being upgraded to; "" if idle
  bool back = false;      ///< rolling back to `from`
  bool halted = false;    ///< a person has to decide
  std::size_t done = 0;
  std::size_t of = 0;
  WallTime started{};
  WallTime progressed{};
  std::string failed;     ///< the release that was rolled back
  std::string message;    ///< what it waits for, or why it is not upgraded
  friend bool operator==(const EtcdStatus&, const EtcdStatus&) = default;
};

struct Status {
  Status() {}
  std::optional<Version> version;   ///< what all components run
  std::int64_t observed_generation = 0;
  std::string progress;
  std::string step;                 ///< "1 of 2: v1.33.2 behaves as v1.32"; "" if idle
  std::string way_back;             ///< whether, and until when, the upgrade can be rolled back safely; "" if idle
  std::string failure;
  std::vector<ComponentStatus> components;
  std::vector<HistoryEntry> history;  ///< newest first
  std::optional<Upgrade> upgrade;
  std::optional<FailedRelease> failed;
  bool pruning = false;             ///< the upgrade has succeeded, and the objects that its release lacks are yet to be deleted
  EtcdStatus etcd;
  Json conditions = Json::array();
  friend bool operator==(const Status&, const Status&) = default;
};

/// Absent or unreadable fields get their defaults. The API server's schema rejects other mistakes.
Spec spec_of(const Json& object);
Status status_of(const Json& object);
Json to_json(const Status& status);
/// Who last wrote spec.desired, according to managedFields; "" if they do not say.
std::string requester_of(const Json& object);

Json custom_resource_definition();

}  // namespace skidpad::controllers::version_operator
