#include "harness/cli/gate/gate_inputs.hpp"

#include <algorithm>
#include <filesystem>

#include "harness/catalog/catalog.hpp"
#include "harness/catalog/default_rendering.hpp"
#include "harness/cli/fault_list.hpp"
#include "harness/gate/earlier_scenarios.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/real/real_disk.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::cli {
namespace {

/// Each version comes with the path of its folder.
std::vector<catalog::TemplateVersion> versions_for_upgrades(const Candidate& candidate, const std::string& given) {
  namespace fs = std::filesystem;
  runtime::RealDisk disk;
  const std::string root =
      given.empty() ? fs::canonical(candidate.files.directory).parent_path() : fs::weakly_canonical(fs::absolute(given));
  if (given.empty() && !fs::exists(root + "/config.yml")) {
    throw UsageError("--catalog: is missing; the policy asks for upgrades, and " + candidate.files.directory +
                     " lies in no catalog with earlier versions");
  }
  const auto read = catalog::read_catalog(disk, root);
  if (!read) throw UsageError("--catalog: " + read.error().message);
  const auto found = catalog::find_template(read.value(), read.value().templates.size() == 1 ? "" : candidate.files.title);
  if (!found) throw UsageError("--catalog: " + found.error().message);
  std::vector<catalog::TemplateVersion> versions = found.value()->versions;
  for (catalog::TemplateVersion& one : versions) one.folder = read.value().root + "/" + one.folder;
  return versions;
}

}  // namespace

Candidate read_candidate(const std::string& directory) {
  Candidate candidate{gate::read_template(directory)};
  if (candidate.is_plain_folder()) {
    candidate.read.folder = directory;
    candidate.read.digest = candidate.files.digest;
    return candidate;
  }
  runtime::RealDisk disk;
  const catalog::TemplateVersion read = catalog::read_version_to_publish(disk, std::filesystem::canonical(directory),
                                                                         directory.substr(0, directory.find_last_not_of('/') + 1));
  std::vector<std::string>& mistakes = candidate.mistakes;
  for (const catalog::Problems& problems : {read.problems, catalog::try_answers(read)}) {
    for (const catalog::Problem& problem : problems) {
      const std::string text = catalog::to_text(problem);
      if (!problem.is_warning && std::find(mistakes.begin(), mistakes.end(), text) == mistakes.end()) mistakes.push_back(text);
    }
  }
  candidate.read = read;
  candidate.read.digest = candidate.files.digest;
  candidate.version = read.version;
  candidate.release = read.release();
  if (candidate.release.empty()) return candidate;
  if (!runtime::parse_version(candidate.release)) {
    mistakes.push_back(directory + ": skidpad.dev/release: \"" + candidate.release + "\" is not a release; expected one such as v1.33.12");
  } else if (!candidate.release.starts_with('v')) {
    candidate.release.insert(0, "v");
  }
  return candidate;
}

gate::TemplateVariants read_trials(const gate::Policy& policy, const Candidate& candidate, const std::string& catalog) {
  gate::TemplateVariants trials = gate::trials_of(policy, candidate.read);
  if (gate::wants_upgrades(policy)) gate::add_origins(versions_for_upgrades(candidate, catalog), trials);
  else if (!candidate.read.upgrade_from.empty()) trials.untested.push_back({"", "upgrade_from", "the policy asks for no upgrades"});
  for (catalog::TemplateVersion& origin : trials.origins) origin.digest = gate::read_template(origin.folder, "--catalog").digest;
  return trials;
}

std::vector<gate::Finding> findings_without_runs(const gate::TemplateVariants& trials, const gate::WantedSurvivals& wanted) {
  std::map<std::pair<std::string, std::string>, std::set<std::string>> sets_of;
  for (const gate::AnsweredTemplate& set : trials.sets) {
    for (const catalog::Problem& error : set.errors) sets_of[{"template_mistake", catalog::to_text(error)}].insert(set.name);
    for (const catalog::Flaw& flaw : gate::flaws_of(set.blueprint, wanted)) {
      sets_of[{flaw.rule, catalog::to_text(flaw.problem)}].insert(set.name);
    }
  }
  std::vector<gate::Finding> findings;
  for (const auto& [flaw, sets] : sets_of) {
    const bool is_general = sets.contains("") || (sets.size() > 1 && sets.size() == trials.sets.size());
    findings.push_back({gate::Finding::Kind::refused, flaw.first,
                        flaw.second + (is_general ? "" : " (with the answers " + runtime::joined(sets, ", ") + ")"), ""});
  }
  return findings;
}

std::vector<std::string> template_arguments(const gate::TemplateVariants& trials, const gate::Cell& cell) {
  std::vector<std::string> arguments{"--template=" + trials.version.folder};
  if (!cell.from.empty()) arguments.push_back("--from-template=" + trials.origin(cell.from).folder);
  // On drivers that do not create the cluster, any set of answers will do, but a question may require an answer.
  const gate::AnsweredTemplate& set = gate::makes_its_cluster(cell.driver) ? trials.set(cell.answers) : trials.sets.front();
  for (const auto& [variable, answer] : set.given) arguments.push_back("--answer=" + variable + "=" + answer);
  return arguments;
}

gate::PolicyScope scope_of(const Installation& installation, gate::Policy policy, const Candidate& candidate,
                           std::optional<gate::TemplateVariants> trials, const std::vector<std::string>& results,
                           const gate::Statement* verified) {
  // A template whose version is not a Kubernetes release may name one in the image of its API server.
  const std::string release =
      trials && !trials->sets.front().blueprint.release.empty() ? trials->sets.front().blueprint.release : candidate.release;
  if (release.empty() && std::find(policy.releases.begin(), policy.releases.end(), gate::own_release) != policy.releases.end()) {
    throw UsageError("--template: " + candidate.files.directory + ": names no release of Kubernetes, for which " + policy.file +
                     " asks; expected a version such as v1.33.12-1 in its .catalog block, or the label skidpad.dev/release");
  }
  const auto why_never = [all = fault_support()](const std::string& driver, std::string_view fault) {
    const auto found = std::find_if(all.begin(), all.end(), [&](const FaultSupport& one) {
      return one.support == Support::no && one.fault == fault && one.driver == driver;
    });
    return found == all.end() ? "" : runtime::joined(found->reasons, "; ");
  };
  gate::ScopeOptions options{.scenario_folder = installation.scenario_folder, .template_release = release, .why_never = why_never};
  if (trials) options.trials = std::make_shared<gate::TemplateVariants>(std::move(*trials));
  options.earlier = verified != nullptr ? gate::scenarios_of_verdict(*verified, results, installation.scenario_folder)
                                        : gate::pinned_scenarios(policy, results);
  if (verified != nullptr) {
    options.takes_any_release = !verified->basis;
    for (const gate::ShownRun& run : verified->runs) options.signed_scenarios.insert(run.name.substr(0, run.name.find(',')));
  }
  return {std::move(policy), std::move(options)};
}

}  // namespace skidpad::cli
