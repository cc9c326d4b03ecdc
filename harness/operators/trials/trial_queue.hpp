/// @file trial_queue.hpp
/// Chooses the next trial to run, and combines the results of its runs in the ledger.
/// Promise: a finding has failed twice with the same symptom, and a trial that has failed never counts as passed.
#pragma once

#include "harness/operators/trials/ledger.hpp"
#include "harness/operators/trials/trial_list.hpp"

namespace skidpad::operators {

/// The outcome of one run of a trial.
struct TrialOutcome {
  std::vector<std::string> symptoms;        ///< see OperatorFinding
  std::string state = trial_state::passed;  ///< or not_reached or unknown; independent of the symptoms
  std::string reason;                       ///< for that state
  std::string directory;
};

class TrialQueue {
 public:
  /// Keeps the results that the ledger already has.
  TrialQueue(Ledger& ledger, const std::vector<PlannedTrial>& planned);

  /// The index in the ledger of a trial that has no result. It counts as running until ended().
  std::optional<std::size_t> next_new();
  /// The same for a trial that has failed. A trial waits while another one that failed in the same way is being repeated.
  std::optional<std::size_t> next_repeat();
  /// Whether a failure is yet to be repeated.
  bool has_suspect() const;
  void ended(std::size_t index, TrialOutcome outcome);
  /// Symptoms that two undisturbed runs share are a finding. A trial that has only those symptoms gets no verdict.
  void undisturbed_ended(const TrialOutcome& outcome);

  const PlannedTrial& trial(std::size_t index) const { return courses_.at(index).planned; }
  /// Null if no trial of that name is planned.
  const PlannedTrial* find(const std::string& name) const;

 private:
  struct Course {
    PlannedTrial planned;
    std::int64_t runs = 0;
    std::vector<std::string> symptoms;  ///< of all its runs
    bool is_running = false;

    OperatorFinding as_finding() const {
      return {.trials = {planned.name()},
              .cause = planned.cause(),
              .symptoms = symptoms,
              .failed = 2,
              .runs = runs,
              .step = planned.disturb.front().last_step()};
    }
  };

  bool is_open(std::size_t index) const;
  bool joins_finding(std::size_t index);
  void drop_undisturbed(std::vector<std::string>& symptoms) const;

  Ledger& ledger_;
  std::vector<Course> courses_;  ///< for each trial of the ledger
  Course undisturbed_;
};

/// The symptoms in `some` that are also in `others`.
std::vector<std::string> shared_symptoms(std::vector<std::string> some, const std::vector<std::string>& others);

}  // namespace skidpad::operators
