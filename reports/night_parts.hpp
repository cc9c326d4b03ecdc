/// @file night_parts.hpp
/// What the reports of a night share: words and selections, each a pure function.
#pragma once

#include "reports/night.hpp"

namespace skidpad::reports {

/// "3 fail, 1 unknown, 396 pass"; counts of zero are left out.
std::string counts_text(const NightCounts& counts);
/// Why a cell did not pass, from the first seed that shows it: "recovery_within_limit: recovered in 250 s, limit 165 s".
std::string why_not(const NightCell& cell);
/// The run that shows why the cell did not pass; null if all passed.
const NightRun* telling_run(const NightCell& cell);
/// "seeds 3, 7 and 2 more of 20"
std::string seeds_that(const NightCell& cell, check::Verdict verdict);
/// Mean over the seeds that recovered.
std::optional<double> mean_recovery(const NightCell& cell);
std::string seconds_text(double seconds);
/// "got worse", "fails otherwise than before", ...
std::string_view title_of(NightChange::Kind kind);
/// "passed before; now fail: recovery_within_limit: ..."
std::string text_of(const NightPicture& picture, const NightChange& change);

/// For sorting: fail before unknown before the rest.
int urgency_of(check::Verdict verdict);
/// The cells that failed, and then those that are unknown.
std::vector<const NightCell*> cells_not_passed(const NightPicture& picture);
/// A line for each gap and for each cell with seeds that were not run, at most so many of either.
std::vector<std::string> what_is_missing(const NightPicture& picture, std::size_t count_max);
/// The text for a night with no changes from an earlier one.
std::string no_changes_text(const NightPicture& picture);
/// What else differs from the earlier night, or a line saying that nothing does.
std::vector<std::string> beside_the_verdicts(const NightPicture& picture);

struct SlowRun {
  const NightCell* cell;
  const NightRun* run;
};
/// The runs that used the largest share of their limit, one per scenario.
std::vector<SlowRun> slowest_recoveries(const NightPicture& picture, std::size_t count_max);
std::vector<SlowRun> flakes_of(const NightPicture& picture);

}  // namespace skidpad::reports
