#include "controllers/health_checker/scaling/scaler.hpp"

#include "controllers/common/health/health_check.hpp"
#include "controllers/common/reconcile.hpp"
#include "harness/client/kubernetes/selector.hpp"

namespace skidpad::controllers::scaling {

using client::EventType;
using runtime::success;
using runtime::text_at;

namespace {

constexpr char steps_total[] = "controller_scale_steps_total";
constexpr char errors_total[] = "controller_scale_errors_total";
constexpr char locked_policies[] = "controller_scale_policies_locked";

/// Creation times have a resolution of one second. With this interval, the pods of two steps always differ in age.
constexpr Duration pass_interval = std::chrono::seconds(1);
constexpr int doublings_max = 4;

std::vector<ObjectPointer> all_in(const client::Informer& informer) {
  std::vector<ObjectPointer> all;
  for (const auto& [key, object] : informer.store().objects()) all.push_back(object);
  return all;
}

bool is_locked(const Json& policy) { return client::condition_status(policy, "Locked") == "True"; }

}  // namespace

Scaler::Scaler(client::ControllerHost& host, client::InformerSet& informers, const client::InformerOptions& options)
    : host_(host),
      runtime_(host.client().runtime()),
      informers_(informers),
      policies_(informers.informer(scale_policies, options)),
      deployments_(informers.informer(client::types::deployments, options)),
      stateful_sets_(informers.informer(client::types::stateful_sets, options)),
      pods_(informers.informer(client::types::pods, options)),
      nodes_(informers.informer(client::types::nodes, options)),
      checks_(informers.informer(health::health_checks, options)) {
  client::InformerHandler endings;
  endings.deleted = [this](const ObjectPointer& pod) {
    if (!text_at(*pod, {"spec", "nodeName"}).empty()) pod_ended_at_ = runtime_.now();
  };
  endings.updated = [this](const ObjectPointer&, const ObjectPointer& pod) {
    if (client::is_pod_finished(*pod)) pod_ended_at_ = runtime_.now();
  };
  pods_.add_handler(std::move(endings));
  host.metrics().describe(steps_total, "Changes of a workload's replicas under a ScalePolicy, by reason.");
  host.metrics().describe(errors_total, "Failed reconciles of a ScalePolicy.");
  host.metrics().describe(locked_policies, "ScalePolicies that lack an eligible host.");
  host.metrics().add_collector([this](client::Metrics& metrics) {
    metrics.set(locked_policies,
                double(std::ranges::count_if(policies_.store().objects(), [](const auto& policy) { return is_locked(*policy.second); })));
  });
}

Task<void> Scaler::lead() {
  memories_.clear();
  co_await informers_.wait_until_synced();
  pod_ended_at_ = runtime_.now();
  for (;;) {
    std::erase_if(memories_, [this](const auto& memory) { return policies_.store().find(memory.first) == nullptr; });
    if (policies_.store().size() > 0) co_await pass();
    co_await runtime_.sleep_for(pass_interval);
  }
}

Task<void> Scaler::pass() {
  std::vector<ObjectPointer> policies = all_in(policies_);
  std::ranges::stable_sort(policies, {}, [](const ObjectPointer& policy) { return client::created_at(*policy); });
  const std::string hosts = digest_of_hosts(all_in(nodes_));
  std::map<std::string, std::string> in_charge;  // by target
  for (const ObjectPointer& policy : policies) {
    if (client::is_deleting(*policy)) continue;
    const std::string oldest =
        in_charge.try_emplace(client::make_key(client::namespace_of(*policy), target_title_of(*policy)), client::name_of(*policy))
            .first->second;
    Memory& memory = memories_[client::key_of(*policy)];
    if (runtime_.now() < memory.retry_at) continue;
    const auto done = co_await run_reconcile(runtime_, host_.metrics(), "scaler", reconcile(policy, oldest, hosts));
    memory.failures = done ? 0 : memory.failures + 1;
    if (done) continue;
    const Duration backoff = pass_interval * (1 << std::min(memory.failures - 1, doublings_max));
    memory.retry_at = runtime_.now() + runtime_.random().between(backoff - backoff / 4, backoff);
    host_.metrics().count(errors_total);
    runtime_.log().warning("scaling_failed", {{"policy", client::key_of(*policy)}, {"error", done.error().message}});
    if (memory.failures == doublings_max) {
      host_.events().record(*policy, scale_policies, EventType::warning, "ScalingFailed", done.error().message);
    }
  }
}

Task<Result<void>> Scaler::reconcile(ObjectPointer policy, std::string in_charge, std::string hosts) {
  const std::string &home = client::namespace_of(*policy), title = target_title_of(*policy);
  const bool is_deployment = target_type_of(*policy) == client::types::deployments;
  const ObjectPointer target =
      (is_deployment ? deployments_ : stateful_sets_).store().find(home, text_at(*policy, {"spec", "target", "name"}));
  if (const std::string problem = rule_of(*policy).problem(); !problem.empty()) {
    co_return co_await refuse(policy, "InvalidSpec", "spec." + problem);
  }
  if (in_charge != client::name_of(*policy)) {
    co_return co_await refuse(policy, "TargetTaken", "ScalePolicy " + in_charge + " already scales " + title);
  }
  if (target == nullptr || client::is_deleting(*target)) {
    co_return co_await refuse(policy, "TargetNotFound", "there is no " + title + " in namespace " + home);
  }

  ObservedScale seen = observation_of(*policy, *target, pods_.store().in_namespace(home), checks_.store().in_namespace(home), hosts);
  add_times(*policy, seen);
  if (decide_scale(seen).step.size != seen.replicas) {
    CO_TRY(ObservedScale fresh, co_await look_afresh(policy, target, hosts));
    seen = std::move(fresh);
    add_times(*policy, seen);
  }
  const ScaleDecision decision = decide_scale(seen);
  const bool resizes = decision.step.size != seen.replicas;
  // Before a step even an unchanged status is written, which fails if our copy of the policy is outdated.
  if (Json status = status_for(*policy, seen, decision, runtime_.wall_now()); resizes || status != runtime::find(*policy, {"status"})) {
    CO_TRY(co_await save(*policy, std::move(status)));
  }
  if (decision.step.reason == ScaleReason::no_eligible_host && !is_locked(*policy)) {
    host_.events().record(*policy, scale_policies, EventType::warning, "ScaleLocked",
                          title + " stays at " + std::to_string(decision.step.size) + " replicas: " + seen.unschedulable);
  }
  if (!resizes) co_return success();
  if (is_deployment && decision.step.reason == ScaleReason::above_maximum) {
    // The step follows in the next pass, when the controller-manager has seen the deletion costs.
    if (auto unmarked = pods_to_mark(seen.pods, decision.step.size); !unmarked.empty()) co_return co_await mark(std::move(unmarked));
  }
  co_return co_await resize(policy, target, decision.step);
}

Task<Result<ObservedScale>> Scaler::look_afresh(ObjectPointer policy, ObjectPointer target, std::string hosts) {
  client::ListOptions which;
  which.namespace_name = client::namespace_of(*policy);
  CO_TRY(const client::ObjectList checks, co_await host_.client().list_all(health::health_checks, which));
  CO_TRY(const client::Selector selector, client::Selector::from_label_selector(runtime::find(*target, {"spec", "selector"})));
  which.label_selector = selector.to_text();
  CO_TRY(const client::ObjectList pods, co_await host_.client().list_all(client::types::pods, which));
  co_return observation_of(*policy, *target, pods.items, checks.items, hosts);
}

void Scaler::add_times(const Json& policy, ObservedScale& seen) {
  const auto lasted = [now = runtime_.now()](std::optional<runtime::Instant>& since, bool holds) {
    since = holds ? std::optional(since.value_or(now)) : std::nullopt;
    return now - since.value_or(now);
  };
  Memory& memory = memories_[client::key_of(policy)];
  seen.unschedulable_for = lasted(memory.unschedulable_since, !seen.unschedulable.empty());
  seen.locked_for = lasted(memory.locked_since, seen.attempt && seen.attempt->locked);
  seen.has_pod_ended = runtime_.now() - pod_ended_at_ <= seen.locked_for + lock_after;
}

Task<Result<void>> Scaler::refuse(ObjectPointer policy, std::string reason, std::string message) {
  Json status = refusing_status(*policy, reason, message, runtime_.wall_now());
  if (status == runtime::find(*policy, {"status"})) co_return success();
  CO_TRY(co_await save(*policy, std::move(status)));
  host_.events().record(*policy, scale_policies, EventType::warning, "ScalePolicyRefused", reason + ": " + message);
  co_return success();
}

Task<Result<void>> Scaler::save(Json policy, Json status) {
  policy["status"] = std::move(status);
  CO_TRY(co_await host_.client().update_status(scale_policies, std::move(policy)));
  co_return success();
}

Task<Result<void>> Scaler::mark(std::vector<ObjectPointer> pods) {
  for (const ObjectPointer& pod : pods) {
    Json patch = Json::object();
    patch["metadata"]["annotations"][deletion_cost_annotation] = deletion_cost_of(*pod);
    CO_TRY(co_await host_.client().patch(client::types::pods, client::namespace_of(*pod), client::name_of(*pod), client::PatchType::merge,
                                         std::move(patch)));
  }
  co_return success();
}

Task<Result<void>> Scaler::resize(ObjectPointer policy, ObjectPointer target, ScaleStep step) {
  const std::string &home = client::namespace_of(*target), &name = client::name_of(*target);
  Json scale = {{"apiVersion", "autoscaling/v1"}, {"kind", "Scale"}, {"spec", {{"replicas", step.size}}}};
  scale["metadata"] = {{"name", name}, {"namespace", home}, {"resourceVersion", client::resource_version_of(*target)}};
  CO_TRY(co_await host_.client().subresource("PUT", target_type_of(*policy), home, name, "scale", std::move(scale)));
  const std::int64_t before = runtime::integer_at(*target, {"spec", "replicas"}, 1);
  const std::string reason(reason_text(step.reason));
  host_.metrics().count(steps_total, {{"reason", reason}});
  host_.events().record(
      *policy, scale_policies, EventType::normal, step.size > before ? "ScaledUp" : "ScaledDown",
      target_title_of(*policy) + " goes from " + std::to_string(before) + " to " + std::to_string(step.size) + " replicas: " + reason);
  co_return success();
}

}  // namespace skidpad::controllers::scaling
