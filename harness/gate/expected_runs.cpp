#include "harness/gate/expected_runs.hpp"

#include <algorithm>

#include "harness/catalog/next_blueprint.hpp"
#include "harness/check/describe.hpp"
#include "harness/history/codec.hpp"
#include "harness/runtime/json_text.hpp"
#include "harness/runtime/version.hpp"
#include "harness/scenario/install/recorded_files.hpp"
#include "harness/scenario/planning/run_plan.hpp"
#include "harness/scenario/planning/template_upgrade.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::gate {
namespace {

scenario::DriverName driver_named(const std::string& name) {
  for (const auto& word : words(scenario::DriverName{})) {
    if (word.text == name) return word.value;
  }
  return scenario::DriverName::process;
}

/// Whether the run used real Kubernetes binaries, which justify slower timers. A user's own controller does not count as one.
bool has_foreign_binaries(const history::Header& header) {
  return std::any_of(header.binaries.begin(), header.binaries.end(), [](const auto& each) {
    return each.first != "etcd" && each.second.owner != "skidpad" && each.second.owner != "yours";
  });
}

bool is_same_release(const std::string& one, const std::string& other) {
  const auto left = runtime::parse_version(one), right = runtime::parse_version(other);
  return left && right && runtime::compare(left.value(), right.value()) == 0;
}

/// skidpad's own components stand in for any release, and a binary can be in the folder of another release. Neither is evidence about a
/// build.
std::optional<Refusal> doubt_about_build(const history::Header& header, const std::vector<std::string>& wanted) {
  for (const std::string& component : wanted) {
    const auto binary = header.binaries.find(component);
    if (binary == header.binaries.end() || binary->second.owner == "skidpad") {
      return Refusal{"stand_in",
                     "ran skidpad's own " + component + ", which stands for any release; expected that of the release, by --assets"};
    }
  }
  const auto release = header.versions.find("kubernetes");
  for (const char* component : {"kube-apiserver", "kube-controller-manager", "kube-scheduler"}) {
    const auto binary = header.binaries.find(component);
    if (release == header.versions.end() || binary == header.binaries.end() || binary->second.owner == "skidpad" ||
        is_same_release(binary->second.version, release->second)) {
      continue;
    }
    return Refusal{"other_build", "ran " + std::string(component) + " " + binary->second.version + " as if it were " + release->second};
  }
  return std::nullopt;
}

/// Names of the expectations that differ.
std::string differences(const Json& wanted, const Json& found) {
  std::string names;
  for (const auto& [name, value] : wanted.items()) {
    if (!found.contains(name) || found[name] != value) names += (names.empty() ? "" : ", ") + name;
  }
  for (const auto& [name, value] : found.items()) {
    if (!wanted.contains(name)) names += (names.empty() ? "" : ", ") + name;
  }
  return names;
}

/// The Blueprint that the template's files describe. Only what depends on the run's machine is taken from the run: which images it can run,
/// and which flags its real binaries list.
std::shared_ptr<const catalog::Blueprint> described_blueprint(const catalog::TemplateVersion& version, const catalog::Answers& answers,
                                                              const history::Header& header) {
  catalog::BlueprintOptions options{.release = runtime::text_at(header.blueprint, {"release"})};
  std::set<std::string> images;
  for (const Json& service : runtime::list_at(header.blueprint, {"services"})) {
    const std::string component = runtime::text_at(service, {"component"});
    if (component.empty() && !runtime::bool_at(service, {"stand_in"})) images.insert(runtime::text_at(service, {"image"}));
    const auto binary = header.binaries.find(component);
    if (header.driver != "process" || binary == header.binaries.end() || binary->second.owner == "skidpad") continue;
    options.help_flags[component] = {"help"};
    for (const Json& flag : runtime::list_at(service, {"flags"})) {
      const std::string text = runtime::text_at(flag, {});
      if (text.starts_with("--")) options.help_flags[component].insert(text.substr(2, text.find('=') - 2));
    }
  }
  options.can_run = [&images](const std::string& image) { return images.contains(image); };
  catalog::Problems problems;
  return std::make_shared<catalog::Blueprint>(catalog::make_blueprint(version, answers, options, problems));
}

bool has_same_services(const Json& wanted, const Json& found) {
  return runtime::list_at(wanted, {"services"}).empty() ? runtime::list_at(found, {"services"}).empty()
                                                        : runtime::find(wanted, {"services"}) == runtime::find(found, {"services"});
}

}  // namespace

