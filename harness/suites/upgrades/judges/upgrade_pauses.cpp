// A paused upgrade finishes its component, reports that it is paused, changes nothing, and then resumes where it was.
#include "harness/suites/upgrades/account_events.hpp"
#include "harness/suites/upgrades/judges.hpp"
#include "harness/suites/upgrades/judges/instances.hpp"

namespace skidpad::suites::upgrades {
namespace {

/// A shorter pause does not prove that nothing starts.
constexpr Duration telling_rest_min = 10s;

/// Checks the instances themselves during a period in which the status said paused.
void judge_rest(const Observed& run, Interval rest, Findings& found) {
  const Interval surely{rest.begin + heard_late_max, rest.end - heard_late_max};
  Instances instances;
  std::map<std::string, std::string> releases;  ///< by place
  for (const InstanceSeen* const seen : run.all<InstanceSeen>()) {
    if (seen->time > surely.end) break;
    const Instance* const now = instances.apply(*seen).now;
    if (now == nullptr || now->leaves) continue;
    const std::string before = std::exchange(releases[now->place()], now->release());
    if (seen->time > surely.begin && !before.empty() && before != now->release()) {
      found.at({"went_on", now->place()}, seen->time, now->label() + " went to " + now->release() + " while the upgrade was paused");
    }
  }
  std::map<std::string, std::set<std::string>> by_component;
  for (const auto& [subject, instance] : instances.all) {
    // Each node is a step of its own.
    if (instance.component != "kubelet" && !instance.leaves) by_component[instance.component].insert(instance.release());
  }
  for (const auto& [component, mixed] : by_component) {
    if (mixed.size() > 1) {
      found.within({"unfinished", component}, rest,
                   "the upgrade paused while " + component + " ran " + listed({mixed.begin(), mixed.end()}));
    }
  }
}

/// If a pause is requested, an upgrade whose instances are all Ready and unchanged must report that it is paused. Without a request it must
/// not.
void judge_pause_status(const Observed& run, Findings& found) {
  LastingConditions wrong(found, "status", telling_rest_min + run.look);
  Instances instances;
  const UpgradeAccount* account = nullptr;
  bool is_on_trial = false;
  for (const Seen& event : run.events) {
    if (const auto* const instance = event.as<InstanceSeen>()) instances.apply(*instance), wrong.set("pause", event.time, "");
    else if (const auto* const status = event.as<ClusterVersion>()) is_on_trial = status->on_trial_ms.has_value();
    else if (event.as<UpgradeAccount>() != nullptr) account = event.as<UpgradeAccount>();
    else continue;
    if (account == nullptr) continue;
    const bool is_idle =
        !account->going_to.empty() && !is_on_trial && std::ranges::all_of(instances.all, [](const auto& it) { return it.second.ready; });
    wrong.set(
        "pause", event.time,
        account->pause_asked && is_idle && !account->paused ? "the upgrade stood still on request, and status.paused was not true" : "");
    wrong.set("resume", event.time,
              account->paused && !account->pause_asked ? "status.paused stayed true after the upgrade was resumed" : "");
  }
  wrong.end(run.end);
}

Findings judge_pauses(const Observed& run) {
  Findings found;
  judge_pause_status(run, found);
  const UpgradeAccount* resting = nullptr;
  std::size_t rests = 0;
  for (const UpgradeAccount* const now : run.all<UpgradeAccount>()) {
    if (now->paused && resting == nullptr) resting = now;
    if (now->paused || resting == nullptr) continue;
    const UpgradeAccount& before = *std::exchange(resting, nullptr);
    if (now->going_to == before.going_to && now->entries != before.entries) {
      found.at({"restarted", now->going_to}, now->time, "the upgrade to " + now->going_to + " began anew after its pause");
    }
    if (now->time - before.time < telling_rest_min) continue;
    ++rests;
    judge_rest(run, {before.time, now->time}, found);
  }
  if (run.last<InstanceSeen>() == nullptr) return found.nothing_to_judge("no component's release was watched");
  if (rests == 0) return found.nothing_to_judge("no upgrade was resumed after a pause of " + describe(telling_rest_min));
  return found.held_if(run.has_ended, counted(rests, "pause") + " between components, each resumed where it stopped");
}

}  // namespace

const GuaranteeType guarantee::upgrade_pauses{
    .name = "upgrade_pauses",
    .claim = "A paused upgrade finished its component, reported the pause, changed nothing, and resumed where it had stopped",
    .details =
        "Compares `status.paused` in `upgrade_account` with `release_instance`. It needs a pause of at least 10 s. `upgrades_patient` "
        "judges that no further component starts first.",
    .judged = Judged::when_asked,
    .judge = judge_pauses,
    .traits = about_the_end};

}  // namespace skidpad::suites::upgrades
