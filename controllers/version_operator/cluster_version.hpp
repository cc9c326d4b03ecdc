/// @file cluster_version.hpp
/// The ClusterVersion as the operator reads and writes it: what a user asks for, and everything that is remembered of an upgrade, so that
/// any leader can go on from there.
/// Promise: what is read from a status is what was written into one; unknown fields of the spec are the schema's business.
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
/// The one object of the cluster.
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
  std::optional<Duration> proving_time;  ///< none: the operator's own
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

/// An upgrade that is under way, or its way back.
struct Upgrade {
  Upgrade() {}
  Version from;
  Version to;
  bool back = false;      ///< everything goes to `from` again
  std::string why;        ///< it goes back, or waits for a person
  bool regretted = false; ///< it goes back because its owner desired `from` again: the release has not failed
  bool halted = false;    ///< a person has to decide
  bool paused = false;    ///< it rests because somebody asked for it
  WallTime started{};
  WallTime progressed{};  ///< when one more instance was exchanged, or the direction changed
  std::size_t exchanged = 0;  ///< the most there were at once in this direction, in this step
  int steps = 1;              ///< 2: new programs behave as the minor version before at first
  std::string emulated;       ///< in the first of two steps that version, "1.32"
  std::optional<WallTime> proving_since;  ///< all of the first step is done; the second begins once the release has proven itself
  std::int64_t stored = 0;    ///< newest storage format in which any API server may have written
  const Version& goal() const { return back ? from : to; }
  /// Everything still behaves as before.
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

/// A release that was taken back: not tried again until asked for anew.
struct FailedRelease {
  FailedRelease() {}
  Version version;
  std::int64_t generation = 0;  ///< of the spec that asked for it
  friend bool operator==(const FailedRelease&, const FailedRelease&) = default;
};

/// The cluster's own etcd, which goes to the release that the Kubernetes release brings once that runs everywhere.
struct EtcdStatus {
  EtcdStatus() {}
  std::string version;    ///< of the oldest member; "" = not looked at
  std::string from;       ///< under way from there ...
  std::string to;         ///< ... to there; "" at rest
  bool back = false;      ///< it goes to `from` again
  bool halted = false;    ///< a person has to decide
  std::size_t done = 0;
  std::size_t of = 0;
  WallTime started{};
  WallTime progressed{};
  std::string failed;     ///< the release that was taken back
  std::string message;    ///< what it waits for, or why it stays
  friend bool operator==(const EtcdStatus&, const EtcdStatus&) = default;
};

struct Status {
  Status() {}
  std::optional<Version> version;   ///< what all components run
  std::int64_t observed_generation = 0;
  std::string progress;
  std::string step;                 ///< "1 of 2: v1.33.2 behaves as v1.32"; "" at rest
  std::string way_back;             ///< whether, and until when, the upgrade can be taken back without risk; "" at rest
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

/// What is absent or unreadable has its default: the API server refuses the rest by the schema.
Spec spec_of(const Json& object);
Status status_of(const Json& object);
Json to_json(const Status& status);
/// Who last wrote spec.desired, by the API server's own books; "" where they do not say.
std::string requester_of(const Json& object);

Json custom_resource_definition();

}  // namespace skidpad::controllers::version_operator
