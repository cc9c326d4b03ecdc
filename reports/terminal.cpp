#include "harness/check/describe.hpp"
#include "harness/history/template_account.hpp"
#include "reports/escape.hpp"
#include "reports/own_controllers.hpp"
#include "reports/reports.hpp"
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

/// "26 held, judged over 64 % to 100 % of the run"
std::string count_of_held(const std::vector<const check::Guarantee*>& held) {
  const check::Guarantee *least = nullptr, *most = nullptr;
  for (const check::Guarantee* guarantee : held) {
    if (guarantee->judged_share && (least == nullptr || guarantee->judged_share < least->judged_share)) least = guarantee;
    if (guarantee->judged_share && (most == nullptr || guarantee->judged_share > most->judged_share)) most = guarantee;
  }
  std::string text = std::to_string(held.size()) + " held";
  if (least == nullptr) return text;
  return text + ", judged over " + (judged_share(*least) == judged_share(*most) ? "" : judged_share(*least) + " (" + least->name + ") to ") + judged_share(*most) + " of the run";
}

std::string guarantee_rows(const check::Judgement& judgement, bool is_verbose, Colour colour, std::size_t width) {
  const auto has_row = [is_verbose](const check::Guarantee& guarantee) { return is_verbose || guarantee.verdict == Verdict::fail || guarantee.verdict == Verdict::unknown; };
  std::size_t name_width = 0, unjudged = 0;
  for (const check::Guarantee& guarantee : judgement.guarantees) name_width = has_row(guarantee) || !guarantee.waived.empty() ? std::max(name_width, columns(guarantee.name) + 2) : name_width;
  const std::size_t indent = 9 + name_width;
  std::string text;
  std::vector<const check::Guarantee*> held;
  for (const check::Guarantee& guarantee : judgement.guarantees) {
    const std::string name = padded(printable(guarantee.name), name_width), share = is_verbose ? judged_share(guarantee) : "";
    if (has_row(guarantee)) text += hanging(painted(padded(verdict_word(guarantee.verdict), 9), guarantee.verdict, colour) + name, printable(guarantee.reason) + (share.empty() ? "" : " (judged over " + share + " of the run)"), width, indent);
    else if (guarantee.verdict == Verdict::pass) held.push_back(&guarantee);
    else ++unjudged;
    for (std::size_t i = 1; guarantee.verdict == Verdict::fail && i < guarantee.evidence.size() && i < 5; ++i) text += dimmed(hanging(std::string(indent, ' ') + "- ", printable(guarantee.evidence[i]), width), colour);
    const std::size_t shown = is_verbose ? guarantee.waived.size() : std::min<std::size_t>(guarantee.waived.size(), 1), more = guarantee.waived.size() - shown;
    for (std::size_t i = 0; i < shown; ++i) text += hanging("waived   " + name, printable(in_words(guarantee.waived[i])) + (more > 0 ? " (and " + std::to_string(more) + " more)" : ""), width);
  }
  if (!held.empty() && judgement.verdict != Verdict::not_applicable) text += hanging(painted(padded("PASS", 9), Verdict::pass, colour), count_of_held(held), width, 9);
  if (unjudged > 0) text += dimmed(padded("n/a", 9) + std::to_string(unjudged) + " were not asked for or had nothing to judge; --verbose lists all", colour) + "\n";
  return text;
}

}  // namespace

std::string terminal_table(const history::RunRecord& record, const check::Judgement& judgement, const Presentation& presentation, Colour colour, std::size_t width) {
  const history::Header& header = record.header;
  std::string text = painted(verdict_word(judgement.verdict), judgement.verdict, colour) + "  " + printable(header.scenario) + dimmed("  driver " + printable(header.driver) + ", seed " + std::to_string(header.seed) + ", timers " + printable(header.timers.profile), colour) + "\n";
  const TestedRelease release = tested_release(header);
  text += dimmed(hanging("", printable("Kubernetes " + release.version_text() + ": " + release.description), width), colour);
  for (const std::string& cause : judgement.causes) text += hanging("stuck    ", printable(cause), width);
  text += hanging("", printable(judgement.summary), width) + "\n" + guarantee_rows(judgement, presentation.verbose, colour, width);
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
  if (!header.repeat_command.empty()) text += "repeat   " + printable(header.repeat_command) + "\n";
  if (!presentation.directory.empty()) text += "report   " + printable(presentation.directory) + "/report.html\n";
  return text;
}

}  // namespace skidpad::reports
