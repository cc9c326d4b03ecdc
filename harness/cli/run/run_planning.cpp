#include "harness/cli/run/run_planning.hpp"

#include <algorithm>
#include <filesystem>

#include "harness/catalog/next_blueprint.hpp"
#include "harness/cli/gate/chart_inputs.hpp"
#include "harness/cli/kind/kind_releases.hpp"
#include "harness/cli/run/own_images.hpp"
#include "harness/cli/run/own_program.hpp"
#include "harness/cli/releases.hpp"
#include "harness/cluster/own_controller.hpp"
#include "harness/gate/files.hpp"
#include "harness/machines/node_command.hpp"
#include "harness/runtime/real/real_disk.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/own_program.hpp"
#include "harness/scenario/planning/template_upgrade.hpp"
#include "harness/scenario/words.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using scenario::DriverName;
using scenario::RunPlan;

Proof read_proof(const RunCommand& command) {
  Proof proof;
  if (!command.subject.empty()) proof.subject = gate::read_template(command.subject);
  if (!command.from_template.empty() && !proof.subject) throw UsageError("--from-template: needs --template, the version to upgrade to");
  if (!command.from_template.empty()) proof.origin = gate::read_template(command.from_template, "--from-template");
  if (!command.chart.empty()) proof.subject = files_of_package(scenario::read_package(command.chart), command.chart);
  if (!command.sign_with.empty()) proof.key = signing_key(command.sign_with, "--sign-with");
  return proof;
}

/// Each version gets the answers that it asks for. An answer that neither asks for is refused.
void choose_both_versions(const RunCommand& command, Binaries& binaries) {
  const catalog::Answers answers = read_answers(command.template_inputs);
  runtime::RealDisk disk;
  scenario::TemplateUpgrade upgrade{catalog::read_version_files(disk, fs::canonical(command.subject), {.folder = command.subject})};
  upgrade.answers = answers_for(upgrade.version, answers);
  for (const auto& [name, path] : binaries.proof.subject->files) upgrade.files[name] = gate::read_bytes(path);
  catalog::Answers first = answers_for(catalog::read_version_files(disk, fs::canonical(command.from_template), {}), answers);
  std::ranges::copy_if(answers, std::inserter(first, first.end()),
                       [&upgrade](const auto& answer) { return !upgrade.answers.contains(answer.first); });
  binaries.made_from.emplace(command.from_template, std::move(first));
  binaries.template_upgrade = std::make_shared<scenario::TemplateUpgrade>(std::move(upgrade));
}

bool upgrades(const scenario::Scenario& scenario) { return scenario.controllers.runs("version_operator"); }

/// Whether --to names a version, rather than a kind of release to look for.
bool names_release(const std::string& to) {
  return !to.empty() && to != cluster::next_patch && to != cluster::next_minor && !cluster::find_flaw(to);
}

/// For the command that repeats the run.
std::string flags_of(const AssetOptions& assets) {
  std::string flags;
  for (const std::string& argument : arguments_of(assets)) flags += " " + machines::shell_quoted(argument);
  return flags;
}

std::string flags_of(const AdoptOptions& adopt) {
  std::string flags;
  if (!adopt.inventory.empty()) flags += " --inventory=" + machines::shell_quoted(fs::absolute(adopt.inventory).string());
  if (adopt.names_kubeconfig()) {
    flags += " --kubeconfig=" + machines::shell_quoted(adopt.kubeconfig) + " --context=" + machines::shell_quoted(adopt.context);
  }
  for (const std::string& cluster : adopt.allowed_clusters) flags += " --allow-cluster=" + machines::shell_quoted(cluster);
  if (!adopt.workload_image.empty()) flags += " --workload-image=" + machines::shell_quoted(adopt.workload_image);
  if (!adopt.kind_cluster.empty()) flags += " --cluster=" + machines::shell_quoted(adopt.kind_cluster);
  return flags;
}

