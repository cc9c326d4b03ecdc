#include <algorithm>
#include <cmath>

#include "harness/check/describe.hpp"
#include "harness/runtime/joined.hpp"
#include "reports/escape.hpp"
#include "reports/trend.hpp"

namespace skidpad::reports {
namespace {

using trend::Move;
using trend::Number;
using NightSeries = trend::Series;
using trend::SeriesNight;
using trend::Trend;

std::string span_of(double seconds) { return check::describe(runtime::from_seconds(seconds)); }
std::string percent_of(double share) { return decimal(share * 100, 1) + " %"; }

std::string_view name_of(Number number) {
  switch (number) {
    case Number::recovery: return "recovery";
    case Number::passes: return "passes";
    case Number::flakes: return "flakes";
  }
  return "";
}

/// The last nights as bars from zero, so that a small change looks small.
std::string spark_line(const NightSeries& series) {
  constexpr std::string_view bars[] = {"▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"};
  constexpr std::size_t nights_max = 30;
  double highest = 0;
  for (const SeriesNight& night : series.nights) highest = std::max(highest, night.recovery_seconds.value_or(0));
  std::string line;
  for (std::size_t i = series.nights.size() - std::min(series.nights.size(), nights_max); i < series.nights.size(); ++i) {
    const auto& seconds = series.nights[i].recovery_seconds;
    line += !seconds || highest <= 0 ? " " : bars[std::min<std::size_t>(7, static_cast<std::size_t>(*seconds / highest * 8))];
  }
  return line;
}

using Row = std::vector<std::string>;

Row row_of(const Trend& trend, const NightSeries& series) {
  std::size_t cells = 0, passed = 0, flakes = 0;
  for (const SeriesNight& night : series.nights) cells += night.cells, passed += night.passed, flakes += night.flakes;
  const SeriesNight& last = series.nights.back();
  const bool is_old = last.night + 1 < trend.nights.size();
  return {
      printable(series.scenario),
      printable(series.release.empty() ? "-" : series.release),
      printable(series.driver),
      printable(series.topology),
      printable(series.profile),
      std::to_string(series.nights.size()),
      std::to_string(passed) + "/" + std::to_string(cells),
      std::to_string(flakes),
      (last.recovery_seconds ? span_of(*last.recovery_seconds) : std::string("-")) + (is_old ? " on " + trend.nights[last.night].name : ""),
      spark_line(series)};
}

/// What a reader has to know about a series, one line each.
std::vector<std::string> news_of(const Trend& trend, const NightSeries& series) {
  std::vector<std::string> lines;
  for (const Move& move : series.moves) {
    lines.push_back((move.is_worse() ? "worse  since " : "better since ") + trend.nights[move.night].name + ": " + move_text(move));
  }
  if (!series.failing_since) return lines;
  const SeriesNight& last = series.nights.back();
  std::string line = "fails  since " + trend.nights[*series.failing_since].name + ": " + std::to_string(last.cells - last.passed) + " of " +
                     std::to_string(last.cells) + " in the last night";
  if (!last.failed.empty()) line += ", " + printable(check::listed(last.failed, 3));
  if (!last.directory.empty()) line += "  " + printable(last.directory);
  lines.push_back(std::move(line));
  return lines;
}

nlohmann::ordered_json json_of(const Trend& trend, const NightSeries& series) {
  nlohmann::ordered_json json;
  json["scenario"] = series.scenario;
  json["driver"] = series.driver;
  json["release"] = series.release;
  json["topology"] = series.topology;
  json["profile"] = series.profile;
  json["failing_since"] =
      series.failing_since ? nlohmann::ordered_json(trend.nights[*series.failing_since].name) : nlohmann::ordered_json(nullptr);
  json["moves"] = nlohmann::ordered_json::array();
  for (const Move& move : series.moves) {
    nlohmann::ordered_json one;
    one["number"] = name_of(move.number);
    one["night"] = trend.nights[move.night].name;
    one["before"] = move.before;
    one["after"] = move.after;
    one["worse"] = move.is_worse();
    one["chance"] = move.chance;
    json["moves"].push_back(std::move(one));
  }
  json["nights"] = nlohmann::ordered_json::array();
  for (const SeriesNight& night : series.nights) {
    nlohmann::ordered_json one;
    one["night"] = trend.nights[night.night].name;
    one["cells"] = night.cells;
    one["passed"] = night.passed;
    one["flakes"] = night.flakes;
    one["runs"] = night.runs;
    one["recovery_seconds"] = night.recovery_seconds ? nlohmann::ordered_json(*night.recovery_seconds) : nlohmann::ordered_json(nullptr);
    one["failed"] = night.failed;
    one["directory"] = night.directory;
    json["nights"].push_back(std::move(one));
  }
  return json;
}

}  // namespace

std::string move_text(const Move& move) {
  const std::string name(name_of(move.number));
  if (move.number != Number::recovery) return name + " " + percent_of(move.before) + " to " + percent_of(move.after);
  const double change = move.after - move.before;
  const std::string sign = change < 0 ? "-" : "+";
  std::string text = name + " " + span_of(move.before) + " to " + span_of(move.after) + " (" + sign + span_of(std::fabs(change));
  if (move.before > 0) text += ", " + sign + decimal(std::fabs(change) / move.before * 100, 1) + " %";
  return text + ")";
}

std::string trend_text(const Trend& trend) {
  if (trend.series.empty()) return "no runs in " + check::counted(trend.nights.size(), "night") + "\n";
  std::vector<Row> rows{{"SCENARIO", "RELEASE", "DRIVER", "TOPOLOGY", "TIMERS", "NIGHTS", "PASSED", "FLAKES", "RECOVERY", ""}};
  // Series that changed or fail come last, because a terminal shows the end of a long table.
  std::vector<const NightSeries*> all;
  for (const NightSeries& series : trend.series) all.push_back(&series);
  std::stable_partition(all.begin(), all.end(), [](const NightSeries* series) { return series->moves.empty() && !series->failing_since; });
  for (const NightSeries* series : all) rows.push_back(row_of(trend, *series));
  std::vector<std::size_t> widths(rows.front().size());
  const auto columns = [](const std::string& text) {
    return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), [](char c) { return (c & 0xC0) != 0x80; }));
  };
  for (const Row& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], columns(row[i]));
  }
  std::string text;
  std::size_t quiet = 0;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    std::string line;
    for (std::size_t column = 0; column < rows[i].size(); ++column) {
      line += rows[i][column] + std::string(widths[column] - columns(rows[i][column]) + 2, ' ');
    }
    text += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
    if (i == 0) continue;
    const std::vector<std::string> news = news_of(trend, *all[i - 1]);
    for (const std::string& one : news) text += "    " + one + "\n";
    quiet += news.empty() ? 1 : 0;
  }
  const std::string range =
      trend.nights.size() == 1 ? trend.nights.front().name : trend.nights.front().name + " to " + trend.nights.back().name;
  for (const trend::Night& night : trend.nights) {
    if (!night.missing.empty()) text += "incomplete " + night.name + ": " + printable(check::listed(night.missing, 5)) + "\n";
  }
  return text + "\n" + check::counted(trend.nights.size(), "night") + ", " + range + "; " + std::to_string(quiet) + " of " +
         std::to_string(trend.series.size()) + " series without a change or a failure\n";
}

std::string trend_json(const Trend& trend) {
  nlohmann::ordered_json json;
  json["format"] = "skidpad-trend";
  json["format_version"] = 1;
  json["nights"] = nlohmann::ordered_json::array();
  for (const trend::Night& night : trend.nights) {
    json["nights"].push_back({{"name", night.name},
                              {"started_at", runtime::format_rfc3339(night.begun)},
                              {"directory", night.directory},
                              {"runs", night.results.size()},
                              {"missing", night.missing}});
  }
  json["series"] = nlohmann::ordered_json::array();
  for (const NightSeries& series : trend.series) json["series"].push_back(json_of(trend, series));
  return json.dump(2, ' ', true, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

}  // namespace skidpad::reports
