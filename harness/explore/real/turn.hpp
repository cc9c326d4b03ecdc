/// @file turn.hpp
/// One round of a scenario in an exploration: draws a cluster, tries variations on it, and shrinks those that fail.
#pragma once

#include "harness/explore/real/explorer.hpp"
#include "harness/explore/turns.hpp"

namespace skidpad::explore {

/// Reports one line, which is one of:
/// - a run, as in runs.jsonl
/// - {"finding": ...}, sent again once the finding is shrunk
/// - {"not_tried": why}
/// - {"as_written": result}, if the scenario is worth varying
/// - {"survey": ..., "aim": index}, for a run that passed
using Tell = std::function<void(const Json& line)>;

/// The only entry in `changes` for a run that shrinks a finding.
inline constexpr char made_smaller[] = "made smaller";

Json line_of_run(const std::string& scenario, const TrialOptions& trial, const TrialResult& result,
                 const std::vector<std::string>& changes);

/// @param as_written  the result of the scenario's run as written, for its first round with variations
void take_turn(const ExploreOptions& options, const Turn& turn, const std::optional<TrialResult>& as_written, const Tell& tell);

/// A simulated trial ends with its process; a real one must tear down its cluster first.
inline bool ends_at_once(const ExploreOptions& options) { return options.trial.driver == scenario::DriverName::sim; }

}  // namespace skidpad::explore
