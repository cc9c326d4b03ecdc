#include "harness/cli/gate/gate_report.hpp"

#include <algorithm>
#include <map>
#include <ostream>
#include <utility>

#include "harness/check/describe.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"

namespace skidpad::cli {
namespace {

using gate::Finding;
using Kind = Finding::Kind;

constexpr std::size_t shown_alike_max = 3;
constexpr std::size_t commands_shown_max = 50;

std::string_view word_of(Kind kind) {
  switch (kind) {
    case Kind::failed: return "failed ";
    case Kind::excused: return "excused";
    case Kind::missing: return "missing";
    case Kind::refused: return "refused";
  }
  return "";
}

std::string_view word_of(gate::Answer answer) {
  return answer == gate::Answer::pass ? "PASS" : answer == gate::Answer::fail ? "FAIL" : "NOT ENOUGH EVIDENCE";
}

void print_answer(gate::Answer answer, const gate::Template& subject, std::ostream& out) {
  runtime::print_line(out, std::string(word_of(answer)) + "  " + subject.name + " (" + subject.digest.substr(0, 12) + ")");
}

}  // namespace

void print_findings(const gate::Decision& decision, std::ostream& out) {
  std::map<std::pair<Kind, std::string>, std::vector<const Finding*>> alike;
  for (const Finding& finding : decision.findings) alike[{finding.kind, finding.name}].push_back(&finding);
  std::map<std::string, std::vector<std::string>> causes;  // by directory, until they are shown
  for (const gate::Evidence& run : decision.failed) causes[run.directory] = run.judged.causes;
  for (const auto& [key, findings] : alike) {
    for (std::size_t i = 0; i < std::min(findings.size(), shown_alike_max); ++i) {
      out << word_of(key.first) << "  " << key.second << ": " << runtime::printable(findings[i]->what) << "\n";
      for (const std::string& cause : std::exchange(causes[findings[i]->directory], {})) runtime::print_line(out, "           " + cause);
      if (!findings[i]->directory.empty()) out << "           " << runtime::printable(findings[i]->directory) << "\n";
    }
    if (findings.size() > shown_alike_max) {
      out << word_of(key.first) << "  " << key.second << ": and " << findings.size() - shown_alike_max << " more\n";
    }
  }
}

void print_basis(const gate::Basis& basis, const gate::PolicyScope& scope, std::ostream& out) {
  for (const auto& [kind, count] : basis) {
    runtime::print_line(
        out, "rests on " +
                 gate::describe(kind, count,
                                scope.trials() == nullptr && scope.template_release().empty() ? kind.release : scope.template_release()));
  }
  std::map<std::string, std::vector<std::string>> by_reason;
  for (const gate::LeftOut& one : scope.left_out()) by_reason[one.reason].push_back(one.name);
  for (const auto& [reason, names] : by_reason) {
    runtime::print_line(
        out, "left out " + names.front() + (names.size() > 1 ? ", and " + std::to_string(names.size() - 1) + " more" : "") + ": " + reason);
  }
}

void print_decision(const gate::Decision& decision, const gate::Template& subject, const gate::PolicyScope& scope, std::ostream& out) {
  print_answer(decision.answer, subject, out);
  out << runtime::printable(scope.policy().file) << " asks for " << check::counted(decision.wanted_count, "run");
  if (decision.missing.empty()) out << "; all are there\n";
  else out << ", of which " << decision.missing.size() << (decision.missing.size() == 1 ? " is" : " are") << " missing\n";
  if (!decision.findings.empty()) out << "\n";
  print_findings(decision, out);
  if (!decision.basis.empty() || !scope.left_out().empty()) out << "\n";
  print_basis(decision.basis, scope, out);
  out << std::flush;
}

void print_coverage(const gate::Coverage& coverage, std::ostream& out) {
  std::vector<std::string> sets;
  for (const auto& [name, answers] : coverage.answers) sets.push_back(name);
  if (!coverage.not_run.empty()) {
    runtime::print_line(out, "rests on the release alone: " + coverage.not_run);
  } else {
    runtime::print_line(out, "rests on clusters made from the template, with " +
                                 (sets.empty() ? "its default answers" : "the answers " + runtime::joined(sets, ", ")));
  }
  for (const auto& [from, digest] : coverage.upgrades_from) {
    runtime::print_line(out, "rests on the upgrade from " + from + " (" + digest.substr(0, 12) + "), and back");
  }
  std::map<std::pair<std::string, std::string>, std::vector<std::string>> fields_of;
  for (const gate::UntestedPart& part : coverage.untested) {
    const std::string reason = part.reason + (part.answers.empty() ? "" : "; with the answers " + runtime::joined(part.answers, ", "));
    if (part.field == "*") fields_of[{"", reason}].push_back(part.service);
    else fields_of[{part.service, reason}].push_back(part.field);
  }
  for (const auto& [key, fields] : fields_of) {
    runtime::print_line(
        out, "untested " + (key.first.empty() ? "" : key.first + ": ") + runtime::joined(fields, ", ") + " (" + key.second + ")");
  }
}

void print_mistakes(const gate::Template& subject, const std::vector<Finding>& mistakes, std::ostream& out) {
  print_answer(gate::Answer::fail, subject, out);
  out << "no run can make up for what is wrong with its files, so none was looked at and nothing is signed\n\n";
  for (const Finding& mistake : mistakes) runtime::print_line(out, "refused  " + mistake.name + ": " + mistake.what);
}

Json answer_as_json(const gate::Template& subject, const gate::Decision& decision) {
  Json json = {{"answer", word_of(decision.answer)},
               {"template", {{"name", subject.name}, {"digest", subject.digest}}},
               {"findings", Json::array()},
               {"missing", Json::array()},
               {"leftOut", Json::array()}};
  for (const Finding& finding : decision.findings) {
    const std::string_view kind = word_of(finding.kind);
    json["findings"].push_back(
        {{"kind", kind.substr(0, kind.find(' '))}, {"name", finding.name}, {"what", finding.what}, {"directory", finding.directory}});
  }
  for (const gate::Cell& cell : decision.missing) json["missing"].push_back(gate::to_text(cell));
  json["restsOn"] = gate::to_json(decision.basis);
  return json;
}

void print_commands(const std::vector<std::string>& commands, std::ostream& out) {
  if (commands.empty()) return;
  out << "\nto make the missing runs, add --run, or use these commands:\n";
  for (std::size_t i = 0; i < std::min(commands.size(), commands_shown_max); ++i) out << "  " << runtime::printable(commands[i]) << "\n";
  if (commands.size() > commands_shown_max) out << "  ... and " << commands.size() - commands_shown_max << " more\n";
  out << std::flush;
}

}  // namespace skidpad::cli
