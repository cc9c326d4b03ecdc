// The batches in which a service's instances are replaced (behaviours U12, H15).
#include "harness/suites/catalog/judges.hpp"
#include "harness/suites/catalog/rollout/events.hpp"

namespace skidpad::suites::catalog {
namespace {

/// One service during one upgrade or rollback.
class ServiceBatches {
 public:
  ServiceBatches(const RolloutPlanned::Service& plan, const ServiceInstances& start, Findings& found)
      : plan_(plan), found_(found), before_(&start), proven_probe_(start.probe) {
    for (const auto& [uid, instance] : start.instances) revisions_[plan_.per_node ? instance.node : uid] = instance.revision;
  }

  /// @return how many instances have been replaced since the last observation
  std::size_t see(const ServiceInstances& now) {
    std::erase_if(fresh_, [&now](const auto& each) { return !now.instances.contains(each.first); });
    std::set<std::string> added;
    for (const auto& [uid, instance] : now.instances) {
      if (!before_->instances.contains(uid) && is_replacement(instance, now, added.size())) added.insert(uid);
      if (plan_.per_node && !instance.node.empty() &&
          std::exchange(revisions_.try_emplace(instance.node, instance.revision).first->second, instance.revision) != instance.revision) {
        added.insert(uid);
      }
      if (added.contains(uid)) fresh_[uid].reset();
      if (fresh_.contains(uid) && !fresh_[uid] && instance.healthy) fresh_[uid] = now.since;
    }
    if (!added.empty()) judge_batch(now);
    if (!plan_.per_node) judge_removals(now);
    judge_probe(now);
    before_ = &now;
    return added.size();
  }

 private:
  /// Whether a new pod of a Deployment replaces an old one. It does not if it exceeds the scale that both versions have, or if the service
  /// has only one revision.
  bool is_replacement(const ServiceInstances::Instance& pod, const ServiceInstances& now, std::size_t added) const {
    const auto alike = std::ranges::count_if(
        before_->instances, [&](const auto& each) { return each.second.revision == pod.revision && now.instances.contains(each.first); });
    return !plan_.per_node && alike + static_cast<std::int64_t>(added) < plan_.scale &&
           std::ranges::any_of(revisions_, [&pod](const auto& each) { return each.second != pod.revision; });
  }

  void judge_batch(const ServiceInstances& now) {
    std::vector<std::string> unproven, unrested;
    for (const auto& [uid, healthy_after] : fresh_) {
      if (!healthy_after) unproven.push_back(now.instances.at(uid).name);
      if (!healthy_after || now.time - *healthy_after < plan_.interval) unrested.push_back(now.instances.at(uid).name);
    }
    const std::string limit = "; the batch size of " + now.subject + " is " + std::to_string(plan_.batch_size);
    if (std::ssize(unproven) > plan_.batch_size) {
      found_.at({"not_gated", now.subject}, now.time, listed(unproven) + " were new and had not been healthy" + limit);
    } else if (std::ssize(unrested) > plan_.batch_size) {
      found_.at({"interval", now.subject}, now.time, listed(unrested) + " had not been healthy for " + describe(plan_.interval) + limit);
    }
  }

  /// A new pod counts as serving once it has been healthy. Other failures of a pod that stays are not blamed on the upgrade.
  void judge_removals(const ServiceInstances& now) {
    const auto is_removed = [&now](const auto& each) { return each.second.ready && !now.instances.contains(each.first); };
    const auto serving =
        std::ranges::count_if(now.instances, [this](const auto& each) { return !fresh_.contains(each.first) || fresh_.at(each.first); });
    const std::int64_t least = plan_.scale - (plan_.start_first ? 0 : plan_.batch_size);
    if (serving >= least || std::ranges::none_of(before_->instances, is_removed)) return;
    found_.at({plan_.start_first ? "stopped_first" : "batch_size", now.subject}, now.time,
              "pods of " + now.subject + " were removed until " + std::to_string(serving) + " served; expected at least " +
                  std::to_string(least));
  }

  void judge_probe(const ServiceInstances& now) {
    if (now.probe == proven_probe_) return;
    const bool all_pass = std::ranges::all_of(now.instances, [](const auto& each) { return each.second.healthy; });
    if (now.enforced && !all_pass && !has_probe_passed_) {
      found_.at({"check_enforced_early", now.subject}, now.time,
                "the check of " + now.subject + " on port " + now.probe + " could replace containers before it had succeeded for all");
    }
    has_probe_passed_ = has_probe_passed_ || (all_pass && !now.enforced);
  }

  const RolloutPlanned::Service& plan_;
  Findings& found_;
  const ServiceInstances* before_;
  std::string proven_probe_;
  bool has_probe_passed_ = false;
  std::map<std::string, std::string> revisions_;  ///< the latest on each node; for a Deployment, the initial ones
  std::map<std::string, std::optional<Duration>> fresh_;  ///< replacements, with the earliest time at which they can have become healthy
};

Findings judge_batches(const Observed& run) {
  Findings found;
  const auto* const plan = run.last<RolloutPlanned>();
  if (plan == nullptr) {
    return run.header.blueprint.contains("upgrade_to") ? found.cannot_tell("the next version was never served") : found.left_out();
  }
  std::map<std::string, const ServiceInstances*> last;
  std::map<std::string, ServiceBatches> under_way;
  std::string phase;
  std::size_t replaced = 0;
  for (const Seen& event : run.events) {
    if (const auto* const now = event.as<RolloutState>(); now != nullptr && std::exchange(phase, now->state) != now->state) {
      under_way.clear();
      if (phase != state::upgrading && phase != state::rolling_back) continue;
      if (last.size() < plan->services.size()) return found.cannot_tell("not all services were seen before the upgrade");
      for (const auto& [name, service] : plan->services) under_way.try_emplace(name, service, *last.at(name), found);
    } else if (const auto* const seen = event.as<ServiceInstances>(); seen != nullptr && plan->services.contains(seen->subject)) {
      last[seen->subject] = seen;
      if (under_way.contains(seen->subject)) replaced += under_way.at(seen->subject).see(*seen);
    }
  }
  if (run.last<RolloutEnd>() == nullptr) return found.nothing_to_judge("no upgrade ended");
  return found.held_if(run.has_ended, counted(replaced, "instance") + " replaced, within each service's batch size and interval");
}

}  // namespace

const GuaranteeType guarantee::template_batches_gated{
    .name = "template_batches_gated",
    .claim = "An upgrade to a template replaced instances in batches, and each batch waited until the one before was healthy",
    .when = "the cluster upgrades from one version of a template to another",
    .details =
        "Reads `template_instances`. At no time may a service have more new instances than its batch size that have not been healthy for "
        "its interval; initializing is not healthy. "
        "With `start_first`, an old pod goes only once its successor is healthy. A changed check may replace containers only after it has "
        "succeeded for all of them.",
    .requestable = true,
    .judge = judge_batches};

}  // namespace skidpad::suites::catalog
