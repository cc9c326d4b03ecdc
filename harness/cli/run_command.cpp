#include "harness/cli/run_command.hpp"

#include <signal.h>

#include <filesystem>
#include <iostream>
#include <set>

#include "harness/cli/check_command.hpp"
#include "harness/cli/existing/existing_cluster_runs.hpp"
#include "harness/cli/run/single_run.hpp"
#include "harness/cli/run/undisturbed_runs.hpp"
#include "harness/driver/process/host_features.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/stored_work.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/own_program.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using scenario::DriverName;
using scenario::RunPlan;

void check_run_directories(const RunCommand& command, const std::vector<RunPlan>& plans) {
  std::set<std::string> directories;
  for (const RunPlan& plan : plans) {
    const std::string directory = new_run_directory(command, plan.scenario.name, plans.size());
    check_run_directory(directory);
    if (!directories.insert(directory).second && !command.out.empty()) throw UsageError("--out: " + directory + " would hold two runs; expected each scenario once");
  }
}

int run_as_asked(const Installation& installation, RunCommand command) {
  require_template(command.subject, command.template_inputs);
  if (command.adopt.names_kubeconfig() && command.driver != DriverName::remote) throw UsageError("--kubeconfig, --context: need --driver=remote");
  if (command.adopt.names_kubeconfig() && command.scenarios.empty()) command.scenarios = {"worker-drained"};
  command.adopt = with_fixed_context(command.adopt);
  const bool on_existing = command.driver == DriverName::remote || command.driver == DriverName::kind;
  const std::string first = on_existing ? "kubelet-crash" : "node-loss";  // an existing cluster keeps its machines
  std::vector<scenario::FoundScenario> wanted = scenario::load_scenarios(command.scenarios.empty() ? std::vector{first} : command.scenarios, installation.scenario_folder);
  if (on_existing || !command.out.empty()) scenario::require_distinct_names(wanted);
  if (!command.own_controller.empty()) {
    const language::Settings own = scenario::own_controller_by(command.own_controller, fs::current_path());
    for (scenario::FoundScenario& one : wanted) scenario::put_own_controller(one.scenario, own);
  }
  if (on_existing) return run_on_existing(installation, command, std::move(wanted));
  if (command.adopt.any()) throw UsageError("--inventory, --allow-cluster, --workload-image, --cluster: need --driver=remote or --driver=kind");
  if (command.driver == DriverName::process && !command.dry_run) {
    if (const std::string reason = driver::process::why_no_cluster_starts(); !reason.empty()) throw ProcessDriverUnavailable(reason);
  }
  Binaries binaries = find_binaries(installation, command);
  find_upgrades(command, wanted, binaries);
  UndisturbedRuns undisturbed(command, wanted);
  std::vector<RunPlan> plans;
  for (const scenario::FoundScenario& one : wanted) plans.push_back(plan_of(installation, binaries, command, one));
  if (command.dry_run) {
    for (const RunPlan& plan : plans) {
      std::cout << scenario::describe(plan);
      if (!plan.not_applicable.empty() && command.on_not_applicable) command.on_not_applicable();
    }
    return 0;
  }
  check_run_directories(command, plans);
  for (const scenario::FoundScenario& one : wanted) undisturbed.make(installation, one.scenario);
  // Who reads what is printed may go before the end (`| head -1`); the run and its record go on.
  ::signal(SIGPIPE, SIG_IGN);
  int worst = 3;
  std::string untested;  // named by the user, and not applicable
  for (RunPlan& plan : plans) {
    const scenario::FoundScenario& found = wanted[static_cast<std::size_t>(&plan - plans.data())];
    const std::string file = plan.options.scenario_file;
    undisturbed.hand_to(plan);
    const RunEnd end = run_one(binaries, command, std::move(plan), plans.size());
    worst = worse_exit_code(worst, undisturbed.with_own_failures(file, end.code));
    if (is_named_by(command, found) && end.code == check::exit_code(check::Verdict::not_applicable)) untested = found.scenario.name;
    if (!end.stopped) continue;
    if (&plan != &plans.back()) worst = worse_exit_code(worst, check::exit_code(check::Verdict::unknown));  // nobody knows what the others would have shown
    break;
  }
  if (worst != 0 || untested.empty()) return worst;
  runtime::print_line(command.json ? std::cerr : std::cout, "UNKNOWN  " + untested + " was named, but is not applicable");
  return check::exit_code(check::Verdict::unknown);
}

/// A bare `skidpad run`: the user wants a first verdict, and has asked for nothing that needs real processes.
bool may_use_simulator(const RunCommand& command) {
  return command.is_default_driver && command.scenarios.empty() && !command.assets.any() && !command.adopt.any() && command.own_controller.empty() && command.isolation == "auto";
}

int simulate_instead(const Installation& installation, RunCommand command, const std::string& reason) {
  runtime::print_line(std::cerr, "note: the default driver, process, cannot run on this host: " + reason);
  runtime::print_line(std::cerr, "note: continuing with --driver sim: the cluster is simulated, and no real processes run");
  command.driver = DriverName::sim;
  command.is_default_driver = false;
  return run_as_asked(installation, command);
}

}  // namespace

int run_scenarios(const Installation& installation, const RunCommand& command) {
  runtime::store_work_in(command.dry_run ? "" : command.stored);
  if (!may_use_simulator(command)) return run_as_asked(installation, command);
  std::string reason = driver::process::why_no_cluster_starts();
  if (reason.empty()) reason = driver::process::detect().why_not_isolated();  // the default scenario has three control-plane nodes
  if (!reason.empty()) return simulate_instead(installation, command, reason);
  try {
    return run_as_asked(installation, command);
  } catch (const ProcessDriverUnavailable& unavailable) {
    return simulate_instead(installation, command, unavailable.reason());
  }
}

}  // namespace skidpad::cli
