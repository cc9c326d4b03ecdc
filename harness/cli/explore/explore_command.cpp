#include "harness/cli/explore/explore_command.hpp"

#include <unistd.h>

#include <filesystem>
#include <iostream>

#include "harness/check/describe.hpp"
#include "harness/cli/explore/explore_operator.hpp"
#include "harness/cli/explore/experiment_home.hpp"
#include "harness/explore/real/explorer.hpp"
#include "harness/history/object_states.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/child_runs.hpp"
#include "harness/runtime/real/stop_signals.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/finder.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/own_program.hpp"
#include "harness/scenario/triggers.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using scenario::Scenario;

/// A scenario that waits long for a fault would cost that time in each of its variations.
bool begins_soon(const Scenario& scenario, const scenario::RunPlan& plan) {
  constexpr runtime::Duration wait_max = std::chrono::minutes(5);
  return std::none_of(scenario.faults.begin(), scenario.faults.end(),
                      [&](const scenario::Fault& fault) { return fault.at && plan.resolved(*fault.at) > wait_max; });
}

/// Without names, all but the regression scenarios, which are meant to fail somewhere.
std::vector<scenario::FoundScenario> scenarios_to_explore(const Installation& installation, const std::vector<std::string>& names) {
  const std::string& folder = installation.scenario_folder;
  std::vector<scenario::FoundScenario> found =
      scenario::load_scenarios(names.empty() ? scenario::find_passing_scenarios(folder) : names, folder);
  scenario::require_distinct_names(found);
  return found;
}

/// Whether the scenario has programs or probes of the user's that the simulator cannot run.
bool needs_processes(const scenario::FoundScenario& found) {
  return !found.scenario.install.empty() && !explore::plan_experiment(found.scenario, in_simulator({}).experiment).not_applicable.empty();
}

/// From a group, takes only the scenarios that suit the driver.
void choose_scenarios(std::vector<scenario::FoundScenario> found, const std::vector<std::string>& names, const ExperimentHome& home,
                      explore::ExploreOptions& options) {
  explore::ExperimentOptions experiment = home.experiment;
  if (experiment.driver == scenario::DriverName::sim && !experiment.profile) experiment.profile = scenario::ProfileName::sparse;
  for (auto& [argument, file, one] : found) {
    if (std::ranges::count(names, argument, scenario::follow_move) > 0) {
      options.scenarios.push_back(std::move(one));
      continue;
    }
    const scenario::RunPlan plan = explore::plan_experiment(one, experiment);
    if (!plan.not_applicable.empty()) continue;
    if (plan.resolved(one.deadline) <= home.deadline_max && begins_soon(one, plan)) options.scenarios.push_back(std::move(one));
    else if (experiment.driver == scenario::DriverName::sim) options.unvaried.push_back(std::move(one));
  }
}

std::string clock_of(double seconds) { return language::to_text(std::chrono::seconds(static_cast<std::int64_t>(seconds))); }

class Progress {
 public:
  explicit Progress(bool quiet) : terminal_(!quiet && ::isatty(STDERR_FILENO)), quiet_(quiet) {}

  void show(const explore::Exploration& so_far) {
    if (quiet_ || (!terminal_ && so_far.seconds < next_)) return;
    next_ = so_far.seconds + 15;
    std::cerr << (terminal_ ? "\r\x1b[K" : "") << clock_of(so_far.seconds) << "  " << so_far.runs << " runs, " << pace_of(so_far) << ", "
              << check::counted(so_far.findings.size(), "finding") << ", " << so_far.moments.size() << " different events seen"
              << (terminal_ ? "" : "\n") << std::flush;
  }
  void clear() const {
    if (terminal_) std::cerr << "\r\x1b[K" << std::flush;
  }

 private:
  static std::string tenths(double value) {
    const auto all = static_cast<std::int64_t>(value * 10);
    return std::to_string(all / 10) + "." + std::to_string(all % 10);
  }
  /// Real processes make about one run a minute.
  static std::string pace_of(const explore::Exploration& so_far) {
    const double each_second = static_cast<double>(so_far.runs) / std::max(so_far.seconds, 0.1);
    return each_second < 1 ? tenths(60 * each_second) + " a minute" : tenths(each_second) + " a second";
  }
  bool terminal_, quiet_;
  double next_ = 15;
};

