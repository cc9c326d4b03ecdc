#include "harness/gate/coverage.hpp"

#include <algorithm>

#include "harness/gate/evidence.hpp"
#include "harness/gate/expected_runs.hpp"

namespace skidpad::gate {
namespace {

using UntestedList = std::vector<catalog::Untested>;

bool lists_as_untested(const UntestedList& list, const catalog::Untested& part) {
  return std::ranges::any_of(list, [&](const catalog::Untested& other) {
    return other.service == part.service && (other.field == "*" || other.field == part.field || part.field.starts_with(other.field + "."));
  });
}

/// The fields that none of the runs applied. Each field is listed once, with the first run's reason.
UntestedList untested_by_all(const std::set<UntestedList>& runs) {
  UntestedList common;
  for (const UntestedList& run : runs) {
    for (const catalog::Untested& part : run) {
      if (!lists_as_untested(common, part) &&
          std::ranges::all_of(runs, [&](const UntestedList& other) { return lists_as_untested(other, part); })) {
        common.push_back(part);
      }
    }
  }
  return common;
}

/// What the runs with one set of answers have shown.
struct ShownOfSet {
  std::set<UntestedList> lists;
  bool is_upgraded_to = false;
};

std::string why_template_was_not_run(const ExpectedRuns& expected, const std::vector<Evidence>& passed) {
  const catalog::Blueprint& blueprint = expected.scope().trials()->sets.front().blueprint;
  if (!blueprint.is_run()) return blueprint.not_run;
  if (std::ranges::none_of(expected.scope().policy().drivers, makes_its_cluster)) {
    return "only the drivers sim and process make a cluster from a template";
  }
  return passed.empty() ? "no run of the template has passed" : "none of the scenarios that passed ran on the template's cluster";
}

std::map<std::string, std::string> texts_by_key(const Json& object) {
  std::map<std::string, std::string> texts;
  for (const auto& [key, value] : object.items()) texts[key] = value.is_string() ? value.get<std::string>() : "";
  return texts;
}

}  // namespace

Coverage coverage_of(const ExpectedRuns& expected, const std::vector<Evidence>& passed) {
  const TemplateVariants* trials = expected.scope().trials();
  if (trials == nullptr) return {.not_run = "the verdict was signed by a skidpad that did not run templates"};
  Coverage coverage;
  std::map<std::string, ShownOfSet> shown;
  for (const Evidence& run : passed) {
    const Cell cell = *expected.cell_of(run.header);
    if (!cell.from.empty()) coverage.upgrades_from[cell.from] = trials->origin(cell.from).digest;
    const auto blueprint = catalog::blueprint_from_json(tested_blueprint(run.header));
    if (!makes_its_cluster(cell.driver) || !blueprint || !blueprint.value().is_run()) continue;
    shown[cell.answers].lists.insert(blueprint.value().untested);
    shown[cell.answers].is_upgraded_to |= !cell.from.empty();
  }
  const std::string not_run = why_template_was_not_run(expected, passed);
  if (shown.empty()) coverage.not_run = not_run;
  std::map<catalog::Untested, std::vector<std::string>> sets_of;
  for (const AnsweredTemplate& set : trials->sets) {
    if (!set.name.empty()) coverage.answers[set.name] = set.given;
    const ShownOfSet& runs = shown[trials->find_set(set.answers_digest)->name];
    for (const catalog::Untested& part :
         runs.lists.empty() ? catalog::release_alone(set.blueprint, not_run).untested : untested_by_all(runs.lists)) {
      if (!runs.is_upgraded_to || !part.field.starts_with("upgrade_strategy")) sets_of[part].push_back(set.name);
    }
  }
  for (const catalog::Untested& part : trials->untested) sets_of[part];
  for (const auto& [part, sets] : sets_of) {
    coverage.untested.push_back(
        {part.service, part.field, part.reason, sets.size() == trials->sets.size() ? std::vector<std::string>() : sets});
  }
  return coverage;
}

bool is_supported_by(const Coverage& claimed, const Coverage& shown) {
  const auto is_admitted = [&claimed](const UntestedPart& part) {
    const auto is_same = [&part](const UntestedPart& other) {
      return other.service == part.service && other.field == part.field && other.answers == part.answers;
    };
    return (part.service.empty() && part.field.starts_with("upgrade_from")) || std::ranges::any_of(claimed.untested, is_same);
  };
  return claimed.not_run.empty() == shown.not_run.empty() && claimed.answers == shown.answers &&
         claimed.upgrades_from == shown.upgrades_from && std::ranges::all_of(shown.untested, is_admitted);
}

Json to_json(const Coverage& coverage) {
  Json untested = Json::array();
  for (const UntestedPart& part : coverage.untested) {
    untested.push_back({{"service", part.service}, {"field", part.field}, {"reason", part.reason}});
    if (!part.answers.empty()) untested.back()["answers"] = part.answers;
  }
  return {{"templateRun", coverage.not_run.empty()},
          {"releaseAlone", coverage.not_run},
          {"answers", coverage.answers},
          {"upgradesFrom", coverage.upgrades_from},
          {"untested", std::move(untested)}};
}

Coverage coverage_from_json(const Json& json) {
  Coverage coverage{.upgrades_from = texts_by_key(runtime::find(json, {"upgradesFrom"}))};
  if (runtime::find(json, {"templateRun"}) != true) coverage.not_run = runtime::text_at(json, {"releaseAlone"});
  for (const auto& [name, answers] : runtime::find(json, {"answers"}).items()) coverage.answers[name] = texts_by_key(answers);
  for (const Json& part : runtime::list_at(json, {"untested"})) {
    coverage.untested.push_back(
        {runtime::text_at(part, {"service"}), runtime::text_at(part, {"field"}), runtime::text_at(part, {"reason"}), {}});
    for (const Json& name : runtime::list_at(part, {"answers"})) {
      coverage.untested.back().answers.push_back(name.is_string() ? name.get<std::string>() : "");
    }
  }
  return coverage;
}

}  // namespace skidpad::gate
