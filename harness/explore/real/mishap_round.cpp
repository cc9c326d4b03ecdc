#include "harness/explore/real/mishap_round.hpp"

#include <filesystem>

#include "harness/explore/real/finds.hpp"
#include "harness/explore/real/forked_calls.hpp"
#include "harness/explore/unfit_guarantees.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::explore {
namespace {

std::vector<std::string> changes_of(const Sweep& sweep, const Aim& aim) {
  std::vector<std::string> changes;
  std::ranges::transform(sweep.before, std::back_inserter(changes), [](const scenario::Mishap& mishap) { return in_words(mishap); });
  changes.push_back(in_words(aim.mishap) + ", " + aim.situation);
  return changes;
}

class MishapRound {
 public:
  MishapRound(const ExploreOptions& options, const Round& round, const Sweep& sweep, const Tell& tell)
      : options_(options), scenario_(*round.scenario), sweep_(sweep), tell_(tell), finds_(options, round), experiment_(options.experiment) {
    experiment_.seed = options.seed;
  }

  void run() {
    const scenario::Scenario stem = with_time_for_mishaps(scenario_, sweep_);
    std::vector<Experiment> experiments;
    std::ranges::transform(sweep_.aims, std::back_inserter(experiments),
                           [&](const Aim& aim) { return Experiment{with_mishap(stem, sweep_, aim), finds_.as_found()}; });
    try_at_calls(stem, experiments, experiment_,
                 [&](std::size_t index, const ExperimentResult& result) { ended(index, experiments[index], result); });
    for (Failure& failure : failures_) shrink(failure);
  }

 private:
  struct Failure {
    Finding finding;
    scenario::Scenario scenario;
    Work work_left = 0;
  };

  void ended(std::size_t index, const Experiment& experiment, const ExperimentResult& result) {
    const Aim& aim = sweep_.aims[index];
    Json line = line_of_run(scenario_.name, experiment_, result, changes_of(sweep_, aim));
    line["process"] = aim.mishap.process;
    line["site"] = aim.site;
    tell_(line);
    if (result.verdict == "pass") tell_({{"survey", to_json(result.survey)}, {"aim", index}});
    if (auto finding = result.is_finding() ? finds_.take(experiment, result, experiment_.seed) : std::nullopt) {
      const Work work = finds_.work_for_shrinking(*finding);
      finding->changes = changes_of(sweep_, aim);
      finding->site = aim.site;
      finding->is_one_of_many = work == 0;
      tell_({{"finding", to_json(*finding)}});
      if (work > 0) {
        failures_.push_back(
            {*finding, is_about_the_end(result.failed.front()) ? experiment.scenario : with_open_end(experiment.scenario), work});
      }
    }
    std::filesystem::remove_all(finds_.as_found());
  }

  void shrink(Failure& failure) {
    Finding& finding = failure.finding;
    Shrinker shrinker(failure.scenario, plan_experiment(failure.scenario, experiment_).timer_value);
    while (shrinker.tries() < options_.shrinking_runs_max && failure.work_left > 0) {
      const std::optional<scenario::Scenario> smaller = shrinker.next();
      if (!smaller) break;
      const ExperimentResult result = try_from_start({*smaller}, experiment_);
      tell_(line_of_run(scenario_.name, experiment_, result, {made_smaller}));
      failure.work_left -= std::min(failure.work_left, result.work);
      shrinker.tried(result.breaks(finding.failed.front()), result.calls_hit);
    }
    const Experiment smallest = finds_.smallest(finding, shrinker);
    const ExperimentResult result = try_from_start(smallest, experiment_);
    if (!result.is_finding()) return;  // keeps the original failing run
    finding.reason = result.reason;
    finding.calls = count_of(result.calls_hit);
    Finds::keep_smallest(finding, smallest);
    finding.is_smallest = true;
    tell_({{"finding", to_json(finding)}});
  }

  const ExploreOptions& options_;
  const scenario::Scenario& scenario_;
  const Sweep& sweep_;
  const Tell& tell_;
  Finds finds_;
  ExperimentOptions experiment_;
  std::vector<Failure> failures_;
};

}  // namespace

void try_sweep(const ExploreOptions& options, const Round& round, const Sweep& sweep, const Tell& tell) {
  MishapRound(options, round, sweep, tell).run();
}

}  // namespace skidpad::explore
