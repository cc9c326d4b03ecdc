#include "harness/night/agreement.hpp"

#include <algorithm>

#include "reports/escape.hpp"

namespace skidpad::night {
namespace {

constexpr double agreeing_ratio_max = 1.25;
constexpr double resolution_seconds = 1;  ///< probes and status checks are up to a second apart

/// The applicable runs of one scenario.
using ComparedRuns = std::vector<const MeasuredRun*>;

const MeasuredRun* run_in(const RunSet& set, const std::string& scenario) {
  const auto found = set.runs.find(scenario);
  return found == set.runs.end() || !found->second ? nullptr : &*found->second;
}

bool is_clearly_longer(double seconds, double other) {
  return seconds > other * agreeing_ratio_max && seconds - other > resolution_seconds;
}

/// Drivers have different timers, so times are scaled by their floors where both runs have one.
bool recovers_slower(const MeasuredRun& run, const MeasuredRun& other) {
  if (!run.recovery_seconds || !other.recovery_seconds) return run.recovery_seconds.has_value();
  const double scale = run.floor_seconds > 0 && other.floor_seconds > 0 ? run.floor_seconds / other.floor_seconds : 1;
  return is_clearly_longer(*run.recovery_seconds, *other.recovery_seconds * scale);
}

/// The run's longest downtime among the probes that all the runs have.
std::optional<double> shared_downtime(const MeasuredRun& run, const ComparedRuns& all) {
  std::optional<double> longest;
  for (const auto& probe : run.downtime_seconds) {
    const auto lacks_it = [&probe](const MeasuredRun* other) {
      return !other->downtime_seconds.empty() && !other->downtime_seconds.contains(probe.first);
    };
    if (std::ranges::none_of(all, lacks_it)) longest = std::max(longest.value_or(0), probe.second);
  }
  return longest;
}

struct Disagreement {
  bool verdict = false;
  bool recovery = false;
  bool downtime = false;
};

Disagreement disagreement_among(const ComparedRuns& all) {
  Disagreement found;
  for (const MeasuredRun* run : all) {
    for (const MeasuredRun* other : all) {
      const auto down = shared_downtime(*run, all), other_down = shared_downtime(*other, all);
      found.verdict |= run->verdict != other->verdict;
      found.recovery |= recovers_slower(*run, *other);
      found.downtime |= down && other_down && is_clearly_longer(*down, *other_down);
    }
  }
  return found;
}

std::string compared_time(std::optional<double> seconds) { return seconds ? reports::decimal(*seconds, 1) + " s" : "-"; }

std::string recovery_over_floor(const MeasuredRun& run) {
  if (!run.recovery_seconds || run.floor_seconds == 0) return compared_time(run.recovery_seconds);
  return compared_time(run.recovery_seconds) + " / " + compared_time(run.floor_seconds) + " = " +
         reports::decimal(*run.recovery_seconds / run.floor_seconds, 2);
}

/// The table cells from the timers column to the end of the row.
std::string agreement_cells(const MeasuredRun* run, const ComparedRuns& all, const Disagreement& differs) {
  if (run == nullptr) return "| missing | | |";
  if (run->verdict == check::Verdict::not_applicable) return "| n/a | | |";
  const auto cell = [](const std::string& text, bool is_marked) { return is_marked ? " **" + text + "** |" : " " + text + " |"; };
  return reports::escape_markdown(run->timer_profile) + " |" + cell(std::string(check::name(run->verdict)), differs.verdict) +
         cell(recovery_over_floor(*run), differs.recovery) + cell(compared_time(shared_downtime(*run, all)), differs.downtime);
}

}  // namespace

Agreement compare_runs(const std::vector<RunSet>& sets) {
  std::map<std::string, ComparedRuns> scenarios;
  for (const RunSet& set : sets) {
    for (const auto& [scenario, run] : set.runs) {
      ComparedRuns& compared = scenarios[scenario];
      if (run && run->verdict != check::Verdict::not_applicable) compared.push_back(&*run);
    }
  }
  std::size_t compared_count = 0, verdict_count = 0, time_count = 0;
  std::string table = "| Scenario | Run | Timers | Verdict | Recovery time / floor | Downtime |\n|---|---|---|---|---|---|\n";
  for (const auto& [scenario, compared] : scenarios) {
    const Disagreement differs = disagreement_among(compared);
    if (compared.size() > 1) ++compared_count;
    if (differs.verdict) ++verdict_count;
    if (differs.recovery || differs.downtime) ++time_count;
    for (const RunSet& set : sets) {
      table += &set == &sets.front() ? "| " + reports::escape_markdown(scenario) : "|";
      table += " | " + reports::escape_markdown(set.name) + " | " + agreement_cells(run_in(set, scenario), compared, differs) + "\n";
    }
  }
  const std::string summary = "Scenarios with runs to compare: " + std::to_string(compared_count) + " of " +
                              std::to_string(scenarios.size()) + ". Verdicts differ in " + std::to_string(verdict_count) +
                              ", and times in " + std::to_string(time_count) + ".\n";
  const std::string legend =
      "Bold marks verdicts that differ, and times that differ by more than a quarter and more than a second.\n"
      "Recovery times are compared relative to their floors. Downtime is the longest among the probes that the runs share.\n\n";
  return {summary + legend + table, verdict_count};
}

}  // namespace skidpad::night