const Json& tested_blueprint(const history::Header& header) {
  return header.blueprint.contains("upgrade_to") ? header.blueprint.at("upgrade_to") : header.blueprint;
}

const AnsweredTemplate* ExpectedRuns::set_of(const history::Header& header) const {
  const TemplateVariants& trials = *scope_.trials();
  if (!header.blueprint.is_null()) return trials.find_set(runtime::text_at(tested_blueprint(header), {"answers_digest"}));
  // Earlier skidpad releases used only the template's Kubernetes release. For a template without services, that is all there is.
  const auto bare =
      std::ranges::find_if(trials.sets, [](const AnsweredTemplate& set) { return set.given.empty() && !set.blueprint.is_run(); });
  return bare == trials.sets.end() ? nullptr : trials.find_set(bare->answers_digest);
}

std::optional<Refusal> ExpectedRuns::objection_to_trial(const history::Header& header) const {
  const TemplateVariants* trials = scope_.trials();
  if (header.made_for && !header.made_for->from_template.empty()) {
    const auto is_its_origin = [&](const catalog::TemplateVersion& origin) {
      return origin.version == header.made_for->from_template && origin.digest == header.made_for->from_template_digest;
    };
    if (trials == nullptr || std::ranges::none_of(trials->origins, is_its_origin)) {
      return Refusal{"other_upgrade", "upgraded from " + header.made_for->from_template +
                                          ", which the policy does not ask for, or which has other files in the catalog"};
    }
  }
  if (trials == nullptr && runtime::bool_at(header.blueprint, {"run"})) {
    return Refusal{"other_answers", "ran the template, and the verdict is about its release alone"};
  }
  if (trials == nullptr || !makes_its_cluster(header.driver) || set_of(header) != nullptr) return std::nullopt;
  if (header.blueprint.is_null()) {
    return Refusal{"template_not_run", "was made by a skidpad that took only the release from a template; expected a new run"};
  }
  return Refusal{"other_answers", "was made with answers that the policy does not ask for"};
}

std::optional<Cell> ExpectedRuns::cell_of(const history::Header& header) const {
  const auto release = header.versions.find("kubernetes");
  Cell cell{header.scenario, header.driver, scope_.releases().empty() || release == header.versions.end() ? "" : release->second,
            header.seed};
  if (objection_to_trial(header)) return std::nullopt;
  if (scope_.trials() != nullptr && makes_its_cluster(header.driver)) cell.answers = set_of(header)->name;
  if (header.made_for) cell.from = header.made_for->from_template;
  if (!cell.from.empty()) cell.release.clear();
  if (!wanted_.contains(cell)) return std::nullopt;
  return cell;
}

history::Header ExpectedRuns::planned(const scenario::NamedScenario& known, const history::Header& header) const {
  scenario::RunOptions options;
  options.seed = header.seed;
  if (const auto release = header.versions.find("kubernetes"); release != header.versions.end()) options.release = release->second;
  for (const auto& word : words(scenario::ProfileName{})) {
    if (word.text == scope_.policy().profile) options.profile = word.value;
  }
  options.eased = has_foreign_binaries(header) || scope_.policy().profile == "eased";
  options.binaries = header.binaries;
  options.scenario_file = known.file;
  if (const TemplateVariants* trials = scope_.trials(); trials != nullptr && !header.blueprint.is_null()) {
    const Cell cell = *cell_of(header);
    const catalog::Answers& answers = trials->set(cell.answers).given;
    const catalog::TemplateVersion& first = cell.from.empty() ? trials->version : trials->origin(cell.from);
    options.blueprint = described_blueprint(first, catalog::answers_for(first, answers), header);
    if (!cell.from.empty()) {
      options.template_upgrade =
          std::make_shared<scenario::TemplateUpgrade>(scenario::TemplateUpgrade{.version = trials->version, .answers = answers});
    }
  }
  return scenario::plan_run(known.scenario, driver_named(header.driver), std::move(options)).header;
}

std::string ExpectedRuns::note_on_absent_files() const {
  if (absent_files_.empty()) return "";
  return "the runs used files that are not here, so they were not compared: " +
         check::listed({absent_files_.begin(), absent_files_.end()}, 5);
}

