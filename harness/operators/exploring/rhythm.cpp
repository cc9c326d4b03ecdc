#include "harness/operators/exploring/rhythm.hpp"

#include "harness/scenario/rest/rest_rules.hpp"

namespace skidpad::operators {

using namespace std::chrono_literals;

std::vector<std::int64_t> Rhythm::steps_to_hear(const scenario::Scenario& scenario, const Baseline& baseline) {
  if (scenario.trial->patience || scenario.controllers.own.empty() || !scenario::is_trial_of_steps(scenario)) return {};
  std::vector<std::int64_t> steps;
  for (std::int64_t step = 1; step <= std::ssize(scenario.faults); ++step) {
    if (baseline.knows(step)) steps.push_back(step);
  }
  return steps;
}

std::optional<TrialJob> Rhythm::next_job() {
  const auto next =
      std::ranges::find_if(ledger_.unheard, [this](std::int64_t step) { return !running_.contains(step) && runs_[step] < runs_max; });
  if (next == ledger_.unheard.end()) return std::nullopt;
  ++runs_[*next];
  running_.insert(*next);
  return bench_.listening(*next, linger, [this, step = *next](const std::optional<history::Rested>& rest) {
    running_.erase(step);
    if (rest) hear(step, *rest);
  });
}

bool Rhythm::is_listening() const {
  return !running_.empty() ||
         std::ranges::any_of(ledger_.unheard, [this](std::int64_t step) { return !runs_.contains(step) || runs_.at(step) < runs_max; });
}

void Rhythm::hear(std::int64_t step, const history::Rested& rest) {
  constexpr runtime::Duration jitter = 5s, outwaited = 10s;
  if (!rest.down.empty() || !rest.gaps.empty()) return;
  const Baseline& baseline = *bench_.baseline();
  const bool is_unusual = rest.longest_pause > baseline.longest_pause(step) + jitter || !differences(baseline, step, rest.objects).empty();
  if (rest.reached && rest.longest_pause > outwaited && is_unusual) {
    pause_ = std::max(pause_, std::chrono::ceil<std::chrono::seconds>(rest.longest_pause));
    runs_[step] = runs_max;  // the step stays in `unheard` until the undisturbed runs are repeated
    return;
  }
  // A step that never comes to rest probably has a timer, so a longer patience would not help.
  if (!rest.reached) ledger_.restless.push_back(step);
  std::erase(ledger_.unheard, step);
}

}  // namespace skidpad::operators
