#include "controllers/health_checker/scaling/scale_decision.hpp"

#include <algorithm>
#include <map>

#include "controllers/common/health/health_check.hpp"
#include "harness/client/kubernetes/selector.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::controllers::scaling {

using runtime::find;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

namespace {

client::Selector selector_in(const Json& object) {
  auto selector = client::Selector::from_label_selector(find(object, {"spec", "selector"}));
  return selector ? std::move(selector.value()) : client::Selector::nothing();
}

/// Selectors of two workloads may overlap.
bool belongs_to(const Json& pod, const Json& target) {
  const Json& owner = client::controller_of(pod);
  if (text_at(owner, {"kind"}) != "ReplicaSet") return client::is_controlled_by(pod, target);
  return text_at(owner, {"name"}) == client::name_of(target) + "-" + text_at(client::labels_of(pod), {"pod-template-hash"});
}

/// What one HealthCheck reports about pods.
class CheckedPods {
 public:
  explicit CheckedPods(const Json& check)
      : selector_(find(check, {"spec"}).contains("hostService") ? client::Selector::nothing() : selector_in(check)),
        is_current_(integer_at(check, {"status", "observedGeneration"}) == integer_at(check, {"metadata", "generation"})) {
    for (const Json& member : list_at(check, {"status", "members"})) members_[text_at(member, {"uid"})] = &member;
  }
  bool covers(const Json& pod) const { return members_.contains(client::uid_of(pod)) || selector_.matches(client::labels_of(pod)); }
  bool finds_healthy(const Json& pod) const {
    const auto member = members_.find(client::uid_of(pod));
    if (!is_current_ || member == members_.end() || text_at(*member->second, {"state"}) != "healthy") return false;
    const Json& containers = list_at(pod, {"status", "containerStatuses"});
    return std::any_of(containers.begin(), containers.end(), [&](const Json& container) {
      return text_at(container, {"containerID"}) == text_at(*member->second, {"instance"});
    });
  }

 private:
  client::Selector selector_;
  bool is_current_;
  std::map<std::string, const Json*> members_;  ///< by UID
};

bool is_healthy(const Json& pod, const std::vector<CheckedPods>& checks) {
  bool lacks_check = health::asks_for_check(client::annotations_of(pod));
  for (const CheckedPods& check : checks) {
    if (!check.covers(pod)) continue;
    if (!check.finds_healthy(pod)) return false;
    lacks_check = false;
  }
  return client::is_pod_ready(pod) && !lacks_check;
}

/// A pod that waits for its volume does not lack a host.
std::string why_unschedulable(const Json& pod) {
  const Json& scheduled = client::condition_of(pod, "PodScheduled");
  const std::string message = text_at(scheduled, {"message"});
  if (text_at(scheduled, {"reason"}) != "Unschedulable" || message.find("unbound immediate PersistentVolumeClaims") != std::string::npos) {
    return "";
  }
  return client::name_of(pod) + ": " + message;
}

std::string short_digest(const Json& facts) { return runtime::to_hex(runtime::sha256(facts.dump())).substr(0, 16); }

/// None once the attempt is over: its pods have their nodes, its lock has ended, or somebody else has scaled the workload.
std::optional<Attempt> follow_attempt(const ObservedScale& seen) {
  std::optional<Attempt> attempt = seen.attempt;
  if (!attempt || attempt->from < seen.rule.min || attempt->from >= seen.rule.max) return std::nullopt;
  if (seen.replicas == attempt->to) {
    if (seen.placed >= attempt->to) return std::nullopt;
    attempt->locked = attempt->locked || (!seen.unschedulable.empty() && seen.unschedulable_for >= lock_after);
    if (attempt->locked) attempt->from = std::clamp(seen.placed, attempt->from, seen.rule.max);
    return attempt;
  }
  const bool stays_locked =
      attempt->locked && attempt->placement == seen.placement && (!seen.has_pod_ended || seen.locked_for < lock_time_max);
  return stays_locked && seen.replicas == attempt->from ? attempt : std::nullopt;
}

Json common_status(const Json& policy, std::string_view state) {
  return {{"observedGeneration", integer_at(policy, {"metadata", "generation"})},
          {"target", target_title_of(policy)},
          {"state", state},
          {"conditions", list_at(policy, {"status", "conditions"})}};
}

}  // namespace

std::string digest_of_hosts(const std::vector<ObjectPointer>& nodes) {
  Json hosts = Json::array();
  for (const ObjectPointer& node : nodes) {
    if (!client::is_node_ready(*node) || runtime::bool_at(*node, {"spec", "unschedulable"})) continue;
    hosts.push_back(Json::array(
        {client::uid_of(*node), client::labels_of(*node), list_at(*node, {"spec", "taints"}), find(*node, {"status", "allocatable"})}));
  }
  return short_digest(hosts);
}

