/// @file surroundings.hpp
/// What all controllers of the operator work with: its settings, the API, and what is known of nodes, clusters and members' pods.
#pragma once

#include "controllers/etcd_operator/decision.hpp"
#include "controllers/etcd_operator/member_pod.hpp"
#include "harness/client/kubernetes/event_recorder.hpp"
#include "harness/client/kubernetes/informer.hpp"
#include "harness/client/metrics.hpp"

namespace skidpad::controllers::etcd_operator {

using runtime::Task;

struct OperatorSettings {
  Duration poll_interval = std::chrono::seconds(8);
  Duration probe_timeout = std::chrono::seconds(5);
  Policy policy;
  PodSettings pods;
  std::int64_t revision_slack = 1000;   ///< after a recovery, a cluster resumes this far above the newest revision seen
};

struct Surroundings {
  client::KubernetesClient& client;
  client::Informer& nodes;
  client::Informer& members;   ///< pods of every cluster: two members cannot share a host's ports
  client::Informer& clusters;
  client::EventRecorder& events;
  client::Metrics& metrics;
  const OperatorSettings& settings;
  std::function<bool()> may_act;
};

}  // namespace skidpad::controllers::etcd_operator