std::string repeat_command(const Installation& installation, const explore::Finding& finding, const ExperimentHome& home) {
  return home.repeat_command(installation, finding.file, finding.seed) +
         (finding.profile ? " --profile=" + std::string(scenario::to_word(*finding.profile)) : "");
}

std::string shrinking_of(const explore::Finding& finding) {
  const std::string faults = check::counted(finding.faults, "fault"), command = "skidpad shrink " + finding.directory;
  if (finding.is_one_of_many) return "not reduced, because other findings are similar; " + faults + "; to reduce it: " + command;
  const std::string left = faults + " of " + std::to_string(finding.faults_at_first) + calls_left(finding.calls, finding.calls_at_first);
  if (!finding.is_smallest && finding.failed_again == 0) return left + "; time ran out before it was reduced";
  const std::string result = left + ", after " + check::counted(finding.tries, "run") + rate_of(finding.failed_again, finding.repeated);
  return finding.may_have_fewer ? "so far " + result + "; to continue: " + command : result;
}

void print(const Installation& installation, const explore::Finding& finding, const ExperimentHome& home) {
  std::cout << "FOUND  " << runtime::joined(finding.failed, ", ") << "\n"
            << "  in       " << finding.scenario << ", " << (finding.changes.empty() ? "unchanged" : runtime::joined(finding.changes, "; "))
            << "\n"
            << "  reason   " << runtime::printable(finding.reason) << "\n";
  if (!finding.site.empty()) std::cout << "  call     " << runtime::printable(finding.site) << "\n";
  if (!finding.is_as_written) std::cout << "  smallest " << runtime::printable(shrinking_of(finding)) << "\n";
  std::cout << "  after    " << clock_of(finding.found_after) << "\n"
            << "  repeat   " << runtime::printable(repeat_command(installation, finding, home)) << "\n"
            << std::flush;
}

/// If some findings are alike, prints their groups, so that the user knows where to begin.
void print_groups(const Installation& installation, const std::vector<explore::Finding>& findings, const ExperimentHome& home) {
  const auto groups = explore::grouped(findings);
  if (groups.size() == findings.size()) return;
  for (const std::vector<explore::Finding>& group : groups) {
    const explore::Finding& smallest = group.front();
    std::cout << "broken    " << smallest.failed.front() << " in " << check::counted(group.size(), "scenario") << "; with "
              << check::counted(smallest.faults, "fault") << ": " << runtime::printable(repeat_command(installation, smallest, home))
              << "\n";
  }
}

void print_sites(const explore::Exploration& all) {
  std::vector<std::string> counts;
  for (const auto& [process, sites] : all.sites) {
    const auto hit = std::count_if(sites.begin(), sites.end(), [](const auto& site) { return site.second; });
    counts.push_back(process + " " + std::to_string(hit) + " of " + std::to_string(sites.size()));
  }
  if (!counts.empty()) std::cout << "call sites with a mishap: " << runtime::joined(counts, ", ") << "\n";
}

/// Prints the triggers that these scenarios could reach, but that no run did.
void print_unseen(const std::vector<Scenario>& scenarios, const explore::Exploration& all) {
  std::vector<std::string> unseen;
  for (const scenario::Trigger& trigger : scenario::triggers()) {
    const auto can_show = [&](const Scenario& one) { return trigger.process.empty() || one.controllers.runs(trigger.process); };
    if (trigger.text != history::when_at_rest && !all.triggers.contains(trigger.text) &&
        std::any_of(scenarios.begin(), scenarios.end(), can_show)) {
      unseen.push_back(trigger.text);
    }
  }
  if (!unseen.empty()) std::cout << "never seen: " << runtime::joined(unseen, ", ") << "\n";
}

}  // namespace

std::chrono::seconds time_for(const ExploreCommand& command) {
  if (!command.time) return command.runs == 0 ? std::chrono::seconds(std::chrono::minutes(10)) : std::chrono::years(1);
  const auto time = language::parse_duration(*command.time);
  if (!time.value) throw UsageError("--for: " + time.wrong + "; expected a time such as 30m");
  return std::chrono::duration_cast<std::chrono::seconds>(*time.value);
}

