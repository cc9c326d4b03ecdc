/// @file disturber.hpp
/// One disturbance, from the moment at which its point is reached to its end. It is recorded as a fault of kind `mishap_HOW`.
/// Promise: every wait has a limit, and take_back() leaves no process frozen, no node off and no watch stalled.
#pragma once

#include "harness/operators/running/trial_calls.hpp"
#include "harness/scenario/own/watched_controller.hpp"

namespace skidpad::operators {

using runtime::Duration;
using runtime::Instant;
using runtime::Task;

class Disturber {
 public:
  /// @param in_force  shared by all disturbances
  Disturber(scenario::RunContext& run, TrialCalls& calls, fault::InForce& in_force, const scenario::Disturbance& wanted, std::string id);

  Task<void> run();
  /// run() has ended or was stopped.
  Task<void> take_back();

  // As in TrialDisturbances.
  Task<void> begin_step(std::uint32_t step);
  bool is_under_way() const;
  bool go_on_at_rest();
  bool hides_step() const;

 private:
  scenario::WatchedController& controller() const;
  Duration duration_or(Duration otherwise) const;
  Task<void> wait_until(const std::function<bool()>& is_done, Duration limit) const;
  void record_begin(history::Effects effects, std::string process, std::vector<std::string> nodes);
  void record_witness(const fault::Sighting& sighting) const;
  void record_by_proxy(bool confirmed, std::string evidence) const;
  void record_not_made(const std::string& reason) const;
  Task<runtime::Result<void>> strike(std::string_view kind, std::vector<client::ObjectPointer> pods);
  Task<runtime::Result<void>> heal();
  Task<void> release_lease_of(std::string pod) const;
  Task<runtime::Result<std::vector<client::ObjectPointer>>> caller() const;

  Task<runtime::Result<void>> disturb();
  Task<void> spoil_call();
  Task<runtime::Result<void>> restart(std::vector<client::ObjectPointer> pods);
  Task<runtime::Result<void>> freeze(std::vector<client::ObjectPointer> pods);
  Task<runtime::Result<void>> restart_etcd();
  Task<void> let_controller_act() const;
  Task<runtime::Result<void>> show_old_view();
  Task<runtime::Result<void>> stall_watches();
  void let_go();

  scenario::RunContext& run_;
  TrialCalls& calls_;
  fault::InForce& in_force_;
  DisturbancePoint& point_;
  const scenario::Disturbance& wanted_;
  const std::string id_;
  std::uint32_t step_ = 0;
  Instant step_began_{};
  runtime::Event rested_;                ///< what a view waits for
  std::unique_ptr<fault::Fault> fault_;  ///< until it is healed
  bool is_over_ = false;
};

}  // namespace skidpad::operators
