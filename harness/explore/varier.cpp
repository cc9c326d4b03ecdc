#include "harness/explore/varier.hpp"

#include <algorithm>
#include <utility>

#include "harness/check/guarantee_type.hpp"
#include "harness/explore/absences.hpp"
#include "harness/explore/changes_of_mind.hpp"
#include "harness/explore/side_faults.hpp"
#include "harness/explore/fair.hpp"
#include "harness/explore/old_age.hpp"
#include "harness/explore/storm.hpp"
#include "harness/explore/unfit_guarantees.hpp"
#include "harness/explore/wrong_clocks.hpp"
#include "harness/scenario/triggers.hpp"

namespace skidpad::explore {

using namespace std::chrono_literals;
using language::Role;
using language::Target;
using language::TimeSpan;
using runtime::Random;

namespace {

constexpr std::size_t faults_max = 32;
constexpr int calm_graces_max = 75;       ///< in multiples of node_monitor_grace_period: an hour with stock timers
constexpr int real_calm_graces_max = 30;  ///< the same, for runs in real time
constexpr int tries_max = 20;
/// With short timers: twice the longest wait of a controller that those timers do not shorten.
constexpr Duration quick_deadline_enough = 10min;
/// After many outages of the API, whatever the timers: a minute each for controller-manager, scheduler and kubelet.
constexpr Duration informers_rest_max = 3min;

bool is_judged_anyway(std::string_view guarantee) {
  const auto types = check::guarantee_types();
  return std::any_of(types.begin(), types.end(),
                     [&](const check::GuaranteeType* type) { return type->name == guarantee && type->judged == check::Judged::always; });
}

std::string whole_seconds(Duration duration) {
  return language::to_text(duration < 10s ? std::chrono::duration_cast<std::chrono::milliseconds>(duration)
                                          : std::chrono::duration_cast<std::chrono::seconds>(duration));
}

/// For runs in which the observations of etcd's clients prove nothing.
void judge_members_alone(Scenario& scenario) {
  expect_no(scenario, [](std::string_view name) { return name == "linearizable" || name == "no_acknowledged_write_lost"; });
  for (scenario::Traffic& traffic : scenario.workload.traffic) traffic.watchers = 0;
}

/// "disturb_calls (failing) node_healer"
std::string name_of(const Fault& fault) {
  const std::string how = fault.settings.text("how") + fault.settings.text("mark");
  return std::string(fault.kind->word) + (how.empty() ? "" : " (" + how + ")") + (fault.process ? " " + *fault.process : "");
}

void allow_for(const Fault& fault, Scenario& scenario) {
  std::vector<std::string>& objects = scenario.blast_radius.objects;
  if (!fault.kind->touches.empty() && std::find(objects.begin(), objects.end(), fault.kind->touches) == objects.end()) {
    objects.emplace_back(fault.kind->touches);
  }
}

}  // namespace

Varier::Varier(Scenario scenario, std::function<Duration(language::Timer)> timer_value, bool is_simulated, std::string older_etcd)
    : timer_value_(std::move(timer_value)), is_simulated_(is_simulated), older_etcd_(std::move(older_etcd)) {
  if (is_simulated) mislead_controllers_alone(scenario);
  wave_ = scenario.faults;
  // The deadline's margin for a slow machine is wasted on the simulator, where a cluster that does not recover is watched to the end.
  TimeSpan deadline = scenario.deadline;
  if (is_simulated && timer_value_(language::Timer::node_monitor_grace_period) < 10s) {
    deadline.fixed = std::clamp(quick_deadline_enough, deadline.fixed / 12, deadline.fixed / 3);
  }
  std::swap(deadline, scenario.deadline);
  if (find_contradiction(scenario, timer_value_)) scenario.deadline = deadline;  // its own faults need that long
  deadline_ = resolved(scenario.deadline);
  scenario.behaviours.clear();
  scenario.mishaps.clear();  // they count the calls of one specific run
  // Clients of etcd switch to any worker when theirs is down, and might reach the copy of etcd there.
  if (std::any_of(scenario.faults.begin(), scenario.faults.end(), [](const Fault& fault) { return fault.settings.has("into"); })) {
    judge_members_alone(scenario);
    scenario.workload.traffic.clear();
  }
  // Variations do not measure how long an outage lasts, so clients can send requests less often.
  const Duration ask_every = is_simulated ? timer_value_(language::Timer::node_monitor_grace_period) / 5 : Duration::zero();
  for (scenario::Probe& probe : scenario.probes) probe.interval = rounded(std::max(resolved(probe.interval), ask_every));
  for (scenario::Traffic& traffic : scenario.workload.traffic) traffic.every = rounded(std::max(resolved(traffic.every), ask_every));
  scenario.expect = {.guarantees = scenario.expect.guarantees, .commands = scenario.expect.commands};
  if (scenario.data) scenario.data->gap_max.reset();
  // Listing a guarantee that is always judged demands evidence for it, and a variation may have none.
  expect_no(scenario, [](std::string_view name) { return is_judged_anyway(name) || needs_peace(name) || is_about_the_end(name); });
  scenario.stop_when = scenario::StopWhen{};
  scenario.deadline = rounded(deadline_ + 5 * timer_value_(language::Timer::node_monitor_grace_period));
  // Each change extends the deadline, and a stuck cluster would be watched for all that time, so give up earlier. A controller whose calls
  // failed may back off for 45 poll intervals.
  if (is_simulated) {
    scenario.give_up_after = rounded(resolved(scenario.deadline) + 45 * timer_value_(language::Timer::healer_poll_interval));
  }
  if (is_simulated && !hits_workers_alone(scenario)) {
    scenario.give_up_after = rounded(std::max<Duration>(resolved(scenario.give_up_after.value()), informers_rest_max + deadline_));
  }
  scenario.blast_radius.nodes = node_count(scenario.topology);
  scenario.blast_radius.roles.clear();
  for (const Role role : {Role::control_plane, Role::etcd, Role::worker}) {
    if (node_count(scenario.topology, role) > 0) scenario.blast_radius.roles.push_back(role);
  }
  base_.scenario = std::move(scenario);
}

bool Varier::is_sensible(const Scenario& scenario) const {
  return scenario.faults.size() <= faults_max && is_fair(scenario, base_.scenario) && !find_contradiction(scenario) &&
         !find_contradiction(scenario, timer_value_);
}

Variation Varier::vary(const Variation& from, Random& random) const {
  constexpr Change changes[] = {&Varier::again,
                                &Varier::again_much_later,
                                &Varier::wear_out,
                                &Varier::come_and_go,
                                &Varier::absences,
                                &Varier::disturb,
                                &Varier::disturb,
                                &Varier::disturb,
                                &Varier::hinder,
                                &Varier::hinder,
                                &Varier::add_fault_profile,
                                &Varier::add_fault_profile,
                                &Varier::change_mind,
                                &Varier::change_mind,
                                &Varier::leave_one_behind,
                                &Varier::delete_lost_node,
                                &Varier::leave_one_behind,
                                &Varier::soften,
                                &Varier::stretch};
  for (int tries = 0; tries < tries_max; ++tries) {
    Variation variation = from;
    if (variation.swarm == 0) variation.swarm = 1 + random.below(std::uint64_t{1} << 32);
    // A real cluster takes long to create, so it is worth more than one side fault.
    const bool storms = !is_simulated_ && from.changes.empty() && has_own_etcd_on_trial(from.scenario) && random.chance({7, 8});
    const Change change = storms ? &Varier::storm : changes[random.below(std::size(changes))];
    if (auto other = changed(std::move(variation), change, random)) return *other;
  }
  return from;
}

std::optional<Variation> Varier::on(FaultProfile fault_profile, Random& random, std::vector<std::string> last_steps) const {
  if (has_fault_profile(wave_)) return std::nullopt;
  Variation variation = base_;
  variation.last_steps = std::move(last_steps);
  if (fault_profile == FaultProfile::absences) return changed(std::move(variation), &Varier::absences, random);
  if (fault_profile == FaultProfile::much_later) return changed(std::move(variation), &Varier::again_much_later, random);
  if (fault_profile == FaultProfile::with_a_past) return changed(std::move(variation), &Varier::with_a_past, random);
  // Timestamps written with a wrong clock cause errors only once the clock is right again.
  if (fault_profile == FaultProfile::lost_answers) variation = changed(variation, &Varier::again_in_a_minute, random).value_or(variation);
  const std::vector<std::size_t> begins = begins_of_waves(base_.scenario.faults);
  for (auto begin = begins.rbegin(); begin != begins.rend(); ++begin) {
    if (!insert_before(*begin, draw_fault_profile(fault_profile, base_.scenario, longest_fault(base_.scenario), timer_value_, random),
                       variation.scenario)) {
      return std::nullopt;
    }
  }
  if (!is_sensible(variation.scenario)) return std::nullopt;
  variation.changes.insert(variation.changes.begin(), std::string(name_of(fault_profile)));
  variation.moments.clear();
  variation.last_steps.clear();
  return variation;
}

std::optional<Variation> Varier::with_step_fault(const Fault& fault) const {
  Variation variation = base_;
  Scenario& scenario = variation.scenario;
  const Duration wait = resolved(fault.at.value_or(TimeSpan())), lasts = resolved(fault.duration.value_or(TimeSpan()));
  scenario.deadline =
      rounded(resolved(scenario.deadline) + resolved(fault.latest.value()) + wait + 2 * lasts + resolved(scenario.give_up_after.value()));
  allow_for(fault, scenario);
  scenario.faults.push_back(fault);
  if (!is_sensible(scenario)) return std::nullopt;
  variation.changes = {"a fault at a step: " + name_of(fault) + " on " + language::to_text(fault.target) +
                       (fault.at ? " " + whole_seconds(wait) + " after " : " at ") + fault.when.value()};
  return variation;
}

Duration Varier::longest_fault(const Scenario& scenario) const {
  Duration longest{};
  for (const Fault& fault : scenario.faults) longest = std::max(longest, resolved(fault.duration.value_or(TimeSpan())));
  return longest;
}

std::optional<Variation> Varier::changed(Variation variation, Change change, Random& random) const {
  std::string told = (this->*change)(variation, random);
  if (told.empty() || !is_sensible(variation.scenario)) return std::nullopt;
  variation.changes.push_back(std::move(told));
  variation.moments.clear();
  variation.last_steps.clear();
  return variation;
}

std::vector<Variation> Varier::with_other_ends(Variation from, std::size_t count, Random& random) const {
  if (begin_of_last_wave(from.scenario.faults) == 0) {
    std::optional<Variation> longer = changed(from, &Varier::again, random);
    if (!longer) return {std::move(from)};
    from = std::move(*longer);
  }
  const std::size_t shared = begin_of_last_wave(from.scenario.faults);
  // The other endings branch off during the idle period before the last wave of faults.
  if (resolved(from.scenario.faults[shared].at.value_or(TimeSpan())) == Duration::zero()) return {std::move(from)};
  std::vector<Variation> all;
  while (all.size() + 1 < count) {
    auto other = with_other_end(from, random);
    if (!other) break;
    all.push_back(std::move(*other));
  }
  std::stable_sort(all.begin(), all.end(), [&](const Variation& a, const Variation& b) {
    return resolved(a.scenario.faults[shared].at.value()) < resolved(b.scenario.faults[shared].at.value());
  });
  all.push_back(std::move(from));
  return all;
}

/// A variation with other faults after the last recovery that `from` waits for. Its idle period before them is at most as long.
std::optional<Variation> Varier::with_other_end(const Variation& from, Random& random) const {
  const std::size_t shared = begin_of_last_wave(from.scenario.faults);
  if (shared == 0) return std::nullopt;
  Variation stem = from;
  stem.scenario.faults.erase(stem.scenario.faults.begin() + static_cast<std::ptrdiff_t>(shared), stem.scenario.faults.end());
  stem.moments.clear();
  stem.changes.push_back("up to the last recovery");
  std::string told = again_within(resolved(from.scenario.faults[shared].at.value()), stem, random);
  if (told.empty() || !is_sensible(stem.scenario)) return std::nullopt;
  stem.changes.push_back(std::move(told));
  const std::vector<Fault>& faults = stem.scenario.faults;
  const auto is_other_end = [&](const Variation& variation) {
    const std::vector<Fault>& others = variation.scenario.faults;
    return others.size() > shared && std::equal(faults.begin(), faults.begin() + static_cast<std::ptrdiff_t>(shared), others.begin()) &&
           begin_of_last_wave(others) == shared;
  };
  for (int tries = 0; tries < tries_max; ++tries) {
    Variation variation = vary(stem, random);
    if (is_other_end(variation)) return variation;
  }
  return stem;
}

/// After the recovery and an idle period, repeats either all faults since the cluster was last healthy, or only the scenario's own faults.
std::string Varier::again(Variation& variation, Random& random) const {
  return again_within((is_simulated_ ? calm_graces_max : real_calm_graces_max) * timer_value_(language::Timer::node_monitor_grace_period),
                      variation, random);
}

std::string Varier::again_much_later(Variation& variation, Random& random) const {
  Scenario& scenario = variation.scenario;
  const std::optional<Fault> skip = is_simulated_ && is_again_possible(wave_) ? draw_skip(scenario, timer_value_, random) : std::nullopt;
  if (!skip) return "";
  scenario.faults.push_back(*skip);
  scenario.deadline = rounded(resolved(scenario.deadline) + resolved(scenario.give_up_after.value()));
  add_wave(scenario, wave_, timer_value_(language::Timer::node_monitor_grace_period) / 5);
  return "again after " + language::to_text(skip->settings.span("by").value()) + ", skipped";
}

/// The brief outage leaves state that differs from node to node, which a repetition alone would not produce.
std::string Varier::with_a_past(Variation& variation, Random& random) const {
  Scenario& scenario = variation.scenario;
  const std::optional<Fault> hiccup = is_again_possible(wave_) ? hiccup_for(scenario, timer_value_) : std::nullopt;
  if (!hiccup) return again_much_later(variation, random);
  scenario.faults = {*hiccup};
  scenario.deadline = rounded(resolved(scenario.deadline) + resolved(hiccup->duration.value()));
  add_wave(scenario, wave_,
           std::max(2 * timer_value_(language::Timer::node_monitor_grace_period), resolved(wave_.front().at.value_or(TimeSpan()))));
  const std::string again = again_much_later(variation, random);
  return "after " + language::to_text(hiccup->target) + " was briefly down" + (again.empty() ? "" : "; " + again);
}

/// With short timers, all of a controller's waits are over after a minute, but a timestamp from a wrong clock is still in the future.
std::string Varier::again_in_a_minute(Variation& variation, Random& random) const { return again_after(1min, variation, random); }

std::string Varier::again_within(Duration calm_max, Variation& variation, Random& random) const {
  return again_after(long_tailed(random, std::min(timer_value_(language::Timer::node_monitor_grace_period) / 20, calm_max), calm_max),
                     variation, random);
}

std::string Varier::again_after(Duration calm, Variation& variation, Random& random) const {
  if (!is_again_possible(wave_)) return "";
  const bool with_side_faults = random.chance({1, 2});
  add_wave(variation.scenario, with_side_faults ? last_wave(variation.scenario.faults) : wave_, calm);
  return std::string(with_side_faults ? "all of it again" : "again") + " after " + whole_seconds(calm);
}

/// Repeats the same faults until a controller's counters or back-offs reach their limits.
std::string Varier::wear_out(Variation& variation, Random& random) const {
  if (!is_again_possible(wave_) || !is_simulated_) return "";
  const Duration grace = timer_value_(language::Timer::node_monitor_grace_period);
  // Looks for a fault that lasts, and that affects the controllers under test.
  const auto wears = [&](const Fault& fault) {
    return fault.duration && resolved(*fault.duration) >= 2 * grace && !fault.process.value_or("").starts_with("kube");
  };
  Fault trouble = draw_side_fault(variation.scenario, timer_value_, variation.swarm, random);
  for (int tries = 0; tries < tries_max && !wears(trouble); ++tries) {
    trouble = draw_side_fault(variation.scenario, timer_value_, variation.swarm, random);
  }
  const std::string told = random.chance({3, 4}) ? disturb_by(std::move(trouble), variation, random) + "; " : "";
  const Duration calm = long_tailed(random, grace / 20, 4 * grace);
  const std::vector<Fault> wave = last_wave(variation.scenario.faults);
  const std::uint64_t times = 3 + random.below(3);
  for (std::uint64_t time = 0; time < times; ++time) add_wave(variation.scenario, wave, calm);
  return told + "all of it " + std::to_string(times) + " times more, " + whole_seconds(calm) + " apart";
}

void Varier::add_wave(Scenario& scenario, std::vector<Fault> wave, Duration calm) const {
  const std::string suffix = "_" + std::to_string(begins_of_waves(scenario.faults).size() + 1);
  std::set<std::string> names;
  for (const Fault& fault : wave) {
    if (fault.name) names.insert(*fault.name);
  }
  const auto rename = [&](Target& target) {
    if (target.choice == Target::Choice::same_as && names.contains(target.fault)) target.fault += suffix;
  };
  Duration last = Duration::zero();
  for (std::size_t index = 0; index < wave.size(); ++index) {
    Fault& fault = wave[index];
    if (fault.name) *fault.name += suffix;
    if (index > 0) fault.is_optional = true;  // its first target may no longer exist
    rename(fault.target);
    if (fault.from) rename(*fault.from);
    const Duration at = fault.at && !fault.when ? resolved(*fault.at) : last;
    if (index == 0) {
      fault.when = scenario::recovered;
      fault.at = rounded(calm);
      fault.after.reset();
    } else if (fault.when && fault.when != scenario::recovered) {
      fault.latest = rounded(moment_wait_max());  // a trigger that fired once may not fire again
      scenario.deadline = rounded(resolved(scenario.deadline) + moment_wait_max());
    } else if (fault.at && !fault.when) {
      fault.after = rounded(std::max<Duration>(at - last, 10ms));
      fault.at.reset();
    }
    last = at;
    scenario.deadline = rounded(resolved(scenario.deadline) + (fault.duration ? resolved(*fault.duration) : Duration::zero()));
    if (const auto offset = fault.settings.span("offset")) scenario.deadline = rounded(resolved(scenario.deadline) + resolved(*offset));
    scenario.faults.push_back(std::move(fault));
  }
  scenario.deadline =
      rounded(resolved(scenario.deadline) + (scenario.give_up_after ? resolved(*scenario.give_up_after) : deadline_) + calm);
}

/// Something else breaks, or the administrator requests something, while the cluster repairs itself.
std::string Varier::disturb(Variation& variation, Random& random) const {
  return disturb_by(draw_side_fault(variation.scenario, timer_value_, variation.swarm, random), variation, random);
}

/// Hinders a controller, beginning before the first fault: each of its steps meets errors, or it finds all changes at once.
std::string Varier::hinder(Variation& variation, Random& random) const {
  std::optional<Fault> fault = draw_hindrance(variation.scenario, timer_value_, random);
  if (!fault) return "";
  fault->after = rounded(10ms);
  if (!insert_before(begin_of_last_wave(variation.scenario.faults), {*fault}, variation.scenario)) return "";
  return name_of(*fault) + " for the first " + whole_seconds(resolved(fault->duration.value()));
}

/// Adds a random fault profile to the last wave of faults.
std::string Varier::add_fault_profile(Variation& variation, Random& random) const {
  constexpr FaultProfile fault_profiles[] = {FaultProfile::bad, FaultProfile::bad, FaultProfile::second_tries, FaultProfile::crashes,
                                             FaultProfile::lost_answers};
  Scenario& scenario = variation.scenario;
  if (has_fault_profile(last_wave(scenario.faults))) return "";
  const FaultProfile fault_profile = fault_profiles[random.below(std::size(fault_profiles))];
  return insert_before(begin_of_last_wave(scenario.faults),
                       draw_fault_profile(fault_profile, scenario, longest_fault(base_.scenario), timer_value_, random), scenario)
             ? std::string(name_of(fault_profile))
             : "";
}

/// Inserts `faults` before the first fault of a wave, so that no later trigger is missed. None of them may last longer than the first.
bool Varier::insert_before(std::size_t first, std::vector<Fault> faults, Scenario& scenario) const {
  if (faults.empty() || scenario.faults.empty() || scenario.faults[first].during) return false;
  scenario.deadline = rounded(resolved(scenario.deadline) + 2 * resolved(faults.front().duration.value()) + deadline_);
  Fault& head = scenario.faults[first];
  faults.front().after.reset();
  if (first > 0) {
    faults.front().when = std::exchange(head.when, std::nullopt);
    faults.front().at = std::exchange(head.at, std::nullopt);
    head.after = rounded(10ms);
  } else if (head.at && !head.when) {
    faults.front().at = rounded(std::max<Duration>(resolved(*head.at) - 2s, Duration::zero()));
  }
  for (const Fault& fault : faults) allow_for(fault, scenario);
  scenario.faults.insert(scenario.faults.begin() + static_cast<std::ptrdiff_t>(first), faults.begin(), faults.end());
  return true;
}

/// Sets when a fault starts: at a trigger that the run reached, or some time after the previous fault.
Varier::Occasion Varier::draw_occasion(Fault& fault, const Variation& variation, Duration wait_max, Random& random) const {
  const Duration wait = long_tailed(random, 100ms, wait_max);
  if (variation.moments.empty() || !random.chance({1, 2})) {
    fault.after = rounded(wait);
    return {whole_seconds(wait) + " later", wait};
  }
  const auto& [moment, made_before] =
      *std::next(variation.moments.begin(), static_cast<std::ptrdiff_t>(random.below(variation.moments.size())));
  fault.when = moment;
  fault.latest = rounded(moment_wait_max());
  if (!random.chance({1, 2})) return {"at " + moment, moment_wait_max(), made_before};
  const Duration delay = long_tailed(random, 10ms, timer_value_(language::Timer::node_monitor_grace_period) / 2);
  fault.at = rounded(delay);
  return {whole_seconds(delay) + " after " + moment, moment_wait_max() + delay, made_before};
}

std::string Varier::disturb_by(Fault fault, Variation& variation, Random& random) const {
  Scenario& scenario = variation.scenario;
  const Duration grace = timer_value_(language::Timer::node_monitor_grace_period);
  auto [when, wait, made_before] = draw_occasion(fault, variation, 2 * grace, random);
  // Inserts after the last fault of a wave, because faults within a wave are timed from their predecessor.
  std::vector<std::size_t> places = begins_of_waves(scenario.faults);
  places.front() = scenario.faults.size();
  if (made_before) places = {std::min(*made_before, scenario.faults.size())};
  std::string told = name_of(fault) + " on " + language::to_text(fault.target) + " " + when;
  // Extends the deadline: a node that is hit may have to be replaced too, and a fault at a write must wait for that write.
  if (fault.settings.has("write")) wait += 4 * grace;
  if (!fault.process && !fault.is(types::packet_loss)) wait += deadline_;
  if (fault.duration) wait += resolved(*fault.duration);
  if (const auto offset = fault.settings.span("offset")) wait += resolved(*offset);
  scenario.deadline = rounded(resolved(scenario.deadline) + wait + 4 * timer_value_(language::Timer::leader_lease_duration));
  allow_for(fault, scenario);
  scenario.faults.insert(scenario.faults.begin() + static_cast<std::ptrdiff_t>(places[random.below(places.size())]), std::move(fault));
  return told;
}

std::string Varier::absences(Variation& variation, Random& random) const {
  Scenario& scenario = variation.scenario;
  const std::vector<Fault> faults = draw_absences(scenario, variation.last_steps, timer_value_, random);
  if (faults.empty() || scenario.faults.back().during) return "";
  scenario.deadline = rounded(resolved(scenario.deadline) + deadline_);
  for (const Fault& fault : faults) {
    scenario.deadline = rounded(resolved(scenario.deadline) + resolved(fault.latest.value()) + resolved(fault.duration.value()));
    scenario.faults.push_back(fault);
  }
  return std::string(name_of(FaultProfile::absences)) + ": " + name_of(faults.front()) + " on " + language::to_text(faults.front().target);
}

/// One node goes down several times, each time too briefly to be given up. A controller that adds up the outages, or does not reset its
/// timer, gives the node up anyway.
std::string Varier::come_and_go(Variation& variation, Random& random) const {
  Scenario& scenario = variation.scenario;
  const Duration grace = timer_value_(language::Timer::node_monitor_grace_period);
  const std::string target = scenario.controllers.have(cluster::Duty::manages_etcd) ? "managed_etcd_follower"
                             : node_count(scenario.topology, Role::worker) > 0      ? "one_worker"
                                                                                    : "any_node";
  Fault fault = optional_fault(types::power_off, target);
  fault.name = "away_" + std::to_string(scenario.faults.size());
  const Target same = language::parse_target("same_as_" + *fault.name).value.value();
  Duration wait = long_tailed(random, 100ms, 2 * grace);
  scenario.deadline = rounded(resolved(scenario.deadline) + deadline_);
  const std::uint64_t times = 2 + random.below(3);
  for (std::uint64_t time = 0; time < times; ++time) {
    const Duration away = long_tailed(random, grace, 5 * grace);
    fault.after = rounded(wait);
    fault.duration = rounded(away);
    scenario.deadline = rounded(resolved(scenario.deadline) + wait + away);
    scenario.faults.push_back(fault);
    fault.name.reset();
    fault.target = same;
    wait = away + long_tailed(random, grace / 5, 4 * grace);
  }
  return target + " down " + std::to_string(times) + " times";
}

/// Of several workers that are down for a while, one never comes back. A controller that rightly waited for all of them must notice that.
std::string Varier::leave_one_behind(Variation& variation, Random& random) const {
  Scenario& scenario = variation.scenario;
  const Duration grace = timer_value_(language::Timer::node_monitor_grace_period);
  const Duration lasts = long_tailed(random, 10 * grace, 24 * grace);
  std::size_t away = 0, last = 0;
  for (std::size_t index = begin_of_last_wave(scenario.faults); index < scenario.faults.size(); ++index) {
    Fault& fault = scenario.faults[index];
    if (!fault.duration || fault.during || fault.is_optional.value_or(false) || !fault.effects().has(history::Effect::node_silent)) {
      continue;
    }
    fault.duration = rounded(std::max(resolved(*fault.duration), lasts));
    away += node_count(scenario.topology, fault.target);
    last = index;
  }
  if (!scenario.controllers.node_repair() || scenario.topology.workers == 0 || away < 2) return "";
  Fault loss = optional_fault(types::destroy_machine, "one_worker");
  if (const Target& hit = scenario.faults[last].target; hit.choice == Target::Choice::indexed && hit.role == Role::worker) {
    loss.target = hit;
  }
  loss.after = rounded(10ms);
  scenario.faults.insert(scenario.faults.begin() + static_cast<std::ptrdiff_t>(last) + 1, std::move(loss));
  scenario.deadline = rounded(resolved(scenario.deadline) + lasts + deadline_);
  return "one worker does not come back after " + whole_seconds(lasts);
}

/// A cloud's controller deletes the Node of a machine that is gone: before the node healer has noticed, or in the middle of its steps.
std::string Varier::delete_lost_node(Variation& variation, Random& random) const {
  Scenario& scenario = variation.scenario;
  if (!scenario.controllers.node_repair() || scenario.faults.empty() || !hits_workers_alone(scenario)) return "";
  Fault& loss = scenario.faults.back();
  if (!loss.effects().has(history::Effect::machine_gone)) return "";
  if (!loss.name) loss.name = "lost_" + std::to_string(scenario.faults.size());
  Fault deletion = optional_fault(types::delete_node, "same_as_" + *loss.name);
  const Duration wait = long_tailed(random, 100ms, 3 * timer_value_(language::Timer::node_monitor_grace_period) / 2);
  deletion.after = rounded(wait);
  allow_for(deletion, scenario);
  scenario.faults.push_back(std::move(deletion));
  scenario.deadline = rounded(resolved(scenario.deadline) + wait);
  return "its Node deleted " + whole_seconds(wait) + " later";
}

/// The administrator changes the desired state during an upgrade or a repair, perhaps for longer than any deadline.
std::string Varier::change_mind(Variation& variation, Random& random) const {
  Scenario& scenario = variation.scenario;
  std::vector<ChangeOfMind> all = changes_of_mind(scenario);
  if (all.empty() || scenario.faults.empty()) return "";
  ChangeOfMind& change = all[random.below(all.size())];
  // Uses only triggers after the last fault, because the withdrawal would keep later faults waiting.
  std::erase_if(variation.moments, [&scenario](const auto& moment) { return moment.second < scenario.faults.size(); });
  const Duration grace = timer_value_(language::Timer::node_monitor_grace_period);
  const Occasion occasion = draw_occasion(change.request, variation, 8 * grace, random);
  const Duration length = long_tailed(random, grace / 10, 24 * grace);
  change.withdrawal.after = rounded(length);
  scenario.faults.insert(scenario.faults.end(), {change.request, change.withdrawal});
  scenario.deadline = rounded(resolved(scenario.deadline) + occasion.wait + length + deadline_);
  return change.name + " " + occasion.text + ", for " + whole_seconds(length);
}

/// Many overlapping faults of the cluster's own etcd.
std::string Varier::storm(Variation& variation, Random& random) const {
  Scenario& scenario = variation.scenario;
  const std::vector<Fault> faults = draw_storm(scenario, older_etcd_, timer_value_, random);
  for (const Fault& fault : faults) {
    scenario.deadline = rounded(resolved(scenario.deadline) + (fault.when ? deadline_ : resolved(fault.after.value())) +
                                (fault.duration ? resolved(*fault.duration) : 10s));
    scenario.faults.push_back(fault);
  }
  const bool goes_back = std::any_of(faults.begin(), faults.end(), [](const Fault& fault) { return fault.when.has_value(); });
  if (goes_back) judge_members_alone(scenario);  // what clients write between a snapshot and its restore is lost, and rightly so
  return "a burst of " + std::to_string(faults.size()) + " faults on etcd" +
         (goes_back ? ", which is downgraded to " + older_etcd_ + " and upgraded again" : "");
}

/// Makes one fault milder: what was gone is now slow or frozen, and comes back.
std::string Varier::soften(Variation& variation, Random& random) const {
  Scenario& scenario = variation.scenario;
  struct Milder {
    fault::Kind from, to;
  };
  constexpr Milder milder[] = {
      {types::destroy_machine, types::power_off}, {types::kill_process, types::stop_process}, {types::partition, types::packet_loss}};
  Fault& fault = scenario.faults[random.below(scenario.faults.size())];
  const auto deletes_node = [](const Fault& other) { return other.effects().has(history::Effect::node_deleted); };
  // After its Node is deleted, a kubelet registers again only if it is restarted.
  if (fault.process == "kubelet" && std::any_of(scenario.faults.data(), &fault, deletes_node)) return "";
  const Duration duration = long_tailed(random, 1s, 4 * timer_value_(language::Timer::node_monitor_grace_period));
  for (const Milder& each : milder) {
    if (!fault.is(each.from)) continue;
    fault.kind = scenario::fault_kind(each.to);
    fault.settings = language::default_settings(fault.kind->keys);
    if (!fill(fault.kind->keys, fault.settings, random)) return "";
    fault.duration = rounded(duration);
    scenario.deadline = rounded(resolved(scenario.deadline) + duration);
    return std::string(each.to().word) + " for " + whole_seconds(duration) + " instead of " + std::string(each.from().word);
  }
  return "";
}

/// Makes a fault with a duration much shorter or longer.
std::string Varier::stretch(Variation& variation, Random& random) const {
  Scenario& scenario = variation.scenario;
  Fault& fault = scenario.faults[random.below(scenario.faults.size())];
  if (!fault.duration || fault.during) return "";
  const Duration before = resolved(*fault.duration);
  // A worker whose replacement fails for too long is given up permanently, and should be. So is a worker whose Node is deleted while it is
  // marked to be left alone.
  const bool may_lose_worker =
      fault.is(types::no_new_machines) || (fault.effects().has(history::Effect::node_marked) && strands_worker(scenario));
  const Duration longest = may_lose_worker ? before : 4 * before;
  const Duration duration = long_tailed(random, std::max<Duration>(before / 10, 100ms), longest);
  fault.duration = rounded(duration);
  scenario.deadline = rounded(resolved(scenario.deadline) + duration);
  return std::string(fault.kind->word) + " for " + whole_seconds(duration) + " instead of " + whole_seconds(before);
}

}  // namespace skidpad::explore
