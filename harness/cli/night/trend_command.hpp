/// @file trend_command.hpp
/// `skidpad trend`: many nights as a table, a page, data, or metrics.
#pragma once

#include <string>
#include <vector>

namespace skidpad::cli {

struct TrendCommand {
  std::vector<std::string> directories;
  std::string html;          ///< file to write; "" = none
  std::string open_metrics;  ///< the same; "-" is standard output
  bool json = false;         ///< instead of the table
};

/// Returns 0 whatever the nights' verdicts are. Judging is done by `run`, `check` and `matrix`.
int tell_trend(const TrendCommand& command);

}  // namespace skidpad::cli
