/// @file scaler.hpp
/// Reconciles every ScalePolicy once a second, from the informers' caches.
/// Promise: a workload is scaled only after its pods and their checks were read from the API itself, and after the step is in the policy's
/// status. Both writes fail if the object has changed since it was read. At rest it makes no request.
#pragma once

#include "controllers/health_checker/scaling/scale_decision.hpp"
#include "harness/client/controller_host.hpp"
#include "harness/client/kubernetes/informer.hpp"

namespace skidpad::controllers::scaling {

using runtime::Result;
using runtime::Task;

class Scaler {
 public:
  /// Construct before the informers start.
  /// @param options  the same as in the rest of the program, so that the informers are shared
  Scaler(client::ControllerHost& host, client::InformerSet& informers, const client::InformerOptions& options);

  /// Until stopped. May be called again after leadership was lost and won.
  Task<void> lead();

 private:
  /// In-memory state, which a new leader can safely start afresh.
  struct Memory {
    std::optional<runtime::Instant> unschedulable_since, locked_since;
    runtime::Instant retry_at{};
    int failures = 0;
  };

  Task<void> pass();
  /// @param in_charge  the name of the oldest policy with the same target
  Task<Result<void>> reconcile(ObjectPointer policy, std::string in_charge, std::string hosts);
  Task<Result<ObservedScale>> look_afresh(ObjectPointer policy, ObjectPointer target, std::string hosts);
  void add_times(const Json& policy, ObservedScale& seen);
  Task<Result<void>> refuse(ObjectPointer policy, std::string reason, std::string message);
  Task<Result<void>> save(Json policy, Json status);
  Task<Result<void>> mark(std::vector<ObjectPointer> pods);
  Task<Result<void>> resize(ObjectPointer policy, ObjectPointer target, ScaleStep step);

  client::ControllerHost& host_;
  runtime::Runtime& runtime_;
  client::InformerSet& informers_;
  client::Informer &policies_, &deployments_, &stateful_sets_, &pods_, &nodes_, &checks_;
  std::map<std::string, Memory> memories_;  ///< by the policy's key
  runtime::Instant pod_ended_at_{};         ///< the last time that a pod may have ended
};

}  // namespace skidpad::controllers::scaling