void choose_blueprint(const Binaries& binaries, const RunCommand& command, scenario::Scenario& wanted, scenario::RunOptions& options) {
  options.blueprint = command.recorded_template;
  if (!binaries.made_from) return;
  add_images(command.template_inputs, wanted);
  if (!command.template_inputs.images.empty()) options.scenario_text = scenario::write_short_scenario(wanted);
  options.blueprint = binaries.made_from->blueprint(binaries.assets, wanted.images);
  options.more_flags += " --template=" + machines::shell_quoted(fs::absolute(command.subject).string());
  catalog::Blueprint answered = *options.blueprint;
  if (const auto upgrade = options.template_upgrade = binaries.template_upgrade) {
    options.more_flags += " --from-template=" + machines::shell_quoted(fs::absolute(command.from_template).string());
    catalog::Blueprint next = next_blueprint(answered, upgrade->version, upgrade->answers, {});
    answered.answers.merge(next.answers);
    answered.given.merge(next.given);
  }
  for (const std::string& answer : answer_arguments(answered)) options.more_flags += " " + machines::shell_quoted(answer);
  for (const std::string& image : command.template_inputs.images) {
    const std::string pattern = image.substr(0, image.find('='));
    const scenario::ImageSource& source = wanted.images.at(pattern);
    options.more_flags +=
        " " + machines::shell_quoted("--service-image=" + pattern + "=" + source.program.value_or(source.archive.value_or("stand_in")));
  }
}

/// The binaries that an existing cluster runs.
std::map<std::string, history::Binary> binaries_of(const cluster::ExistingCluster& existing) {
  std::map<std::string, history::Binary> binaries;
  for (const auto& [name, component] : existing.spec.components) {
    binaries[name] = history::Binary{component.owner, component.version, component.executable, component.sha256};
  }
  return binaries;
}

}  // namespace

history::Purpose Proof::purpose_of(const RunPlan& plan) const {
  const std::string scenario = gate::read_bytes(plan.options.scenario_file);
  return {subject->name,
          subject->digest,
          runtime::to_hex(runtime::sha256(scenario)),
          runtime::format_rfc3339(wall_now()),
          origin ? plan.options.blueprint->version : "",
          origin ? origin->digest : ""};
}

Binaries find_binaries(const Installation& installation, const RunCommand& command) {
  if (command.driver != DriverName::process && command.assets.any()) {
    throw UsageError(
        "--assets, --component, --hollow-nodes: need --driver=process; " +
        std::string(command.driver == DriverName::sim ? "the simulator runs skidpad's own components" : "an existing cluster has its own"));
  }
  Binaries binaries;
  binaries.proof = read_proof(command);
  if (binaries.proof.origin) choose_both_versions(command, binaries);
  else if (!command.subject.empty()) binaries.made_from.emplace(command.subject, command.template_inputs);
  binaries.assets = find_assets(binaries.made_from ? binaries.made_from->with_release(command.assets) : command.assets);
  binaries.programs = programs_of(installation);
  if (command.driver != DriverName::process) return binaries;
  try {
    apply(binaries.assets, binaries.programs);
  } catch (const UsageError& error) {
    if (binaries.assets.components.contains("etcd")) throw;  // the user chose this etcd
    throw ProcessDriverUnavailable(error.what());
  }
  offer_etcd_releases(command.assets, binaries.assets, binaries.programs);
  binaries.described = binaries_of(binaries.programs, binaries.assets.release);
  return binaries;
}

void find_upgrades(const RunCommand& command, const std::vector<scenario::FoundScenario>& wanted, Binaries& binaries) {
  const bool any = std::any_of(wanted.begin(), wanted.end(), [](const scenario::FoundScenario& one) { return upgrades(one.scenario); });
  if (!any && !command.upgrade_to.empty()) {
    throw UsageError("--to: " + wanted.front().scenario.name +
                     " upgrades nothing; expected a scenario with controllers.version_operator, such as upgrade");
  }
  if (command.driver == DriverName::kind) {
    if (any) binaries.releases = find_kind_releases(command.assets.release, command.upgrade_to);
    return;
  }
  const bool is_named = names_release(command.upgrade_to);
  const auto to = cluster::parse_version(command.upgrade_to);
  if (is_named && !to) throw UsageError("--to: " + to.error().message + ", or next_patch, next_minor or the name of a flaw");
  const std::string& directory = command.assets.directory;
  const bool begins_there = !directory.empty() && holds_control_plane(directory, binaries.assets.release);
  const bool foreign = begins_there || (!directory.empty() && binaries.assets.components.contains("kube-apiserver"));
  // If skidpad's own program replaced a missing one, it would no longer be that release.
  try {
    if (any && begins_there && command.assets.components.empty()) {
      (void)read_release(command.assets.release.empty() ? "--assets" : "--from", directory, binaries.assets.release);
    }
  } catch (const UsageError& incomplete) {
    if (wanted.size() == 1 || !command.upgrade_to.empty()) throw;
    binaries.why_no_upgrade = incomplete.what();
    return;
  }
  if (any && foreign) {
    if (is_named) binaries.releases = {read_release("--to", directory, command.upgrade_to)};
    else binaries.releases = find_releases(directory, binaries.assets.notes);
    for (const cluster::KubernetesRelease& release : binaries.releases) {
      for (const auto& [name, component] : release.components) show(component.executable, binaries.programs);
    }
  }
  if (!is_named) return;
  const std::string refusal = cluster::refusal_between(cluster::parse_version(binaries.assets.release).value(), to.value());
  if (!refusal.empty()) {
    throw UsageError("--to: no upgrade goes from " + binaries.assets.release + " to " + command.upgrade_to + ": " + refusal);
  }
}

