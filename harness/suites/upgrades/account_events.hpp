/// @file account_events.hpp
/// What is recorded of an upgrade's pauses and history, and of the objects and migrations that releases bring.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::suites::upgrades {

/// Further fields of the ClusterVersion. Subject: version. Dates are seconds since 1970.
struct UpgradeAccount : history::TypedEvent {
  static constexpr std::string_view kind = "upgrade_account";
  struct Entry {
    std::string version, state, by;
    std::int64_t started = 0, completed = 0;
    void fields(history::EventFields& f) {
      f.required("version", version), f.field("state", state), f.field("by", by), f.field("started", started),
          f.sparse("completed", completed);
    }
    friend bool operator==(const Entry&, const Entry&) = default;
  };
  std::vector<std::string> asked_by;  ///< the field managers of spec.desired
  bool pause_asked = false;
  bool paused = false;  ///< according to the status
  std::string version, going_to;
  std::vector<Entry> entries;  ///< newest first
  std::int64_t date = 0;       ///< by the harness' clock
  void fields(history::EventFields& f) {
    f.field("asked_by", asked_by), f.sparse("pause_asked", pause_asked), f.sparse("paused", paused), f.field("version", version),
        f.sparse("going_to", going_to), f.field("history", entries), f.field("date", date);
  }
};

/// Subject: a release.
struct ReleaseContents : history::TypedEvent {
  static constexpr std::string_view kind = "release_contents";
  std::optional<std::map<std::string, std::string>> objects;  ///< what each Kind/NAME contains; none without a list
  bool migration = false;
  void fields(history::EventFields& f) { f.sparse("objects", objects), f.sparse("migration", migration); }
};

/// An object of kube-system without an owner, of a kind that releases can manage. Subject: Kind/NAME.
struct SystemObject : history::TypedEvent {
  static constexpr std::string_view kind = "system_object";
  bool managed = false, gone = false;
  std::string content;  ///< a digest of its data and images
  void fields(history::EventFields& f) { f.sparse("managed", managed), f.sparse("gone", gone), f.sparse("content", content); }
};

/// Subject: its release.
struct MigrationJob : history::TypedEvent {
  static constexpr std::string_view kind = "migration_job";
  std::string uid;
  bool succeeded = false, failed = false, gone = false;
  void fields(history::EventFields& f) {
    f.required("uid", uid), f.sparse("succeeded", succeeded), f.sparse("failed", failed), f.sparse("gone", gone);
  }
};

/// Subject: its release.
struct MigrationMarker : history::TypedEvent {
  static constexpr std::string_view kind = "migration_marker";
  bool gone = false;
  void fields(history::EventFields& f) { f.field("gone", gone); }
};

}  // namespace skidpad::suites::upgrades
