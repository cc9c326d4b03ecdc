/// @file disturber.hpp
/// One disturbance, from the moment at which its point is reached to its end. It is recorded as a fault of kind `mishap_HOW`. Each kind of
/// disturbance derives from this class, which has the helpers that several of them need.
/// Promise: every wait has a limit, and take_back() leaves no process frozen, no node off and no watch stalled.
#pragma once

#include "harness/operators/disturbances/kinds.hpp"
#include "harness/operators/running/trial_calls.hpp"
#include "harness/scenario/own/watched_controller.hpp"

namespace skidpad::operators {

using runtime::Duration;
using runtime::Instant;
using runtime::Result;
using runtime::Task;

struct DisturberScene {
  scenario::RunContext& run;
  TrialCalls& calls;
  fault::InForce& in_force;  ///< shared by all disturbances
  const scenario::Disturbance& wanted;
  std::string id;
};

class Disturber {
 public:
  /// @param effect  what happens to the call at the disturbance's point
  Disturber(DisturberScene scene, calls::Effect effect);
  virtual ~Disturber() = default;

  Task<void> run();
  /// Call this after run() has ended or was stopped.
  Task<void> take_back();

  // As in TrialDisturbances.
  virtual Task<void> begin_step(std::uint32_t step);
  virtual bool is_under_way() const { return is_begun(); }
  virtual bool go_on_at_rest() { return false; }
  virtual bool hides_step() const { return false; }

 protected:
  using Pods = std::vector<client::ObjectPointer>;
  static constexpr Duration poll_interval = std::chrono::milliseconds(50), usual_duration = std::chrono::seconds(3);
  static constexpr Duration comeback_max = std::chrono::minutes(2);  ///< for a process or a node to return, on a busy machine

  /// Called when the disturbance's point has been reached. An error says why the disturbance did not happen.
  virtual Task<Result<void>> disturb() = 0;

  static runtime::Error not_disturbed(std::string reason) { return {runtime::ErrorCode::not_found, std::move(reason)}; }
  /// Whether the disturbance has begun and is not over yet.
  bool is_begun() const { return point_.reached.is_set() && !is_over_; }
  scenario::WatchedController& controller() const;
  /// The pod that made the call.
  Task<Result<Pods>> caller() const;
  Duration duration_or(Duration otherwise) const;
  Task<void> wait_until(const std::function<bool()>& is_done, Duration limit) const;

  /// Only the first record_begin call counts.
  void record_begin(history::Effects effects, std::string process, std::vector<std::string> nodes);
  void record_begin_on_all_pods(history::Effects effects);
  void record_by_proxy(std::string evidence) const;
  void record_end() const { run_.recorder.fault_healed(run_.now(), id_); }

  /// Injects and records the fault kill_process, stop_process or power_off on these pods or their nodes; without pods, on etcd.
  Task<Result<void>> strike(std::string_view kind, Pods pods);
  Task<Result<void>> heal();
  /// Ends the pods' processes with such a fault. None of their calls gets through from now on.
  Task<Result<void>> stop(std::string_view kind, Pods pods);
  /// After stop(): waits until the controller makes calls and has a leader again.
  Task<Result<void>> await_comeback();
  /// Records that the proxy answered the call with this status.
  void record_spoiled(const std::string& status);
  /// Like record_spoiled(), and records the end after the disturbance's `duration`.
  Task<Result<void>> spoil_call(std::string status);
  void let_go();

  scenario::RunContext& run_;
  TrialCalls& calls_;
  DisturbancePoint& point_;
  const scenario::Disturbance& wanted_;
  std::uint32_t step_ = 0;

 private:
  void record_witness(const fault::Confirmation& confirmation) const;
  void record_not_made(const std::string& reason) const;
  Task<void> release_lease_of(std::string pod) const;

  fault::InForce& in_force_;
  const std::string id_;
  std::unique_ptr<fault::Fault> fault_;  ///< until it is healed
  bool is_recorded_ = false, is_over_ = false;
};

/// For Kind::make.
template <class Derived>
std::unique_ptr<Disturber> make_disturber(const DisturberScene& scene) {
  return std::make_unique<Derived>(scene);
}

}  // namespace skidpad::operators
