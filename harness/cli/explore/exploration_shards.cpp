#include "harness/cli/explore/exploration_shards.hpp"

#include <iostream>

#include "harness/cli/check_command.hpp"
#include "harness/cli/github_step.hpp"
#include "harness/cli/night/night_store.hpp"
#include "harness/cli/explore/experiment_home.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/operators/findings/exploration_report.hpp"
#include "harness/operators/trials/ledger_summary.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/stop_signals.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/finder.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/words.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;

/// The shards of one scenario.
struct ShardsToMerge {
  std::vector<operators::LedgerPart> parts;
  std::map<std::string, fs::path> runs;  ///< where each kept run is, by its directory in the merged folder
  operators::Ledger merged;

  void add(const std::string& folder, operators::Ledger ledger) {
    const auto rename = [&](std::string& directory) {
      if (directory.empty()) return;
      const fs::path from = fs::weakly_canonical(fs::path(folder) / directory);
      if (!from.string().starts_with((fs::canonical(folder) / "").string())) {
        throw UsageError(folder + ": names the run " + directory + "; expected a directory inside the shard");
      }
      directory = "part-" + std::to_string(parts.size() + 1) + "/" + fs::relative(from, folder).string();
      if (fs::is_directory(from)) runs[directory] = from;
    };
    for (operators::TrialEntry& trial : ledger.trials) rename(trial.directory);
    for (operators::OperatorFinding& finding : ledger.findings) rename(finding.directory);
    parts.push_back({folder, std::move(ledger)});
  }
};

/// Manifests are copied already rendered, because the pods have neither helm nor kustomize.
void copy_files_for_pods(scenario::Scenario& scenario, const fs::path& folder) {
  const std::string shared = (folder.parent_path() / "").string();
  fs::create_directories(folder);
  fs::permissions(folder, fs::perms::owner_all);  // there may be Secrets
  for (std::size_t i = 0; i < scenario.install.size(); ++i) {
    scenario::InstallEntry& entry = scenario.install[i];
    if (!entry.helm && !entry.kustomize) continue;
    Json objects = Json::array();
    for (const scenario::Manifest& manifest : scenario.loaded.files->install[i]) objects.push_back(manifest.object);
    entry.namespace_name = entry.home();
    entry.file = folder / ("install-" + std::to_string(i) + ".json");
    entry.kustomize.reset();
    entry.helm.reset();
    history::write_whole_file(*entry.file, objects.dump(1));
  }
  std::size_t count = 0;
  for (const scenario::NamedFile& named : scenario::files_named_by(scenario)) {
    if (named.path->starts_with(shared)) continue;
    const fs::path copy = folder / (std::to_string(++count) + "-" + fs::path(*named.path).filename().string());
    fs::copy(*named.path, copy, fs::copy_options::recursive | fs::copy_options::update_existing);
    *named.path = copy;
  }
}

std::vector<std::string> flags_for_pods(const ExploreCommand& command) {
  std::vector<std::string> flags = arguments_of(command.assets);
  flags.insert(flags.end(), {"--trials", "--seed=" + std::to_string(command.seed)});
  if (command.time) flags.push_back("--for=" + *command.time);
  if (command.runs > 0) flags.push_back("--runs=" + std::to_string(command.runs));
  if (command.driver) flags.push_back("--driver=" + std::string(scenario::to_word(*command.driver)));
  if (command.profile) flags.push_back("--profile=" + std::string(scenario::to_word(*command.profile)));
  if (!command.only.empty()) flags.push_back("--only=" + runtime::joined(command.only, ","));
  if (!command.confirm_on.empty()) flags.push_back("--confirm-on=" + command.confirm_on);
  if (command.no_extras) flags.emplace_back("--no-extras");
  if (command.until_found) flags.emplace_back("--until-found");
  flags.push_back("--jobs=" + std::to_string(command.jobs > 0 ? command.jobs : 5));  // a pod sees all processors of its node
  return flags;
}

