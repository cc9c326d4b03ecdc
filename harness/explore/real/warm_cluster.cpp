#include "harness/explore/real/warm_cluster.hpp"

#include "harness/check/judge.hpp"
#include "harness/client/message_codes.hpp"
#include "harness/explore/beyond_repair.hpp"
#include "harness/explore/moments.hpp"
#include "harness/explore/real/experiment_process.hpp"
#include "harness/runtime/shell_quoted.hpp"
#include "harness/scenario/running/run_context.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::explore {

using runtime::Duration;
using scenario::Scenario;

namespace {

/// Whether the branch took too long, or waited until the deadline for a trigger that never fired. Branches with the same beginning usually
/// do the same.
bool was_in_vain(const ExperimentResult& branch) {
  return branch.verdict == "too_long" ||
         (branch.verdict == "unknown" && branch.failed.front() == suites::core::guarantee::faults_made.name &&
          client::message_code::trigger_missed().is_in(branch.reason));
}

/// The idle time after which each branch is forked.
std::vector<Duration> calms_of(const Experiment& experiment, const scenario::RunPlan& plan) {
  std::vector<Duration> calms;
  for (const Scenario& branch : experiment.branches) calms.push_back(plan.resolved(branch.faults[experiment.shared].at.value()));
  ASSERT(std::is_sorted(calms.begin(), calms.end()));
  return calms;
}

Work work_of(const std::vector<ExperimentResult>& results) {
  Work work = 0;
  for (const ExperimentResult& result : results) work += result.work;
  return work;
}

/// Returns true in the new process, which runs that branch as its experiment.
bool fork_branch(std::size_t place, const ExperimentOptions& options, Here& here) {
  const auto ended = [&](ExperimentResult result) {
    result.place = place;
    tell_branch(here, std::move(result));
  };
  if (!fork_experiment(options, here, ended)) return false;
  here.experiment = Experiment{std::move(here.experiment.branches[place])};
  here.branches.clear();
  return true;
}

bool goes_off_at(const scenario::PassingEvent& passing, std::size_t place, const Here& here, const scenario::RunPlan& plan) {
  const Scenario& branch = here.experiment.branches[place];
  const scenario::Fault& fault = branch.faults[here.experiment.shared];
  const bool is_in_time =
      passing.waited < plan.resolved(fault.latest.value()) && passing.since_faults_began < plan.resolved(branch.deadline);
  const bool is_gone = std::ranges::find(here.branches, place, &ExperimentResult::place) != here.branches.end();
  return !is_gone && is_in_time && passing.shows(fault.when.value()) && work_of(here.branches) < here.experiment.branches_work_max;
}

/// False if the cluster never became healthy.
bool fork_experiments(scenario::RunPlan plan, const ExperimentOptions& options, const NextExperiment& next, const ExperimentEnded& ended) {
  SimulatedRun run(std::move(plan), options);
  Here here;
  bool became_whole = false;
  const auto become = [&](scenario::RunPlan& changing) {
    const scenario::RunPlan own = plan_experiment(here.experiment.scenario, options, here.experiment.keep_in);
    changing = own;  // not moved: the schedule holds references to its faults
    run.become(changing);
  };
  run.runner().before_trigger = [&](scenario::RunPlan& changing, const scenario::PassingEvent& passing) {
    for (std::size_t place = 0; place < here.experiment.branches.size() && passing.fault == here.experiment.shared; ++place) {
      if (goes_off_at(passing, place, here, changing) && fork_branch(place, options, here)) return become(changing);
    }
  };
  std::vector<Duration> no_more;
  run.runner().before_faults = [&](scenario::RunPlan& changing, std::size_t made) {
    if (here.answer >= 0) {
      if (made != here.experiment.shared || here.branches.size() == here.experiment.branches.size()) return no_more;
      if (!here.branches.empty() && (was_in_vain(here.branches.back()) || work_of(here.branches) >= here.experiment.branches_work_max)) {
        return no_more;
      }
      if (!std::exchange(here.is_whole, true)) return calms_of(here.experiment, changing);
      if (fork_branch(here.branches.size(), options, here)) become(changing);
      return no_more;
    }
    became_whole = true;
    while (auto wanted = next()) {
      here.experiment = std::move(*wanted);
      if (!fork_experiment(options, here, [&](ExperimentResult result) { ended(here.experiment, std::move(result)); })) continue;
      become(changing);
      return no_more;
    }
    throw scenario::RunAborted{"interrupted", "no more trials"};
  };
  try {
    run.run();
    if (here.answer < 0) return became_whole;
    run.end(here);
  } catch (const std::exception& error) {
    if (here.answer < 0) throw;
    end_experiment_by(error);
  }
}

}  // namespace

