/// @file turn.hpp
/// One turn of a scenario in an exploration: a cluster is drawn for it, variations are tried there, and those that fail are made small.
#pragma once

#include "harness/explore/real/explorer.hpp"
#include "harness/explore/turns.hpp"

namespace skidpad::explore {

/// One of: a run, as runs.jsonl has it; {"finding": ...}, again when it has become small; {"not_tried": why}; {"as_written": result}, if
/// the scenario is worth varying; {"survey": ..., "aim": index}, of a run that passed.
using Tell = std::function<void(const Json& line)>;

/// The only change of a run that tries less than a finding has.
inline constexpr char made_smaller[] = "made smaller";

Json line_of_run(const std::string& scenario, const TrialOptions& trial, const TrialResult& result,
                 const std::vector<std::string>& changes);

/// @param as_written  what the scenario's turn as written has told, for its first turn with variations
void take_turn(const ExploreOptions& options, const Turn& turn, const std::optional<TrialResult>& as_written, const Tell& tell);

/// A simulated trial is gone with its process; a real one has a cluster to take away first.
inline bool ends_at_once(const ExploreOptions& options) { return options.trial.driver == scenario::DriverName::sim; }

}  // namespace skidpad::explore
