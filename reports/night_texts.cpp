#include <algorithm>
#include <span>

#include "harness/check/describe.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/json.hpp"
#include "harness/runtime/sha256.hpp"
#include "reports/escape.hpp"
#include "reports/night_parts.hpp"

namespace skidpad::reports {
namespace {

using check::Verdict;

constexpr std::size_t failures_shown_max = 20, missing_shown_max = 10, slow_shown_max = 5, reason_shown_max = 300;

std::string in_markdown(const std::string& text) {
  return escape_markdown(text.substr(0, reason_shown_max)) + (text.size() > reason_shown_max ? " ..." : "");
}

std::string heading_word(Verdict verdict) {
  switch (verdict) {
    case Verdict::pass: return "✅ pass";
    case Verdict::fail: return "❌ fail";
    case Verdict::unknown: return "❔ unknown";
    case Verdict::not_applicable: return "➖ not applicable";
  }
  return "";
}

std::string markdown_table(const std::string& summary, const std::string& head, const std::string& rows, bool is_open) {
  if (rows.empty()) return "";
  return "\n<details" + std::string(is_open ? " open" : "") + "><summary>" + summary + "</summary>\n\n" + head + rows + "\n</details>\n";
}

std::string markdown_list(const std::string& title, const std::vector<std::string>& lines) {
  std::string items;
  for (const std::string& line : lines) items += "- " + in_markdown(line) + "\n";
  return items.empty() ? "" : "\n" + title + "\n\n" + items;
}

std::string annotation_title(const NightCell& cell) { return cell.scenario + " (" + title_of(cell.setting) + ")"; }

std::string annotation_text(const NightCell& cell) {
  const NightRun* run = telling_run(cell);
  return std::string(check::name(cell.verdict)) + ": " + why_not(cell) + " (" + seeds_that(cell, cell.verdict) + ")" +
         (run == nullptr || run->repeat_command.empty() ? "" : "; repeat: " + run->repeat_command);
}

struct SuiteCounts {
  std::size_t tests = 0, failures = 0, errors = 0, skipped = 0;
  double seconds = 0;
  void add(const NightRun& run) {
    ++tests;
    failures += run.verdict == Verdict::fail;
    errors += run.verdict == Verdict::unknown;
    skipped += run.verdict == Verdict::not_applicable;
    seconds += run.wall_seconds.value_or(0);
  }
  void add(const NightCell& cell) {
    for (const NightRun& run : cell.runs) add(run);
    tests += cell.spared.size() + cell.not_run.size();
    skipped += cell.spared.size();
    errors += cell.not_run.size();
  }
  std::string text() const {
    return " tests=\"" + std::to_string(tests) + "\" failures=\"" + std::to_string(failures) + "\" errors=\"" + std::to_string(errors) +
           "\" skipped=\"" + std::to_string(skipped) + "\" time=\"" + decimal(seconds, 3) + "\"";
  }
};

std::string junit_opening(const NightCell& cell, std::uint64_t seed, double seconds) {
  return "    <testcase classname=\"" + escape(title_of(cell.setting)) + "\" name=\"" + escape(cell.scenario) + " seed " +
         std::to_string(seed) + "\"" + (cell.file.empty() ? "" : " file=\"" + escape(cell.file) + "\"") + " time=\"" + decimal(seconds, 3) +
         "\">";
}

std::string junit_case(const NightCell& cell, const NightRun& run) {
  const std::string message = " message=\"" + escape((run.failed.empty() ? "" : run.failed.front() + ": ") + run.reason) + "\"",
                    repeat = run.repeat_command.empty() ? "" : "repeat: " + escape(run.repeat_command);
  std::string xml = junit_opening(cell, run.seed, run.wall_seconds.value_or(0));
  switch (run.verdict) {
    case Verdict::pass:
      // Surefire's format: some readers show it, and the others do not treat it as a failure.
      if (run.is_flake) xml += "<flakyFailure type=\"flake\" message=\"" + escape(run.other_reason) + "\"/>";
      break;
    case Verdict::fail: xml += "<failure type=\"fail\"" + message + ">" + repeat + "</failure>"; break;
    case Verdict::unknown: xml += "<error type=\"unknown\"" + message + ">" + repeat + "</error>"; break;
    case Verdict::not_applicable: xml += "<skipped" + message + "/>"; break;
  }
  return xml + "</testcase>\n";
}

/// A run that did not take place is an error, not a skipped test: JUnit readers show skipped tests as green.
std::string junit_cases(const NightCell& cell) {
  std::string xml;
  for (const NightRun& run : cell.runs) xml += junit_case(cell, run);
  for (const std::uint64_t seed : cell.not_run) {
    xml += junit_opening(cell, seed, 0) + "<error type=\"not_run\" message=\"the run was not made\"/></testcase>\n";
  }
  for (const std::uint64_t seed : cell.spared) {
    xml += junit_opening(cell, seed, 0) + "<skipped message=\"the run was not made: another seed had decided the verdict\"/></testcase>\n";
  }
  return xml;
}

std::string junit_gaps(const std::vector<std::string>& gaps) {
  if (gaps.empty()) return "";
  std::string xml = "  <testsuite name=\"parts\"" + SuiteCounts{.tests = gaps.size(), .errors = gaps.size()}.text() + ">\n";
  for (const std::string& gap : gaps) {
    xml += "    <testcase classname=\"parts\" name=\"" + escape(gap) + "\" time=\"0\"><error type=\"incomplete\" message=\"" + escape(gap) +
           "\"/></testcase>\n";
  }
  return xml + "  </testsuite>\n";
}

/// For annotations, which say why a night did not pass. "" if nothing is missing, or if only runs are missing and the night failed anyway.
std::string incomplete_text(const NightPicture& picture) {
  if (picture.gaps.empty() && verdict_of(picture) == Verdict::fail) return "";
  return runtime::joined(what_is_missing(picture, missing_shown_max), "; ");
}

std::string failures_markdown(const NightPicture& picture) {
  const std::vector<const NightCell*> cells = cells_not_passed(picture);
  std::string rows;
  for (const NightCell* cell : std::span(cells).first(std::min(cells.size(), failures_shown_max))) {
    rows += "| " + heading_word(cell->verdict) + " | " + in_markdown(cell->scenario) + " | " + in_markdown(title_of(cell->setting)) +
            " | " + in_markdown(why_not(*cell)) + " | " + in_markdown(seeds_that(*cell, cell->verdict)) + " |\n";
  }
  if (cells.size() > failures_shown_max) rows += "| | and " + std::to_string(cells.size() - failures_shown_max) + " more | | | |\n";
  return markdown_table("What did not pass", "| | scenario | setting | why | |\n|---|---|---|---|---|\n", rows, true);
}

constexpr std::size_t annotations_max = 10;  ///< GitHub shows this many errors per step, and as many warnings

/// At most `room` lines. If there are more cells, the last line names the rest.
std::string annotations_of(const std::string& command, std::span<const NightCell* const> cells, std::size_t room) {
  const std::size_t single_count = cells.size() <= room ? cells.size() : room - 1;
  std::string text, rest;
  for (const NightCell* cell : cells.first(single_count)) {
    text += command + "file=" + for_github(cell->file, true) + ",line=1,title=" + for_github(annotation_title(*cell), true) +
            "::" + for_github(annotation_text(*cell), false) + "\n";
  }
  for (const NightCell* cell : cells.subspan(single_count)) rest += "\n" + annotation_title(*cell);
  if (rest.empty()) return text;
  return text + command + "title=" + std::to_string(cells.size() - single_count) +
         " more did not pass::" + for_github("The night's report has the reasons." + rest, false) + "\n";
}

}  // namespace

std::string night_markdown(const NightPicture& picture) {
  const NightCounts counts = count(picture);
  std::string text = "### " + heading_word(verdict_of(picture)) + ": " + in_markdown(picture.name) + "\n\n" +
                     check::counted(counts.runs, "run") + ": " + counts_text(counts) +
                     (counts.flakes > 0 ? "; " + check::counted(counts.flakes, "flake") : "") + "\n";
  if (!picture.grade.empty()) text += "\n**" + in_markdown(picture.cluster) + "**: " + in_markdown(picture.grade) + "\n";
  text += failures_markdown(picture) + markdown_list("Missing:", what_is_missing(picture, missing_shown_max)) +
          markdown_list("Note:", picture.notes);
  std::string rows;
  for (const NightChange& change : picture.changes) {
    const NightCell& cell = picture.cells[change.cell];
    rows += "| " + std::string(title_of(change.kind)) + " | " + in_markdown(cell.scenario) + " | " + in_markdown(title_of(cell.setting)) +
            " | " + in_markdown(text_of(picture, change)) + " |\n";
  }
  if (picture.before && rows.empty()) text += "\nSince " + in_markdown(*picture.before) + ", " + no_changes_text(picture) + ".\n";
  text += markdown_table("New since " + in_markdown(picture.before.value_or("")),
                         "| | scenario | setting | before and now |\n|---|---|---|---|\n", rows, true);
  text += markdown_list("Beside the verdicts:", beside_the_verdicts(picture));
  rows.clear();
  for (const auto& [cell, run] : flakes_of(picture)) {
    rows += "| " + in_markdown(cell->scenario) + " | " + in_markdown(title_of(cell->setting)) + " | " + std::to_string(run->seed) + " | " +
            std::to_string(run->attempts) + " | " + in_markdown(run->other_reason) + " |\n";
  }
  text +=
      markdown_table("Flakes", "| scenario | setting | seed | attempts | what was wrong before |\n|---|---|---|---|---|\n", rows, false);
  rows.clear();
  for (const auto& [cell, run] : slowest_recoveries(picture, slow_shown_max)) {
    rows += "| " + in_markdown(cell->scenario) + " | " + in_markdown(title_of(cell->setting)) + " | " +
            seconds_text(*run->recovery_seconds) + " | " + (run->recovery_limit_seconds ? seconds_text(*run->recovery_limit_seconds) : "") +
            " |\n";
  }
  return text + markdown_table("Slowest recoveries", "| scenario | setting | recovered in | limit |\n|---|---|---|---|\n", rows, false);
}

std::string night_junit(const NightPicture& picture) {
  std::map<NightSetting, std::vector<const NightCell*>> suites;
  SuiteCounts all{.tests = picture.gaps.size(), .errors = picture.gaps.size()};
  for (const NightCell& cell : picture.cells) {
    suites[cell.setting].push_back(&cell);
    all.add(cell);
  }
  std::string xml = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"" + escape(picture.name) + "\"" + all.text() + ">\n" +
                    junit_gaps(picture.gaps);
  for (const auto& [setting, cells] : suites) {
    SuiteCounts counts;
    std::string cases;
    for (const NightCell* cell : cells) {
      counts.add(*cell);
      cases += junit_cases(*cell);
    }
    xml += "  <testsuite name=\"" + escape(title_of(setting)) + "\"" + counts.text() +
           (picture.started_at.empty() ? "" : " timestamp=\"" + escape(picture.started_at) + "\"") + ">\n" + cases + "  </testsuite>\n";
  }
  return xml + "</testsuites>\n";
}

std::string night_annotations(const NightPicture& picture) {
  std::vector<const NightCell*> failed, unknown;
  for (const NightCell* cell : cells_not_passed(picture)) (cell->verdict == Verdict::fail ? failed : unknown).push_back(cell);
  const std::string missing = incomplete_text(picture);
  std::string text = annotations_of("::error ", failed, annotations_max) +
                     annotations_of("::warning ", unknown, annotations_max - (missing.empty() ? 0 : 1));
  if (!missing.empty()) text += "::warning title=The night is incomplete::" + for_github(missing, false) + "\n";
  return text;
}

std::string night_code_quality(const NightPicture& picture) {
  Json issues = Json::array();
  for (const NightCell* failed : cells_not_passed(picture)) {
    const NightCell& cell = *failed;
    const NightRun* run = telling_run(cell);
    issues.push_back({{"description", annotation_title(cell) + ": " + annotation_text(cell)},
                      {"check_name", run != nullptr && !run->failed.empty() ? run->failed.front() : "unknown"},
                      {"fingerprint", runtime::to_hex(runtime::sha256(annotation_title(cell)))},
                      {"severity", cell.verdict == Verdict::fail ? "major" : "minor"},
                      {"location", {{"path", cell.file}, {"lines", {{"begin", 1}}}}}});
  }
  if (const std::string missing = incomplete_text(picture); !missing.empty()) {
    issues.push_back(
        {{"description", "The night is incomplete: " + missing},
         {"check_name", "incomplete"},
         {"fingerprint", runtime::to_hex(runtime::sha256("incomplete " + picture.name))},
         {"severity", "minor"},
         {"location", {{"path", picture.cells.empty() ? picture.name : picture.cells.front().file}, {"lines", {{"begin", 1}}}}}});
  }
  return issues.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

std::string night_summary(const NightPicture& picture) {
  std::string text;
  const auto say = [&text](const std::string& line) { text += printable(line) + "\n"; };
  const std::vector<const NightCell*> cells = cells_not_passed(picture);
  for (const NightCell* cell : std::span(cells).first(std::min(cells.size(), failures_shown_max))) {
    say((cell->verdict == Verdict::fail ? "FAIL     " : "UNKNOWN  ") + cell->scenario + " (" + title_of(cell->setting) + "), " +
        seeds_that(*cell, cell->verdict));
    say("           " + why_not(*cell));
  }
  if (cells.size() > failures_shown_max) say("         and " + std::to_string(cells.size() - failures_shown_max) + " more");
  for (const std::string& line : what_is_missing(picture, missing_shown_max)) say("UNKNOWN  " + line);
  for (const std::string& note : picture.notes) say("note     " + note);
  if (picture.before) say((picture.changes.empty() ? no_changes_text(picture) : "new") + " since " + *picture.before);
  for (const NightChange& change : picture.changes) {
    const NightCell& cell = picture.cells[change.cell];
    say("  " + std::string(title_of(change.kind)) + ": " + cell.scenario + " (" + title_of(cell.setting) +
        "): " + text_of(picture, change));
  }
  for (const std::string& difference : beside_the_verdicts(picture)) say("  " + difference);
  if (!picture.grade.empty()) say(picture.cluster + ": " + picture.grade);
  const NightCounts counts = count(picture);
  const std::string parts = counts_text(counts);
  say(check::counted(counts.runs, "run") + (parts.empty() ? "" : ": ") + parts +
      (counts.flakes > 0 ? "; " + check::counted(counts.flakes, "flake") : "") +
      (picture.shard.empty() ? "" : "; this is part " + picture.shard + " of the night alone") +
      (picture.gaps.empty() ? "" : "; the night is incomplete"));
  return text;
}

}  // namespace skidpad::reports
