#include <cmath>

#include "reports/escape.hpp"
#include "reports/trend.hpp"

namespace skidpad::reports {
namespace {

using trend::Move;
using trend::Number;
using NightSeries = trend::Series;
using trend::SeriesNight;

using Labels = std::vector<std::pair<std::string_view, std::string_view>>;

/// As the format wants it: backslash, quote and newline are escaped; bytes that are no UTF-8 are replaced.
std::string label_text(std::string_view text) {
  std::string safe;
  for (const char character : printable(text)) {
    if (character == '\\' || character == '"') safe += '\\';
    safe += character;
  }
  return safe;
}

std::string sample(std::string_view name, const Labels& labels, double value) {
  std::string text;
  for (const auto& [label, word] : labels) text += (text.empty() ? "{" : ",") + std::string(label) + "=\"" + label_text(word) + "\"";
  return std::string(name) + text + (text.empty() ? " " : "} ") + decimal(value, 9) + "\n";
}

Labels labels_of(const NightSeries& series) {
  return {{"scenario", series.scenario},
          {"driver", series.driver},
          {"release", series.release},
          {"topology", series.topology},
          {"profile", series.profile}};
}

std::string_view word(Number number) { return number == Number::recovery ? "recovery" : number == Number::passes ? "passes" : "flakes"; }

/// The samples of one family. Of the newest night only: a series that was not run then has none, and Prometheus sees it end.
std::string samples_of(std::string_view name, const trend::Trend& trend) {
  if (name == "skidpad_night_start_time_seconds") return sample(name, {}, runtime::seconds(trend.nights.back().begun.time_since_epoch()));
  if (name == "skidpad_night_incomplete") return sample(name, {}, trend.nights.back().missing.empty() ? 0 : 1);
  std::string text;
  for (const NightSeries& series : trend.series) {
    const SeriesNight& last = series.nights.back();
    if (last.night + 1 != trend.nights.size()) continue;
    const Labels labels = labels_of(series);
    if (name == "skidpad_night_cells") text += sample(name, labels, static_cast<double>(last.cells));
    if (name == "skidpad_night_cells_failed") text += sample(name, labels, static_cast<double>(last.cells - last.passed));
    if (name == "skidpad_night_flakes") text += sample(name, labels, static_cast<double>(last.flakes));
    if (name == "skidpad_night_recovery_seconds" && last.recovery_seconds) text += sample(name, labels, *last.recovery_seconds);
    if (name != "skidpad_trend_nights_since_move") continue;
    for (const Number number : {Number::recovery, Number::passes, Number::flakes}) {
      const Move* newest = nullptr;
      for (const Move& move : series.moves) newest = move.number == number ? &move : newest;
      if (newest == nullptr) continue;
      Labels moved = labels;
      moved.insert(moved.end(), {{"number", word(number)}, {"direction", newest->is_worse() ? "worse" : "better"}});
      text += sample(name, moved, static_cast<double>(last.night - newest->night));
    }
  }
  return text;
}

}  // namespace

const std::vector<MetricFamily> trend_metric_families = {
    {"skidpad_night_start_time_seconds", "When the newest night began, in seconds since 1970."},
    {"skidpad_night_incomplete", "1 if the newest night lacks a part or a run."},
    {"skidpad_night_cells", "Cells of the newest night, each one seed of a scenario."},
    {"skidpad_night_cells_failed", "Cells whose last attempt did not pass."},
    {"skidpad_night_flakes", "Cells whose attempts ended differently."},
    {"skidpad_night_recovery_seconds", "Median time from the first fault to the steady state."},
    {"skidpad_trend_nights_since_move", "Nights since the last lasting change of a number, by its direction."},
};

std::string trend_metrics(const trend::Trend& trend) {
  std::string text;
  if (trend.nights.empty()) return text;
  for (const MetricFamily& family : trend_metric_families) {
    const std::string samples = samples_of(family.name, trend);
    if (samples.empty()) continue;
    const std::string name(family.name);
    text += "# TYPE " + name + " gauge\n# HELP " + name + " " + std::string(family.help) + "\n" + samples;
  }
  return text;
}

}  // namespace skidpad::reports
