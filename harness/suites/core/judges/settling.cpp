// From the last return of the steady state until the cleanup, nothing moves: no remediation starts or fails, no Node comes, goes or changes
// its readiness, no pod of a layer is created or fails, and no Lease changes hands.
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

/// Follows objects and describes each change; "" for a change that does not count.
class Movements {
 public:
  std::string follow(const Seen& event) {
    if (const auto* const step = event.as<RemediationStep>()) {
      return step->state == "started" || step->state == "failed" ? "remediation of " + step->subject + " " + step->state : "";
    }
    const auto* const object = event.as<ObjectSeen>();
    if (object == nullptr) return "";
    const std::string& subject = object->subject;
    if (!object->holder.empty()) {
      const std::string before = std::exchange(holders_[subject], object->holder);
      return !before.empty() && before != object->holder ? subject + " went from " + before + " to " + object->holder : "";
    }
    if (!object->healthy) return "";
    const auto known = healthy_.extract(subject);
    const bool was_healthy = known && known.mapped(), is_node = event.node() != nullptr;
    if (object->is_deleted()) return is_node || was_healthy ? subject + " was deleted" : "";
    healthy_[subject] = *object->healthy;
    if (!known) return subject + " was created";
    if (was_healthy && !*object->healthy) return subject + " is no longer healthy";
    return is_node && !was_healthy && *object->healthy ? subject + " became healthy" : "";
  }

 private:
  std::map<std::string, bool> healthy_;
  std::map<std::string, std::string> holders_;
};

Findings judge_settled(const JudgedRun& run) {
  Findings found;
  std::optional<Duration> begin = run.recovery.steady_again;
  if (const auto* const look = run.last<history::SteadyStateLook>(); !run.recovery.injected && look != nullptr && look->ok) {
    begin = run.period().begin;
  }
  if (!begin) {
    found.missed({"never_steady", "cluster"}, {run.end, run.end}, "the steady state was never reached");
    return found.cannot_tell("the steady state was never reached");
  }
  Movements movements;
  for (const Seen& event : run.events) {
    const std::string moved = movements.follow(event);
    // At the very beginning of the period, the changes that made the state steady are still being reported.
    if (event.time > *begin && !moved.empty()) {
      found.at({"restless", moved.substr(0, moved.find(' '))}, event.time,
               moved + ", " + describe(event.time - *begin) + " after the cluster was steady");
    }
  }
  found.seen = {{*begin, run.end}};
  const Duration watched = run.end - *begin;
  if (watched < idle_time_min(run.timers)) {
    return found.cannot_tell("watched for only " + describe(watched) + "; it takes " + describe(idle_time_min(run.timers)) +
                             " to show that controllers are idle");
  }
  return found.held("nothing changed for " + describe(watched));
}

}  // namespace

const GuaranteeType guarantee::controllers_settle{
    .name = "controllers_settle",
    .claim = "After the cluster recovered, controllers made no further changes",
    .details = "Watches remediations, nodes, pods and Lease holders from the last uninterrupted steady state until cleanup.",
    .judged = Judged::when_asked,
    .judge_faults = judge_settled,
    .traits = needs_peace};

}  // namespace skidpad::suites::core
