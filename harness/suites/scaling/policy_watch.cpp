#include "harness/suites/scaling/policy_watch.hpp"

#include "harness/client/kubernetes/selector.hpp"
#include "harness/suites/scaling/events.hpp"

namespace skidpad::suites::scaling {

using client::ObjectPointer;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

namespace {

const client::ResourceType policy_type{"skidpad.dev", "v1", "scalepolicies", "ScalePolicy", client::Scope::namespaced};
const client::ResourceType check_type{"skidpad.dev", "v1", "healthchecks", "HealthCheck", client::Scope::namespaced};

bool is_scaled_by_others(const Json& workload) {
  bool has_owner = false;
  for (const Json& writer : list_at(workload, {"metadata", "managedFields"})) {
    if (!runtime::find(writer, {"fieldsV1", "f:spec"}).contains("f:replicas")) continue;
    if (text_at(writer, {"manager"}) == "health-checker") return false;
    has_owner = true;
  }
  return has_owner;
}

/// The UIDs of the pods that a HealthCheck covers, or that ask for one, but that it does not report as healthy.
std::set<std::string> held_by_checks(const std::vector<ObjectPointer>& pods, const std::vector<ObjectPointer>& checks) {
  std::set<std::string> held, passed;
  for (const ObjectPointer& check : checks) {
    if (runtime::find(*check, {"spec"}).contains("hostService")) continue;
    std::set<std::string> healthy;
    for (const Json& member : list_at(*check, {"status", "members"})) {
      (text_at(member, {"state"}) == "healthy" ? healthy : held).insert(text_at(member, {"uid"}));
    }
    const auto selector = client::Selector::from_label_selector(runtime::find(*check, {"spec", "selector"}));
    for (const ObjectPointer& pod : pods) {
      if (selector && selector.value().matches(client::labels_of(*pod)) && !healthy.contains(client::uid_of(*pod))) {
        held.insert(client::uid_of(*pod));
      }
    }
    passed.merge(healthy);
  }
  for (const ObjectPointer& pod : pods) {
    if (client::annotations_of(*pod).contains("health.skidpad.dev/port") && !passed.contains(client::uid_of(*pod))) {
      held.insert(client::uid_of(*pod));
    }
  }
  return held;
}

bool lacks_host(const Json& pod) {
  const Json& scheduled = client::condition_of(pod, "PodScheduled");
  return text_at(scheduled, {"reason"}) == "Unschedulable" &&
         text_at(scheduled, {"message"}).find("unbound immediate") == std::string::npos;
}

OpenHosts open_hosts_among(const client::Store& nodes) {
  OpenHosts hosts;
  for (const auto& [name, node] : nodes.objects()) {
    if (client::is_node_ready(*node) && !runtime::bool_at(*node, {"spec", "unschedulable"})) hosts.nodes.push_back(name);
  }
  return hosts;
}

ScaledWorkload workload_under(const Json& policy, const Json& workload) {
  const bool is_current = integer_at(policy, {"status", "observedGeneration"}) == integer_at(policy, {"metadata", "generation"});
  return {.min = integer_at(policy, {"spec", "min"}),
          .max = integer_at(policy, {"spec", "max"}),
          .increment = integer_at(policy, {"spec", "increment"}, 1),
          .replicas = integer_at(workload, {"spec", "replicas"}),
          .generation = integer_at(workload, {"metadata", "generation"}),
          .by_others = is_scaled_by_others(workload),
          .locked = client::condition_status(policy, "Locked") == "True",
          .ready = is_current && client::condition_status(policy, "Ready") == "True"};
}

}  // namespace

PolicyWatch::PolicyWatch(scenario::RunContext& run)
    : run_(run),
      log_(run.runtime, run.recorder, run.start),
      informers_(*run.admin),
      policies_(informers_.informer(policy_type, scenario::eagerly_in(""))),
      deployments_(informers_.informer(client::types::deployments, scenario::eagerly_in(""))),
      stateful_sets_(informers_.informer(client::types::stateful_sets, scenario::eagerly_in(""))),
      checks_(informers_.informer(check_type, scenario::eagerly_in(""))) {
  const client::InformerHandler later = client::on_any_change([this](const ObjectPointer&) { is_dirty_ = true; });
  // No step may be missed, so a new spec is recorded at once.
  client::InformerHandler specs;
  specs.added = specs.deleted = [this](const ObjectPointer&) { look(); };
  specs.updated = [this](const ObjectPointer& before, const ObjectPointer& now) {
    if (integer_at(*before, {"metadata", "generation"}) != integer_at(*now, {"metadata", "generation"})) look();
  };
  for (client::Informer* informer : {&policies_, &deployments_, &stateful_sets_}) informer->add_handler(specs);
  for (client::Informer* informer : {&policies_, &checks_, &run.view->pod_informer(), &run.view->node_informer()}) {
    informer->add_handler(later);
  }
}

runtime::Task<void> PolicyWatch::run() {
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup tasks(stop);
  informers_.start(tasks);
  for (;;) {
    co_await run_.runtime.sleep_for(std::chrono::milliseconds(250));
    if (is_dirty_) look();
  }
}

void PolicyWatch::look() {
  is_dirty_ = !informers_.has_synced();
  if (is_dirty_) return;
  std::vector<ObjectPointer> policies;
  for (const auto& [key, policy] : policies_.store().objects()) policies.push_back(policy);
  std::ranges::stable_sort(policies, {}, [](const ObjectPointer& policy) { return client::created_at(*policy); });
  if (!policies.empty()) log_.tell("cluster", open_hosts_among(run_.view->node_informer().store()));
  std::set<std::string> workloads;
  std::map<std::string, std::string> pods;
  unsettled_.clear();
  for (const ObjectPointer& policy : policies) {
    const std::string kind = text_at(*policy, {"spec", "target", "kind"}),
                      key = client::make_key(client::namespace_of(*policy), text_at(*policy, {"spec", "target", "name"}));
    const ObjectPointer workload = (kind == "StatefulSet" ? stateful_sets_ : deployments_).store().find(key);
    const std::string subject = kind + "/" + key;
    if (workload == nullptr || !workloads.insert(subject).second) continue;
    tell_pods(subject, *workload, pods);
    const ScaledWorkload seen = workload_under(*policy, *workload);
    if (!seen.ready) {
      unsettled_ = subject + " has " + std::to_string(seen.replicas) + " replicas: " + text_at(*policy, {"status", "state"}, "no status");
    }
    log_.tell(subject, seen);
  }
  for (const std::string& subject : std::exchange(workloads_, std::move(workloads))) {
    if (!workloads_.contains(subject)) log_.tell(subject, ScaledWorkload{.gone = true});
  }
  for (const auto& [pod, subject] : std::exchange(pods_, std::move(pods))) {
    if (!pods_.contains(pod)) log_.tell(pod, ScaledPod{.workload = subject, .gone = true});
  }
}

void PolicyWatch::tell_pods(const std::string& subject, const Json& workload, std::map<std::string, std::string>& pods) {
  const std::string& home = client::namespace_of(workload);
  const bool has_ordinals = subject.starts_with("StatefulSet/");
  std::vector<ObjectPointer> own = run_.view->pod_informer().store().in_namespace(home);
  std::erase_if(own, [&](const ObjectPointer& pod) {
    const std::string owner =
        client::name_of(workload) + (has_ordinals ? "" : "-" + text_at(client::labels_of(*pod), {"pod-template-hash"}));
    return !client::is_pod_active(*pod) || text_at(client::controller_of(*pod), {"name"}) != owner;
  });
  const std::set<std::string> held = held_by_checks(own, checks_.store().in_namespace(home));
  for (const ObjectPointer& pod : own) {
    const std::string key = client::key_of(*pod);
    const std::int64_t created = client::created_at(*pod).value_or(runtime::WallTime()).time_since_epoch() / std::chrono::seconds(1);
    pods[key] = subject;
    log_.tell(key, ScaledPod{.workload = subject,
                             .node = text_at(*pod, {"spec", "nodeName"}),
                             .rank = has_ordinals ? std::atoll(key.substr(key.rfind('-') + 1).c_str()) : created,
                             .healthy = client::is_pod_ready(*pod) && !held.contains(client::uid_of(*pod)),
                             .unschedulable = lacks_host(*pod)});
  }
}

}  // namespace skidpad::suites::scaling
