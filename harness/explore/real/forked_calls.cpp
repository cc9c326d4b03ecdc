#include "harness/explore/real/forked_calls.hpp"

#include "harness/explore/real/experiment_process.hpp"

namespace skidpad::explore {
namespace {

class SurveyedRun final : private scenario::CallListener {
 public:
  /// Called at each controller call, with the number of equal calls before it.
  using Choose = std::function<std::optional<scenario::Mishap>(const scenario::ControllerCall& call, std::uint32_t skipped)>;

  SurveyedRun(scenario::RunPlan plan, const ExperimentOptions& options) : simulated(std::move(plan), options) {
    simulated.runner().call_listener = this;
    simulated.recorder().add_listener(survey_);
  }

  [[noreturn]] void end(Here& here) { simulated.end(here, survey_.result()); }

 private:
  Request before(const scenario::ControllerCall& call, std::string site, bool is_hit) override {
    std::optional<scenario::Mishap> mishap = choose && !is_hit ? choose(call, survey_.count_of(call)) : std::nullopt;
    auto ended = survey_.note(call, std::move(site), is_hit || mishap, simulated.now(), simulated.work());
    return {std::move(mishap), std::move(ended)};
  }

  CallSurvey survey_;  ///< outlives the run

 public:
  SimulatedRun simulated;
  Choose choose;
};

}  // namespace

ExperimentResult try_and_survey(const Experiment& experiment, const ExperimentOptions& options) {
  const scenario::RunPlan plan = plan_experiment(experiment.scenario, options, experiment.keep_in);
  return in_own_process(experiment, options, [&](Here& here) {
    SurveyedRun run(plan, options);
    run.simulated.become(plan);
    run.simulated.run();
    run.end(here);
  });
}

void try_at_calls(const scenario::Scenario& stem, const std::vector<Experiment>& experiments, const ExperimentOptions& options,
                  const std::function<void(std::size_t, const ExperimentResult&)>& ended) {
  SurveyedRun run(plan_experiment(stem, options), options);
  Here here;
  std::size_t tried = 0;
  std::exception_ptr failure;  // must not unwind through the calling controller
  run.choose = [&](const scenario::ControllerCall& call, std::uint32_t skipped) -> std::optional<scenario::Mishap> {
    for (std::size_t index = 0; index < experiments.size() && here.answer < 0 && !failure; ++index) {
      const scenario::Mishap& mishap = experiments[index].scenario.mishaps.back();
      if (mishap.skip != skipped || mishap.call != call.text || mishap.process != call.process) continue;
      try {
        here.experiment = experiments[index];
        const scenario::RunPlan plan = plan_experiment(here.experiment.scenario, options, here.experiment.keep_in);
        if (fork_experiment(options, here, [&](const ExperimentResult& result) { ended(index, result); })) {
          run.simulated.become(plan);
          return mishap;
        }
      } catch (const std::exception&) {
        failure = std::current_exception();
      }
      if (++tried == experiments.size() || failure) run.simulated.stop();
    }
    return std::nullopt;
  };
  try {
    run.simulated.run();
    if (here.answer >= 0) run.end(here);
  } catch (const std::exception& error) {
    if (here.answer < 0) throw;
    end_experiment_by(error);
  }
  if (failure) std::rethrow_exception(failure);
}

}  // namespace skidpad::explore
