/// @file operator.hpp
/// The reconcile loop: observes the cluster, saves what decide() decides, records Events, and carries out one step.
/// Promise: the decision behind a step is in the ClusterVersion's status before the step is taken, and that write fails if anybody else
/// wrote meanwhile. So any leader can continue from there, and if two replicas both believe that they lead, only one can act.
///
/// A step that fails is repeated after a wait that doubles each time, up to a sixth of the progress deadline.
#pragma once

#include <memory>

#include "controllers/version_operator/exchange.hpp"
#include "controllers/version_operator/extras_keeper.hpp"
#include "controllers/version_operator/settings.hpp"
#include "controllers/version_operator/stopwatch.hpp"
#include "controllers/version_operator/template_gate.hpp"
#include "harness/client/kubernetes/informer.hpp"

namespace skidpad::controllers::version_operator {

class VersionOperator {
 public:
  /// @param exchanges  in the order in which their components are upgraded
  VersionOperator(runtime::Runtime& runtime, client::ControllerHost& host, Settings settings,
                  std::vector<std::unique_ptr<Exchange>> exchanges, EtcdMembers& etcd);

  /// Watches the objects whose changes trigger a reconcile.
  Task<void> watch();
  /// Works until stopped. May be called again after leadership was lost and won.
  Task<void> lead();

 private:
  Task<Result<void>> pass();
  /// Creates the CRD and the ClusterVersion, if they are missing.
  Task<Result<void>> set_up();
  Task<Result<Observation>> look(Json object);
  Task<Result<void>> look_at_etcd(Observation& seen);
  Task<Result<Nodes>> list_nodes();
  Task<Result<Releases>> read_releases();
  void read_stopwatches(Observation& seen);
  Task<Result<void>> save(Json object, Json status);
  void tell(const Json& object, const std::vector<PendingEvent>& events);
  Task<Result<void>> carry_out(Step step);

  runtime::Runtime& runtime_;
  client::KubernetesClient& client_;
  client::EventRecorder& events_;
  client::Metrics& metrics_;
  Settings settings_;
  std::vector<std::unique_ptr<Exchange>> exchanges_;
  EtcdMembers& etcd_;
  ExtrasKeeper extras_{client_, events_};
  TemplateGate template_gate_{client_, settings_.scales};
  client::Informer versions_;
  client::Informer pods_;
  runtime::Event dirty_;
  bool busy_ = false;                      ///< something is under way
  runtime::Instant stirred_at_{};  ///< when the status last changed, or a step was taken
  int failed_steps_ = 0;                   ///< in a row
  // A period without observations is not the release's fault, so at least half of the deadline is left after it.
  Stopwatch progress_{settings_.policy.progress_deadline / 2}, etcd_progress_{settings_.policy.progress_deadline / 2};
  Stopwatch trial_;
  /// A status that may have been written, and the Events to record if it was.
  struct Unanswered {
    Json status;
    std::vector<PendingEvent> events;
  };
  std::optional<Unanswered> unanswered_;
};

}  // namespace skidpad::controllers::version_operator
