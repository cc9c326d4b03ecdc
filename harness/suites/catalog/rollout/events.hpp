/// @file events.hpp
/// What is recorded while a cluster that was made from a template upgrades to another version of it.
#pragma once

#include "harness/history/rollout_state.hpp"
#include "harness/suites/catalog/events.hpp"

namespace skidpad::suites::catalog {

/// Subject: the next version.
struct RolloutPlanned : TypedEvent {
  static constexpr std::string_view kind = "template_rollout_planned";
  struct Service {
    std::int64_t batch_size = 1;
    Duration interval = std::chrono::seconds(2);
    bool start_first = false;
    std::int64_t scale = 0;  ///< the smaller scale of the two versions; 0 for a global service
    bool per_node = false;   ///< an instance is replaced on its node
    void fields(EventFields& f) {
      f.required("batch_size", batch_size), f.milliseconds("interval_ms", interval), f.sparse("start_first", start_first),
          f.sparse("scale", scale), f.sparse("per_node", per_node);
    }
  };
  std::string from;
  std::string fails_with;
  std::map<std::string, Service> services;  ///< by component, or by the name of a service's objects
  void fields(EventFields& f) { f.required("from", from), f.sparse("fails_with", fails_with), f.required("services", services); }
};

using history::RolloutState;

/// Subject: a key of RolloutPlanned::services.
struct ServiceInstances : TypedEvent {
  static constexpr std::string_view kind = "template_instances";
  struct Instance {
    std::string name, node;
    std::string revision;  ///< of its image, its template's flags, or its command
    bool ready = false;
    bool healthy = false;  ///< according to its HealthCheck; without one, whether it is Ready
    void fields(EventFields& f) {
      f.required("name", name), f.sparse("node", node), f.required("revision", revision), f.sparse("ready", ready),
          f.sparse("healthy", healthy);
    }
  };
  std::map<std::string, Instance> instances;  ///< by UID
  std::string probe;                          ///< port and request line of its HealthCheck
  bool enforced = false;                      ///< the HealthCheck has a strategy that replaces containers
  Duration since{};                           ///< the change came after this time of the run
  void fields(EventFields& f) {
    f.required("instances", instances), f.sparse("probe", probe), f.sparse("enforced", enforced), f.milliseconds("since_ms", since);
  }
};

/// The ClusterTemplate says that an upgrade or a rollback has ended. Subject: the version that it names.
struct RolloutEnd : TypedEvent {
  static constexpr std::string_view kind = "template_rollout_end";
  std::vector<std::string> differences;
  void fields(EventFields& f) { f.required("differences", differences); }
};

}  // namespace skidpad::suites::catalog
