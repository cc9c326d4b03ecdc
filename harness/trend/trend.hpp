/// @file trend.hpp
/// Nights as series: one for each scenario, driver, release, topology and profile, with the nights on which its numbers changed.
/// Promise: pure functions of the results. A cell is one seed in one night. A cell whose attempts end differently is a flake, and its last
/// attempt is its verdict. Runs that are not applicable are not counted.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/trend/change.hpp"
#include "harness/trend/night.hpp"

namespace skidpad::trend {

/// One series in one night.
struct SeriesNight {
  std::size_t night = 0;                   ///< index of Trend::nights
  std::size_t cells = 0;
  std::size_t passed = 0;
  std::size_t flakes = 0;
  std::size_t runs = 0;                    ///< attempts of all cells
  std::optional<double> recovery_seconds;  ///< median of the cells
  std::vector<std::string> failed;         ///< guarantees, each once
  std::string directory;                   ///< of the most informative run: a failed one, if there is any
};

enum class Number {
  recovery,  ///< seconds
  passes,    ///< share of cells
  flakes,    ///< share of cells
};

/// A number that moved from one night on.
struct Move {
  Number number = Number::recovery;
  std::size_t night = 0;                   ///< index of Trend::nights: the first one with the new state
  double before = 0;
  double after = 0;
  double chance = 0;                       ///< see change.hpp
  bool is_worse() const { return number == Number::passes ? after < before : after > before; }
};

struct Series {
  std::string scenario;
  std::string driver;
  std::string release;
  std::string topology;
  std::string profile;
  std::vector<SeriesNight> nights;         ///< at least one
  std::vector<Move> moves;                 ///< by night
  /// The first night of the current unbroken series of nights with a cell that did not pass; none if the last night passed. This is no
  /// statistical test.
  std::optional<std::size_t> failing_since;

  bool has_news() const { return failing_since || !moves.empty(); }
};

struct Trend {
  std::vector<Night> nights;
  std::vector<Series> series;  ///< by scenario, driver, release, ...
};

Trend make_trend(std::vector<Night> nights);

}  // namespace skidpad::trend