Json to_json(const ExperimentResult& result) {
  return {{"place", result.place},
          {"survey", to_json(result.survey)},
          {"processor", result.processor_seconds},
          {"work", result.work},
          {"verdict", result.verdict},
          {"failed", result.failed},
          {"reason", result.reason},
          {"moments", result.moments},
          {"triggers", result.triggers},
          {"last_steps", result.last_steps},
          {"calls_hit", result.calls_hit},
          {"digest", result.digest},
          {"directory", result.directory},
          {"simulated", result.simulated_seconds}};
}

ExperimentResult experiment_result_from(const Json& json) {
  ExperimentResult result;
  result.verdict = json.at("verdict").get<std::string>();
  result.failed = json.at("failed").get<std::vector<std::string>>();
  result.reason = json.at("reason").get<std::string>();
  result.moments = json.at("moments").get<std::set<std::string>>();
  result.triggers = json.at("triggers").get<std::map<std::string, std::size_t>>();
  result.last_steps = json.at("last_steps").get<std::vector<std::string>>();
  result.calls_hit = json.at("calls_hit").get<CallsHit>();
  result.survey = survey_from(json.at("survey"));
  result.digest = json.at("digest").get<std::string>();
  result.directory = json.at("directory").get<std::string>();
  result.simulated_seconds = json.at("simulated").get<double>();
  result.processor_seconds = json.at("processor").get<double>();
  result.work = json.at("work").get<Work>();
  result.place = json.at("place").get<std::size_t>();
  return result;
}

ExperimentResult result_of(const history::RunRecord& record, bool is_variation) {
  const check::Judgement judgement = check::judge(record);
  const auto is = [&](const check::GuaranteeType& type, check::Verdict wanted) {
    return std::any_of(judgement.guarantees.begin(), judgement.guarantees.end(),
                       [&](const check::Guarantee& guarantee) { return guarantee.name == type.name && guarantee.verdict == wanted; });
  };
  const bool was_never_made = std::ranges::any_of(judgement.guarantees, [](const check::Guarantee& guarantee) {
    return guarantee.verdict == check::Verdict::fail && check::find_guarantee_type(guarantee.name)->has(check::about_creation);
  });
  // A variation may abort because a fault no longer fits. What was in progress at that time proves nothing.
  const bool broke_off = is_variation && is(suites::core::guarantee::record_complete, check::Verdict::unknown) && !was_never_made;
  const check::Verdict verdict = broke_off ? check::Verdict::unknown : judgement.verdict;
  ExperimentResult result;
  result.verdict = check::name(verdict);
  for (const check::Guarantee& guarantee : judgement.guarantees) {
    if (guarantee.verdict != verdict || verdict == check::Verdict::pass) continue;
    result.failed.push_back(guarantee.name);
    if (result.reason.empty()) result.reason = guarantee.reason;
  }
  if (const std::string why = verdict == check::Verdict::fail && is_variation ? why_beyond_repair(record, judgement) : ""; !why.empty()) {
    result.verdict = check::name(check::Verdict::unknown);
    result.reason = why;
  }
  result.moments = moments_of(record);
  result.triggers = triggers_of(record);
  result.last_steps = last_steps_of(record);
  result.calls_hit = calls_hit_in(record);
  result.simulated_seconds = std::chrono::duration<double>(judgement.run_duration).count();
  return result;
}

scenario::RunPlan plan_experiment(Scenario scenario, const ExperimentOptions& options, const std::string& keep_in) {
  scenario::RunOptions run;
  run.seed = options.seed;
  run.profile = options.profile;
  run.skidpad_version = options.skidpad_version;
  run.scenario_file = runnable_file(scenario, keep_in);
  run.run_command = "skidpad run " + runtime::shell_quoted(run.scenario_file);
  run.blueprint = options.blueprint;
  run.more_flags = options.template_flags;
  run.eased = options.eased;
  run.binaries = options.binaries;
  run.etcd_releases = options.etcd_releases;
  return scenario::plan_run(std::move(scenario), options.driver, std::move(run));
}

ExperimentResult try_from_start(const Experiment& experiment, const ExperimentOptions& options) {
  const scenario::RunPlan plan = plan_experiment(experiment.scenario, options, experiment.keep_in);
  return in_own_process(experiment, options, [&](Here& here) {
    SimulatedRun run(plan, options);
    run.become(plan);
    run.run();
    run.end(here);
  });
}

std::string try_on_warm_cluster(const Scenario& base, const ExperimentOptions& options, const NextExperiment& next,
                                const ExperimentEnded& ended) {
  scenario::RunPlan plan = plan_experiment(base, options);
  if (!plan.not_applicable.empty()) return plan.not_applicable;
  if (base.mishaps.empty()) {
    if (fork_experiments(std::move(plan), options, next, ended)) return "";
    if (const ExperimentResult alone = try_from_start(Experiment{base}, options); !alone.is_finding()) {
      return "the cluster of " + base.name + " never became healthy: " + alone.reason;
    }
  }
  while (const auto experiment = next()) ended(*experiment, try_from_start(*experiment, options));
  return "";
}

}  // namespace skidpad::explore
