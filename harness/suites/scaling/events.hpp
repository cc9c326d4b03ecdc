/// @file events.hpp
/// What is recorded about workloads under a ScalePolicy, and about which pods answer for a Service.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::suites::scaling {

using history::EventFields;
using history::TypedEvent;

/// A workload with the policy in charge of it. Subject: Kind/NAMESPACE/NAME.
struct ScaledWorkload : TypedEvent {
  static constexpr std::string_view kind = "scaled_workload";
  std::int64_t min = 0, max = 0, increment = 0;
  std::int64_t replicas = 0, generation = 0;
  bool by_others = false;  ///< somebody other than the controller set the replicas
  bool locked = false, ready = false;  ///< the policy's conditions
  bool gone = false;
  void fields(EventFields& f) {
    f.field("min", min), f.field("max", max), f.field("increment", increment), f.field("replicas", replicas),
        f.field("generation", generation);
    f.sparse("by_others", by_others), f.sparse("locked", locked), f.sparse("ready", ready), f.sparse("gone", gone);
  }
};

/// Subject: NAMESPACE/NAME.
struct ScaledPod : TypedEvent {
  static constexpr std::string_view kind = "scaled_pod";
  std::string workload, node;
  std::int64_t rank = 0;  ///< higher is newer: the second of its creation, or its ordinal in a StatefulSet
  bool healthy = false, unschedulable = false, gone = false;
  void fields(EventFields& f) {
    f.required("workload", workload), f.sparse("node", node), f.sparse("rank", rank), f.sparse("healthy", healthy),
        f.sparse("unschedulable", unschedulable), f.sparse("gone", gone);
  }
};

/// Subject: cluster.
struct OpenHosts : TypedEvent {
  static constexpr std::string_view kind = "open_hosts";
  std::vector<std::string> nodes;
  void fields(EventFields& f) { f.required("nodes", nodes); }
};

/// One round of requests by name from the client pod. Subject: the Service.
struct ServiceAnswers : TypedEvent {
  static constexpr std::string_view kind = "service_answers";
  std::vector<std::string> ready;               ///< its Ready pods, before the round or after it
  std::map<std::string, std::int64_t> answers;  ///< by pod
  std::int64_t failed = 0;
  void fields(EventFields& f) { f.required("ready", ready), f.required("answers", answers), f.sparse("failed", failed); }
};

/// A pod's share of the requests is judged once it is this large. Then fewer than one pod in a million gets less than a quarter of its
/// share by chance.
inline constexpr std::int64_t judged_share_min = 32;

}  // namespace skidpad::suites::scaling
