#include "controllers/version_operator/decision.hpp"

#include <algorithm>

#include "controllers/version_operator/automatic.hpp"
#include "controllers/version_operator/preflight.hpp"
#include "controllers/version_operator/status_report.hpp"
#include "harness/client/message_codes.hpp"

namespace skidpad::controllers::version_operator {
namespace {

using Verb = Step::Verb;

bool failed_before(const Observation& seen, const Version& version) {
  const auto& failed = seen.status.failed;
  const bool asked_anew = seen.spec.force && failed && failed->generation < seen.generation;
  return failed && failed->version == version && !asked_anew;
}

HistoryEntry entry_for(const Observation& seen, const Version& version) {
  HistoryEntry entry;
  entry.version = version.text();
  entry.state = "Partial";
  entry.started = seen.now;
  entry.requested_by = seen.requested_by;
  entry.forced = seen.spec.force;
  return entry;
}

void remember(Status& status, HistoryEntry entry) {
  // An upgrade that was superseded stays Partial.
  if (!status.history.empty() && !status.history.front().completed) status.history.front().completed = entry.started;
  status.history.insert(status.history.begin(), std::move(entry));
  if (status.history.size() > history_max) status.history.resize(history_max);
}

void tell_refusal(Decision& decision, const Refusal& refusal) {
  if (decision.status.failure == refusal.message) return;
  decision.status.failure = refusal.message;
  decision.events.emplace_back("UpgradeRefused", refusal.reason + ": " + refusal.message, true);
}

/// The minor version that the new programs emulate at first; "" for no emulation.
std::string first_behaviour(const Policy& policy, const Observation& seen, const Upgrade& upgrade) {
  const bool is_next_minor = upgrade.to.major == upgrade.from.major && upgrade.to.minor == upgrade.from.minor + 1;
  if (!is_next_minor || !seen.releases.at(upgrade.to).emulates || policy.proving_time_of(seen.spec) <= Duration::zero()) return "";
  const std::string before = upgrade.from.minor_text();
  for (const Component& component : seen.components) {
    if (!can_emulate(component.name)) continue;
    if (component.owner_emulates) return "";  // the administrator manages the emulation
    for (const Instance& instance : component.instances) {
      // An instance that already ran the new version without emulation may have stored data that the old one cannot read.
      const bool behaves_so =
          instance.emulated == before || (instance.emulated.empty() && instance.version && instance.version->minor_text() == before);
      if (!behaves_so) return "";
    }
  }
  return before;
}

void begin(const Policy& policy, const Observation& seen, const Version& target, Decision& decision) {
  Status& status = decision.status;
  Upgrade upgrade;
  upgrade.from = status.version.value_or(target);
  upgrade.to = target;
  upgrade.started = upgrade.progressed = seen.now;
  if (status.upgrade) upgrade.stored = status.upgrade->stored;
  upgrade.emulated = first_behaviour(policy, seen, upgrade);
  upgrade.steps = upgrade.emulated.empty() ? 1 : 2;
  status.upgrade = upgrade;
  status.failure.clear();
  status.failed.reset();
  remember(status, entry_for(seen, target));
  decision.events.emplace_back("UpgradeStarted",
                               "from " + upgrade.from.text() + " to " + target.text() + ": " + plan_text(seen.components, target));
}

/// Notes the newest storage format that API servers write, which every later one must be able to read. An emulating API server writes the
/// previous version's format.
void note_stored(const Observation& seen, Upgrade& upgrade) {
  for (const Component& component : seen.components) {
    if (component.name != "kube-apiserver") continue;
    for (const Instance& instance : component.instances) {
      const auto release =
          instance.version && instance.emulated.empty() && instance.serves ? seen.releases.find(*instance.version) : seen.releases.end();
      if (release != seen.releases.end()) upgrade.stored = std::max(upgrade.stored, release->second.storage_version);
    }
  }
}

bool is_regretted(const Observation& seen, const Upgrade& upgrade) {
  return seen.spec.desired == upgrade.from && upgrade.from != upgrade.to;  // from == to only repairs instances that differ
}

void note_failed(const Observation& seen, const Version& version, Status& status) {
  status.failed.emplace();
  status.failed->version = version;
  status.failed->generation = seen.generation;
}

void turn_back(const Observation& seen, std::string why, Decision& decision) {
  Upgrade& upgrade = *decision.status.upgrade;
  const bool is_wanted = seen.spec.cancel || is_regretted(seen, upgrade);
  // Forcing the upgrade does not force an automatic rollback; the administrator must request that too.
  const std::string obstacle = seen.spec.force && is_wanted ? "" : obstacle_behind(seen.releases, upgrade);
  upgrade.why = why;
  upgrade.progressed = seen.now;
  upgrade.exchanged = 0;
  if (!obstacle.empty()) {
    upgrade.halted = true;
    if (!is_wanted) note_failed(seen, upgrade.to, decision.status);
    decision.status.failure = client::message_code::needs_administrator().text + ": " + why + "; there is no way back, since " + obstacle;
    decision.events.emplace_back("UpgradeFailed", decision.status.failure, true);
    return;
  }
  upgrade.back = true;
  upgrade.regretted = is_regretted(seen, upgrade) && !seen.spec.cancel;
  upgrade.halted = false;
  upgrade.proving_since.reset();
  if (seen.spec.cancel) decision.status.failure = upgrade.to.text() + " was cancelled";
  decision.events.emplace_back("RollbackStarted", "back from " + upgrade.to.text() + " to " + upgrade.from.text() + ": " + why);
}

/// With no upgrade in progress, decides whether one may and should begin.
void consider(const Policy& policy, const Observation& seen, Decision& decision) {
  Status& status = decision.status;
  const std::optional<Version>& desired = seen.spec.desired;
  if (const auto running = common_version(seen.components); running && (!status.version || running == desired)) status.version = running;
  if (status.version && status.history.empty()) {
    // Record the cluster's initial version, so that it may be downgraded to it.
    HistoryEntry first = entry_for(seen, *status.version);
    first.state = "Completed";
    first.completed = seen.now;
    remember(status, std::move(first));
  }
  if (!desired) return;
  if (status.failed && status.failed->version != *desired) {
    status.failed.reset();
    status.failure.clear();
  }
  if (!status.version) return;  // no common version was ever seen, so there is nothing to roll back to
  const bool differs = *desired != *status.version || !plan_text(seen.components, *desired).empty();
  if (!differs) {
    if (!status.failed) status.failure.clear();
    return;
  }
  if (seen.spec.paused || seen.spec.cancel || failed_before(seen, *desired)) return;
  if (const auto refusal = refuse_target(seen, *desired)) return tell_refusal(decision, *refusal);
  if (const auto refusal = refuse_any(seen)) return tell_refusal(decision, *refusal);
  begin(policy, seen, *desired, decision);
}

/// During an upgrade, reacts to changes of the spec.
void reconsider(const Policy& policy, const Observation& seen, Decision& decision) {
  Upgrade& upgrade = *decision.status.upgrade;
  const std::optional<Version>& desired = seen.spec.desired;
  if (upgrade.back) return;  // the desired version is considered after the rollback
  if (seen.spec.cancel || is_regretted(seen, upgrade)) {
    const bool may = !upgrade.halted || seen.spec.force;
    if (may) turn_back(seen, seen.spec.cancel ? "cancelled" : upgrade.from.text() + " is desired again", decision);
    return;
  }
  if (!desired || *desired == upgrade.to) {
    if (!upgrade.halted) decision.status.failure.clear();  // left by another request that was refused
    else if (!failed_before(seen, upgrade.to)) begin(policy, seen, upgrade.to, decision);
    return;
  }
  if (const auto refusal = refuse_target(seen, *desired)) return tell_refusal(decision, *refusal);
  begin(policy, seen, *desired, decision);
}

void finish(const Observation& seen, Decision& decision) {
  Status& status = decision.status;
  const Upgrade upgrade = *status.upgrade;
  status.version = upgrade.goal();
  status.upgrade.reset();
  if (!status.history.empty()) {
    status.history.front().state = upgrade.back ? "RolledBack" : "Completed";
    status.history.front().completed = seen.now;
  }
  if (!upgrade.back) {
    status.failure.clear();
    status.pruning = objects_of(seen.releases, upgrade.to) != nullptr;
    for (const std::string& title : seen.extras.objects.foreign) {
      decision.events.emplace_back("ObjectNotManaged", title + " stays as it is, since it lacks the label of managed objects", true);
    }
    decision.events.emplace_back("UpgradeCompleted", "everything runs " + upgrade.to.text());
    return;
  }
  if (client::message_code::needs_administrator().is_in(status.failure)) {
    status.failure = upgrade.regretted ? "" : upgrade.to.text() + " was taken back: " + upgrade.why;
  }
  if (!upgrade.regretted) note_failed(seen, upgrade.to, status);
  decision.events.emplace_back("RollbackCompleted", "everything runs " + upgrade.from.text() + " again");
}

/// Null if the step is not about a component.
const Component* component_of(const Observation& seen, const Step& step) {
  const auto found =
      std::find_if(seen.components.begin(), seen.components.end(), [&](const Component& each) { return each.name == step.component; });
  return found == seen.components.end() ? nullptr : &*found;
}

/// Whether the upgrade waits only for a few silent nodes that the release did not silence: it serves elsewhere, or nothing runs it yet.
bool waits_for_lost_nodes(const Component& component, const Target& target, const Step& step) {
  const auto& all = component.instances;
  if (std::any_of(all.begin(), all.end(), [](const Instance& instance) { return instance.locks_kubelet_out; })) return false;
  const bool is_tried = std::any_of(all.begin(), all.end(), [&](const Instance& instance) { return instance.is(target); });
  // A pod that was scheduled to a node which had just fallen silent has never run, and says nothing about its release.
  const auto is_untouched = [&](const Instance& instance) {
    return instance.is(target) ? instance.lost && !instance.runs && instance.restarts == 0 : instance.lost || instance.serves;
  };
  if (is_tried && component.kind == "Deployment" && std::all_of(all.begin(), all.end(), is_untouched)) return true;
  if (is_tried && count_serving(component, target) == 0) return false;
  if (!std::all_of(all.begin(), all.end(), [](const Instance& instance) { return instance.lost || instance.serves; })) return false;
  const auto lost = static_cast<std::size_t>(std::count_if(all.begin(), all.end(), [](const Instance& instance) { return instance.lost; }));
  const bool only_they_differ =
      is_tried && std::all_of(all.begin(), all.end(), [&](const Instance& instance) { return instance.lost || instance.is(target); });
  if (step.verb == Verb::replace && step.instance.lost && 2 * lost < all.size()) return true;
  return only_they_differ || (step.verb == Verb::wait && lost > 0 && 2 * lost < all.size());
}

/// Whether the step is blocked by something that has to allow it first, such as a disruption budget, or by lost nodes.
bool is_held_up(const Component* component, const Step& step, const Upgrade& upgrade) {
  const auto target = component == nullptr ? std::nullopt : target_of(*component, upgrade);
  if (!target) return false;
  const auto& all = component->instances;
  return waits_for_lost_nodes(*component, *target, step) ||
         std::any_of(all.begin(), all.end(), [](const Instance& instance) { return instance.held; });
}

/// The component that the deadline applies to: the step's own or, if that is held up, one whose new instances all fail to serve.
/// Nodes are exempt: a node that is being upgraded does not serve until its upgrade continues, whatever its release.
const Component* on_trial(const Observation& seen, const Step& step, const Upgrade& upgrade) {
  const Component* const of_step = component_of(seen, step);
  if (upgrade.back || !is_held_up(of_step, step, upgrade)) return of_step;
  const auto failing = std::ranges::find_if(seen.components, [&](const Component& component) {
    const auto target = target_of(component, upgrade);
    // An API server that locks out its kubelet is itself the reason why that node is lost.
    if (target && std::ranges::any_of(component.instances,
                                      [&](const Instance& instance) { return instance.is(*target) && instance.locks_kubelet_out; })) {
      return true;
    }
    return target && component.kind != "Node" && count_serving(component, *target) == 0 &&
           std::ranges::any_of(component.instances, [&](const Instance& instance) { return instance.is(*target) && !instance.lost; });
  });
  return failing == seen.components.end() ? of_step : &*failing;
}

/// Why the release has failed; "" while it may still succeed.
std::string failure_of(const Policy& policy, const Observation& seen, const Component* component, const Step& step,
                       const Upgrade& upgrade) {
  const auto target = component == nullptr ? std::nullopt : target_of(*component, upgrade);
  if (!target) return "";
  std::string unwell;
  for (const Instance& instance : component->instances) {
    if (!instance.is(*target) || instance.serves) continue;
    unwell = instance.name + (instance.trouble.empty() ? " does not serve" : ": " + instance.trouble);
    // Restarts add up over a pod's life: they count only while it does not run.
    if (instance.restarts > policy.restarts_max && !instance.runs) {
      return component->name + " " + unwell + " after " + std::to_string(instance.restarts) + " restarts";
    }
  }
  if (seen.unchanged_for < policy.progress_deadline) return "";
  return component->name + ": no progress for " + runtime::format_go_duration(policy.progress_deadline) + ", " +
         (unwell.empty() ? step.why : unwell);
}

/// Pauses or resumes the upgrade. On request, it pauses before the next thing that it would begin.
void set_resting(const Observation& seen, bool rests, const std::string& before, Decision& decision) {
  Upgrade& upgrade = *decision.status.upgrade;
  if (rests == upgrade.paused) return;
  upgrade.paused = rests;
  upgrade.progressed = seen.now;  // no progress was possible meanwhile
  if (rests) decision.events.emplace_back("UpgradePaused", "before " + before);
}

/// Call when the first of two stages is done. True if the second may begin.
bool is_proven(const Policy& policy, const Observation& seen, Decision& decision) {
  Upgrade& upgrade = *decision.status.upgrade;
  const std::string release = upgrade.to.text(), before = "v" + upgrade.emulated;
  if (!upgrade.proving_since) {
    upgrade.proving_since = upgrade.progressed = seen.now;
    decision.events.emplace_back("ProvingStarted", "the control plane runs " + release + " and behaves as " + before);
  }
  const bool is_time = seen.on_trial_for >= policy.proving_time_of(seen.spec);
  set_resting(seen, is_time && seen.spec.paused, release + " behaves as itself", decision);
  if (is_time && !seen.spec.paused) return true;
  // So that an instance that fails now has half the deadline to recover.
  if (2 * seen.unchanged_for > policy.progress_deadline) upgrade.progressed = seen.now;
  decision.step =
      Step(Verb::wait, "",
           upgrade.paused ? "paused before " + release + " behaves as itself" : release + " proves itself, behaving as " + before);
  return false;
}

void begin_second_step(const Observation& seen, Decision& decision) {
  Upgrade& upgrade = *decision.status.upgrade;
  decision.events.emplace_back("ReleaseProven", upgrade.to.text() + " no longer behaves as v" + upgrade.emulated + " from now on");
  upgrade.emulated.clear();
  upgrade.proving_since.reset();
  upgrade.exchanged = 0;
  upgrade.progressed = seen.now;
}

void take_extras_step(const Observation& seen, ExtrasStep step, Decision& decision) {
  decision.step = Step(Verb::wait, "", step.why + (seen.extras.trouble.empty() ? "" : ": " + seen.extras.trouble));
  decision.extras_step = std::move(step);
}

/// Handles the migration or the managed objects; false if the upgrade may go on.
bool is_busy_with(const std::string& what, ExtrasStep step, const Policy& policy, const Observation& seen, Decision& decision) {
  using enum ExtrasStep::Verb;
  if (step.verb == nothing) return false;
  Upgrade& upgrade = *decision.status.upgrade;
  set_resting(seen, seen.spec.paused && (step.verb == start_job || step.verb == apply), what, decision);
  if (upgrade.paused) step = ExtrasStep(wait, "paused before " + what);
  if (step.verb == mark) upgrade.progressed = seen.now;
  const bool is_timed = !upgrade.paused && seen.status.upgrade && upgrade.progressed == seen.status.upgrade->progressed;
  const bool has_failed = step.verb == fail || (is_timed && seen.unchanged_for >= policy.progress_deadline + step.own_time);
  if (has_failed && upgrade.back) return false;  // nothing may block a rollback for long
  const std::string lateness = step.verb == fail ? "" : "no progress for " + runtime::format_go_duration(policy.progress_deadline) + ", ";
  take_extras_step(seen, has_failed ? ExtrasStep(wait, step.why) : step, decision);
  if (!has_failed) return true;
  const std::string why = what + ": " + lateness + decision.step.why;
  decision.status.failure = upgrade.to.text() + " failed: " + why;
  decision.events.emplace_back("UpgradeFailed", why, true);
  turn_back(seen, why, decision);
  return true;
}

void prune_after_success(const Observation& seen, Decision& decision) {
  Status& status = decision.status;
  if (!status.pruning || status.upgrade || !status.version) return;
  ExtrasStep step = pruning_step(seen.extras, seen.releases, *status.version);
  status.pruning = step.verb != ExtrasStep::Verb::nothing;
  if (status.pruning) take_extras_step(seen, std::move(step), decision);
}

void advance(const Policy& policy, const Observation& seen, Decision& decision) {
  Upgrade& upgrade = *decision.status.upgrade;
  if (upgrade.halted) return;
  const Version goal = upgrade.goal();
  if (seen.releases.count(goal) == 0) {
    decision.step = Step(Verb::wait, "", "release " + goal.text() + " is not offered any more");
    return;
  }
  if (is_busy_with("the migration", migration_step(seen.extras, seen.releases, upgrade, policy.progress_deadline), policy, seen,
                   decision)) {
    return;
  }
  Step step = next_step(seen.components, upgrade, seen.releases);
  if (step.verb == Verb::nothing && upgrade.is_first_step()) {
    if (!is_proven(policy, seen, decision)) return;
    begin_second_step(seen, decision);
    step = next_step(seen.components, upgrade, seen.releases);
  }
  if (step.verb == Verb::nothing &&
      is_busy_with("the managed objects", objects_step(seen.extras, seen.releases, upgrade), policy, seen, decision)) {
    return;
  }
  if (step.verb == Verb::nothing) return finish(seen, decision);
  // Finish what has begun before pausing: do not leave a component with mixed versions.
  const bool rests = seen.spec.paused && step.begins;
  set_resting(seen, rests, step.component, decision);
  if (rests) {
    decision.step = Step(Verb::wait, step.component, "paused before " + step.component);
    return;
  }
  const bool begins_batch =
      (step.verb == Verb::offer && !upgrade.back) || (step.verb == Verb::replace && (step.instance.serves || step.instance.is_ready));
  if (begins_batch && !seen.closed_gate.empty()) step = Step(Verb::wait, step.component, seen.closed_gate);
  const Component* const current = on_trial(seen, step, upgrade);
  // After a pause, for whatever reason, the time without progress counts from now on.
  const bool begins_anew = !seen.status.upgrade || upgrade.progressed != seen.status.upgrade->progressed;
  std::size_t exchanged = 0;
  for (const Component& component : seen.components) {
    if (const auto target = target_of(component, upgrade)) exchanged += count_serving(component, *target);
  }
  if (exchanged > upgrade.exchanged) {
    upgrade.exchanged = exchanged;
    upgrade.progressed = seen.now;
  } else if (is_held_up(current, step, upgrade)) {
    // So that half the deadline is left after the wait.
    if (2 * seen.unchanged_for > policy.progress_deadline) upgrade.progressed = seen.now;
  } else if (std::string failure = begins_anew ? "" : failure_of(policy, seen, current, step, upgrade); !failure.empty()) {
    if (!upgrade.back) {
      decision.events.emplace_back("UpgradeFailed", failure, true);
      decision.status.failure = goal.text() + " failed: " + failure;
      return turn_back(seen, failure, decision);
    }
    // The rollback has no fallback: keep trying, and report the failure once.
    const std::string message =
        client::message_code::needs_administrator().text + ": the way back to " + goal.text() + " does not get on, " + failure;
    if (decision.status.failure != message) decision.events.emplace_back("UpgradeFailed", message, true);
    decision.status.failure = message;
  }
  decision.step = std::move(step);
}

/// Once everything runs one release, the cluster's etcd follows it.
void upgrade_etcd(const Policy& policy, const Observation& seen, Decision& decision) {
  if (!seen.etcd || seen.spec.paused) return;
  EtcdDecision turn = decide_etcd(seen.status.etcd, *seen.etcd, policy.progress_deadline, policy.ready_min);
  decision.status.etcd = std::move(turn.status);
  decision.etcd_step = std::move(turn.step);
  for (auto& [reason, message] : turn.events) {
    const bool warning = reason == "EtcdUpgradeRefused" || reason == "EtcdUpgradeFailed";
    decision.events.emplace_back(std::move(reason), std::move(message), warning);
  }
}

}  // namespace

std::string obstacle_behind(const Releases& releases, const Upgrade& upgrade) {
  const auto from = releases.find(upgrade.from);
  if (from == releases.end()) return "release " + upgrade.from.text() + " is not offered any more";
  if (upgrade.stored <= from->second.storage_version) return "";
  return upgrade.to.text() + " stores objects in a format that " + upgrade.from.text() + " cannot read";
}

Decision decide(const Policy& policy, const Observation& seen) {
  Decision decision;
  decision.status = seen.status;
  decision.status.observed_generation = seen.generation;
  if (decision.status.upgrade) note_stored(seen, *decision.status.upgrade);
  decision.status.upgrade ? reconsider(policy, seen, decision) : consider(policy, seen, decision);
  if (decision.status.upgrade) advance(policy, seen, decision);
  else decision.request = find_automatic_target(seen);
  if (!decision.status.upgrade && !decision.request) upgrade_etcd(policy, seen, decision);
  prune_after_success(seen, decision);
  report(policy, seen, decision);
  return decision;
}

}  // namespace skidpad::controllers::version_operator
