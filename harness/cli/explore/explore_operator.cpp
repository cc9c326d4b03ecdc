#include "harness/cli/explore/explore_operator.hpp"

#include <iostream>

#include "harness/cli/explore/exploration_shards.hpp"
#include "harness/cli/night/night_lock.hpp"
#include "harness/cli/explore/real_api_server.hpp"
#include "harness/cli/explore/experiment_home.hpp"
#include "harness/explore/real/warm_cluster.hpp"
#include "harness/operators/exploring/operator_exploration.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/scratch_folder.hpp"
#include "harness/runtime/real/stop_signals.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/own/controllers_under_trial.hpp"
#include "harness/scenario/own_program.hpp"
#include "harness/scenario/words.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using scenario::DriverName;

/// The digest does not depend on where the files are.
std::string exploration_digest(scenario::Scenario scenario, const ExploreCommand& command, const ExperimentHome& home) {
  for (const scenario::NamedFile& file : scenario::files_named_by(scenario)) *file.path = fs::path(*file.path).filename();
  Json parts = {scenario::write_scenario(scenario),
                command.only,
                command.no_extras,
                command.seed,
                version,
                home.arguments.front(),
                command.assets.release};
  if (command.profile) parts.push_back(scenario::to_word(*command.profile));
  if (scenario.loaded.files) {
    for (const auto& [name, digest] : scenario.loaded.files->digests) parts.push_back(digest);
  }
  for (const auto& [name, binary] : home.experiment.binaries) parts.push_back(binary.version);
  return runtime::to_hex(runtime::sha256(parts.dump()));
}

/// A new ledger, or the existing one of the same exploration. Throws UsageError if the folder holds anything else.
operators::Ledger ledger_to_go_on_with(const std::string& folder, operators::Ledger wanted) {
  if (!fs::exists(folder + "/" + operators::ledger_file_name)) {
    make_findings_folder(folder);
    return wanted;
  }
  operators::Ledger earlier = operators::read_ledger(folder);
  if (earlier.digest == wanted.digest) wanted.pause_seconds = earlier.pause_seconds;
  if (earlier.trials.empty() && earlier.findings.empty()) return wanted;
  if (earlier.digest != wanted.digest || earlier.shard != wanted.shard || earlier.shards != wanted.shards) {
    throw UsageError("--out: " + folder +
                     " holds an exploration with another scenario, program or option; remove it, or choose another folder");
  }
  runtime::print_line(std::cerr, "continuing the exploration in " + folder);
  return earlier;
}

/// The folder holds keys, so it is deleted when the exploration ends.
struct StoredClusters {
  std::string folder;
  ~StoredClusters() {
    std::error_code ignored;
    fs::remove_all(folder, ignored);
  }
};

int print_planned_trials(const operators::Ledger& ledger) {
  const auto is_unknown = [](const operators::TrialEntry& trial) { return trial.state == operators::trial_state::unknown; };
  for (const operators::TrialEntry& trial : ledger.trials) {
    runtime::print_line(std::cout, is_unknown(trial) ? "unknown  " + trial.name + ": " + trial.reason
                                                     : (trial.is_extra ? "extra  " : "trial  ") + trial.name);
  }
  if (!ledger.obstacle.empty()) runtime::print_line(std::cout, ledger.obstacle);
  return ledger.obstacle.empty() && std::ranges::none_of(ledger.trials, is_unknown) ? 0 : 2;
}

