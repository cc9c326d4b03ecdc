#include "harness/explore/rounds.hpp"

#include <algorithm>
#include <cmath>

#include "harness/cluster/addon.hpp"

namespace skidpad::explore {

using scenario::Scenario;

namespace {

struct Pass {
  std::vector<FaultProfile> fault_profiles;
  bool ends_with_fault_profiles = false;
  Work work = 0;
};

/// Fault profiles find the most for their cost, so they come before random variations. The budget is small at first, so that every scenario
/// soon gets a round. It then grows, because each round must first create a cluster.
const Pass& pass_number(std::size_t number) {
  static const Pass passes[] = {{{FaultProfile::second_tries, FaultProfile::crashes, FaultProfile::absences}, true, 3'000'000},
                                {{FaultProfile::lost_answers, FaultProfile::bad, FaultProfile::much_later}, true, 3'000'000},
                                {{FaultProfile::handovers}, false, 4'000'000},
                                {{}, false, 8'000'000},
                                {{}, false, 16'000'000}};
  return passes[std::min(number, std::size(passes) - 1)];
}

Round round_in_pass(std::size_t passes_before, const Scenario* scenario, std::size_t number) {
  const Pass& pass = pass_number(passes_before);
  return {.scenario = scenario,
          .number = number,
          .is_first = passes_before == 0,
          .fault_profiles = pass.fault_profiles,
          .ends_with_fault_profiles = pass.ends_with_fault_profiles,
          .work = pass.work};
}

/// The components under test in a scenario. Scenarios with the same components find much the same.
std::string on_trial(const Scenario& scenario) {
  std::string names = scenario.topology.hosting == scenario::Hosting::self_hosted ? "self_hosted " : "";
  for (const cluster::Addon* controller : cluster::addons()) {
    if (!controller->word.empty() && scenario.controllers.runs(controller->word)) names += std::string(controller->word) + " ";
  }
  return names;
}

}  // namespace

RoundOrder::RoundOrder(const std::vector<Scenario>& varied, const std::vector<Scenario>& unvaried, std::uint64_t seed)
    : varied_(varied), unvaried_(unvaried), random_(runtime::Random(seed).split("turns")) {
  ASSERT(!varied.empty());
}

Round RoundOrder::next() {
  if (!preferred_.empty()) waiting_ = {next_preferred()};
  if (waiting_.empty()) begin_pass();
  Round round = waiting_.back();
  waiting_.pop_back();
  // An expensive scenario gets through only one fault profile per round, and shares most of its steps with other scenarios. So the first
  // profile is chosen at random.
  if (!round.fault_profiles.empty()) {
    std::rotate(round.fault_profiles.begin(),
                round.fault_profiles.begin() + static_cast<std::ptrdiff_t>(random_.below(round.fault_profiles.size())),
                round.fault_profiles.end());
  }
  return round;
}

void RoundOrder::prefer(const std::vector<const Scenario*>& ranked) {
  if (ranked.empty()) return;
  for (const Scenario* scenario : ranked) preferred_.emplace_back(scenario, 0);
  for (const Scenario& scenario : varied_) {
    if (std::find(ranked.begin(), ranked.end(), &scenario) == ranked.end()) preferred_.emplace_back(&scenario, 0);
  }
  rounds_ = 0;
}

/// Each pass reaches two thirds as far down the ranking as the previous one. A handful of scenarios simply alternate.
Round RoundOrder::next_preferred() {
  const auto due = [this](const auto& entry) {
    return std::log(static_cast<double>(&entry - preferred_.data() + 10)) + std::log(1.5) * static_cast<double>(entry.second);
  };
  auto& [scenario, passes] = *std::ranges::min_element(preferred_, {}, due);
  return round_in_pass(passes++, scenario, rounds_++);
}

/// Queues every scenario once, keeping scenarios with the same controllers far apart.
void RoundOrder::begin_pass() {
  std::vector<const Scenario*> drawn;
  drawn.reserve(varied_.size());
  for (const Scenario& scenario : varied_) drawn.push_back(&scenario);
  random_.shuffle(drawn);
  std::map<std::string, std::size_t> counts;
  std::map<const Scenario*, std::size_t> places;
  for (const Scenario* scenario : drawn) places[scenario] = counts[on_trial(*scenario)]++;
  std::stable_sort(drawn.begin(), drawn.end(), [&places](const Scenario* a, const Scenario* b) { return places.at(a) < places.at(b); });
  const std::size_t passes_before = passes_++;
  if (passes_before == 0) {
    for (const Scenario* scenario : drawn) waiting_.push_back({.scenario = scenario, .number = waiting_.size(), .is_surveyed = true});
    for (const Scenario& scenario : unvaried_) waiting_.push_back({.scenario = &scenario, .number = waiting_.size()});
  }
  for (const Scenario* scenario : drawn) waiting_.push_back(round_in_pass(passes_before, scenario, rounds_++));
  if (passes_before == 0) rounds_ += unvaried_.size();
  std::reverse(waiting_.begin(), waiting_.end());
}

}  // namespace skidpad::explore
