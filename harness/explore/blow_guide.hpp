/// @file blow_guide.hpp
/// Which blows to try next: each kind once at each step of a controller, then in each setting in which that step is taken. Of the scenarios
/// that come to a step, the cheap ones are taken. Promise: no blow is tried twice in one scenario; equal seeds and equal lessons give equal
/// blows.
#pragma once

#include "harness/explore/blows.hpp"
#include "harness/explore/call_survey.hpp"

namespace skidpad::explore {

class BlowGuide {
 public:
  explicit BlowGuide(std::uint64_t seed) : random_(runtime::Random(seed).split("blows")) {}

  /// Of a run as written. @param scenario  outlives it
  void learn(const scenario::Scenario& scenario, const Survey& survey);
  /// For a run each. None when all have been tried.
  std::optional<std::pair<const scenario::Scenario*, std::vector<scenario::Fault>>> next();

 private:
  struct Candidate {
    const scenario::Scenario* scenario = nullptr;
    scenario::Fault fault;
    std::uint32_t *of_kind = nullptr, *in_setting = nullptr;  ///< in tries_
    /// For its cost, if nothing like it has been tried; 0 once it has been itself.
    double worth = 0;
    double score() const;
  };

  runtime::Random random_;
  std::vector<Candidate> candidates_;  ///< those of a scenario together
  std::map<std::string, std::uint32_t> tries_;
};

}  // namespace skidpad::explore
