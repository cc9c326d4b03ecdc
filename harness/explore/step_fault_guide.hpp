/// @file step_fault_guide.hpp
/// Chooses the next faults to inject at a controller's step (Blow): each kind once at each step, then once in each setting in which that
/// step occurs. Among the scenarios that reach a step, it prefers cheap ones.
/// Promise: no such fault is tried twice in one scenario. Equal seeds and equal surveys give equal faults.
#pragma once

#include "harness/explore/step_faults.hpp"
#include "harness/explore/call_survey.hpp"

namespace skidpad::explore {

class StepFaultGuide {
 public:
  explicit StepFaultGuide(std::uint64_t seed) : random_(runtime::Random(seed).split("blows")) {}

  /// Learns from a run as written. @param scenario  must outlive this guide
  void learn(const scenario::Scenario& scenario, const Survey& survey);
  /// Returns a scenario and faults to try on it, one per run. None when all have been tried.
  std::optional<std::pair<const scenario::Scenario*, std::vector<scenario::Fault>>> next();

 private:
  struct Candidate {
    const scenario::Scenario* scenario = nullptr;
    scenario::Fault fault;
    std::uint32_t *of_kind = nullptr, *in_setting = nullptr;  ///< counters in tries_
    /// Its value relative to its cost, if nothing similar has been tried; 0 once it has been tried itself.
    double worth = 0;
    double score() const;
  };

  runtime::Random random_;
  std::vector<Candidate> candidates_;  ///< grouped by scenario
  std::map<std::string, std::uint32_t> tries_;
};

}  // namespace skidpad::explore
