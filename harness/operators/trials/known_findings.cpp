#include "harness/operators/trials/known_findings.hpp"

#include <cstring>
#include <ranges>

#include "harness/operators/baseline/baseline.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/yaml.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::operators {
namespace {

using runtime::YamlValue;

[[noreturn]] void refuse_known(const YamlValue& value, const std::string& path, const std::string& what) {
  throw scenario::Refusal{scenario::Stage::shape, value.position, path, what};
}

std::string text_of_known(const YamlValue& value, const std::string& path) {
  if (!value.is_scalar() || value.text.empty()) refuse_known(value, path, "is not a text; expected one, in quotes if it contains a colon");
  return value.text;
}

/// "old_view", "interrupted+frozen", "unseen+once"
std::string cause_of_known(const YamlValue& value, const std::string& path) {
  std::set<std::string> causes{undisturbed_trial};
  for (const scenario::DisturbanceKind kind : scenario::disturbance_kinds()) causes.emplace(kind->cause);
  const std::string cause = text_of_known(value, path);
  std::string_view parts = cause;
  if (parts.size() > std::strlen(unrepeated_suffix) && parts.ends_with(unrepeated_suffix)) {
    parts.remove_suffix(std::strlen(unrepeated_suffix));
  }
  for (const auto part : std::views::split(parts, '+')) {
    if (causes.contains({part.begin(), part.end()})) continue;
    refuse_known(value, path,
                 language::in_quotes(cause) + " is no cause; expected one of " + runtime::joined(causes, ", ") +
                     ", as in the known.yaml of an exploration");
  }
  return cause;
}

KnownFinding known_finding_from(const YamlValue& value, const std::string& path) {
  const std::string expected = "; expected scenario, cause, symptoms and optionally note, as in the known.yaml of an exploration";
  if (!value.is_map()) refuse_known(value, path, "is not a map" + expected);
  KnownFinding known;
  for (const runtime::YamlEntry& entry : value.entries) {
    const std::string field = path + "." + entry.key;
    if (value.find(entry.key) != &entry) refuse_known(entry.value, field, "is repeated; expected each key once");
    if (entry.key == "scenario") {
      known.scenario = text_of_known(entry.value, field);
    } else if (entry.key == "cause") {
      known.cause = cause_of_known(entry.value, field);
    } else if (entry.key == "note") {
      known.note = entry.value.text;
    } else if (entry.key != "symptoms") {
      refuse_known(entry.value, path, "has the key " + language::in_quotes(entry.key) + expected);
    } else if (!entry.value.is_list()) {
      known.symptoms = {text_of_known(entry.value, field)};
    } else {
      std::ranges::transform(entry.value.entries, std::back_inserter(known.symptoms),
                             [&](const runtime::YamlEntry& item) { return text_of_known(item.value, field); });
    }
  }
  if (known.scenario.empty()) refuse_known(value, path + ".scenario", "is missing" + expected);
  if (known.cause.empty()) refuse_known(value, path + ".cause", "is missing" + expected);
  if (known.symptoms.empty()) refuse_known(value, path + ".symptoms", "is missing" + expected);
  return known;
}

}  // namespace

bool KnownFinding::lists(const std::string& symptom) const {
  return std::ranges::any_of(symptoms,
                             [&symptom](const std::string& listed) { return symptom == listed || symptom == listed + details_suffix; });
}

bool KnownFinding::is_about(const std::string& explored, const OperatorFinding& finding) const {
  // A pair of disturbances shows the bugs of either one, so each part of the cause can match.
  const bool has_cause = ("+" + finding.cause + "+").find("+" + cause + "+") != std::string::npos;
  return scenario == explored && has_cause &&
         std::ranges::any_of(finding.symptoms, [this](const std::string& symptom) { return lists(symptom); });
}

KnownFindings parse_known_findings(std::string_view text, const std::string& file) {
  const auto document = runtime::parse_yaml_as_written(text);
  if (!document) throw UsageError(file + ": " + document.error().message + "; expected a list of known findings");
  const YamlValue& list = document.value();
  KnownFindings known;
  try {
    if (list.is_map() || list.is_scalar()) {
      refuse_known(list, "document", "is not a list; expected entries as in the known.yaml of an exploration");
    }
    for (const runtime::YamlEntry& entry : list.entries) {
      known.push_back(known_finding_from(entry.value, "[" + std::to_string(known.size()) + "]"));
    }
  } catch (scenario::Refusal& refusal) {
    throw scenario::ScenarioError(file, std::move(refusal));
  }
  return known;
}

KnownFindings read_known_findings(const std::string& file) {
  return file.empty() ? KnownFindings() : parse_known_findings(scenario::read_scenario_file(file, "known-findings"), file);
}

std::string write_known_findings(const KnownFindings& known) {
  const auto line_with = [](const std::string& text) { return Json(text).dump(-1, ' ', false, Json::error_handler_t::replace) + "\n"; };
  std::string text = "# With `skidpad explore --known FILE`, these findings are accepted. The notes are yours to change.\n";
  for (const KnownFinding& one : known) {
    text +=
        "- scenario: " + line_with(one.scenario) + "  cause: " + line_with(one.cause) + "  note: " + line_with(one.note) + "  symptoms:\n";
    for (const std::string& symptom : one.symptoms) text += "    - " + line_with(symptom);
  }
  return text;
}

bool is_known(const KnownFindings& known, const std::string& explored, const OperatorFinding& finding) {
  std::set<std::string> unlisted(finding.symptoms.begin(), finding.symptoms.end());
  for (const KnownFinding& one : known) {
    if (one.is_about(explored, finding)) std::erase_if(unlisted, [&one](const std::string& symptom) { return one.lists(symptom); });
  }
  return unlisted.empty() && !finding.symptoms.empty();
}

}  // namespace skidpad::operators
