#include "harness/explore/step_fault_guide.hpp"

#include <algorithm>
#include <cmath>

#include "harness/explore/fair.hpp"
#include "harness/explore/hints.hpp"

namespace skidpad::explore {
namespace {

/// What distinguishes occurrences of the same step: why it is taken, and what it acts on.
std::string setting_of(const scenario::Scenario& scenario, const TimedStep& step) {
  for (const Hints* const suite : hints()) {
    if (std::string setting = suite->setting_of(step, scenario); !setting.empty()) return setting;
  }
  const scenario::Topology& topology = scenario.topology;
  return std::to_string(static_cast<int>(topology.type)) + std::to_string(static_cast<int>(topology.hosting)) +
         std::to_string(topology.control_plane);
}

}  // namespace

double StepFaultGuide::Candidate::score() const { return worth / std::sqrt(1.0 + *of_kind) / ((1.0 + *in_setting) * (1.0 + *in_setting)); }

void StepFaultGuide::learn(const scenario::Scenario& scenario, const Survey& survey) {
  // Variations have no mishaps, and their faults come after the cluster is created.
  if (!scenario.mishaps.empty() || (!scenario.faults.empty() && scenario.faults.back().during)) return;
  scenario::Scenario struck = scenario;
  struck.faults.emplace_back();
  for (const TimedStep& step : survey.steps) {
    const std::string setting = " in " + setting_of(scenario, step);
    for (StepFault& step_fault : step_faults_at(step, scenario)) {
      struck.faults.back() = step_fault.fault;
      if (!is_fair(struck, scenario)) continue;
      const double work = static_cast<double>(survey.work) * (1 + step_fault.seconds / std::max(survey.seconds, 60.0)),
                   by_chance = 1 + static_cast<double>(random_.below(300)) / 1000;
      // In a scenario with many faults, one more mostly hits something that is already down.
      const double is_plain = 1 / (1 + 0.1 * static_cast<double>(scenario.faults.size()));
      candidates_.push_back({&scenario, std::move(step_fault.fault), &tries_[step_fault.kind], &tries_[step_fault.kind + setting],
                             step_fault.weight * by_chance * is_plain / std::cbrt(work)});
    }
  }
}

std::optional<std::pair<const scenario::Scenario*, std::vector<scenario::Fault>>> StepFaultGuide::next() {
  constexpr std::size_t step_faults_max = 8;
  auto best = std::ranges::max_element(candidates_, {}, &Candidate::score);
  if (best == candidates_.end() || best->worth == 0) return std::nullopt;
  const scenario::Scenario* const scenario = best->scenario;
  const auto begin = std::ranges::find(candidates_, scenario, &Candidate::scenario);
  const auto end = std::find_if(begin, candidates_.end(), [scenario](const Candidate& other) { return other.scenario != scenario; });
  const double good_enough = 0.6 * best->score();  // a lower bar for further faults, since the cluster is created anyway
  std::vector<scenario::Fault> faults;
  for (; faults.size() < step_faults_max && best->score() >= good_enough;
       best = std::ranges::max_element(begin, end, {}, &Candidate::score)) {
    faults.push_back(best->fault);
    ++*best->of_kind;
    ++*best->in_setting;
    best->worth = 0;
  }
  return std::pair(scenario, std::move(faults));
}

}  // namespace skidpad::explore
