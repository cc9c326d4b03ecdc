/// @file symptoms.hpp
/// What went wrong in a run, in words that are the same whenever it goes wrong in that way.
#pragma once

#include "harness/check/judge.hpp"

namespace skidpad::operators {

struct Symptom {
  std::string guarantee;
  std::string symptom;                   ///< without values, times and generated names: "statefulsets.apps default/db spec.replicas"
  std::vector<std::string> differences;  ///< for people, one line each
  runtime::Duration time{};              ///< when it first showed

  std::string text() const { return guarantee + ": " + symptom; }
};

/// Judges the record. Each failed guarantee has at least one symptom. The most informative come first, and there are no duplicates.
std::vector<Symptom> symptoms_of(const history::RunRecord& record);
std::vector<Symptom> symptoms_of(const history::RunRecord& record, const check::Judgement& judgement);

}  // namespace skidpad::operators
