/// @file runner.hpp
/// Runs one planned scenario on a driver and records it: cluster, workload, steady state, faults, recovery, cleanup.
/// Promise: whatever happens, faults are healed as far as they can be, the driver is torn down, and the record says how it ended.
#pragma once

#include "harness/history/recorder.hpp"
#include "harness/scenario/running/call_listener.hpp"
#include "harness/scenario/running/run_observer.hpp"
#include "harness/scenario/planning/run_plan.hpp"
#include "harness/scenario/triggers.hpp"

namespace skidpad::scenario {

using runtime::Task;

class Runner {
 public:
  Runner(driver::Driver& driver, RunPlan plan, history::Recorder& recorder, RunObserver& observer);
  ~Runner();
  /// Called when the cluster is whole and the faults are about to begin, and again whenever it has recovered and a further fault waited for that. Those
  /// behind the ones that are made may then be others: whoever asks for much of one cluster makes it once.
  /// A plan that differs in faults to come, deadline and expectations alone gives the record that it gives from the start.
  /// @return  when it wants to be called again before the fault that waits: after so much calm each. Only the first call after a recovery is asked.
  std::function<std::vector<Duration>(RunPlan& plan, std::size_t made)> before_faults;
  /// Called for each event while a fault waits for another moment than a recovery. It may then become a fault whose trigger this event is the first to show,
  /// with the same promise. The plan is in use: it has to be assigned by a copy, which leaves the faults in their places.
  std::function<void(RunPlan& plan, const PassingEvent& passing)> before_trigger;
  /// Outlives the driver; may be null.
  CallListener* call_listener = nullptr;
  /// The whole run. A stop request (Ctrl-C) cuts it short; cleanup still happens.
  Task<void> run();
  /// Whether there was a steady state for the faults to disturb. If not, the run tells nothing of its scenario.
  bool began() const { return began_; }
  /// The line for the user if bad input has ended the run (RunContext::refuse); else "".
  const std::string& refusal() const { return refusal_; }

 private:
  std::string refusal_;
  class Run;
  bool began_ = false;
  driver::Driver& driver_;
  RunPlan plan_;
  history::Recorder& recorder_;
  RunObserver& observer_;
};

}  // namespace skidpad::scenario
