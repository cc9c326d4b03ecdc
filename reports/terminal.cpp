#include "harness/check/describe.hpp"
#include "harness/history/template_account.hpp"
#include "reports/escape.hpp"
#include "reports/own_controllers.hpp"
#include "reports/reports.hpp"
#include "reports/subject_table.hpp"
#include "reports/tested_release.hpp"
#include "reports/waived.hpp"

namespace skidpad::reports {
namespace {

using check::Verdict;

const char* verdict_word(Verdict verdict) {
  switch (verdict) {
    case Verdict::pass: return "PASS";
    case Verdict::fail: return "FAIL";
    case Verdict::unknown: return "UNKNOWN";
    case Verdict::not_applicable: return "n/a";
  }
  return "";
}

std::string painted(const std::string& text, Verdict verdict, Colour colour) {
  if (colour == Colour::none) return text;
  const char* code = verdict == Verdict::pass ? "32" : verdict == Verdict::fail ? "1;31" : verdict == Verdict::unknown ? "1;33" : "2";
  return std::string("\x1b[") + code + "m" + text + "\x1b[0m";
}

std::string dimmed(const std::string& text, Colour colour) { return colour == Colour::none ? text : "\x1b[2m" + text + "\x1b[0m"; }

/// Columns, counting code points: good for the text we print.
std::size_t columns(const std::string& text) {
  std::size_t count = 0;
  for (const char c : text) count += (static_cast<unsigned char>(c) & 0xC0) != 0x80;
  return count;
}

std::string padded(std::string text, std::size_t width) {
  const std::size_t have = columns(text);
  if (have < width) text.append(width - have, ' ');
  return text;
}

/// Words in lines of at most `width` columns; a longer word stays whole.
std::vector<std::string> wrapped(const std::string& text, std::size_t width) {
  std::vector<std::string> lines(1);
  std::size_t begin = 0;
  while (begin < text.size()) {
    std::size_t end = text.find(' ', begin);
    if (end == std::string::npos) end = text.size();
    const std::string one = text.substr(begin, end - begin);
    if (!lines.back().empty() && columns(lines.back()) + 1 + columns(one) > width) lines.emplace_back();
    if (!lines.back().empty()) lines.back() += ' ';
    lines.back() += one;
    begin = end + 1;
  }
  return lines;
}

/// The text behind its head, and further lines of it below its beginning.
/// @param head_width  in columns, if the head has colours
std::string hanging(const std::string& head, const std::string& text, std::size_t width, std::optional<std::size_t> head_width = std::nullopt) {
  const std::size_t indent = head_width.value_or(columns(head));
  std::string lines;
  for (const std::string& line : wrapped(text, width > indent + 20 ? width - indent : 60)) lines += (lines.empty() ? head : std::string(indent, ' ')) + line + "\n";
  return lines;
}

/// The guarantee only says in other words that a subject has not recovered, or that the run broke off.
bool is_echo(const check::Guarantee& guarantee, const check::Judgement& judgement) {
  const auto has = [&judgement](std::string_view name, Verdict verdict) {
    return std::ranges::any_of(judgement.guarantees, [&](const check::Guarantee& other) { return other.name == name && other.verdict == verdict; });
  };
  if (guarantee.verdict == Verdict::unknown) return judgement.faults.empty() && guarantee.name != "record_complete" && has("record_complete", Verdict::unknown);
  const bool is_about_recovery = guarantee.name == "recovery_within_limit" || guarantee.name == "redundancy_restored" || guarantee.name == "steady_state_after";
  return is_about_recovery && has("subjects_recovered", Verdict::fail) && !judgement.subjects.empty() && !judgement.subjects.back().has_failed;
}

/// What the last line says after the verdict.
std::string headline(const check::Judgement& judgement) {
  std::vector<std::string> subjects, guarantees;
  for (const check::SubjectResult& subject : judgement.subjects) {
    if (subject.has_failed) subjects.push_back(check::subject_title(subject.id));
  }
  for (const check::Guarantee& guarantee : judgement.guarantees) {
    if (guarantee.verdict == judgement.verdict && !is_echo(guarantee, judgement)) guarantees.push_back(guarantee.name);
  }
  if (judgement.verdict == Verdict::fail) return ": " + (subjects.empty() ? "the run" : check::listed(subjects, 2)) + " broke " + check::listed(guarantees, 3);
  return judgement.verdict == Verdict::unknown ? ": too little evidence for " + check::listed(guarantees, 3) : "";
}

std::string guarantee_rows(const check::Judgement& judgement, bool is_verbose, Colour colour, std::size_t width) {
  const auto has_row = [&](const check::Guarantee& guarantee) { return is_verbose || ((guarantee.verdict == Verdict::fail || guarantee.verdict == Verdict::unknown) && !is_echo(guarantee, judgement)); };
  const auto is_shown = [is_verbose](const check::Waived& waived) { return is_verbose || waived.violation.charge.rule == "subject"; };
  std::size_t name_width = 0;
  for (const check::Guarantee& guarantee : judgement.guarantees) name_width = has_row(guarantee) || std::ranges::any_of(guarantee.waived, is_shown) ? std::max(name_width, columns(guarantee.name) + 2) : name_width;
  const bool is_about_subject = judgement.subjects.size() > 1 && judgement.subjects.front().has_failed;  // then the table has the background
  const std::size_t indent = 9 + name_width;
  std::string text;
  for (const check::Guarantee& guarantee : judgement.guarantees) {
    const std::string name = padded(printable(guarantee.name), name_width), share = is_verbose ? judged_share(guarantee) : "";
    if (has_row(guarantee)) text += hanging(painted(padded(verdict_word(guarantee.verdict), 9), guarantee.verdict, colour) + name, printable(guarantee.reason) + (share.empty() ? "" : " (judged over " + share + " of the run)"), width, indent);
    const std::size_t shown = is_about_subject && !is_verbose ? guarantee.violations.size() : guarantee.evidence.size();
    for (std::size_t i = 1; has_row(guarantee) && guarantee.verdict == Verdict::fail && i < shown && i < 5; ++i) text += dimmed(hanging(std::string(indent, ' ') + "- ", printable(guarantee.evidence[i]), width), colour);
    std::set<std::string> told;
    for (const check::Waived& waived : guarantee.waived) {
      if (is_verbose || (is_shown(waived) && told.size() < 3 && told.insert(waived.violation.charge.subject).second)) text += hanging("waived   " + name, printable(in_words(waived)), width);
    }
  }
  return text;
}

}  // namespace

std::string terminal_table(const history::RunRecord& record, const check::Judgement& judgement, const Presentation& presentation, Colour colour, std::size_t width) {
  const history::Header& header = record.header;
  std::string text = painted(verdict_word(judgement.verdict), judgement.verdict, colour) + "  " + printable(header.scenario) + dimmed("  driver " + printable(header.driver) + ", seed " + std::to_string(header.seed) + ", timers " + printable(header.timers.profile), colour) + "\n";
  const TestedRelease release = tested_release(header);
  text += dimmed(hanging("", printable("Kubernetes " + release.version_text() + ": " + release.description), width), colour);
  if (judgement.verdict == Verdict::pass || judgement.verdict == Verdict::not_applicable) text += hanging("", printable(judgement.summary), width);
  if (!judgement.subjects.empty()) text += "\n" + subject_table_text(judgement, presentation.verbose ? SIZE_MAX : 15);
  std::string rows = guarantee_rows(judgement, presentation.verbose, colour, width);
  for (const std::string& cause : judgement.causes) {
    const auto says_it = [&](const check::Guarantee& guarantee) { return guarantee.reason.ends_with(cause) && !is_echo(guarantee, judgement); };
    if (std::ranges::none_of(judgement.guarantees, says_it)) rows += hanging("stuck    ", printable(cause), width);
  }
  for (const Excerpt& restart : restart_excerpts(judgement, presentation)) {
    rows += hanging("restart  ", printable(restart.title), width);
    for (const std::string& line : restart.lines) rows += "         | " + printable(line) + "\n";
  }
  if (!rows.empty()) text += "\n" + rows;
  for (const std::string& note : conduct_notes(record)) text += hanging("note     ", printable(note), width);
  if (judgement.recovery.injected && !judgement.recovery.milestones.empty() && (judgement.recovery.missing.empty() || judgement.recovery.milestones.begin()->first < check::Phase::converged)) {
    text += "\nfrom the fault: ";
    std::string separator;
    for (const check::Phase phase : check::phases) {
      const auto found = judgement.recovery.milestones.find(phase);
      // Layers may be whole while something else has not come back.
      if (found == judgement.recovery.milestones.end() || (phase >= check::Phase::converged && !judgement.recovery.missing.empty())) continue;
      std::string phase_name(name(phase));
      std::replace(phase_name.begin(), phase_name.end(), '_', ' ');
      text += separator + phase_name + " " + check::describe(judgement.recovery.since_fault(found->second.time));
      separator = ", ";
    }
    text += "\n";
  }
  for (const check::RestoreAudit& restore : judgement.restores) {
    text += "\nrestore " + printable(restore.recovery) + " from " + (restore.from_backup ? "a backup" : "a survivor") + ": " + std::to_string(restore.lost.size()) + " of " +
            std::to_string(restore.acknowledged) + " acknowledged writes lost, recovery point " + check::describe(restore.recovery_point) + ", recovery time " +
            (restore.recovery_time ? check::describe(*restore.recovery_time) : std::string("not seen")) + "\n";
  }
  for (const Excerpt& excerpt : failure_excerpts(record, judgement, presentation)) {
    text += "\n" + printable(excerpt.title) + "\n";
    for (const std::string& line : excerpt.lines) text += "    " + printable(line) + "\n";
  }
  if (judgement.verdict != Verdict::pass && !presentation.own_logs.empty()) {
    constexpr std::size_t lines_max = 10;
    const ProgramLog& log = presentation.own_logs.back();
    const std::size_t starts = presentation.own_logs.size();
    text += "\nend of your controller's log" + (starts > 1 ? " (it was started " + std::to_string(starts) + " times)" : std::string()) + ", in " + printable(log.file) + "\n";
    for (std::size_t i = log.lines.size() - std::min(log.lines.size(), lines_max); i < log.lines.size(); ++i) text += "    " + printable(log.lines[i]) + "\n";
    if (log.lines.empty()) text += "    none\n";
  }
  text += "\n";
  for (const auto& [pattern, what] : header.images) text += "image    " + printable(pattern) + ": " + printable(what) + "\n";
  const history::TemplateAccount account = history::account_of_template(header.blueprint);
  if (!account.headline.empty()) text += "template " + printable(account.headline) + "\n";
  if (!account.untested.empty()) text += "untested " + printable(account.untested_summary) + "; the report has the list\n";
  for (const std::string& untested : judgement.untested) text += hanging("untested ", printable(untested), width);
  if (!header.repeat_command.empty()) text += "repeat   " + printable(header.repeat_command) + "\n";
  if (!presentation.directory.empty()) text += "report   " + printable(presentation.directory) + "/report.html\n";
  return text + painted(verdict_word(judgement.verdict), judgement.verdict, colour) + printable(headline(judgement)) + "\n";
}

}  // namespace skidpad::reports
