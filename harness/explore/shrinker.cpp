#include "harness/explore/shrinker.hpp"

#include <algorithm>

#include "harness/explore/disturbances.hpp"
#include "harness/scenario/triggers.hpp"

namespace skidpad::explore {

using namespace std::chrono_literals;
using language::TimeSpan;
using runtime::Duration;
using scenario::Fault;
using scenario::Scenario;

namespace {

/// Without the faults from `begin` on, `count` of them. Who counted from one of them counts from the one before; who meant its nodes goes, too.
std::optional<Scenario> without(const Scenario& scenario, std::size_t begin, std::size_t count) {
  Scenario rest = scenario;
  const auto first = rest.faults.begin() + static_cast<std::ptrdiff_t>(begin);
  std::vector<std::string> gone;
  for (auto fault = first; fault != first + static_cast<std::ptrdiff_t>(count); ++fault) {
    if (fault->name) gone.push_back(*fault->name);
  }
  rest.faults.erase(first, first + static_cast<std::ptrdiff_t>(count));
  std::erase_if(rest.faults, [&](const Fault& fault) {
    const auto means = [&](const language::Target& target) { return target.choice == language::Target::Choice::same_as && std::find(gone.begin(), gone.end(), target.fault) != gone.end(); };
    return means(fault.target) || (fault.from && means(*fault.from));
  });
  if (rest.faults.empty()) return std::nullopt;
  Fault& head = rest.faults.front();
  if (head.after || head.when == scenario::recovered) {
    head.after.reset();
    head.when.reset();
    head.at = TimeSpan(2s);
  }
  return rest;
}

}  // namespace

Shrinker::Shrinker(Scenario failing, std::function<Duration(language::Timer)> timer_value, std::size_t tries_each)
    : timer_value_(std::move(timer_value)), smallest_(std::move(failing)), candidates_(simpler()), tries_each_(tries_each) {}

std::optional<Scenario> Shrinker::next() {
  if (candidates_.empty()) return std::nullopt;
  ++tries_;
  return candidates_.back();
}

void Shrinker::tried(bool still_fails) {
  if (!still_fails && ++in_vain_ < tries_each_) return;
  in_vain_ = 0;
  Scenario candidate = std::move(candidates_.back());
  candidates_.pop_back();
  if (!still_fails) return;
  smallest_ = std::move(candidate);
  candidates_ = simpler();
}

std::vector<Scenario> Shrinker::simpler() const {
  std::vector<Scenario> all;
  const auto add = [&](std::optional<Scenario> scenario) {
    const bool is_sensible = scenario && !(*scenario == smallest_) && !find_contradiction(*scenario) && !find_contradiction(*scenario, timer_value_);
    if (is_sensible && (!strands_worker(*scenario) || strands_worker(smallest_))) all.push_back(std::move(*scenario));
  };
  const std::size_t count = smallest_.faults.size();
  // Times last: fewer faults say more than shorter waits.
  for (std::size_t index = 0; index < count; ++index) {
    constexpr Duration small_enough = 1s;
    for (std::optional<TimeSpan> Fault::* member : {&Fault::at, &Fault::after, &Fault::duration}) {
      const auto& span = smallest_.faults[index].*member;
      if (!span) continue;
      const Duration now = language::resolve(*span, timer_value_);
      if (now <= small_enough) continue;
      for (const Duration shorter : {now / 2, small_enough}) {
        Scenario scenario = smallest_;
        scenario.faults[index].*member = TimeSpan(std::chrono::duration_cast<std::chrono::milliseconds>(shorter));
        add(std::move(scenario));
      }
    }
    for (const language::Key& key : smallest_.faults[index].kind->keys) {
      Scenario scenario = smallest_;
      if (key.otherwise) scenario.faults[index].settings.set(key.name, *key.otherwise);
      add(std::move(scenario));
    }
  }
  for (std::size_t length = 1; length < count; length *= 2) {
    for (std::size_t begin = 0; begin + length <= count; ++begin) add(without(smallest_, begin, length));
  }
  return all;
}

}  // namespace skidpad::explore
