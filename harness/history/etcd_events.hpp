/// @file etcd_events.hpp
/// What a client sees of an etcd cluster that may be restored, regardless of who operates it. The subject of each event is the cluster.
#pragma once

#include <algorithm>

#include "harness/history/typed_event.hpp"

namespace skidpad::history {

/// The member list, and which members answered a linearizable read. Recorded when it changes.
struct EtcdMembers : TypedEvent {
  static constexpr std::string_view kind = "etcd_members";
  struct Member {
    std::string id, name, node, zone;  ///< a member has no name until it has started
    std::string version;               ///< "" if it did not answer at all
    bool voter = false, healthy = false, leader = false;
    bool fragmented = false;  ///< its database is mostly free pages
    bool unlearned = false;   ///< it was a voter from the start, never a learner
    void fields(EventFields& f) {
      f.field("id", id), f.field("name", name), f.field("node", node), f.field("voter", voter), f.field("healthy", healthy);
      f.sparse("zone", zone), f.sparse("version", version), f.sparse("leader", leader), f.sparse("fragmented", fragmented),
          f.sparse("unlearned", unlearned);
    }
    bool serves() const { return voter && healthy; }
    const std::string& label() const { return name.empty() ? id : name; }
  };
  bool serves = false;
  std::optional<std::int64_t> wanted;
  std::string cluster_id;
  std::vector<Member> members;
  std::int64_t zones = 0;
  bool alarm = false;            ///< etcd says that the members' data differs
  bool alarm_of_nobody = false;  ///< an alarm of a member that was removed

  void fields(EventFields& f) {
    f.required("serves", serves), f.sparse("wanted", wanted), f.sparse("cluster_id", cluster_id), f.sparse("members", members);
    f.sparse("zones", zones), f.sparse("alarm", alarm), f.sparse("alarm_of_nobody", alarm_of_nobody);
  }
  /// Null if it is not listed.
  const Member* find(std::string_view id) const {
    const auto found = std::ranges::find(members, id, &Member::id);
    return found == members.end() ? nullptr : &*found;
  }
  std::int64_t voter_count() const { return std::ranges::count_if(members, &Member::voter); }
  std::int64_t serving_count() const { return std::ranges::count_if(members, &Member::serves); }
};

/// The cluster was restarted from a surviving member or a backup. Copied from the status of the controller that did it.
struct EtcdRecovery : TypedEvent {
  static constexpr std::string_view kind = "etcd_recovery";
  std::string id;
  std::string store;  ///< "api" for the control plane's etcd
  std::string member, requested_by, started_at, finished_at;
  bool from_backup = false;
  std::int64_t snapshot_revision = 0, restored_revision = 0;
  std::int64_t raised_to = 0;  ///< the revision at which the cluster continues

  void fields(EventFields& f) {
    f.field("id", id), f.sparse("store", store), f.sparse("member", member), f.sparse("requestedBy", requested_by),
        f.sparse("startedAt", started_at), f.sparse("finishedAt", finished_at);
    f.field("fromBackup", from_backup), f.sparse("snapshotRevision", snapshot_revision), f.field("restoredRevision", restored_revision),
        f.field("raisedTo", raised_to);
    f.allow_others();
  }
  /// 0 if it was not from a backup.
  std::int64_t backup_revision() const { return from_backup ? snapshot_revision : 0; }
};

/// The control plane's etcd after a restore.
struct EtcdRestored : TypedEvent {
  static constexpr std::string_view kind = "etcd_restored";
  bool same_cluster = false, compacted = false;
  void fields(EventFields& f) { f.required("same_cluster", same_cluster), f.required("compacted", compacted); }
};

/// A watch was told to list again.
struct EtcdRelist : TypedEvent {
  static constexpr std::string_view kind = "etcd_relist";
  std::int64_t newest = 0, compacted = 0;
  void fields(EventFields& f) { f.field("newest", newest), f.field("compacted", compacted); }
};

/// A linearizable read returned a lower revision than one before it.
struct EtcdRevisionBack : TypedEvent {
  static constexpr std::string_view kind = "etcd_revision_back";
  std::int64_t from = 0, to = 0;
  void fields(EventFields& f) { f.required("from", from), f.required("to", to); }
};

}  // namespace skidpad::history
