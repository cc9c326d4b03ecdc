#include "harness/check/interrupted_upgrade.hpp"

#include "harness/history/etcd_events.hpp"
#include "harness/suites/upgrades/judges.hpp"

namespace skidpad::suites::upgrades {
namespace {

constexpr std::string_view operator_steps = "version_operator:";

/// The ClusterVersion as it was reported, event by event.
struct Course {
  std::string from;
  std::string to;                 ///< the first other release that was desired
  std::optional<Duration> requested;
  const ClusterVersion* last = nullptr;
  std::optional<Duration> rests;  ///< since when nothing is under way, to the end of the run
};

/// Whether no upgrade is under way, and none was given up half way.
bool is_at_rest(const ClusterVersion& status) {
  return std::ranges::all_of(status.components, [](const auto& component) { return component.done == component.of; }) &&
         !status.is("Progressing") && !status.version.empty();
}

Course course_of(const Observed& run) {
  Course course;
  for (const ClusterVersion* const status : run.all<ClusterVersion>()) {
    course.last = status;
    if (course.from.empty()) course.from = status->version;
    if (course.to.empty() && !course.from.empty() && status->desired != course.from) {
      course.to = status->desired;
      course.requested = status->time;
    }
    if (!is_at_rest(*status)) course.rests.reset();
    else if (!course.rests) course.rests = status->time;
  }
  return course;
}

/// The first fault that waited for a step of the upgrade. Null if there is none.
const history::FaultInterval* interruption_in(const std::vector<history::FaultInterval>& faults) {
  const auto found = std::find_if(faults.begin(), faults.end(),
                                  [](const auto& fault) { return fault.trigger && fault.trigger->when.starts_with(operator_steps); });
  return found == faults.end() ? nullptr : &*found;
}

bool was_restored(const Observed& run, Duration since) {
  return std::ranges::any_of(run.all<history::EtcdRecovery>(),
                             [since](const auto* recovery) { return recovery->time >= since && recovery->from_backup; });
}

/// What kept the run from its end; "" if nothing did.
std::string cut_short_by(const JudgedRun& run) {
  const auto end = run.closing<history::RunEnded>();
  if (!end) return "the record ends before the run";
  return end->outcome == "completed" ? "" : end->reason.empty() ? end->outcome : end->reason;
}

std::string flaw_of(const Observed& run, const std::string& release) {
  for (const ReleaseOffered* const offer : run.all<ReleaseOffered>()) {
    if (offer->subject == release) return offer->flaw;
  }
  return "";
}

}  // namespace

std::optional<InterruptedUpgrade> interrupted_upgrade_of(const JudgedRun& run) {
  const history::FaultInterval* const interruption = interruption_in(run.faults);
  const Course course = course_of(run);
  if (interruption == nullptr || !course.requested || course.last == nullptr) return std::nullopt;
  InterruptedUpgrade upgrade;
  upgrade.from = course.from;
  upgrade.to = course.to;
  upgrade.flaw = flaw_of(run, course.to);
  upgrade.step = interruption->trigger->when;
  upgrade.interruption = interruption->id;
  upgrade.begun = interruption->injected - *course.requested;
  upgrade.why = cut_short_by(run);
  if (!upgrade.why.empty()) {
    upgrade.aftermath = Aftermath::unknown;
    return upgrade;
  }
  const ClusterVersion& said = *course.last;
  const std::string runs = said.version, desired = said.desired;
  upgrade.why = said.failure;
  // A status from before the interruption does not show how the upgrade ended.
  const bool is_over = course.rests && course.last->time > interruption->injected;
  if (is_over) upgrade.took = std::max(Duration::zero(), *course.rests - interruption->injected);
  const bool wants_back = desired == course.from;
  if (is_over && runs == course.to && !wants_back) upgrade.aftermath = Aftermath::went_on;
  else if (is_over && runs == course.from) upgrade.aftermath = Aftermath::taken_back;
  else if (wants_back && !upgrade.why.empty()) upgrade.aftermath = Aftermath::no_way_back;
  const bool ended_well = upgrade.aftermath == Aftermath::went_on || upgrade.aftermath == Aftermath::taken_back;
  if (ended_well && was_restored(run, interruption->injected)) upgrade.aftermath = Aftermath::restored;
  if (!ended_well && upgrade.why.empty()) upgrade.why = said.progress;
  return upgrade;
}

}  // namespace skidpad::suites::upgrades
