/// @file conduct_watch.hpp
/// Records what the judges of users' controllers need besides their calls, and keeps the run going until the judges can decide.
#pragma once

#include <deque>

#include "harness/check/conduct/call_record.hpp"
#include "harness/scenario/running/change_log.hpp"
#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario {

class ConductWatch final : history::EventListener {
 public:
  /// Construct it before the run's view starts.
  explicit ConductWatch(RunContext& run);
  ConductWatch(const ConductWatch&) = delete;
  ~ConductWatch() { recorder_.remove_listener(*this); }

  /// Waits until each controller is at rest or its time is up, and until each former leader must have stopped.
  Task<void> await_rest();
  Task<void> look_at_machine_actions();

 private:
  void recorded(const history::Event& event) override;
  Duration leaders_in_doubt_until();

  RunContext& run_;
  history::Recorder& recorder_;
  ChangeLog log_;
  std::deque<history::ControllerCall> calls_;
  std::map<std::string, check::CallRecord> controllers_;  ///< point into `calls_`
};

}  // namespace skidpad::scenario
