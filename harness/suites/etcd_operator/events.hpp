/// @file events.hpp
/// What the watchers of the etcd operator's cluster record. What any client sees of it is in harness/history/etcd_events.hpp.
#pragma once

#include "harness/history/etcd_events.hpp"

namespace skidpad::suites::etcd_operator {

using history::EtcdMembers;
using history::EtcdRecovery;
using history::EventFields;
using history::TypedEvent;

/// The EtcdCluster: its spec, and the status that the operator reports. Recorded when it changes. Subject: the cluster.
struct ClusterStatus : TypedEvent {
  static constexpr std::string_view kind = "etcd_status";
  std::int64_t generation = 0;
  bool paused = false, may_recover = false;
  std::string grace;  ///< before a lost quorum is repaired: "10m"
  std::string wanted_version;

  bool available = false, degraded = false, progressing = false, said_paused = false;
  std::string phase, version;
  std::int64_t ready = 0, voters = 0;
  std::vector<std::string> ready_members;
  bool defragments = false;              ///< the operator waits for a member that is defragmenting
  std::int64_t defragment_failures = 0;  ///< in a row

  void fields(EventFields& f) {
    f.field("generation", generation), f.field("paused", paused), f.field("may_recover", may_recover), f.field("grace", grace),
        f.field("wanted_version", wanted_version);
    f.field("available", available), f.field("degraded", degraded), f.field("progressing", progressing),
        f.field("said_paused", said_paused);
    f.field("phase", phase), f.field("version", version), f.field("ready", ready), f.field("voters", voters),
        f.field("ready_members", ready_members);
    f.sparse("defragments", defragments), f.sparse("defragment_failures", defragment_failures);
  }
  bool is_recovering() const { return phase == "Recovering"; }
};

/// The contents of the object store, and the EtcdBackup. Recorded when either changes. Subject: the cluster.
struct Backups : TypedEvent {
  static constexpr std::string_view kind = "etcd_backups";
  struct Object {
    std::string name;
    std::int64_t revision = 0;
    bool whole = false, damaged = false;  ///< neither: it could not be read, or is no backup
    void fields(EventFields& f) {
      f.required("name", name), f.sparse("revision", revision), f.field("whole", whole), f.sparse("damaged", damaged);
    }
  };
  bool answers = true;  ///< whether the store answers
  std::vector<Object> objects;
  std::string of_former_cluster;     ///< an object that an earlier cluster of that name left
  std::vector<std::string> claimed;  ///< the backups that the status lists, the newest last
  std::int64_t every_seconds = 0, count_max = 0;
  bool unwanted = false;  ///< there is no EtcdBackup any more
  bool said_stale = false;
  std::int64_t failures = 0;  ///< in a row
  runtime::Duration since_last_look{};

  void fields(EventFields& f) {
    f.field("answers", answers), f.field("objects", objects), f.sparse("of_former_cluster", of_former_cluster), f.field("claimed", claimed),
        f.field("every_seconds", every_seconds);
    f.field("count_max", count_max), f.sparse("unwanted", unwanted), f.field("said_stale", said_stale), f.field("failures", failures),
        f.milliseconds("since_last_look_ms", since_last_look);
  }
  /// The revisions of the intact backups, by name.
  std::map<std::string, std::int64_t> whole() const {
    std::map<std::string, std::int64_t> found;
    for (const Object& object : objects) {
      if (object.whole) found[object.name] = object.revision;
    }
    return found;
  }
  /// When the previous state was last observed.
  runtime::Duration last_look() const { return time - since_last_look; }
};

/// Subject: the name of an EtcdRestore.
struct RestoreStatus : TypedEvent {
  static constexpr std::string_view kind = "etcd_restore";
  std::string uid, phase, cluster, reason;
  std::int64_t revision = 0;  ///< of its backup
  void fields(EventFields& f) {
    f.field("uid", uid), f.field("phase", phase), f.field("cluster", cluster), f.field("reason", reason), f.field("revision", revision);
  }
  bool has_ended() const { return phase == "Finished" || phase == "Failed"; }
};

/// The members' pods and Secrets. Subject: the cluster.
struct MemberPods : TypedEvent {
  static constexpr std::string_view kind = "etcd_pods";
  struct Pod {
    std::string name, uid, node, phase;
    bool deleting = false;
    void fields(EventFields& f) {
      f.field("name", name), f.field("uid", uid), f.field("node", node), f.field("phase", phase), f.field("deleting", deleting);
    }
  };
  std::vector<Pod> pods;
  std::vector<std::string> secrets;
  void fields(EventFields& f) { f.required("pods", pods), f.sparse("secrets", secrets); }
};

/// After a recovery: whether the data that members had before is still on their hosts. Subject: the cluster.
struct OldData : TypedEvent {
  static constexpr std::string_view kind = "etcd_old_data";
  struct Member {
    std::string name, node;
    bool kept = false;
    void fields(EventFields& f) { f.field("name", name), f.field("node", node), f.required("kept", kept); }
  };
  std::string recovery;
  std::vector<Member> members;
  void fields(EventFields& f) { f.field("recovery", recovery), f.required("members", members); }
};

/// The state of an EtcdCluster or EtcdBackup that a fault created, at the time of its deletion. Subject: the fault's ID.
struct Outcome : TypedEvent {
  static constexpr std::string_view kind = history::event_kind::outcome;
  std::optional<std::int64_t> size, serving;   ///< of a cluster; serving: members that answered a linearizable read
  std::optional<std::int64_t> claimed, whole;  ///< of a backup: how many its status lists, and how many of them are intact in the store
  std::string phase, reason;                   ///< as the operator reports them
  void fields(EventFields& f) {
    f.sparse("size", size), f.sparse("serving", serving), f.sparse("claimed", claimed), f.sparse("whole", whole), f.sparse("phase", phase),
        f.field("reason", reason);
  }
};

}  // namespace skidpad::suites::etcd_operator