RunPlan plan_of(const Installation& installation, const Binaries& binaries, const RunCommand& command, scenario::FoundScenario wanted,
                const cluster::ExistingCluster* existing) {
  scenario::RunOptions options;
  options.seed = command.seed;
  options.profile = command.profile;
  // Settings that nobody asked for are left to the scenario.
  if (!command.assets.release.empty() || needs_easing(binaries.assets)) options.release = binaries.assets.release;
  options.eased = needs_easing(binaries.assets);
  const std::string profile = profile_of(binaries.assets, options.profile ? std::string(scenario::to_word(*options.profile)) : "", "");
  if (profile == "kubernetes") options.profile = scenario::ProfileName::kubernetes;
  options.more_flags = flags_of(command.assets);
  if (!command.upgrade_to.empty()) {
    if (command.driver != DriverName::kind) options.release = binaries.assets.release;  // --to was compared with that release
    options.upgrade_to =
        command.upgrade_to.starts_with('v') || !names_release(command.upgrade_to) ? command.upgrade_to : "v" + command.upgrade_to;
    options.more_flags += " --to=" + options.upgrade_to;
  }
  options.kubernetes_releases = binaries.releases;
  if (command.driver == DriverName::process && command.isolation != "auto") options.more_flags += " --isolation=" + command.isolation;
  if (command.driver == DriverName::process) options.etcd_releases = binaries.programs.etcd_releases;
  options.binaries = binaries.described;
  if (existing != nullptr) {
    options.existing = std::make_shared<cluster::ExistingCluster>(*existing);
    options.binaries = binaries_of(*existing);
    options.more_flags += flags_of(command.adopt);
  }
  options.scenario_file = wanted.file;
  options.scenario_text = scenario::read_scenario_file(wanted.file);
  choose_blueprint(binaries, command, wanted.scenario, options);
  if (const auto* own = scenario::own_controller_of(wanted.scenario)) {
    if (!command.own_controller.empty()) {
      options.more_flags += " --own-controller=" + machines::shell_quoted(own->text(cluster::command_key));
    }
    // Rewrite the text to include the folder, which the original implies by the location of its file.
    options.scenario_text = scenario::write_short_scenario(wanted.scenario);
    if (command.driver == DriverName::process) {
      options.binaries[std::string(cluster::own_controller().program)] = describe_own_controller(*own);
    }
  }
  const auto is_translated = [](const scenario::Fault& fault) { return !fault.translated_from.file.empty(); };
  // The rewritten scenario needs no Chaos Mesh file.
  if (std::ranges::any_of(wanted.scenario.faults, is_translated)) options.scenario_text = scenario::write_short_scenario(wanted.scenario);
  options.skidpad_version = version;
  options.skidpad_program = installation.executable;
  if (!command.chart.empty()) require_chart_in(wanted.scenario, *binaries.proof.subject);
  // A bundled scenario's name works from any folder, but a path must be absolute for that.
  const std::string scenario = wanted.argument == wanted.file ? fs::absolute(wanted.file).string() : wanted.argument;
  options.run_command = machines::shell_quoted(installation.command) + " run " + machines::shell_quoted(scenario);
  const std::string reason =
      upgrades(wanted.scenario) && !binaries.why_no_upgrade.empty() ? binaries.why_no_upgrade : misfit(binaries.assets, wanted.scenario);
  RunPlan plan = scenario::plan_run(std::move(wanted.scenario), command.driver, std::move(options));
  if (plan.not_applicable.empty()) plan.not_applicable = reason;
  const std::vector<std::string> served_kinds = existing != nullptr ? existing->served_kinds : std::vector<std::string>();
  if (plan.not_applicable.empty()) scenario::render_for_cluster(plan.scenario, plan.cluster.release, served_kinds);
  if (plan.not_applicable.empty() && command.driver == DriverName::process) plan.not_applicable = missing_oci_runtime(plan.scenario);
  return plan;
}

bool is_named_by(const RunCommand& command, const scenario::FoundScenario& found) {
  return scenario::is_path(found.argument) || std::ranges::count(command.scenarios, found.argument) > 0;
}

}  // namespace skidpad::cli
