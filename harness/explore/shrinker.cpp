#include "harness/explore/shrinker.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include "harness/explore/side_faults.hpp"
#include "harness/explore/waves.hpp"
#include "harness/scenario/triggers.hpp"
#include "harness/scenario/words.hpp"
#include "harness/explore/changes_of_mind.hpp"

namespace skidpad::explore {

using namespace std::chrono_literals;
using language::TimeSpan;
using runtime::Duration;
using scenario::Fault;
using scenario::Scenario;

namespace {

constexpr Duration small_enough = 1s;  ///< waits are not shortened below this

/// A name with which the fault hits the same nodes at any position in the schedule.
std::string lasting_name(const Scenario& scenario, std::size_t index) {
  const Fault& fault = scenario.faults[index];
  return fault.name.value_or(std::string(fault.kind->word) + "_" + std::to_string(index + 1));
}

bool means_nodes_of(const Fault& fault, const std::string& name) {
  const auto means = [&](const language::Target& target) {
    return target.choice == language::Target::Choice::same_as && target.fault == name;
  };
  return means(fault.target) || (fault.from && means(*fault.from));
}

/// Keeps the start time of a fault that was timed relative to a removed one.
void take_place_of(const Fault& gone, Fault& next, const TimerValue& timer_value) {
  if (next.at || next.when || next.during || gone.during || !(gone.after || gone.at || gone.when)) return;
  const auto length_of = [&](const std::optional<TimeSpan>& span) {
    return span ? language::resolve(*span, timer_value) : Duration::zero();
  };
  const TimeSpan wait = rounded(length_of(gone.after ? gone.after : gone.at) + length_of(next.after));
  next.after.reset();
  next.when = gone.when;
  next.awaited = gone.awaited;
  next.latest = gone.latest;
  (gone.after ? next.after : next.at) = wait;
}

/// Removes the faults at these indexes, and those that refer to their nodes. The remaining faults keep their targets and times.
std::optional<Scenario> without(const Scenario& scenario, const std::set<std::size_t>& places, const TimerValue& timer_value) {
  Scenario rest = scenario;
  rest.faults.clear();
  std::vector<std::string> gone_names;
  std::optional<Fault> gone;  // the previous fault, if it was removed
  for (std::size_t index = 0; index < scenario.faults.size(); ++index) {
    Fault fault = scenario.faults[index];
    if (index >= *places.begin()) fault.name = lasting_name(scenario, index);
    if (gone) take_place_of(*gone, fault, timer_value);
    gone.reset();
    const bool is_orphan =
        std::any_of(gone_names.begin(), gone_names.end(), [&](const std::string& name) { return means_nodes_of(fault, name); });
    if (is_orphan || places.contains(index)) {
      gone_names.push_back(lasting_name(scenario, index));
      gone = std::move(fault);
    } else {
      rest.faults.push_back(std::move(fault));
    }
  }
  if (rest.faults.empty()) return std::nullopt;
  Fault& head = rest.faults.front();
  if (head.after || head.when == scenario::recovered) {
    head.after.reset();
    head.when.reset();
    head.at = TimeSpan(2s);
  }
  return rest;
}

/// Halves, quarters and so on down to single ones, each from the end, as [begin, end).
std::vector<std::pair<std::size_t, std::size_t>> stretches_of(std::size_t count) {
  std::vector<std::pair<std::size_t, std::size_t>> stretches;
  for (std::size_t length = std::bit_floor(count / 2); length > 0; length /= 2) {
    for (std::size_t end = (count - 1) / length * length + length; end > 0; end -= length) {
      stretches.emplace_back(end - length, std::min(end, count));
    }
  }
  return stretches;
}

std::map<std::string, std::set<std::size_t>> places_by_kind(const Scenario& scenario) {
  std::map<std::string, std::set<std::size_t>> places;
  for (std::size_t index = 0; index < scenario.faults.size(); ++index) {
    const Fault& fault = scenario.faults[index];
    places[std::string(fault.kind->word) + " " + fault.process.value_or("") + " " + fault.settings.text("how")].insert(index);
  }
  return places;
}

Scenario without_calms(Scenario scenario, const TimerValue& timer_value) {
  for (Fault& fault : scenario.faults) {
    if (fault.when == scenario::recovered && fault.at && language::resolve(*fault.at, timer_value) > small_enough) {
      fault.at = TimeSpan(small_enough);
    }
  }
  return scenario;
}

/// The faults that are injected while the cluster is created, before an experiment begins.
std::vector<Fault> faults_of_creation(const Scenario& scenario) {
  std::vector<Fault> faults = scenario.faults;
  std::erase_if(faults, [](const Fault& fault) { return !fault.during; });
  return faults;
}

/// Counts the data losses that are not followed by an approval of the recovery before the next loss. The etcd operator may be right to wait
/// forever after those.
std::size_t unapproved_losses(const Scenario& scenario) {
  std::size_t count = 0;
  bool is_approved = false;
  for (auto fault = scenario.faults.rbegin(); fault != scenario.faults.rend(); ++fault) {
    is_approved = is_approved || fault->settings.flag("approve");
    if (fault->effects().has_any(history::data_lost) && !std::exchange(is_approved, false)) ++count;
  }
  return count;
}

Scenario without_idle_names(Scenario scenario) {
  for (Fault& named : scenario.faults) {
    const auto needs_it = [&](const Fault& fault) { return means_nodes_of(fault, named.name.value_or("")); };
    if (!named.during && std::none_of(scenario.faults.begin(), scenario.faults.end(), needs_it)) named.name.reset();
  }
  return scenario;
}

}  // namespace

Shrinker::Shrinker(Scenario failing, std::function<Duration(language::Timer)> timer_value, std::size_t tries_each, CallsHit hit)
    : timer_value_(std::move(timer_value)),
      smallest_(std::move(failing)),
      hit_(std::move(hit)),
      candidates_(simpler()),
      tries_each_(tries_each) {}

std::optional<Scenario> Shrinker::next() {
  if (candidates_.empty() && std::exchange(has_shrunk_, false)) {
    vain_steps_.clear();
    candidates_ = simpler();
  }
  if (candidates_.empty()) return std::nullopt;
  ++tries_;
  return candidates_.back().scenario;
}

void Shrinker::tried(bool still_fails, CallsHit hit) {
  if (!still_fails && ++in_vain_ < tries_each_) return;
  in_vain_ = 0;
  Candidate candidate = std::move(candidates_.back());
  candidates_.pop_back();
  if (!still_fails) {
    vain_steps_.insert(std::move(candidate.step));
    return;
  }
  smallest_ = std::move(candidate.scenario);
  hit_ = std::move(hit);
  has_shrunk_ = !vain_steps_.empty();
  candidates_ = simpler();
}

bool Shrinker::may_leave_more_out() const {
  return std::any_of(candidates_.begin(), candidates_.end(),
                     [this](const Candidate& candidate) { return size_of_schedule(candidate.scenario) < size_of_schedule(smallest_); });
}

std::vector<Shrinker::Candidate> Shrinker::simpler() const {
  std::vector<Candidate> all;
  const auto add = [&](std::optional<Scenario> scenario, std::string step) {
    const auto is_same = [&](const Candidate& other) { return other.scenario == scenario; };
    if (!scenario || vain_steps_.contains(step) || *scenario == smallest_ || std::any_of(all.begin(), all.end(), is_same)) return;
    if (find_contradiction(*scenario) || find_contradiction(*scenario, timer_value_) ||
        (strands_worker(*scenario) && !strands_worker(smallest_))) {
      return;
    }
    if (faults_of_creation(*scenario) != faults_of_creation(smallest_)) return;
    // Different faults lead to a different end state.
    if (!(smallest_.expect.end.empty() && smallest_.expect.objects.empty()) && scenario->faults != smallest_.faults) return;
    if (drops_withdrawal(*scenario, smallest_)) return;
    if (unapproved_losses(*scenario) > unapproved_losses(smallest_)) return;
    all.push_back({std::move(*scenario), std::move(step)});
  };
  const auto leave_out = [&](std::size_t begin, std::size_t end) {
    std::set<std::size_t> places;
    for (std::size_t index = begin; index < end; ++index) places.insert(index);
    add(without(smallest_, places, timer_value_), "without " + lasting_name(smallest_, begin) + " to " + lasting_name(smallest_, end - 1));
  };
  const std::size_t count = smallest_.faults.size();
  if (const std::set<std::size_t> idle = idle_faults(smallest_, hit_); !idle.empty()) {
    add(without(smallest_, idle, timer_value_), "without idle ones");
  }
  // One wave of faults is often enough, and the cheapest to try. Without long idle periods, all further tries are cheaper.
  if (std::vector<std::size_t> waves = begins_of_waves(smallest_.faults); waves.size() > 1) {
    leave_out(0, waves.back());
    leave_out(waves[1], count);
    add(without_calms(smallest_, timer_value_), "without quiet periods");
    waves.push_back(count);
    for (const auto& [begin, end] : stretches_of(waves.size() - 1)) leave_out(waves[begin], waves[end]);
  }
  // A fault that occurs in every wave usually matters in all of them, or in none.
  for (const auto& [kind, places] : places_by_kind(smallest_)) {
    if (places.size() > 1) add(without(smallest_, places, timer_value_), "without any " + kind);
  }
  for (const auto& [begin, end] : stretches_of(count)) leave_out(begin, end);
  for (std::size_t index = 0; index < smallest_.mishaps.size(); ++index) {
    Scenario fewer = smallest_, once = smallest_;
    fewer.mishaps.erase(fewer.mishaps.begin() + static_cast<std::ptrdiff_t>(index));
    once.mishaps[index].duration.reset();
    add(std::move(fewer), "without " + in_words(smallest_.mishaps[index]));
    add(std::move(once), "once " + in_words(smallest_.mishaps[index]));
  }
  for (Narrowed& narrowed : with_fewer_calls(smallest_, hit_)) {
    add(narrowed.idle.empty() ? std::move(narrowed.scenario) : without(narrowed.scenario, narrowed.idle, timer_value_),
        std::move(narrowed.step));
  }
  // Times are reduced last: fewer faults are more informative than shorter waits.
  for (std::size_t index = count; index-- > 0;) {
    const std::string name = lasting_name(smallest_, index);
    for (const language::Key& key : smallest_.faults[index].kind->keys) {
      Scenario scenario = smallest_;
      // Without its chance a fault would hit every call, which is another failure.
      if (key.otherwise && key.name != "chance") scenario.faults[index].settings.set(key.name, *key.otherwise);
      add(std::move(scenario), name + " " + std::string(key.name));
    }
    if (const Fault& fault = smallest_.faults[index]; fault.skips_time()) {
      Scenario scenario = smallest_;
      const Duration skipped = language::resolve(fault.settings.span("by").value(), timer_value_);
      scenario.faults[index].settings.set("by", rounded(std::min<Duration>(skipped, std::chrono::ceil<std::chrono::hours>(skipped / 4))));
      add(std::move(scenario), name + " shorter");
    }
    for (const auto& [member, word] :
         {std::pair(&Fault::duration, " duration"), std::pair(&Fault::after, " after"), std::pair(&Fault::at, " at")}) {
      const auto& span = smallest_.faults[index].*member;
      const Duration now = span ? language::resolve(*span, timer_value_) : Duration::zero();
      if (now <= small_enough) continue;
      for (const auto& [shorter, how] : {std::pair(small_enough, " least"), std::pair(now / 2, " half")}) {
        Scenario scenario = smallest_;
        scenario.faults[index].*member = rounded(shorter);
        add(std::move(scenario), name + word + how);
      }
    }
  }
  add(without_idle_names(smallest_), "names");
  std::reverse(all.begin(), all.end());
  return all;
}

}  // namespace skidpad::explore
