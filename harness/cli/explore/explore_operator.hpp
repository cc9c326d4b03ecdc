/// @file explore_operator.hpp
/// `skidpad explore` by trials: checks the command, chooses the driver, and begins or resumes the exploration of each scenario.
#pragma once

#include "harness/cli/explore/explore_command.hpp"
#include "harness/scenario/finder.hpp"

namespace skidpad::cli {

/// True with --trials, or if the scenarios name a controller of the user's. Throws UsageError if only some of them do.
bool needs_trials(const ExploreCommand& command, std::span<const scenario::FoundScenario> scenarios);

/// Exit code: 1 for new findings, otherwise 2 if an exploration is incomplete, otherwise 0.
int explore_operator(const Installation& installation, const ExploreCommand& command, std::vector<scenario::FoundScenario> scenarios);

}  // namespace skidpad::cli