int explore_scenarios(const Installation& installation, const ExploreCommand& command) {
  explore::ExploreOptions options;
  options.time = time_for(command);
  std::vector<scenario::FoundScenario> named = scenarios_to_explore(installation, command.scenarios);
  if (needs_trials(command, named)) return explore_operator(installation, command, std::move(named));
  if (!command.flag_of_trials.empty()) {
    throw UsageError(command.flag_of_trials +
                     ": only for the trials of an operator; expected a scenario with controllers.own, or --trials");
  }
  const bool is_simulated = command.driver ? command.driver == scenario::DriverName::sim : !std::ranges::all_of(named, needs_processes);
  if (is_simulated && command.assets.any()) {
    throw UsageError("--assets, --component, --hollow-nodes: need --driver=process; the simulator runs skidpad's own components");
  }
  const ExperimentHome home =
      is_simulated ? in_simulator(command.profile) : on_processes(installation, command.profile, command.assets, command.out + "/trial");
  choose_scenarios(std::move(named), command.scenarios, home, options);
  if (options.scenarios.empty()) throw UsageError("there is no scenario to vary; expected the name or file of one");
  if (!command.own_controller.empty()) {
    const language::Settings own = scenario::own_controller_by(command.own_controller, fs::current_path());
    for (Scenario& one : options.scenarios) scenario::put_own_controller(one, own);
  }
  const bool has_own = std::any_of(options.scenarios.begin(), options.scenarios.end(),
                                   [](const Scenario& one) { return scenario::own_controller_of(one) != nullptr; });
  if (has_own && is_simulated) throw UsageError("own_controller: needs --driver=process; the simulator runs skidpad's own components");
  make_findings_folder(command.out);
  options.seed = command.seed;
  options.experiment = home.experiment;
  options.try_experiments = home.try_experiments;
  options.tries_each = home.tries_each;
  constexpr std::size_t real_shrinking_runs_max = 24;  // half an hour
  options.shrinking_runs_max = command.shrink_runs.value_or(is_simulated ? options.shrinking_runs_max : real_shrinking_runs_max);
  options.workers = command.jobs > 0 ? command.jobs : is_simulated ? runtime::processor_count() : 1;
  options.runs_max = command.runs;
  options.folder = command.out;
  bool is_found = false;
  options.stop_requested = [&] { return runtime::stop_signal_caught() || (is_found && command.until_found); };
  runtime::catch_stop_signals();
  Progress progress(command.quiet);
  const explore::Exploration all = explore::explore(options, [&](const explore::Exploration& so_far, const explore::Finding* found) {
    progress.clear();
    if (found != nullptr) print(installation, *found, home);
    is_found = is_found || found != nullptr;
    progress.show(so_far);
  });
  progress.clear();
  for (const std::string& why : all.not_tried) std::cout << "not tried: " << runtime::printable(why) << "\n";
  std::cout << all.runs << " runs of " << check::counted(options.scenarios.size() + options.unvaried.size(), "scenario") << " in "
            << clock_of(all.seconds);
  if (is_simulated) {
    std::cout << " (" << clock_of(all.simulated_seconds) << " of simulated time, "
              << static_cast<std::int64_t>(all.processor_seconds * 1000 / static_cast<double>(std::max<std::size_t>(all.runs, 1)))
              << " ms of processor time each)";
  }
  for (const auto& [verdict, count] : all.verdicts) std::cout << ", " << count << " " << verdict;
  std::cout << "\n";
  for (const auto& [guarantee, open] : all.open) {
    std::cout << "unknown   " << check::counted(open.count, "run") << " by " << guarantee << ", such as "
              << runtime::printable(open.example) << "\n";
  }
  for (const std::string& why : all.undecided) std::cout << "UNKNOWN   " << runtime::printable(why) << "\n";
  print_sites(all);
  print_unseen(options.scenarios, all);
  print_groups(installation, all.findings, home);
  std::cout << check::counted(all.findings.size(), "finding") << runtime::printable(all.findings.empty() ? "" : " in " + command.out)
            << std::endl;
  if (!all.findings.empty()) return 1;
  return all.runs == 0 || !all.undecided.empty() ? 2 : 0;
}

}  // namespace skidpad::cli
