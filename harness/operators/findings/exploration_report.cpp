#include "harness/operators/findings/exploration_report.hpp"

#include <iostream>

#include "harness/check/describe.hpp"
#include "harness/language/values.hpp"
#include "harness/operators/findings/bug_report.hpp"
#include "harness/operators/findings/exploration_pages.hpp"
#include "harness/operators/trials/ledger_summary.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/shell_quoted.hpp"
#include "reports/escape.hpp"

namespace skidpad::operators {
namespace {

void print_summary_row(std::string head, const std::string& text) {
  head.resize(std::max<std::size_t>(head.size() + 1, 12), ' ');
  runtime::print_line(std::cout, head + text);
}

std::string real_server_sentence(const OperatorFinding& finding) {
  const std::string note = finding.real_note.empty() ? "" : " (" + finding.real_note + ")";
  if (finding.real == real_server::confirmed) return "Confirmed on a real kube-apiserver" + note + ".";
  if (finding.real == real_server::not_confirmed) {
    return "NOT confirmed on a real kube-apiserver" + note + ": it may depend on timing, or on skidpad's own API server.";
  }
  if (finding.real == real_server::no_verdict) return "Tried on a real kube-apiserver, without a verdict" + note + ".";
  return "Not tried on a real kube-apiserver" + note + ".";
}

BugReport write_bug_report(const ExplorationReport& where, const Ledger& ledger, const OperatorFinding& finding) {
  constexpr std::size_t others_max = 10;
  const std::string directory = where.folder + "/" + finding.directory;
  BugReport report{short_title(check::listed(finding.symptoms, 3)), {"It happens when " + check::listed(finding.trials, 1) + "."}};
  if (!std::filesystem::exists(directory + "/" + history::file_name::header)) return report;
  report = bug_report_of(directory, history::read_run_directory(directory), finding.symptoms).value_or(report);
  report.facts.push_back("It failed in " + std::to_string(finding.failed) + " of " + std::to_string(finding.runs) + " runs with skidpad " +
                         where.version + ". " + real_server_sentence(finding));
  if (finding.trials.size() > 1) {
    const auto others = std::span(finding.trials).subspan(1, std::min(finding.trials.size() - 1, others_max));
    report.sections.push_back(
        {"The same happens in " + check::counted(finding.trials.size() - 1, "other trial"), {others.begin(), others.end()}});
  }
  const std::string skidpad = runtime::shell_quoted(where.command);
  std::string run = skidpad + " run " + runtime::shell_quoted(directory + "/" + history::file_name::scenario);
  for (const std::string& argument : ledger.arguments) run += " " + runtime::shell_quoted(argument);
  report.sections.push_back({"To repeat it, or to test a fix", {run}});
  history::write_whole_file(directory + "/" + bug_report_file_name, report.markdown());
  return report;
}

std::string trial_counts(const Ledger& ledger) {
  std::map<std::string, std::size_t> states;
  std::size_t count = 0, extras_left = 0;
  for (const TrialEntry& trial : ledger.trials) {
    if (trial.is_extra && trial.state == trial_state::left) ++extras_left;
    else if (trial.name != undisturbed_trial) ++count, ++states[state_in_words(trial)];
  }
  std::string line = ledger.scenario +
                     (ledger.shards > 1 ? ", shard " + std::to_string(ledger.shard) + "/" + std::to_string(ledger.shards) : "") + ": " +
                     check::counted(count, "trial");
  for (const auto& [state, number] : states) line += ", " + std::to_string(number) + " " + state;
  if (extras_left > 0) line += "; " + check::counted(extras_left, "extra trial") + " not run";
  line += "; " + std::to_string(ledger.runs) + " runs in " + language::to_text(std::chrono::seconds(ledger.seconds));
  if (ledger.runs > 0 && ledger.processor_seconds > 0) {
    line +=
        ", " + reports::decimal(static_cast<double>(ledger.processor_seconds) / static_cast<double>(ledger.runs), 1) + " s of a core each";
  }
  return line;
}

void print_open_trials(const Ledger& ledger, const std::string& folder) {
  using namespace trial_state;
  constexpr std::size_t shown_max = 8;
  for (const std::string state : {not_reached, left, unknown, failed_once}) {
    std::size_t count = 0;
    for (const TrialEntry& trial : ledger.trials) {
      if (trial.state != state || (state == left && trial.reason.empty()) || ++count > shown_max) continue;
      print_summary_row(trial.is_suspect() ? "SUSPECT" : reports::spaced(state),
                        trial.name + (trial.reason.empty() ? "" : ": " + trial.reason) +
                            (trial.directory.empty() ? "" : "; see " + folder + "/" + trial.directory));
    }
    if (count > shown_max) {
      print_summary_row("", "and " + std::to_string(count - shown_max) + " more in " + folder + "/" + ledger_file_name);
    }
  }
}

/// Prints the known findings that did not occur, and removes them. Keeps those of other scenarios, and those that an incomplete exploration
/// may have missed.
KnownFindings still_known(KnownFindings known, const Ledger& ledger, bool is_complete) {
  std::erase_if(known, [&](const KnownFinding& one) {
    const auto is_listed = [&](const OperatorFinding& finding) { return one.is_about(ledger.scenario, finding); };
    if (one.scenario != ledger.scenario || ledger.shards > 1 || one.cause.ends_with(unrepeated_suffix) ||
        std::ranges::any_of(ledger.findings, is_listed) || std::ranges::any_of(unrepeated_failures(ledger), is_listed)) {
      return false;
    }
    print_summary_row("not seen", "the known finding " + check::listed(one.symptoms, 1) + " (" + one.cause + ")" +
                                      (is_complete ? "; remove it from the file if it is fixed" : ""));
    return is_complete;
  });
  return known;
}

}  // namespace

void ExplorationReport::tell_suspect(const Ledger& ledger, const TrialEntry& trial) const {
  if (is_known(known, ledger.scenario, {.cause = trial.cause, .symptoms = trial.symptoms})) return;
  print_summary_row("SUSPECT", check::listed(trial.symptoms, 2));
  print_summary_row("", "when " + trial.name + "; it is a finding if it repeats");
  print_summary_row("", folder + "/" + trial.directory + "/" + history::file_name::report);
  std::cout << std::flush;
}

bool ExplorationReport::tell_finding(const Ledger& ledger, const OperatorFinding& finding) const {
  const BugReport report = write_bug_report(*this, ledger, finding);
  const bool is_new = !is_known(known, ledger.scenario, finding);
  if (is_new) std::cout << report.for_terminal() << std::endl;
  else print_summary_row("known", report.title);
  return is_new;
}

int ExplorationReport::tell_summary(const Ledger& ledger) const {
  const std::vector<std::string> gaps = gaps_of(ledger, known);
  std::string known_file = folder + "/" + known_file_name;
  if (std::error_code ignored; std::filesystem::equivalent(known_file, known_from, ignored)) {
    known_file = folder + "/now-" + known_file_name;
  }
  ExplorationPicture picture{.ledger = ledger, .counts = trial_counts(ledger), .gaps = gaps, .scenario_file = scenario_file};
  if (ledger.shards == 1) picture.untested = untested_writes(ledger);
  runtime::print_line(std::cout, picture.counts);
  for (const std::string& note : ledger.notes) print_summary_row("note", note);
  print_open_trials(ledger, folder);
  if (!picture.untested.empty()) {
    print_summary_row("untested", check::counted(picture.untested.size(), "write") + " of " + std::to_string(ledger.writes.size()) +
                                      " had no trial: " + check::listed(picture.untested, 3));
  }
  KnownFindings accepted = still_known(known, ledger, gaps.empty());
  std::size_t new_count = 0;
  for (const OperatorFinding& finding : ledger.findings) {
    const bool is_new = !is_known(known, ledger.scenario, finding);
    new_count += is_new;
    if (is_new) accepted.push_back({ledger.scenario, finding.cause, finding.symptoms, check::listed(finding.trials, 1)});
    picture.findings.push_back({finding, write_bug_report(*this, ledger, finding), is_new});
    print_summary_row(is_new ? "FINDING" : "known", picture.findings.back().report.title);
    if (finding.cause != undisturbed_trial && !finding.trials.empty()) print_summary_row("", "when " + finding.trials.front());
    print_summary_row("", folder + "/" + finding.directory + "/" + bug_report_file_name + " (" +
                              check::counted(finding.trials.size(), "trial") + "; " + reports::spaced(finding.real) +
                              " on a real API server)");
  }
  for (const OperatorFinding& failure : unrepeated_failures(ledger)) {
    if (!failure.symptoms.empty() && !is_known(accepted, ledger.scenario, failure)) {
      accepted.push_back({ledger.scenario, failure.cause, failure.symptoms, failure.trials.front()});
    }
  }
  history::write_whole_file(known_file, write_known_findings(accepted));
  history::write_whole_file(folder + "/index.html", exploration_html(picture));
  history::write_whole_file(folder + "/junit.xml", exploration_junit(picture));
  history::write_whole_file(folder + "/" + annotations_file_name, exploration_annotations(picture));
  print_summary_row("report", folder + "/index.html");
  if (!gaps.empty()) print_summary_row("INCOMPLETE", runtime::joined(gaps, "; "));
  std::string count = check::counted(ledger.findings.size(), "finding") + (known.empty() ? "" : ", " + std::to_string(new_count) + " new");
  if (const std::size_t suspects = suspect_count(ledger)) count += ", " + check::counted(suspects, "suspect");
  runtime::print_line(std::cout,
                      new_count == 0 ? count : count + "; to accept what was found, pass a copy of " + known_file + " to --known");
  return check::exit_code(picture.verdict());
}

}  // namespace skidpad::operators
