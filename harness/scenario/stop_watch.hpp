/// @file stop_watch.hpp
/// Looks, while faults are made and the cluster recovers, whether one of the stop conditions holds, and then ends the run.
/// Promise: one that holds before the first fault ends the run before it. Faults are taken back by whoever owns them, as after every other
/// end. Limits: while a Prometheus does not answer, nobody knows what fires; that is recorded.
#pragma once

#include "harness/scenario/run_context.hpp"
#include "harness/scenario/stop_conditions.hpp"

namespace skidpad::scenario {

class StopWatch {
 public:
  explicit StopWatch(RunContext& run) : run_(run), wanted_(stop_conditions_of(run.plan)) {}

  /// Aborts the run if one holds already, or an alert source does not answer; then looks on in the background.
  /// @param end_run  called once, when one holds
  Task<void> begin(std::function<void()> end_run);
  /// They count no longer.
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
  std::optional<Instant> api_seen_;                  ///< last time
  std::map<std::string, Instant> below_since_;       ///< by condition
  std::string reason_;
  bool over_ = false;
};

}  // namespace skidpad::scenario
