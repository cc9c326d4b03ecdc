/// @file stop_watch.hpp
/// Checks the stop conditions while faults are injected and the cluster recovers, and ends the run if one holds.
/// Promise: a condition that already holds ends the run before the first fault. The owner of the faults heals them, as after any other end
/// of a run.
/// Limits: while a Prometheus does not answer, it is unknown which alerts fire. That is recorded.
#pragma once

#include "harness/scenario/running/run_context.hpp"
#include "harness/scenario/planning/stop_conditions.hpp"

namespace skidpad::scenario {

class StopWatch {
 public:
  explicit StopWatch(RunContext& run) : run_(run), wanted_(stop_conditions_of(run.plan)) {}

  /// Aborts the run if a condition already holds, or an alert source does not answer. Then keeps checking in the background.
  /// @param end_run  called once, when a condition holds
  Task<void> begin(std::function<void()> end_run);
  /// The stop conditions no longer apply.
  void end() { over_ = true; }
  /// Why the run was ended; "" if it was not.
  const std::string& reason() const { return reason_; }

 private:
  struct Met {
    std::string condition;  ///< its key
    std::string reason;
  };
  std::vector<std::string> texts() const;
  std::optional<Met> look();
  Task<void> look_on();
  Task<void> ask_on();
  static std::optional<Met> met_by(const std::vector<std::string>& firing);
  void stop(const Met& met);

  RunContext& run_;
  const client::StopConditions wanted_;
  std::function<void()> end_run_;
  std::optional<Instant> api_seen_;                  ///< when the API last answered
  std::map<std::string, Instant> below_since_;       ///< by condition
  std::string reason_;
  bool over_ = false;
};

}  // namespace skidpad::scenario