int explore_in_cluster(const Installation& installation, const ExploreCommand& command) {
  if (command.shard.count > 1 || command.dry_run || !command.own_controller.empty()) {
    throw UsageError("--shard, --dry-run, --own-controller: are for this machine; expected no --engine=kubernetes");
  }
  auto found = scenario::load_scenarios(command.scenarios, installation.scenario_folder);
  if (found.size() != 1) throw UsageError("--engine: kubernetes explores one operator; expected one scenario");
  scenario::Scenario& explored = found.front().scenario;
  night::JobOptions options = command.job;
  options.night = explored.name;
  night::JobWork work{.command = "explore",
                      .flags = flags_for_pods(command),
                      .files = {{explored.name + ".yaml", ""}},
                      .makes_clusters = command.driver != scenario::DriverName::sim};
  work.identity = scenario::write_scenario(explored) + Json(explored.loaded.files->digests).dump() + Json(work.flags).dump() +
                  options.image + fs::absolute(command.out).string();
  const fs::path copies = fs::path(options.results) / (night::job_objects(work, options).folder + "-files");
  check_cluster_access(command.access);
  make_findings_folder(command.out);
  if (copies.is_absolute()) copy_files_for_pods(explored, copies);
  work.files.front().second = scenario::write_brief_scenario(explored);
  const night::JobObjects objects = night::job_objects(work, options);
  const std::vector<std::string> parts = follow_job(command.access, objects, options, command.quiet);
  if (parts.empty()) return 2;
  const int code = merge_shards(installation, {.parts = parts, .out = command.out, .known = command.known});
  remove_job(command.access, objects, options);
  if (copies.is_absolute() && operators::read_ledger(command.out).findings.empty()) {
    fs::remove_all(copies);
  } else if (copies.is_absolute()) {
    runtime::print_line(std::cerr, "note: " + copies.string() + " stays, because the scenarios of the findings name its files");
  }
  return code;
}

}  // namespace

void annotate_on_github(const std::string& folder) {
  if (is_github_step()) tell_github(history::read_file(folder + "/" + operators::annotations_file_name));
}

std::vector<std::string> explorations_in(const std::string& folder) {
  std::error_code error;
  if (fs::exists(fs::path(folder) / operators::ledger_file_name, error)) return {folder};
  std::set<std::string> found;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, error)) {
    if (fs::exists(entry.path() / operators::ledger_file_name, error)) found.insert(entry.path());
  }
  return {found.begin(), found.end()};
}

int explore_here_or_in_cluster(const Installation& installation, const ExploreCommand& command) {
  (void)time_for(command);
  (void)operators::read_known_findings(command.known);
  if (!command.upload.empty()) check_store(command.upload);
  const int code = command.in_cluster ? explore_in_cluster(installation, command) : explore_scenarios(installation, command);
  if (runtime::stop_signal_caught() || explorations_in(command.out).empty()) return code;
  if (!command.upload.empty()) send_night(command.out, command.upload);
  return command.is_pod_of_job ? 0 : code;  // any other exit code would make the Job recreate the pod
}

int merge_explorations(const Installation& installation, const MergeCommand& command) {
  if (!command.before.empty()) {
    throw UsageError("--before: is for the shards of a matrix; expected --known FILE to tell new findings from old ones");
  }
  const operators::KnownFindings known = operators::read_known_findings(command.known);
  std::map<std::string, ShardsToMerge> by_scenario;
  for (const std::string& part : command.parts) {
    const std::vector<std::string> folders = explorations_in(part);
    if (folders.empty()) {
      throw UsageError(part + ": holds no " + operators::ledger_file_name +
                       "; expected a folder of `skidpad explore --shard`, like the other parts");
    }
    for (const std::string& folder : folders) {
      const operators::Ledger ledger = operators::read_ledger(folder);
      if (!language::name_rule().matches(ledger.scenario)) {
        throw UsageError(folder + ": " + operators::ledger_file_name + ": scenario: is not a name; expected what `skidpad explore` wrote");
      }
      by_scenario[ledger.scenario].add(folder, ledger);
    }
  }
  for (auto& [name, shards] : by_scenario) shards.merged = operators::merge_ledgers(shards.parts);
  make_findings_folder(command.out);
  int worst = 0;
  for (const auto& [name, shards] : by_scenario) {
    const operators::ExplorationReport report{installation.command, version,
                                              by_scenario.size() == 1 ? command.out : command.out + "/" + name, known};
    fs::create_directories(report.folder);
    for (const auto& [directory, from] : shards.runs) bring_run(from, report.folder + "/" + directory);
    operators::write_ledger(report.folder, shards.merged);
    for (const operators::OperatorFinding& finding : shards.merged.findings) report.tell_finding(shards.merged, finding);
    worst = worse_exit_code(worst, report.tell_summary(shards.merged));
    annotate_on_github(report.folder);
  }
  return worst;
}

}  // namespace skidpad::cli
