/// @file trial_calls.hpp
/// Hosts the interceptor for one controller's calls in a trial. It notes what each write changes, and dry-runs a call before refusing it.
/// Promise: a call that would have failed anyway is never chosen for the disturbance. An injected conflict is a real conflict, so the watch
/// event that controllers may rely on does arrive.
#pragma once

#include "harness/calls/interceptor.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/driver/proxy/lagging_view.hpp"
#include "harness/scenario/own/trial.hpp"

namespace skidpad::operators {

/// Before Leases existed, client-go kept the lock's fields as JSON in this annotation of a ConfigMap or Endpoints. For some years it kept
/// them in both places.
inline constexpr char old_lock_annotation[] = "control-plane.alpha.kubernetes.io/leader";
/// Null if the object has no such lock.
Json old_lock_in(const Json& object);

/// Where a disturbance begins.
struct DisturbancePoint {
  scenario::Disturbance wanted;
  std::shared_ptr<calls::Rule> rule;  ///< its `held` are pods, whose calls and answers wait until a signal has arrived
  runtime::Event reached;
  history::ControllerCall call;  ///< the call at which the point was reached
  std::string user_agent;  ///< of the last call that was refused
  int refusals = 0;
  driver::proxy::Lag* lag = nullptr;  ///< for a disturbance of the controller's view
  bool looks_back = false;  ///< the lag only notes the revision at this point, and is turned on later
  bool holds_writes = false;  ///< for every pod; Leases and Events are exempt
};

class TrialCalls {
 public:
  /// @param admin  must be set before the first call
  TrialCalls(runtime::Runtime& runtime, const std::unique_ptr<client::KubernetesClient>& admin)
      : runtime_(runtime), admin_(admin), view_(runtime), interceptor_(runtime) {}

  DisturbancePoint& add(const scenario::Disturbance& wanted, calls::Effect effect);
  /// A point that names no call is reached immediately.
  runtime::Task<void> arm(DisturbancePoint& point);
  runtime::Task<void> serve(const driver::proxy::PassingCall& passing);
  /// The current revision of the cluster's store; "" if the cluster does not answer.
  runtime::Task<std::string> revision() const;
  driver::proxy::LaggingView& view() { return view_; }

  /// When the controller last did each of these things.
  struct Activity {
    runtime::Instant call{}, watch{}, write{}, new_work{};
    std::set<std::string> work;  ///< the different calls so far, except for Leases and Events
  };
  Activity activity;

 private:
  using Rules = calls::Interceptor::Rules;

  void note_activity(const history::ControllerCall& call);
  runtime::Task<bool> wait_while_held(const driver::proxy::PassingCall& passing) const;
  Rules rules_for(const history::ControllerCall& call) const;
  DisturbancePoint& point_of(const calls::Interceptor::RulePointer& rule);
  std::optional<runtime::HttpResponse> reach(const calls::Interceptor::RulePointer& rule, history::ControllerCall& call);
  runtime::Task<Json> read(std::string path) const;
  runtime::Task<void> begin_lag(DisturbancePoint& point) const;
  runtime::Task<calls::Interceptor::RulePointer> refusing_rule(const driver::proxy::PassingCall& passing, const Rules& rules,
                                                               const Json& before) const;
  runtime::Task<void> touch(const driver::proxy::PassingCall& passing) const;
  runtime::Task<void> carry_out(const driver::proxy::PassingCall& passing, Rules rules);

  runtime::Runtime& runtime_;
  const std::unique_ptr<client::KubernetesClient>& admin_;
  driver::proxy::LaggingView view_;
  calls::Interceptor interceptor_;
  std::list<DisturbancePoint> points_;
  runtime::Mutex at_point_;  ///< serializes the calls that may match a point
};

}  // namespace skidpad::operators
