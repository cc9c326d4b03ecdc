/// @file shrink_trial.hpp
/// `skidpad shrink` for the trial of an operator. Each smaller trial is compared with undisturbed runs of its own steps.
/// Promise: the trial that it keeps has shown the same symptom, and that trial's undisturbed runs have not.
#pragma once

#include "harness/cli/explore/experiment_home.hpp"

namespace skidpad::cli {

struct TrialToShrink {
  scenario::Scenario scenario;
  std::string symptom;  ///< check::Symptom::text()
  std::string out;      ///< an empty folder
  std::chrono::steady_clock::time_point deadline;
};

/// Exit code: as for shrink_run().
int shrink_trial(const Installation& installation, const ExperimentHome& home, const TrialToShrink& failing);

}  // namespace skidpad::cli
