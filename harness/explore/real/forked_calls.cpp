#include "harness/explore/real/forked_calls.hpp"

#include "harness/explore/real/trial_process.hpp"

namespace skidpad::explore {
namespace {

class SurveyedRun final : private scenario::CallListener {
 public:
  /// Called at each controller call, with the number of equal calls before it.
  using Choose = std::function<std::optional<scenario::Mishap>(const scenario::ControllerCall& call, std::uint32_t skipped)>;

  SurveyedRun(scenario::RunPlan plan, const TrialOptions& options) : simulated(std::move(plan), options) {
    simulated.runner().call_listener = this;
    simulated.recorder().add_listener(survey_);
  }

  [[noreturn]] void end(Here& here) { simulated.end(here, survey_.result()); }

 private:
  Wish before(const scenario::ControllerCall& call, std::string site, bool is_hit) override {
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

TrialResult try_and_survey(const Trial& trial, const TrialOptions& options) {
  const scenario::RunPlan plan = plan_trial(trial.scenario, options, trial.keep_in);
  return in_own_process(trial, options, [&](Here& here) {
    SurveyedRun run(plan, options);
    run.simulated.become(plan);
    run.simulated.run();
    run.end(here);
  });
}

void try_at_calls(const scenario::Scenario& stem, const std::vector<Trial>& trials, const TrialOptions& options,
                  const std::function<void(std::size_t, const TrialResult&)>& ended) {
  SurveyedRun run(plan_trial(stem, options), options);
  Here here;
  std::size_t tried = 0;
  std::exception_ptr failure;  // must not unwind through the calling controller
  run.choose = [&](const scenario::ControllerCall& call, std::uint32_t skipped) -> std::optional<scenario::Mishap> {
    for (std::size_t index = 0; index < trials.size() && here.answer < 0 && !failure; ++index) {
      const scenario::Mishap& mishap = trials[index].scenario.mishaps.back();
      if (mishap.skip != skipped || mishap.call != call.text || mishap.process != call.process) continue;
      try {
        here.trial = trials[index];
        const scenario::RunPlan plan = plan_trial(here.trial.scenario, options, here.trial.keep_in);
        if (fork_trial(options, here, [&](const TrialResult& result) { ended(index, result); })) {
          run.simulated.become(plan);
          return mishap;
        }
      } catch (const std::exception&) {
        failure = std::current_exception();
      }
      if (++tried == trials.size() || failure) run.simulated.stop();
    }
    return std::nullopt;
  };
  try {
    run.simulated.run();
    if (here.answer >= 0) run.end(here);
  } catch (const std::exception& error) {
    if (here.answer < 0) throw;
    end_trial_by(error);
  }
  if (failure) std::rethrow_exception(failure);
}

}  // namespace skidpad::explore
