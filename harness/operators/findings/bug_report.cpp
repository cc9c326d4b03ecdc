#include "harness/operators/findings/bug_report.hpp"

#include <re2/re2.h>

#include <sstream>

#include "harness/operators/baseline/baseline.hpp"
#include "harness/operators/baseline/symptoms.hpp"
#include "harness/operators/exploring/trial_files.hpp"
#include "harness/operators/findings/trial_excerpts.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/secrets/scenario_secrets.hpp"
#include "harness/scenario/secrets/secret_mask.hpp"
#include "harness/scenario/writer.hpp"
#include "reports/escape.hpp"

namespace skidpad::operators {
namespace {

namespace fs = std::filesystem;
using scenario::Scenario;

constexpr std::size_t title_bytes_max = 100;

std::vector<std::string> steps_in_words(const Scenario& trial) {
  std::vector<std::string> steps;
  for (const scenario::Fault& fault : trial.faults) {
    const scenario::Step& step = fault.step;
    std::string text(fault.kind->word);
    if (step.objects) text += " " + step.objects->kind + " " + step.objects->name.value_or(step.objects->selector.value_or(""));
    else if (step.file) text += " " + *step.file;
    else if (step.manifest) text += " " + scenario::manifest_title(Json::parse(step.manifest->text));
    else if (fault.target.choice != scenario::Target::Choice::none) text += " on " + to_text(fault.target);
    steps.push_back(step.patch ? text + " " + step.patch->text : text);
  }
  return steps;
}

std::vector<std::string> lines_of_symptoms(const std::vector<Symptom>& symptoms) {
  constexpr std::size_t lines_max = 12;
  std::vector<std::string> lines;
  for (const Symptom& symptom : symptoms) {
    if (symptom.differences.empty()) lines.push_back(symptom.text());
    for (const std::string& line : std::span(symptom.differences).first(std::min<std::size_t>(symptom.differences.size(), 3))) {
      lines.push_back(symptom.guarantee + ": " + line);
    }
  }
  if (lines.size() <= lines_max) return lines;
  lines[lines_max - 1] = "and " + std::to_string(lines.size() - lines_max + 1) + " more";
  lines.resize(lines_max);
  return lines;
}

/// The report's reader has the project at another path.
void shorten_paths_below_current_folder(Scenario& trial) {
  const std::string here = (fs::current_path() / "").string();
  for (auto& [pattern, source] : trial.images) {
    std::erase_if(source.env, [&here](const auto& variable) {
      return variable.first == scenario_folder_variable && (variable.second + "/").starts_with(here);
    });
  }
  for (const scenario::NamedFile& named : scenario::files_named_by(trial)) {
    if (named.path->starts_with(here)) named.path->replace(0, here.size(), "./");
  }
}

std::string headline_of(const Symptom& symptom) {
  std::string text = symptom.differences.empty() || symptom.guarantee == "no_forbidden_call" ? symptom.text() : symptom.differences.front();
  if (const std::size_t colon = text.find(": "); text.starts_with("at ") && colon != std::string::npos) text.erase(0, colon + 2);
  if (const std::size_t comma = text.find(", "); text.starts_with("after step ") && comma != std::string::npos) text.erase(0, comma + 2);
  text.erase(std::min(text.find("; "), text.size()));
  return short_title(text);
}

BugReport bug_report_from(Scenario trial, const history::RunRecord& record, const std::vector<Symptom>& symptoms) {
  BugReport report;
  scenario::SecretMask secrets;  // the record has no secrets, but the scenario's text may
  for (const std::string& secret : scenario::inline_secrets_of(trial)) secrets.add(secret);
  std::vector<std::string> done, lines;
  for (const scenario::Disturbance& disturbance : trial.trial->disturb) {
    done.push_back(in_words(disturbance));
    if (const std::string fact(disturbance.how->in_production); std::ranges::count(report.facts, fact) == 0) report.facts.push_back(fact);
  }
  const Symptom& first = symptoms.front();
  if (first.guarantee == "no_forbidden_call") {
    report.facts.emplace_back("If the controller only probes with such a call, list it under limits.may_be_forbidden of that controller.");
  }
  const std::string condition = done.empty() ? "nothing is disturbed" : runtime::joined(done, ", and ");
  report.title = headline_of(first);
  report.facts.insert(report.facts.begin(), "It happens when " + condition + ".");
  trial.hypothesis = "Nothing should go wrong when " + (done.size() > 2 ? "the controller is disturbed" : condition) + ".";
  shorten_paths_below_current_folder(trial);
  std::istringstream text(scenario::write_brief_scenario(trial));
  for (std::string line; std::getline(text, line);) lines.push_back(line);
  report.sections = {{done.empty() ? "What went wrong" : "What went wrong, compared with undisturbed runs", lines_of_symptoms(symptoms)},
                     {"The steps, and the controller's writes", trial_timeline(record, steps_in_words(trial), first.time)},
                     {"The controller's log", trial_log(record, first.time)},
                     {"Scenario", std::move(lines)}};
  if (auto diff = trial_diff(record); !diff.empty()) report.sections.insert(report.sections.begin() + 1, {"The objects", std::move(diff)});
  report.title = secrets.hide(std::move(report.title));
  for (reports::Excerpt& section : report.sections) {
    for (std::string& line : section.lines) line = secrets.hide(std::move(line));
  }
  return report;
}

/// Not escape_markdown(), whose entities would make the file hard to read as plain text.
std::string markdown_sentence(const std::string& text) {
  std::string safe;
  for (const char letter : runtime::printable(text)) {
    if (std::string_view("\\*[]<>#&~@").find(letter) != std::string_view::npos) safe += '\\';
    safe += letter == '`' ? '"' : letter;
  }
  return safe;
}

}  // namespace

std::string short_title(std::string text) {
  static const RE2 group(R"(^([a-z0-9]+)\.[-.a-z0-9]+ )");
  if (text.size() > title_bytes_max) RE2::Replace(&text, group, R"(\1 )");
  return text.size() <= title_bytes_max ? text
                                        : text.substr(0, std::min(text.rfind(' ', title_bytes_max - 4), title_bytes_max - 4)) + " ...";
}

std::string BugReport::markdown() const {
  std::string text = "# " + markdown_sentence(title) + "\n\n";
  for (const std::string& fact : facts) text += "- " + markdown_sentence(fact) + "\n";
  for (const reports::Excerpt& section : sections) {
    std::string block, fence = "```";
    for (const std::string& line : section.lines) block += runtime::printable(line) + "\n";
    while (block.find(fence) != std::string::npos) fence += fence;
    text += "\n## " + section.title + "\n\n" + fence + (is_diff(section) ? "diff" : "") + "\n" + block + fence + "\n";
  }
  return text;
}

std::string BugReport::for_terminal() const {
  std::string text = "FOUND  " + runtime::printable(title) + "\n";
  for (const std::string& fact : facts) text += "  " + runtime::printable(fact) + "\n";
  for (const reports::Excerpt& section : sections) {
    text += "\n  " + section.title + "\n";
    for (const std::string& line : section.lines) text += "    " + runtime::printable(line) + "\n";
  }
  return text;
}

std::optional<BugReport> bug_report_of(const std::string& directory, const history::RunRecord& record,
                                       const std::vector<std::string>& repeated) {
  if (std::ranges::count(record.events, TrialBegan::kind, &history::Event::kind) == 0) return std::nullopt;
  std::vector<Symptom> symptoms = symptoms_of(record);
  const auto came_once = [&](const Symptom& symptom) { return std::ranges::count(repeated, symptom.text()) == 0; };
  if (!std::ranges::all_of(symptoms, came_once)) std::erase_if(symptoms, came_once);
  try {
    Scenario trial = scenario::parse_scenario(scenario::read_scenario_file(directory + "/" + history::file_name::scenario),
                                              record.header.scenario + ".yaml");
    if (trial.trial && !symptoms.empty()) return bug_report_from(std::move(trial), record, symptoms);
  } catch (const UsageError&) {  // a run can be judged without its scenario file
  } catch (const history::BadEvent&) {  // the verdict already reports this
  }
  return std::nullopt;
}

}  // namespace skidpad::operators
