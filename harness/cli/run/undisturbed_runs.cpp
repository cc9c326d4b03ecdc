#include "harness/cli/run/undisturbed_runs.hpp"

#include <iostream>

#include "harness/check/judge.hpp"
#include "harness/operators/baseline/symptoms.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/child_runs.hpp"
#include "harness/runtime/real/scratch_folder.hpp"

namespace skidpad::cli {
namespace {

constexpr std::size_t undisturbed_run_count = 3;

/// Empty if the driver cannot run the scenario.
std::vector<history::RunRecord> record_undisturbed(const Installation& installation, RunCommand command, scenario::Scenario scenario) {
  const runtime::ScratchFolder folder;
  const auto place = [&folder](std::size_t index) { return folder.path() + "/" + std::to_string(index); };
  scenario.trial->disturb.clear();
  command.scenarios = {operators::write_scenario_into(folder.path(), scenario)};
  command.quiet = true;
  std::vector<runtime::ChildRun> runs;
  for (std::size_t i = 0; i < undisturbed_run_count; ++i) {
    command.out = place(i);
    ++command.seed;  // or generated names would look fixed
    runs.push_back({{}, place(i) + ".txt", [&installation, command] { return run_scenarios(installation, command); }});
  }
  const bool is_local = command.driver == scenario::DriverName::sim || command.driver == scenario::DriverName::process;
  std::vector<int> codes(runs.size());
  if (!runtime::run_children(runs, is_local ? runs.size() : 1, [&codes](std::size_t index, int code) { codes[index] = code; })) {
    throw runtime::Cancelled();
  }
  std::vector<history::RunRecord> records;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    if (codes[i] == check::exit_code(check::Verdict::not_applicable)) return {};
    if (codes[i] == 64) throw UsageError(runtime::last_error(runs[i].output));
    if (!std::filesystem::exists(place(i) + "/" + history::file_name::result)) {
      throw std::runtime_error("an undisturbed run ended with exit code " + std::to_string(codes[i]) + ": " +
                               runtime::last_error(runs[i].output));
    }
    records.push_back(history::read_run_directory(place(i)));
  }
  return records;
}

}  // namespace

std::string undisturbed_failure_line(const std::string& symptom) {
  return runtime::printable("FAIL     even undisturbed, with `trial: {}`: " + symptom) + "\n";
}

UndisturbedRuns::UndisturbedRuns(const RunCommand& command, std::span<const scenario::FoundScenario> wanted) : command_(command) {
  if (command.undisturbed.empty()) return;
  for (const scenario::FoundScenario& one : wanted) {
    if (!one.scenario.trial) throw UsageError("--undisturbed: " + one.file + " is not a trial; expected a scenario with the key `trial`");
    baselines_.emplace(one.file, operators::read_baseline_file(command.undisturbed));
  }
}

void UndisturbedRuns::make(const Installation& installation, const scenario::Scenario& scenario) {
  if (!scenario.trial || scenario.trial->disturb.empty() || command_.dry_run) return;
  const std::string& file = scenario.loaded.files->scenario_file;
  if (baselines_.contains(file)) return;
  std::cerr << scenario.name << ": " << undisturbed_run_count << " undisturbed runs first, to compare the trial with" << std::endl;
  const std::vector<history::RunRecord> records = record_undisturbed(installation, command_, scenario);
  std::map<std::string, std::size_t> counts;
  for (const history::RunRecord& record : records) {
    for (const operators::Symptom& symptom : operators::symptoms_of(record)) {
      if (++counts[symptom.text()] > records.size() / 2) failures_[file].insert(symptom.text());
    }
  }
  try {
    if (!records.empty()) baselines_.emplace(file, operators::learn_baseline(records));
  } catch (const UsageError&) {
    throw std::runtime_error(file + ": its undisturbed runs left nothing to compare with; run it with `trial: {}` to see why: " +
                             check::judge(records.front()).summary);
  }
}

void UndisturbedRuns::hand_to(scenario::RunPlan& plan) const {
  if (const auto found = baselines_.find(plan.options.scenario_file); found != baselines_.end()) {
    plan.undisturbed = std::make_shared<operators::Baseline>(found->second);
  }
}

int UndisturbedRuns::with_own_failures(const std::string& file, int code_of_trial) const {
  if (!failures_.contains(file)) return code_of_trial;
  for (const std::string& symptom : failures_.at(file)) std::cout << undisturbed_failure_line(symptom) << std::flush;
  return check::exit_code(check::Verdict::fail);
}

}  // namespace skidpad::cli
