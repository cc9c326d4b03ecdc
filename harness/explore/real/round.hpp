/// @file round.hpp
/// One round of a scenario in an exploration: draws a cluster, tries variations on it, and shrinks those that fail.
#pragma once

#include "harness/explore/real/explorer.hpp"
#include "harness/explore/rounds.hpp"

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

Json line_of_run(const std::string& scenario, const ExperimentOptions& experiment, const ExperimentResult& result,
                 const std::vector<std::string>& changes);

/// @param as_written  the result of the scenario's run as written, for its first round with variations
void run_round(const ExploreOptions& options, const Round& round, const std::optional<ExperimentResult>& as_written, const Tell& tell);

/// A simulated experiment ends with its process; a real one must tear down its cluster first.
inline bool ends_at_once(const ExploreOptions& options) { return options.experiment.driver == scenario::DriverName::sim; }

}  // namespace skidpad::explore
