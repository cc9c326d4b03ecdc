#include "harness/explore/turns.hpp"

#include <algorithm>
#include <cmath>

#include "harness/cluster/addon.hpp"

namespace skidpad::explore {

using scenario::Scenario;

namespace {

struct Round {
  std::vector<Day> days;
  bool ends_with_days = false;
  Work work = 0;
};

/// Hard days find most for what they cost, so they come before random variations. Little work at first, so that all have a turn
/// soon; then more, since each begins with making a cluster.
const Round& round_number(std::size_t number) {
  static const Round rounds[] = {{{Day::second_tries, Day::crashes, Day::absences}, true, 3'000'000},
                                 {{Day::lost_answers, Day::bad, Day::much_later}, true, 3'000'000},
                                 {{Day::handovers}, false, 4'000'000},
                                 {{}, false, 8'000'000},
                                 {{}, false, 16'000'000}};
  return rounds[std::min(number, std::size(rounds) - 1)];
}

Turn turn_in_round(std::size_t rounds_before, const Scenario* scenario, std::size_t number) {
  const Round& round = round_number(rounds_before);
  return {.scenario = scenario,
          .number = number,
          .is_first = rounds_before == 0,
          .days = round.days,
          .ends_with_days = round.ends_with_days,
          .work = round.work};
}

/// What is on trial in a scenario: scenarios of equal ones show much the same.
std::string on_trial(const Scenario& scenario) {
  std::string names = scenario.topology.hosting == scenario::Hosting::self_hosted ? "self_hosted " : "";
  for (const cluster::Addon* controller : cluster::addons()) {
    if (!controller->word.empty() && scenario.controllers.runs(controller->word)) names += std::string(controller->word) + " ";
  }
  return names;
}

}  // namespace

Turns::Turns(const std::vector<Scenario>& varied, const std::vector<Scenario>& unvaried, std::uint64_t seed)
    : varied_(varied), unvaried_(unvaried), random_(runtime::Random(seed).split("turns")) {
  ASSERT(!varied.empty());
}

Turn Turns::next() {
  if (!preferred_.empty()) waiting_ = {next_preferred()};
  if (waiting_.empty()) begin_round();
  Turn turn = waiting_.back();
  waiting_.pop_back();
  // A costly scenario comes to one day in a turn, and shares most of its steps with others.
  if (!turn.days.empty()) {
    std::rotate(turn.days.begin(), turn.days.begin() + static_cast<std::ptrdiff_t>(random_.below(turn.days.size())), turn.days.end());
  }
  return turn;
}

void Turns::prefer(const std::vector<const Scenario*>& ranked) {
  if (ranked.empty()) return;
  for (const Scenario* scenario : ranked) preferred_.emplace_back(scenario, 0);
  for (const Scenario& scenario : varied_) {
    if (std::find(ranked.begin(), ranked.end(), &scenario) == ranked.end()) preferred_.emplace_back(&scenario, 0);
  }
  turns_ = 0;
}

/// Each round reaches two thirds as far down the ranks as the one before it; a handful of scenarios simply take turns.
Turn Turns::next_preferred() {
  const auto due = [this](const auto& entry) {
    return std::log(static_cast<double>(&entry - preferred_.data() + 10)) + std::log(1.5) * static_cast<double>(entry.second);
  };
  auto& [scenario, rounds] = *std::ranges::min_element(preferred_, {}, due);
  return turn_in_round(rounds++, scenario, turns_++);
}

/// Every scenario once, so that those with equal controllers are far from each other.
void Turns::begin_round() {
  std::vector<const Scenario*> drawn;
  drawn.reserve(varied_.size());
  for (const Scenario& scenario : varied_) drawn.push_back(&scenario);
  random_.shuffle(drawn);
  std::map<std::string, std::size_t> counts;
  std::map<const Scenario*, std::size_t> places;
  for (const Scenario* scenario : drawn) places[scenario] = counts[on_trial(*scenario)]++;
  std::stable_sort(drawn.begin(), drawn.end(), [&places](const Scenario* a, const Scenario* b) { return places.at(a) < places.at(b); });
  const std::size_t rounds_before = rounds_++;
  if (rounds_before == 0) {
    for (const Scenario* scenario : drawn) waiting_.push_back({.scenario = scenario, .number = waiting_.size(), .is_surveyed = true});
    for (const Scenario& scenario : unvaried_) waiting_.push_back({.scenario = &scenario, .number = waiting_.size()});
  }
  for (const Scenario* scenario : drawn) waiting_.push_back(turn_in_round(rounds_before, scenario, turns_++));
  if (rounds_before == 0) turns_ += unvaried_.size();
  std::reverse(waiting_.begin(), waiting_.end());
}

}  // namespace skidpad::explore
