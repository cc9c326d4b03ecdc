#include "harness/operators/exploring/trial_bench.hpp"

#include <filesystem>
#include <fstream>

#include "harness/check/judge.hpp"
#include "harness/history/object_states.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/operators/baseline/symptoms.hpp"
#include "harness/operators/exploring/trial_files.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/own/controller_logs.hpp"

namespace skidpad::operators {
namespace {

constexpr char trial_output_name[] = "/output.txt";

bool has_trial_result(const std::string& directory) { return std::filesystem::exists(directory + "/" + history::file_name::result); }

bool has_completed(const history::RunRecord& record) {
  return !record.events.empty() && runtime::text_at(record.events.back().fields, {"outcome"}) == "completed";
}

std::optional<history::RunRecord> completed_record(const std::string& directory) {
  if (!has_trial_result(directory)) return std::nullopt;
  history::RunRecord record = history::read_run_directory(directory);
  return has_completed(record) ? std::optional(std::move(record)) : std::nullopt;
}

TrialOutcome outcome_of_trial(const std::string& folder, const std::string& directory, int code) {
  TrialOutcome outcome{.directory = directory};
  if (code == 0) return outcome;
  const std::string path = folder + "/" + directory;
  if (!has_trial_result(path)) {
    return {.state = trial_state::unknown,
            .reason = "its run ended with code " + std::to_string(code) + ": " + runtime::last_error(path + trial_output_name),
            .directory = directory};
  }
  const history::RunRecord record = history::read_run_directory(path);
  const check::Judgement judgement = check::judge(record);
  const auto open = std::ranges::find(judgement.guarantees, check::Verdict::unknown, &check::Guarantee::verdict);
  if (open != judgement.guarantees.end()) outcome.reason = open->name + ": " + open->reason;
  if (!has_completed(record) && !record.events.empty()) outcome.reason = runtime::text_at(record.events.back().fields, {"reason"});
  if (!outcome.reason.empty() || judgement.verdict != check::Verdict::fail) outcome.state = trial_state::unknown;
  const auto is_missed = [](const history::Event& event) {
    return event.kind == history::event_kind::fault_not_made && event.subject.starts_with("disturbance-");
  };
  if (const auto missed = std::ranges::find_if(record.events, is_missed); missed != record.events.end() && has_completed(record)) {
    const auto is_its_point = [&missed](const history::Event& event) {
      return event.kind == history::Disturbed::kind && runtime::text_at(event.fields, {"id"}) == missed->subject;
    };
    outcome.state = std::ranges::any_of(record.events, is_its_point) ? trial_state::unknown : trial_state::not_reached;
    outcome.reason = runtime::text_at(missed->fields, {"reason"});
  }
  for (const Symptom& symptom : symptoms_of(record, judgement)) outcome.symptoms.push_back(symptom.text());
  if (outcome.state == trial_state::not_reached && !outcome.symptoms.empty() &&
      std::ranges::count(record.events, history::Disturbed::kind, &history::Event::kind) == 0) {
    return {
        .state = trial_state::unknown, .reason = "it failed before it was disturbed: " + outcome.symptoms.front(), .directory = directory};
  }
  return outcome;
}

/// Drops later steps, keeping one after the last disturbed step, unless the scenario has expectations about its final state.
void drop_later_steps(scenario::Scenario& scenario, const Baseline& baseline) {
  std::int64_t last = 0;
  for (const scenario::Disturbance& one : scenario.trial->disturb) last = std::max<std::int64_t>(last, one.last_step() + 1);
  while (last < std::ssize(scenario.faults) &&
         !(baseline.knows(last) && scenario.faults[static_cast<std::size_t>(last)].when == history::when_at_rest)) {
    ++last;
  }
  const bool breaks_cluster = std::ranges::any_of(scenario.faults, [](const scenario::Fault& fault) { return !fault.kind->is_step; });
  if (last < std::ssize(scenario.faults) && !breaks_cluster && scenario.expect.objects.empty() && scenario.steady_state.objects.empty()) {
    scenario.faults.erase(scenario.faults.begin() + last, scenario.faults.end());
  }
}

}  // namespace

TrialJob TrialBench::job_of(const scenario::Scenario& scenario) {
  TrialJob job{.is_confirmation = setup_.confirms};
  do job.directory = "runs/" + std::to_string(++runs_);
  while (std::filesystem::exists(setup_.folder + "/" + job.directory));
  const std::string path = setup_.folder + "/" + job.directory;
  job.child = {{setup_.executable, "run", write_scenario_into(path, scenario), "--out=" + path}, path + trial_output_name};
  job.child.arguments.insert(job.child.arguments.end(), setup_.arguments.begin(), setup_.arguments.end());
  return job;
}

std::optional<TrialJob> TrialBench::undisturbed(std::size_t wanted, Ended ended) {
  if (begun_ >= wanted) return std::nullopt;
  ++learning_;
  TrialJob job = job_of(setup_.scenario);
  if (first_output_.empty()) first_output_ = setup_.folder + "/" + job.directory + trial_output_name;
  job.child.arguments.push_back("--seed=" + std::to_string(setup_.seed + begun_++));
  job.ended = [this, directory = job.directory, ended = std::move(ended)](int code) {
    --learning_;
    const TrialOutcome outcome = outcome_of_trial(setup_.folder, directory, code);
    constexpr int bad_input = 64;
    if (code == bad_input && !setup_.confirms && !baseline_) {
      throw UsageError(runtime::last_error(setup_.folder + "/" + directory + trial_output_name));
    }
    learn_from(outcome);
    ended(outcome);
  };
  return job;
}

std::string TrialBench::crash_so_far() const {
  constexpr std::string_view after_time = " s  ";
  std::ifstream output(first_output_);
  for (std::string line; std::getline(output, line);) {
    const std::size_t time = line.find(after_time);
    if (time != std::string::npos && line.find(scenario::crash_words) != std::string::npos) return line.substr(time + after_time.size());
  }
  return "";
}

void TrialBench::learn_from(const TrialOutcome& outcome) {
  const std::string path = setup_.folder + "/" + outcome.directory;
  if (auto record = completed_record(path)) records_.push_back(std::move(*record)), directories_.push_back(outcome.directory);
  if (outcome.state != trial_state::passed) trouble_ = outcome.reason + "; see " + path;
  if (!is_learning() && begun_ >= undisturbed_min) learn();
}

bool TrialBench::recall(const std::vector<std::string>& directories) {
  for (const std::string& directory : directories) {
    if (auto record = completed_record(setup_.folder + "/" + directory)) {
      records_.push_back(std::move(*record)), directories_.push_back(directory);
    }
  }
  if (records_.size() >= undisturbed_min) learn();
  if (!baseline_) records_.clear(), directories_.clear(), obstacle_.clear();
  begun_ = records_.size();
  return baseline_.has_value();
}

void TrialBench::learn() {
  try {
    baseline_ = learn_baseline(records_);
  } catch (const UsageError& error) {
    obstacle_ = "the undisturbed runs did not finish: " + (trouble_.empty() ? error.what() : trouble_);
    return;
  }
  write_baseline_file(setup_.folder + "/" + setup_.baseline_name, *baseline_);
}

TrialJob TrialBench::compared_job_of(const scenario::Scenario& scenario) {
  TrialJob job = job_of(scenario);
  job.child.arguments.insert(job.child.arguments.end(),
                             {"--seed=" + std::to_string(setup_.seed), "--undisturbed=" + setup_.folder + "/" + setup_.baseline_name});
  return job;
}

TrialJob TrialBench::listening(std::int64_t step, std::chrono::seconds linger,
                               std::function<void(const std::optional<history::Rested>&)> ended) {
  scenario::Scenario scenario = setup_.scenario;
  scenario.faults.erase(scenario.faults.begin() + step, scenario.faults.end());
  scenario.expect.objects.clear();
  scenario.trial->linger = language::TimeSpan(linger);
  TrialJob job = compared_job_of(scenario);
  job.ended = [path = setup_.folder + "/" + job.directory, step, ended = std::move(ended)](int) {
    std::optional<history::Rested> last;
    for (const history::Event& event : has_trial_result(path) ? history::read_run_directory(path).events : std::vector<history::Event>()) {
      if (event.kind == history::Rested::kind && runtime::integer_at(event.fields, {"step"}) == step) {
        last = history::typed<history::Rested>(event);
      }
    }
    ended(last);
  };
  return job;
}

TrialJob TrialBench::trial(const PlannedTrial& trial, Ended ended) {
  scenario::Scenario scenario = setup_.scenario;
  scenario.trial->disturb = trial.disturb;
  if (!trial.needs_all_steps) drop_later_steps(scenario, *baseline_);
  TrialJob job = compared_job_of(scenario);
  job.ended = [this, directory = job.directory, ended = std::move(ended)](int code) {
    ended(outcome_of_trial(setup_.folder, directory, code));
  };
  return job;
}

}  // namespace skidpad::operators
