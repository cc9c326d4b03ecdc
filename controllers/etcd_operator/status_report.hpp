/// @file status_report.hpp
/// Builds a cluster's status, with conditions, and its Events from one observation and the decision made on it. Pure.
/// Promise (E23): the report shows what the members answer, not what was requested of them.
#pragma once

#include "controllers/etcd_operator/observation.hpp"
#include "harness/client/kubernetes/event_recorder.hpp"

namespace skidpad::controllers::etcd_operator {

struct StatusReport {
  struct Event {
    client::EventType type = client::EventType::normal;
    std::string reason;
    std::string message;
  };
  StatusReport() {}
  ClusterStatus status;
  std::vector<Event> events;
  bool has_begun = false;     ///< the cluster got its identity in this observation (E16)
  bool quorum_lost = false;
  std::size_t ready_count = 0;
};

/// @param status  the remembered status, which steps may have changed since the observation
StatusReport report_on(const Observation& seen, ClusterStatus status, const Action& action, WallTime now);

}  // namespace skidpad::controllers::etcd_operator
