#include "harness/trend/trend.hpp"

#include <algorithm>
#include <array>
#include <map>

namespace skidpad::trend {
namespace {

using Key = std::array<std::string, 5>;

Key key_of(const Result& result) { return {result.scenario, result.driver, result.release, result.topology, result.profile}; }

/// The attempts at one seed in one night.
using Cell = std::vector<const Result*>;

bool is_flake(const Cell& cell) {
  return std::any_of(cell.begin(), cell.end(), [&](const Result* one) { return one->verdict != cell.front()->verdict; });
}

std::optional<double> recovery_of(const Cell& cell) {
  std::vector<double> seconds;
  for (const Result* attempt : cell) {
    if (attempt->recovery_seconds) seconds.push_back(*attempt->recovery_seconds);
  }
  if (seconds.empty()) return std::nullopt;
  return median_of(std::move(seconds));
}

void note_failures(const Cell& cell, SeriesNight& night) {
  for (const Result* attempt : cell) {
    if (attempt->verdict == "pass") continue;
    for (const std::string& name : attempt->failed) {
      if (std::find(night.failed.begin(), night.failed.end(), name) == night.failed.end()) night.failed.push_back(name);
    }
  }
}

SeriesNight summary_of(std::size_t index, std::map<std::uint64_t, Cell>& cells) {
  SeriesNight night;
  night.night = index;
  std::vector<double> recoveries;
  bool shows_failure = false;
  for (auto& [seed, cell] : cells) {
    std::stable_sort(cell.begin(), cell.end(), [](const Result* a, const Result* b) { return a->attempt < b->attempt; });
    const bool passed = cell.back()->verdict == "pass";
    ++night.cells;
    night.runs += cell.size();
    night.passed += passed ? 1 : 0;
    night.flakes += is_flake(cell) ? 1 : 0;
    if (const auto seconds = recovery_of(cell)) recoveries.push_back(*seconds);
    note_failures(cell, night);
    if (night.directory.empty() || (!passed && !shows_failure)) night.directory = cell.back()->directory;
    shows_failure = shows_failure || !passed;
  }
  if (!recoveries.empty()) night.recovery_seconds = median_of(std::move(recoveries));
  return night;
}

void add_moves(Series& series, Number number, const std::vector<std::size_t>& nights, const std::vector<Change>& changes) {
  for (const Change& change : changes) series.moves.push_back({number, nights[change.at], change.before, change.after, change.chance});
}

void find_moves(Series& series) {
  std::vector<double> recoveries;
  std::vector<Share> passes, flakes;
  std::vector<std::size_t> with_recovery, all;
  for (const SeriesNight& night : series.nights) {
    all.push_back(night.night);
    passes.push_back({static_cast<double>(night.passed), static_cast<double>(night.cells)});
    flakes.push_back({static_cast<double>(night.flakes), static_cast<double>(night.cells)});
    if (!night.recovery_seconds) continue;
    with_recovery.push_back(night.night);
    recoveries.push_back(*night.recovery_seconds);
  }
  add_moves(series, Number::recovery, with_recovery, find_changes(recoveries, recovery_false_calls));
  add_moves(series, Number::passes, all, find_changes(passes, verdict_false_calls));
  add_moves(series, Number::flakes, all, find_changes(flakes, flake_false_calls));
  std::stable_sort(series.moves.begin(), series.moves.end(), [](const Move& a, const Move& b) { return a.night < b.night; });
}

void find_failing_since(Series& series) {
  for (auto night = series.nights.rbegin(); night != series.nights.rend() && night->passed < night->cells; ++night) {
    series.failing_since = night->night;
  }
}

}  // namespace

Trend make_trend(std::vector<Night> nights) {
  Trend trend;
  std::map<Key, Series> all;
  for (std::size_t index = 0; index < nights.size(); ++index) {
    std::map<Key, std::map<std::uint64_t, Cell>> cells;
    for (const Result& result : nights[index].results) {
      if (result.verdict != "not_applicable") cells[key_of(result)][result.seed].push_back(&result);
    }
    for (auto& [key, of_series] : cells) all[key].nights.push_back(summary_of(index, of_series));
  }
  for (auto& [key, series] : all) {
    std::tie(series.scenario, series.driver, series.release, series.topology, series.profile) =
        std::tie(key[0], key[1], key[2], key[3], key[4]);
    find_moves(series);
    find_failing_since(series);
    trend.series.push_back(std::move(series));
  }
  trend.nights = std::move(nights);
  return trend;
}

}  // namespace skidpad::trend
