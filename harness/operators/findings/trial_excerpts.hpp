/// @file trial_excerpts.hpp
/// The parts of a trial's record that explain its failure: what the controller did and logged, around the disturbances and before the
/// symptom. Promise: their size does not grow with the number of calls or log lines. Their texts are not escaped.
#pragma once

#include "harness/history/record.hpp"

namespace skidpad::operators {

/// Steps, disturbances, restarts and writes in chronological order. Throws BadEvent.
/// @param steps    in words, beginning with step 1
/// @param symptom  when the symptom appeared
std::vector<std::string> trial_timeline(const history::RunRecord& record, const std::vector<std::string>& steps, runtime::Duration symptom);
/// Includes the first occurrence of each distinct error since the disturbance. Throws BadEvent.
std::vector<std::string> trial_log(const history::RunRecord& record, runtime::Duration symptom);

/// How the objects differ from those of undisturbed runs, at the first rest at which they do, as a diff. Empty if they never do.
std::vector<std::string> trial_diff(const history::RunRecord& record);

}  // namespace skidpad::operators
