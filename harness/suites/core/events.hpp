/// @file events.hpp
/// What the watchers of the core record, beside the events of every run in harness/history/events.hpp.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::suites::core {

using history::EventFields;
using history::TypedEvent;

/// Samples of this metric are the revision of the API's store.
inline constexpr std::string_view api_revision_metric = "skidpad_api_revision";

/// When the conditions that end a run begin to count.
struct StopConditions : TypedEvent {
  static constexpr std::string_view kind = "stop_conditions";
  std::vector<std::string> watched;
  void fields(EventFields& f) { f.required("watched", watched); }
};
struct Stopped : TypedEvent {
  static constexpr std::string_view kind = "stopped";
  std::string condition, reason;
  void fields(EventFields& f) { f.field("condition", condition), f.required("reason", reason); }
};
/// A source of alerts does not answer.
struct Blind : TypedEvent {
  static constexpr std::string_view kind = "blind";
  std::string reason;
  void fields(EventFields& f) { f.required("reason", reason); }
};

/// The subject of events about the cluster's own etcd.
inline constexpr std::string_view own_etcd_subject = "cluster";

/// What each member of an etcd cluster answered when traffic had ended. Subject: the cluster.
struct EtcdData : TypedEvent {
  static constexpr std::string_view kind = "etcd_data";
  /// A member that did not answer has only `node`.
  struct Member {
    std::string node;
    std::optional<std::int64_t> hash, at, compacted;  ///< etcd's hash of all keys from `compacted` to `at`
    std::optional<std::int64_t> behind;               ///< its revision, if a linearizable read returned an outdated one
    void fields(EventFields& f) {
      f.required("node", node), f.sparse("hash", hash), f.sparse("at", at), f.sparse("compacted", compacted), f.sparse("behind", behind);
    }
  };
  std::int64_t revision = 0;
  std::vector<Member> members;
  void fields(EventFields& f) { f.field("revision", revision), f.required("members", members); }
};

/// Which members the cluster's etcd has after the recovery, and which each of them lists.
struct EtcdMemberLists : TypedEvent {
  static constexpr std::string_view kind = "etcd_member_lists";
  struct List {
    std::string node;
    std::optional<std::vector<std::string>> names;  ///< none if the member did not answer
    std::vector<std::string> astray;                ///< members listed at a former address
    void fields(EventFields& f) { f.required("node", node), f.sparse("names", names), f.sparse("astray", astray); }
  };
  std::vector<std::string> members;
  std::vector<List> lists;
  void fields(EventFields& f) { f.required("members", members), f.required("lists", lists); }
};

/// Recorded when something changes. Subject: a PodDisruptionBudget.
struct BudgetSeen : TypedEvent {
  static constexpr std::string_view kind = "disruption_budget";
  struct Pod {
    std::string pod, node;
    void fields(EventFields& f) { f.required("pod", pod), f.field("node", node); }
  };
  std::int64_t healthy = 0, demanded = 0;
  std::vector<Pod> came;    ///< became healthy since the previous event
  std::vector<Pod> failed;  ///< no longer healthy
  std::vector<Pod> taken;   ///< healthy until somebody deleted them
  void fields(EventFields& f) {
    f.required("healthy", healthy), f.required("demanded", demanded), f.sparse("came", came), f.sparse("failed", failed),
        f.sparse("taken", taken);
  }
};

/// Subject: a Service.
struct EndpointsSeen : TypedEvent {
  static constexpr std::string_view kind = "endpoints";
  std::vector<std::string> nodes;  ///< the nodes on which it has ready endpoints
  void fields(EventFields& f) { f.required("nodes", nodes); }
};

/// Subject: before or after the faults.
struct Inventory : TypedEvent {
  static constexpr std::string_view kind = "inventory";
  std::map<std::string, std::string> objects;  ///< UIDs by Kind/namespace/name
  std::optional<std::vector<std::string>> copies;  ///< only in records of earlier releases (event running_copies)
  void fields(EventFields& f) { f.field("objects", objects), f.sparse("copies", copies); }
};

/// What happened to the unrelated files and machines that a fault had put in place. Subject: the fault's ID.
struct Bystanders : TypedEvent {
  static constexpr std::string_view kind = "bystanders";
  struct Harm {
    std::string machine, what;
    void fields(EventFields& f) { f.required("machine", machine), f.required("what", what); }
  };
  std::vector<Harm> harmed;
  void fields(EventFields& f) { f.required("harmed", harmed); }
};

/// What controllers have left behind on objects after the recovery. Nodes that are not Ready are skipped.
struct Traces : TypedEvent {
  static constexpr std::string_view kind = "traces";
  static constexpr std::string_view cordon = "is cordoned";
  struct Trace {
    std::string object, what;
    void fields(EventFields& f) { f.required("object", object), f.required("what", what); }
  };
  std::vector<Trace> left;
  void fields(EventFields& f) { f.required("left", left); }
};

/// The pods that nodes run after the recovery, except static pods, and the UIDs that the API has.
struct NodePods : TypedEvent {
  static constexpr std::string_view kind = "node_pods";
  struct Pod {
    std::string node, pod, uid;
    void fields(EventFields& f) { f.required("node", node), f.required("pod", pod), f.required("uid", uid); }
  };
  std::vector<Pod> running;
  std::vector<std::string> known;
  void fields(EventFields& f) { f.required("running", running), f.required("known", known); }
};

/// What controllers asked of the machine provider. Times are seconds of the run.
struct MachineRequests : TypedEvent {
  static constexpr std::string_view kind = "machine_requests";
  struct Request {
    std::string machine;
    std::string verb;  ///< create, delete, power, reinstall or exchange
    std::int64_t tries = 0, failures = 0;
    double failed_from = 0, failed_until = 0;  ///< the longest series of consecutive failures
    void fields(EventFields& f) {
      f.required("machine", machine), f.required("verb", verb), f.required("tries", tries), f.required("failures", failures),
          f.sparse("failed_from", failed_from), f.sparse("failed_until", failed_until);
    }
  };
  /// The replacement of a static pod or a kubelet.
  struct Exchange {
    std::string machine, program, image;
    double asked = 0;
    std::optional<double> done;
    void fields(EventFields& f) {
      f.required("machine", machine), f.required("program", program), f.field("image", image), f.field("asked", asked),
          f.sparse("done", done);
    }
  };
  std::vector<Request> requests;
  std::vector<Exchange> exchanges;
  void fields(EventFields& f) { f.field("requests", requests), f.sparse("exchanges", exchanges); }
};

/// Recorded when something changes. Subject: a pod that belongs to a plane.
struct Placement : TypedEvent {
  static constexpr std::string_view kind = "placement";
  std::string plane;  ///< etcd, control-plane or worker
  std::string node;
  std::vector<std::string> node_planes;  ///< by the Node's labels
  std::optional<std::int64_t> hosts;     ///< while unscheduled: the number of nodes in its plane
  std::string reason;                    ///< while unscheduled: the scheduler's message
  bool gone = false;
  void fields(EventFields& f) {
    f.sparse("plane", plane), f.field("node", node), f.sparse("node_planes", node_planes), f.sparse("hosts", hosts),
        f.sparse("reason", reason), f.sparse("gone", gone);
  }
};

}  // namespace skidpad::suites::core
