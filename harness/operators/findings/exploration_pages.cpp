#include "harness/operators/findings/exploration_pages.hpp"

#include "harness/check/describe.hpp"
#include "harness/operators/baseline/ignored_fields.hpp"
#include "harness/runtime/joined.hpp"
#include "reports/escape.hpp"
#include "reports/html_parts.hpp"
#include "reports/run_pages.hpp"

namespace skidpad::operators {
namespace {

using check::Verdict;
using reports::escape;
using Finding = ExplorationPicture::Finding;

constexpr char exploration_style[] = R"css(
h3{font-size:14px;margin:14px 0 6px}section h2{overflow-wrap:anywhere}section li{overflow-wrap:anywhere}
pre.scroll{white-space:pre-wrap;overflow-wrap:anywhere}.added{color:var(--pass)}.removed{color:var(--fail)}
)css";

std::string html_chip(Verdict verdict, const std::string& text) {
  return "<span class=\"chip " + std::string(check::name(verdict)) + "\">" + escape(text) + "</span>";
}

/// Always relative, whatever a merged ledger says.
std::string html_link(const std::string& directory, const std::string& file, const std::string& text) {
  return "<a href=\"./" + escape(reports::encoded_path(directory + "/" + file)) + "\">" + escape(text) + "</a>";
}

std::string html_list(const std::vector<std::string>& items) {
  std::string html = "<ul>";
  for (const std::string& item : items) html += "<li>" + escape(item) + "</li>";
  return html + "</ul>";
}

std::string html_section(const std::string& title, const std::string& body) {
  return "<section class=\"long\"><h2>" + escape(title) + "</h2>" + body + "</section>\n";
}

std::string list_section(const std::string& title, const std::vector<std::string>& items) {
  return items.empty() ? "" : html_section(title, html_list(items));
}

std::string excerpt_html(const reports::Excerpt& excerpt) {
  std::string html = "<h3>" + escape(excerpt.title) + "</h3><pre class=\"scroll\">";
  for (const std::string& line : excerpt.lines) {
    const bool differs = is_diff(excerpt) && (line.starts_with('+') || line.starts_with('-'));
    html += differs ? "<span class=\"" + std::string(line.starts_with('+') ? "added" : "removed") + "\">" + escape(line) + "</span>\n"
                    : escape(line) + "\n";
  }
  return html + "</pre>";
}

std::string finding_html(const Finding& finding) {
  std::string shown, folded;
  for (const reports::Excerpt& excerpt : finding.report.sections) {
    (finding.is_new && (shown.empty() || is_diff(excerpt)) ? shown : folded) += excerpt_html(excerpt);
  }
  const std::string links = html_link(finding.it.directory, bug_report_file_name, bug_report_file_name) + " · " +
                            html_link(finding.it.directory, history::file_name::report, "timeline");
  const std::string chip = finding.is_new ? html_chip(Verdict::fail, "new finding") : html_chip(Verdict::not_applicable, "known finding");
  return html_section(finding.report.title, "<p>" + chip + " " + links + "</p>" + html_list(finding.report.facts) + shown +
                                                "<details class=\"rest\"><summary>Calls, log and scenario</summary>" + folded +
                                                "</details>");
}

Verdict verdict_of_trial(const TrialEntry& trial) {
  if (trial.state == trial_state::passed) return Verdict::pass;
  if (trial.state == trial_state::found) return Verdict::fail;
  return trial.is_extra && trial.state == trial_state::left ? Verdict::not_applicable : Verdict::unknown;
}

std::string trials_html(const Ledger& ledger) {
  std::map<Verdict, std::string> rows;
  for (const TrialEntry& trial : ledger.trials) {
    const Verdict verdict = verdict_of_trial(trial);
    const std::string name =
        trial.directory.empty() ? escape(trial.name) : html_link(trial.directory, history::file_name::report, trial.name);
    const std::string reason = verdict == Verdict::pass ? "" : "<div class=\"claim\">" + escape(trial.reason) + "</div>";
    rows[verdict] += "<tr><td>" + html_chip(verdict, state_in_words(trial)) + "</td><td class=\"reason\">" + name + reason + "</td></tr>";
  }
  const auto folded = [&rows](Verdict verdict, const std::string& title) {
    return rows[verdict].empty() ? ""
                                 : "<details class=\"rest\"><summary>" + title + "</summary><table>" + rows[verdict] + "</table></details>";
  };
  const std::string open = "<table>" + rows[Verdict::fail] + rows[Verdict::unknown] + "</table>";
  return html_section(
      "Trials", open + folded(Verdict::pass, "Trials that passed") + folded(Verdict::not_applicable, "Extra trials that were not run"));
}

std::string ignored_html() {
  std::string rows;
  for (const IgnoredFields& row : ignored_fields()) rows += "<tr><td>" + escape(row.what) + "</td><td>" + escape(row.why) + "</td></tr>";
  return html_section("Never compared",
                      "<p class=\"lead\">A scenario adds fields with <code>trial.ignore</code>.</p><table>" + rows + "</table>");
}

std::string headline_of(const ExplorationPicture& picture) {
  const auto count = static_cast<std::size_t>(std::ranges::count_if(picture.findings, &Finding::is_new));
  if (count > 0) return check::counted(count, "new finding");
  return picture.gaps.empty() ? "No new finding" : "Incomplete";
}

}  // namespace