int explore_one_operator(const Installation& installation, const operators::ExplorationReport& report, ExploreCommand command,
                         const scenario::Scenario& scenario, std::chrono::seconds time) {
  const bool can_simulate = !command.assets.any() && scenario.controllers.own.empty() &&
                            explore::plan_experiment(scenario, in_simulator(command.profile).experiment).not_applicable.empty();
  const bool is_simulated = command.driver ? command.driver == DriverName::sim : can_simulate;
  if (is_simulated && !can_simulate) {
    throw UsageError("--driver: the simulator runs only skidpad's own programs, and cannot run " + scenario.name +
                     "; expected process, or no --driver");
  }
  if (is_simulated && command.jobs == 0) command.jobs = runtime::processor_count();
  const ExperimentHome home =
      is_simulated ? in_simulator(command.profile) : on_processes(installation, command.profile, command.assets, "");
  const RealApiServer real = is_simulated && command.confirm_on.empty() ? RealApiServer{.note = "name one with --confirm-on"}
                                                                        : find_real_api_server(command.confirm_on);
  const NightLock lock(report.folder);
  operators::Ledger ledger = ledger_to_go_on_with(report.folder, {.scenario = scenario.name,
                                                                  .digest = exploration_digest(scenario, command, home),
                                                                  .arguments = home.arguments,
                                                                  .shard = command.shard.index,
                                                                  .shards = command.shard.count});
  const StoredClusters stored{report.folder + "/.stored"};
  const auto setup = [&](std::vector<std::string> arguments, const std::string& baseline_name) {
    if (arguments.front() != "--driver=sim") arguments.push_back("--stored=" + stored.folder);
    return operators::TrialBench::Setup{installation.executable, scenario,      report.folder,
                                        std::move(arguments),    baseline_name, command.seed};
  };
  const operators::ExplorationOptions options{.runs = command.runs,
                                              .jobs = command.jobs,
                                              .only = command.only,
                                              .no_extras = command.no_extras,
                                              .until_found = command.until_found,
                                              .dry_run = command.dry_run,
                                              .quiet = command.quiet};
  operators::OperatorExploration exploration{.options = options,
                                             .report = report,
                                             .time = time,
                                             .trials = setup(home.arguments, operators::baseline_file_name),
                                             .real_note = real.note};
  if (const auto server = home.experiment.binaries.find("kube-apiserver");
      server != home.experiment.binaries.end() && server->second.owner != "skidpad") {
    exploration.has_real_server = true;
    exploration.real_note = server->second.version;
  } else if (real.assets.any()) {
    exploration.confirmations =
        setup(on_processes(installation, command.profile, real.assets, "").arguments, std::string("real-") + operators::baseline_file_name);
    exploration.confirmations->confirms = true;
  }
  const auto is_open = [](const operators::TrialEntry& trial) {
    return trial.state == operators::trial_state::left || trial.lacks_verdict();
  };
  const bool may_confirm = std::ranges::any_of(
      ledger.findings, [&](const operators::OperatorFinding& finding) { return exploration.could_confirm(ledger, finding); });
  if (!std::exchange(ledger.obstacle, "").empty() || !ledger.has_ended || !ledger.unheard.empty() || may_confirm ||
      std::ranges::any_of(ledger.trials, is_open)) {
    operators::run_exploration(exploration, ledger);
  } else {
    ledger.notes.push_back("nothing was run, because this exploration was already over; remove " + report.folder + " to explore again");
  }
  if (command.dry_run) return print_planned_trials(ledger);
  const int code = report.tell_summary(ledger);
  annotate_on_github(report.folder);
  return code;
}

}  // namespace

bool needs_trials(const ExploreCommand& command, std::span<const scenario::FoundScenario> scenarios) {
  if (command.trials) return true;
  const auto is_of_operator = [](const scenario::FoundScenario& found) {
    return !found.scenario.controllers.own.empty() || found.scenario.trial;
  };
  if (command.scenarios.empty() || std::ranges::none_of(scenarios, is_of_operator)) return false;
  const auto other = std::ranges::find_if_not(scenarios, is_of_operator);
  if (other != scenarios.end()) {
    throw UsageError(other->argument + " has no controllers.own, unlike the other scenarios; explore it separately, or pass --trials");
  }
  return true;
}

int explore_operator(const Installation& installation, const ExploreCommand& command, std::vector<scenario::FoundScenario> scenarios) {
  if (command.scenarios.empty()) throw UsageError("--trials: no scenario is named; expected the name or file of one");
  if (command.shrink_runs.value_or(0) > 0) {
    runtime::print_line(std::cerr, "note: --shrink-runs has no effect on trials; use `skidpad shrink` on a finding");
  }
  const auto due = std::chrono::steady_clock::now() + time_for(command);
  const operators::KnownFindings known = operators::read_known_findings(command.known);
  for (auto& [argument, file, one] : scenarios) {
    if (!command.own_controller.empty()) {
      scenario::put_own_controller(one, scenario::own_controller_by(command.own_controller, fs::current_path()));
    }
    if (scenario::controllers_under_trial(one).empty()) {
      throw UsageError(file + ": controllers: none runs as a Deployment; expected one to put on trial, such as in controllers.own");
    }
    const scenario::TrialSpec given = one.trial.value_or(scenario::TrialSpec());
    one.trial = scenario::TrialSpec{.patience = given.patience, .ignore = given.ignore};
  }
  std::optional<runtime::ScratchFolder> scratch;
  const std::string out = command.dry_run ? scratch.emplace().path() : command.out;
  std::set<int> codes;
  for (std::size_t index = 0; index < scenarios.size() && !runtime::stop_signal_caught() && !(command.until_found && codes.contains(1));
       ++index) {
    const scenario::Scenario& one = scenarios[index].scenario;
    const auto share = std::chrono::ceil<std::chrono::seconds>((due - std::chrono::steady_clock::now()) /
                                                               static_cast<std::int64_t>(scenarios.size() - index));
    codes.insert(explore_one_operator(
        installation,
        {installation.command, version, scenarios.size() == 1 ? out : out + "/" + one.name, known, command.known, scenarios[index].file},
        command, one, share));
  }
  if (codes.contains(1)) return 1;
  return codes.contains(2) || runtime::stop_signal_caught() ? 2 : 0;
}

}  // namespace skidpad::cli