ObservedScale observation_of(const Json& policy, const Json& target, const std::vector<ObjectPointer>& pods,
                             const std::vector<ObjectPointer>& checks, const std::string& hosts) {
  ObservedScale seen;
  seen.rule = rule_of(policy);
  seen.attempt = attempt_of(policy);
  seen.replicas = integer_at(target, {"spec", "replicas"}, 1);
  std::vector<CheckedPods> checked;
  for (const ObjectPointer& check : checks) checked.emplace_back(*check);
  for (const ObjectPointer& pod : pods) {
    if (!belongs_to(*pod, target) || !client::is_pod_active(*pod)) continue;
    const bool has_node = !text_at(*pod, {"spec", "nodeName"}).empty();
    seen.pods.push_back(pod);
    seen.healthy += is_healthy(*pod, checked);
    seen.placed += has_node;
    if (!has_node && seen.unschedulable.empty()) seen.unschedulable = why_unschedulable(*pod);
  }
  seen.placement = short_digest(Json::array({hosts, find(target, {"spec", "template"}), find(policy, {"spec"})}));
  return seen;
}

ScaleDecision decide_scale(const ObservedScale& seen) {
  ScaleDecision decision;
  decision.attempt = follow_attempt(seen);
  if (decision.attempt && decision.attempt->locked) {
    decision.step = {decision.attempt->from, ScaleReason::no_eligible_host};
    return decision;
  }
  // During a rolling update there are more pods than replicas, and each of them counts.
  const std::int64_t unhealthy = std::ssize(seen.pods) - seen.healthy;
  decision.step = next_scale(seen.rule, {.size = seen.replicas, .healthy = std::min(seen.healthy, seen.replicas - unhealthy)});
  if (decision.step.reason == ScaleReason::growing) decision.attempt = Attempt{seen.replicas, decision.step.size, seen.placement};
  if (decision.step.reason == ScaleReason::waiting_for_health && seen.unschedulable_for >= lock_after) {
    decision.step.reason = ScaleReason::no_eligible_host;
  }
  return decision;
}

std::string deletion_cost_of(const Json& pod) {
  // The cost has 32 bits, and must lie below the 0 of pods without one.
  constexpr std::int64_t first_second = 1'500'000'000;
  const std::int64_t second = client::created_at(pod).value_or(runtime::WallTime()).time_since_epoch() / std::chrono::seconds(1);
  return std::to_string(-std::clamp<std::int64_t>(second - first_second, 1, INT32_MAX));
}

std::vector<ObjectPointer> pods_to_mark(std::vector<ObjectPointer> pods, std::int64_t size) {
  std::ranges::stable_sort(pods, std::ranges::less(), [](const ObjectPointer& pod) { return client::created_at(*pod); });
  pods.erase(pods.begin(), pods.begin() + std::min<std::int64_t>(size, std::ssize(pods)));
  std::erase_if(pods,
                [](const ObjectPointer& pod) { return client::annotation(*pod, deletion_cost_annotation) == deletion_cost_of(*pod); });
  return pods;
}

Json status_for(const Json& policy, const ObservedScale& seen, const ScaleDecision& decision, runtime::WallTime now) {
  const ScaleStep& step = decision.step;
  const std::string_view reason = reason_text(step.reason);
  Json status = common_status(policy, reason);
  status["replicas"] = seen.replicas;
  status["healthy"] = seen.healthy;
  if (decision.attempt) status["attempt"] = to_json(*decision.attempt);
  const bool is_locked = step.reason == ScaleReason::no_eligible_host;
  const bool rests = (is_locked || step.reason == ScaleReason::at_maximum) && step.size == seen.replicas && seen.healthy == step.size &&
                     std::ssize(seen.pods) == step.size;
  client::set_condition(status["conditions"], "Ready", rests ? "True" : "False", reason,
                        std::to_string(seen.healthy) + " of " + std::to_string(step.size) + " pods are healthy", now);
  // Keep the scheduler's message after the pod that it was about is gone.
  const std::string why = seen.unschedulable.empty() ? text_at(client::condition_of(policy, "Locked"), {"message"}) : seen.unschedulable;
  client::set_condition(status["conditions"], "Locked", is_locked ? "True" : "False", reason, is_locked ? why : "", now);
  return status;
}

Json refusing_status(const Json& policy, const std::string& reason, const std::string& message, runtime::WallTime now) {
  Json status = common_status(policy, reason);
  client::set_condition(status["conditions"], "Ready", "False", reason, message, now);
  client::set_condition(status["conditions"], "Locked", "False", reason, "", now);
  return status;
}

}  // namespace skidpad::controllers::scaling
