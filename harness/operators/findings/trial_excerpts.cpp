#include "harness/operators/findings/trial_excerpts.hpp"

#include <re2/re2.h>

#include <ranges>
#include <set>

#include "harness/check/describe.hpp"
#include "harness/history/controller_calls.hpp"
#include "harness/history/object_states.hpp"
#include "harness/operators/baseline/baseline.hpp"
#include "harness/scenario/own/controller_logs.hpp"

namespace skidpad::operators {
namespace {

using runtime::Duration;

template <class T>
std::vector<T> trial_events(const history::RunRecord& record) {
  std::vector<T> found;
  for (const history::Event& event : record.events) {
    if (event.kind == T::kind) found.push_back(history::typed<T>(event));
  }
  return found;
}

struct TimedLine {
  Duration time{};
  std::string text;
  bool is_shown = false;
  std::size_t count = 1;
};

/// Sorts by time, and counts lines that repeat the one before.
std::vector<TimedLine> without_repeats(std::vector<TimedLine> lines) {
  std::ranges::stable_sort(lines, {}, &TimedLine::time);
  std::vector<TimedLine> kept;
  for (TimedLine& line : lines) {
    if (!kept.empty() && kept.back().text == line.text) ++kept.back().count;
    else kept.push_back(std::move(line));
  }
  return kept;
}

struct LineWindow {
  std::ptrdiff_t before = 0, after = 0;
};

void show_lines_around(std::vector<TimedLine>& lines, Duration time, LineWindow window) {
  const auto at = std::ranges::upper_bound(lines, time, {}, &TimedLine::time);
  for (TimedLine& line : std::span(at - std::min(window.before, at - lines.begin()), at + std::min(window.after, lines.end() - at))) {
    line.is_shown = true;
  }
}

std::vector<std::string> shown_lines(const std::vector<TimedLine>& lines) {
  std::vector<std::string> shown;
  for (const TimedLine& line : lines) {
    constexpr char gap[] = "          ...";
    char time[32];
    std::snprintf(time, sizeof time, "%7.2fs  ", runtime::seconds(line.time));
    if (line.is_shown) shown.push_back(time + line.text + (line.count > 1 ? " (" + std::to_string(line.count) + " times)" : ""));
    else if (!shown.empty() && shown.back() != gap) shown.emplace_back(gap);
  }
  return shown;
}

/// Cuts the middle, because errors often come at the end of a line.
std::string without_middle(const std::string& text, std::size_t bytes_max) {
  return text.size() <= bytes_max ? text : text.substr(0, bytes_max / 2) + " … " + text.substr(text.size() - bytes_max / 2);
}

std::string trial_call_line(const history::ControllerCall& call) {
  std::string line = "  " + call.in_words();
  std::set<std::string> fields;
  for (const std::string& field : call.changed_fields) {
    fields.insert(field.starts_with("status.conditions[") ? field.substr(0, field.find(']')) + "]" : field);
  }
  if (!fields.empty()) line += ", sets " + check::listed({fields.begin(), fields.end()}, 3);
  if (!call.succeeded()) line += call.status == 0 ? ": no response" : ": status " + std::to_string(call.status);
  return without_middle(line, 240) + (call.injected.empty() ? "" : "   <== " + call.injected);
}

/// The first errors show how the problem began, and the last ones why it persists.
void show_log_errors(std::span<TimedLine> lines) {
  constexpr std::size_t errors_max = 3, panic_lines_max = 14;
  static const RE2 varying(R"([0-9a-f])");
  static const RE2 panic(R"(^panic: |^Traceback |Observed a panic|panicked at)");
  std::set<std::string> shown;
  const auto show_different = [&shown](auto&& in_order) {
    const std::size_t count_max = shown.size() + errors_max;
    for (TimedLine& line : in_order) {
      if (shown.size() == count_max || !scenario::names_error(line.text)) continue;
      std::string kind = line.text;
      RE2::GlobalReplace(&kind, varying, "");
      if (shown.insert(kind).second) line.is_shown = true;
    }
  };
  show_different(lines);
  show_different(lines | std::views::reverse);
  const std::span trace(std::ranges::find_if(lines, [](const TimedLine& line) { return RE2::PartialMatch(line.text, panic); }),
                        lines.end());
  for (TimedLine& line : trace.first(std::min(trace.size(), panic_lines_max))) line.is_shown = true;
}

/// A Go stack frame is a line with the function, then a line with its file. Library frames are dropped, since they would hide the
/// operator's own.
void add_log_lines(const history::ControllerOutput& output, std::vector<TimedLine>& lines) {
  static const RE2 library_frame(R"(^\t.*(?:controller-runtime|k8s\.io/(?:apimachinery|client-go)|runtime/).*\.(?:go|s):\d)");
  for (const auto& line : output.lines) {
    if (!lines.empty() && RE2::PartialMatch(line.text, library_frame)) lines.pop_back();
    else if (!line.text.empty()) lines.push_back({std::chrono::milliseconds(line.at_ms), without_middle(line.text, 480)});
  }
}

void add_diff_of(const std::string& object, const std::vector<Difference>& all, std::vector<std::string>& lines) {
  bool is_named = false;
  for (const Difference& one : all) {
    if (one.object != object) continue;
    if (one.field.empty()) {
      lines.push_back((one.is_extra ? "+ " : "- ") + object);
      continue;
    }
    if (!std::exchange(is_named, true)) lines.push_back("  " + object);
    if (one.expected != "absent") lines.push_back("-   " + one.field + ": " + one.expected);
    if (one.is != "absent") lines.push_back("+   " + one.field + ": " + one.is);
  }
}

std::vector<std::string> diff_lines(std::int64_t step, std::vector<Difference> all) {
  constexpr std::size_t differences_max = 20;
  const std::size_t count = all.size();
  all.resize(std::min(count, differences_max));
  std::vector<std::string> objects, lines{"--- undisturbed runs, after step " + std::to_string(step), "+++ this trial"};
  for (const Difference& one : all) {
    if (std::ranges::count(objects, one.object) == 0) objects.push_back(one.object);
  }
  for (const std::string& object : objects) add_diff_of(object, all, lines);
  if (count > all.size()) lines.push_back("  and " + check::counted(count - all.size(), "more difference"));
  return lines;
}

}  // namespace

std::vector<std::string> trial_diff(const history::RunRecord& record) {
  const auto began = trial_events<TrialBegan>(record);
  if (began.empty() || began.back().decoded() == nullptr) return {};
  const Baseline& baseline = *began.back().decoded();
  const auto events = trial_events<history::Rested>(record);
  const auto lives = trial_events<history::ObjectLife>(record);
  const auto rests = pointers_to(events);
  std::vector<std::string> of_history;
  for (const history::Rested* const rest : rests) {
    std::vector<Difference> all = differences(baseline, rest->step, rest->objects, past_of(*rest, rests, pointers_to(lives), baseline));
    if (of_history.empty() && !all.empty()) of_history = diff_lines(rest->step, all);
    std::erase_if(all, [](const Difference& one) { return one.is_history; });
    if (!all.empty()) return diff_lines(rest->step, all);
  }
  return of_history;
}

std::vector<std::string> trial_timeline(const history::RunRecord& record, const std::vector<std::string>& steps, Duration symptom) {
  constexpr std::size_t exits_max = 3;
  std::vector<TimedLine> lines;
  std::vector<Duration> turns;
  for (const auto& began : trial_events<history::StepBegan>(record)) {
    const auto index = static_cast<std::size_t>(began.step) - 1;
    lines.push_back(
        {began.time, "step " + std::to_string(began.step) + (index < steps.size() ? ": " + without_middle(steps[index], 200) : ""), true});
  }
  for (const auto& exit : trial_events<history::ControllerExited>(record)) {
    lines.push_back({exit.time, exit.subject + " has exited with code " + std::to_string(exit.exit_code)});
    if (turns.size() < exits_max) turns.push_back(exit.time);
  }
  for (const auto& disturbed : trial_events<history::Disturbed>(record)) {
    if (disturbed.call.empty()) lines.push_back({disturbed.time, "<== " + disturbed.how + " from here"});
    turns.push_back(disturbed.time);
  }
  for (const auto& call : trial_events<history::ControllerCall>(record)) {
    if (call.is_change() || (call.is_work() && !call.succeeded()) || (!call.injected.empty() && call.verb != "watch")) {
      lines.push_back({call.sent(), trial_call_line(call)});
    }
  }
  for (const auto& rest : trial_events<history::Rested>(record)) {
    if (rest.last) {
      lines.push_back({rest.time,
                       rest.reached ? "end: nothing has changed for " + check::describe(rest.quiet) : "end, without rest: " + rest.unrest,
                       true});
    }
  }
  lines = without_repeats(std::move(lines));
  for (const Duration turn : turns) show_lines_around(lines, turn, {.before = 4, .after = 6});
  show_lines_around(lines, symptom, {.before = 5, .after = 2});
  return shown_lines(lines);
}

std::vector<std::string> trial_log(const history::RunRecord& record, Duration symptom) {
  std::vector<TimedLine> lines;
  for (const auto& output : trial_events<history::ControllerOutput>(record)) add_log_lines(output, lines);
  const auto disturbances = trial_events<history::Disturbed>(record);
  if (lines.empty()) return {"(nothing was recorded)"};
  for (const auto& disturbed : disturbances) lines.push_back({disturbed.time, "<== " + disturbed.how});
  lines = without_repeats(std::move(lines));
  for (const auto& disturbed : disturbances) show_lines_around(lines, disturbed.time, {.before = 4, .after = 2});
  show_lines_around(lines, symptom, {.before = 3, .after = 1});
  show_log_errors({disturbances.empty() ? lines.begin() : std::ranges::lower_bound(lines, disturbances.front().time, {}, &TimedLine::time),
                   lines.end()});
  return shown_lines(lines);
}

}  // namespace skidpad::operators
