// The ClusterVersion never says that a release runs before it does, and keeps no failure or trial that is over.
#include "harness/check/tolerances.hpp"
#include "harness/client/message_codes.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/suites/upgrades/judges.hpp"
#include "harness/suites/upgrades/judges/instances.hpp"

namespace skidpad::suites::upgrades {
namespace {

/// A claim of the status that all components, or one of them, run a version.
struct Claim {
  std::set<std::string> components;  ///< empty: all components
  std::string version;
  Duration time{};
  Duration news_within{};  ///< a change this shortly before we saw the claim does not refute it
};

/// During an upgrade the status keeps showing the old version, which is no claim.
/// @param listed  all components that the status has ever listed, so that it cannot finish sooner by omitting one
std::vector<Claim> claims_of(const ClusterVersion& now, const ClusterVersion* before, const std::set<std::string>& listed) {
  std::vector<Claim> claims;
  // A replacement for the upgrade may still take effect just as the rollback begins.
  const Duration news_within = now.back ? status_watch_delay : Duration::zero();
  const bool is_news = before == nullptr || before->version.empty() ? now.version == now.desired : now.version != before->version;
  // If the next upgrade is already under way, we have missed the status that made the claim.
  const bool has_gone_on = !now.going_to.empty() && now.going_to != now.version;
  if (!now.version.empty() && is_news) {
    claims.push_back({listed, now.version, now.time,
                      has_gone_on ? std::max(news_within, now.time - (before == nullptr ? 0s : before->time)) : news_within});
  }
  for (const ClusterVersion::Component& component : now.components) {
    if (component.state == "Completed") claims.push_back({{component.name}, component.to, now.time, news_within});
  }
  return claims;
}

void judge_claim(const Claim& claim, const Instances& instances, Findings& found) {
  for (const auto& [subject, instance] : instances.all) {
    const bool is_concerned = claim.components.empty() || claim.components.contains(instance.component);
    if (is_concerned && instance.runs && !instance.leaves && instance.time + claim.news_within <= claim.time &&
        instance.version != claim.version) {
      found.within({"claimed_early", instance.place()}, {instance.time, claim.time},
                   "the status said that " + (claim.components.size() == 1 ? *claim.components.begin() : "everything") + " runs " +
                       claim.version + ", and " + instance.label() + " ran " + instance.version);
    }
  }
}

bool has_left_failure_behind(const ClusterVersion& before, const ClusterVersion& now) {
  if (!now.going_to.empty()) return now.going_to == now.desired && !now.back && !now.halted;
  // An unhealthy cluster refuses each request with the same message.
  return now.is("Upgradeable") && !now.paused && !now.cancelled && before.going_to.empty() && before.desired != now.desired &&
         before.failure == now.failure;
}

void judge_outdated(const Observed& run, Findings& found) {
  std::set<std::string> told;
  const ClusterVersion* before = nullptr;
  for (const ClusterVersion* const now : run.all<ClusterVersion>()) {
    if (!now->seen) continue;
    const auto accuse = [&](const std::string& what) {
      if (told.insert(what).second) found.at({"outdated", "ClusterVersion"}, now->time, "the status still " + what);
    };
    if (before != nullptr && !now->failure.empty() && has_left_failure_behind(*before, *now)) {
      accuse("named a failure that was over: " + now->failure);
    }
    if (now->going_to.empty() && client::message_code::needs_administrator().is_in(now->failure)) {
      accuse("asked for an administrator's decision, with no upgrade in progress: " + now->failure);
    }
    // Kubelets are upgraded only in the second step.
    if (now->on_trial_ms && (now->back || (now->component("kubelet") != nullptr && now->component("kubelet")->state == "Running"))) {
      accuse("had " + now->going_to + " on trial");
    }
    before = now;
  }
}

Findings judge_status(const Observed& run) {
  Findings found;
  judge_outdated(run, found);
  Instances instances;
  std::vector<Claim> open;
  std::set<std::string> claimed, listed;  ///< claimed: by the previous status
  const ClusterVersion* before = nullptr;
  std::size_t count = 0;
  const auto judge_until = [&](Duration now) {
    std::erase_if(
        open, [&](const Claim& claim) { return now >= claim.time + status_watch_delay && (judge_claim(claim, instances, found), true); });
  };
  for (const Seen& event : run.events) {
    judge_until(event.time);
    if (const auto* const instance = event.as<InstanceSeen>()) instances.apply(*instance);
    const auto* const status = event.as<ClusterVersion>();
    if (status == nullptr) continue;
    for (const ClusterVersion::Component& component : status->components) listed.insert(component.name);
    std::set<std::string> now;
    for (Claim& claim : claims_of(*status, std::exchange(before, status), listed)) {
      if (!claimed.contains(*now.insert(runtime::joined(claim.components) + " " + claim.version).first)) {
        ++count, open.push_back(std::move(claim));
      }
    }
    claimed = std::move(now);
  }
  judge_until(run.end);
  return count == 0 ? found.nothing_to_judge("no ClusterVersion reported a release")
                    : found.held_if(run.has_ended, counted(count, "claim") + " of the status, each true when it was made");
}

}  // namespace

const GuaranteeType guarantee::release_status_truthful{
    .name = "release_status_truthful",
    .claim = "The ClusterVersion never reported a release before it was running, and kept no outdated failure or trial",
    .when = "there is a ClusterVersion",
    .details = "Compares `cluster_version` with `release_instance` two seconds later, for every component that it has ever listed.",
    .requestable = true,
    .judge = judge_status};

}  // namespace skidpad::suites::upgrades