Verdict ExplorationPicture::verdict() const {
  if (std::ranges::any_of(findings, &Finding::is_new)) return Verdict::fail;
  return gaps.empty() ? Verdict::pass : Verdict::unknown;
}

std::string state_in_words(const TrialEntry& trial) {
  if (trial.is_suspect()) return "suspect";
  return trial.state == trial_state::found ? "failed" : reports::spaced(trial.state);
}

std::string exploration_html(const ExplorationPicture& picture) {
  const std::string headline = escape(headline_of(picture)), name = escape(picture.ledger.scenario);
  std::string html = reports::page_head(headline_of(picture) + ": " + picture.ledger.scenario, exploration_style, reports::Scripts::none);
  html += "<header class=\"top " + std::string(check::name(picture.verdict())) + "\"><div class=\"verdict-row\"><span class=\"verdict\">" +
          headline + "</span><h1>" + name + "</h1></div>";
  html += "<p class=\"hypothesis\">" + escape(picture.counts) + "</p></header>\n" + list_section("Why it is incomplete", picture.gaps);
  for (const bool is_new : {true, false}) {
    for (const Finding& finding : picture.findings) html += finding.is_new == is_new ? finding_html(finding) : "";
  }
  html += trials_html(picture.ledger) + list_section("Writes that had no trial", picture.untested) +
          list_section("Notes", picture.ledger.notes) + ignored_html();
  return html + "</main>\n</body>\n</html>\n";
}

std::string exploration_junit(const ExplorationPicture& picture) {
  const std::string suite = escape(picture.ledger.scenario);
  std::string cases;
  std::map<std::string, std::size_t> counts;
  const auto add = [&](const std::string& name, const std::string& element, const std::string& message, const std::string& details) {
    ++counts["tests"], ++counts[element];
    const std::string result =
        element.empty() ? "" : "<" + element + " message=\"" + escape(message) + "\">" + escape(details) + "</" + element + ">";
    cases += "    <testcase classname=\"" + suite + "\" name=\"" + escape(name) + "\" time=\"0\">" + result + "</testcase>\n";
  };
  for (const Finding& finding : picture.findings) {
    add(check::listed(finding.it.symptoms, 1) + " (" + finding.it.cause + ")", finding.is_new ? "failure" : "skipped",
        (finding.is_new ? "" : "known: ") + finding.report.title, finding.report.markdown());
  }
  for (const std::string& gap : picture.gaps) add("the exploration is complete", "error", gap, "");
  for (const TrialEntry& trial : picture.ledger.trials) {
    if (verdict_of_trial(trial) == Verdict::pass) add(trial.name, "", "", "");
    if (verdict_of_trial(trial) == Verdict::unknown) add(trial.name, "skipped", state_in_words(trial), trial.reason);
  }
  const auto count = [&counts](const char* attribute, const char* element) {
    return " " + std::string(attribute) + "=\"" + std::to_string(counts[element]) + "\"";
  };
  const std::string totals = count("tests", "tests") + count("failures", "failure") + count("errors", "error") +
                             count("skipped", "skipped") + " time=\"" + std::to_string(picture.ledger.seconds) + "\"";
  return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"skidpad\"" + totals + ">\n  <testsuite name=\"" + suite + "\"" +
         totals + ">\n" + cases + "  </testsuite>\n</testsuites>\n";
}

std::string exploration_annotations(const ExplorationPicture& picture) {
  constexpr std::size_t findings_max = 9;  // GitHub shows ten errors of a step
  const std::string place = picture.scenario_file.empty() ? "" : "file=" + reports::for_github(picture.scenario_file, true) + ",line=1,";
  const auto error = [&place](const std::string& title, const std::string& text) {
    return "::error " + place + "title=" + reports::for_github(title, true) + "::" + reports::for_github(text, false) + "\n";
  };
  std::string text;
  std::size_t count = 0;
  for (const Finding& finding : picture.findings) {
    if (finding.is_new && ++count <= findings_max) {
      text += error(finding.report.title,
                    runtime::joined(finding.report.facts, "\n") + "\nSee " + finding.it.directory + "/" + bug_report_file_name);
    }
  }
  return picture.gaps.empty() ? text : text + error("The exploration is incomplete", runtime::joined(picture.gaps, "; "));
}

}  // namespace skidpad::operators
