/// @file extras_keeper.hpp
/// Reads the inputs for the decisions in release_extras.hpp, and carries out their steps.
/// Promise: it makes no request in a cluster whose releases have neither a migration nor managed objects.
#pragma once

#include "controllers/version_operator/observation.hpp"
#include "harness/client/kubernetes/event_recorder.hpp"

namespace skidpad::controllers::version_operator {

class ExtrasKeeper {
 public:
  ExtrasKeeper(client::KubernetesClient& client, client::EventRecorder& events)
      : client_(client), events_(events), objects_(client, "release") {}

  /// Fills in `seen.extras`. A missing permission is not returned as an error but put into `trouble`, so that the status can name it.
  runtime::Task<Result<void>> look(Observation& seen);
  runtime::Task<Result<void>> carry_out(ExtrasStep step, Json cluster_version);

 private:
  runtime::Task<Result<void>> look_at_migrations(Observation& seen);
  runtime::Task<Result<void>> look_at_objects(Observation& seen);
  runtime::Task<Result<void>> write(ExtrasStep step);

  client::KubernetesClient& client_;
  client::EventRecorder& events_;
  ManagedObjects objects_;
  std::string trouble_;  ///< why the last step failed
};

}  // namespace skidpad::controllers::version_operator