std::optional<Refusal> ExpectedRuns::objection_to(const history::Header& header, const std::string& kind) {
  const scenario::NamedScenario& known = *scope_.find(header.scenario);
  if (header.made_for && header.made_for->scenario_sha256 != scope_.digest_of(header.scenario)) {
    return Refusal{"other_scenario", "ran another file named " + header.scenario + " than " + known.file};
  }
  const auto [changes, is_new] = changed_files_.try_emplace({header.scenario, header.files});
  if (is_new) {
    const std::filesystem::path folder = std::filesystem::absolute(known.file).lexically_normal().parent_path();
    changes->second = scenario::changed_user_files(known.scenario, folder, header.files);
    for (const auto& [name, digest] : header.files) {
      std::error_code ignored;
      const bool is_rendering = name.starts_with("install[");  // of a chart or kustomization with remote sources
      if (!is_rendering && !std::filesystem::exists(folder / name, ignored)) absent_files_.insert(name);
    }
  }
  if (!changes->second.empty()) {
    return Refusal{"other_scenario", "ran with another " + changes->second.front() + " than " + known.file + " has now"};
  }
  if (!makes_its_cluster(header.driver)) return std::nullopt;
  if (header.driver == "process") {
    if (auto doubt = doubt_about_build(header, scope_.policy().binaries)) return doubt;
  }
  if (header.made_for && !header.made_for->from_template.empty()) {
    const catalog::TemplateVersion& origin = scope_.trials()->origin(header.made_for->from_template);
    if (runtime::text_at(header.blueprint, {"digest"}) != origin.digest) {
      return Refusal{"other_upgrade", "began with other files than " + origin.version + " has"};
    }
    const std::string release = runtime::text_at(header.blueprint, {"release"});
    if (runtime::parse_version(origin.release()) && !origin.release().starts_with("v0.") && !is_same_release(release, origin.release())) {
      return Refusal{"other_release", "began with Kubernetes " + release + "; " + origin.version + " is about " + origin.release()};
    }
  }
  if (const auto told = objections_.find(kind); told != objections_.end()) return told->second;
  history::Header wanted = planned(known, header);
  const std::string timers = differences(history::to_json(wanted.timers), history::to_json(header.timers));
  // Recorded by an earlier release; objection_to_faults() checks the faults.
  if (!header.expectations.faults) wanted.expectations.faults.reset();
  const std::string expectations = differences(history::to_json(wanted.expectations), history::to_json(header.expectations));
  std::optional<Refusal> objection;
  if (!has_same_services(wanted.blueprint, header.blueprint)) {
    objection = Refusal{"template_not_run", "ran other services, scales, health checks or flags than the template describes"};
  } else if (!timers.empty()) {
    objection = Refusal{"other_timers", "ran with timers of profile " + header.timers.profile + "; expected " + wanted.timers.profile +
                                            " (they differ in " + timers + ")"};
  } else if (wanted.topology != header.topology) {
    objection = Refusal{"other_topology", "ran on another cluster than the scenario describes"};
  } else if (!expectations.empty()) {
    objection = Refusal{"weaker_expectations", "was judged by other expectations than the scenario has: " + expectations};
  }
  objections_.emplace(kind, objection);
  return objection;
}

std::optional<Refusal> ExpectedRuns::objection_to_faults(const history::Header& header, std::multiset<std::string> made) const {
  if (!makes_its_cluster(header.driver)) return std::nullopt;
  const scenario::Scenario& scenario = scope_.find(header.scenario)->scenario;
  // How often a mishap is injected varies between runs. The judges check whether it was injected at all.
  if (!scenario.mishaps.empty() || scenario.trial) std::erase_if(made, [](const std::string& kind) { return kind.starts_with("mishap_"); });
  std::multiset<std::string> wanted;
  for (const scenario::Fault& fault : scenario.faults) wanted.emplace(scenario::to_word(fault.kind));
  if (wanted == made) return std::nullopt;
  return Refusal{"missing_faults", "records " + check::counted(made.size(), "fault") + " that are not those of its scenario, which makes " +
                                       std::to_string(wanted.size())};
}

std::string ExpectedRuns::argument_of(const std::string& scenario) const { return scope_.find(scenario)->argument; }

}  // namespace skidpad::gate
