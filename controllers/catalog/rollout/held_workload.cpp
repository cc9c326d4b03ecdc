#include "controllers/catalog/rollout/held_workload.hpp"

#include "harness/client/machines/template_flags.hpp"

namespace skidpad::controllers::catalog {
namespace {

constexpr char own_pace_annotation[] = "skidpad.dev/strategy-before-template";
constexpr const char* pace_fields[] = {"strategy", "updateStrategy", "minReadySeconds", "progressDeadlineSeconds"};
constexpr std::int64_t never_seconds = 1'000'000'000;

void give_pod_template(Json& workload, const Part& part) {
  Json& pod = workload["spec"]["template"];
  if (is_pod_of_version(pod, part)) return;
  if (part.is_component) client::machines::set_template_flags(pod, part.name, part.gates.front().flags);
  else pod = runtime::find(part.workload(), {"spec", "template"});
}

Json rolling_strategy(std::size_t unavailable, std::size_t surge) {
  return {{"type", "RollingUpdate"}, {"rollingUpdate", {{"maxUnavailable", unavailable}, {"maxSurge", surge}}}};
}

/// A rollback in the middle of a rollout returns to pods that count as available until their ReplicaSet has read minReadySeconds. Making
/// room for the batch during that time would count them twice.
bool counts_new_pods_as_available(const Json& workload, const Part& part) {
  if (!is_pod_of_version(runtime::find(workload, {"spec", "template"}), part)) {
    return client::annotations_of(workload).contains(own_pace_annotation);
  }
  return runtime::find(workload, {"spec", "strategy"}) == rolling_strategy(0, 1) &&
         (!is_observed(workload) || runtime::integer_at(workload, {"status", "availableReplicas"}) > 0);
}

}  // namespace

Json held_workload(Json workload, const Part& part, const Batches& batches, const Batch& batch) {
  const bool is_turning = batch.number == 1 && batch.passed > 0 && counts_new_pods_as_available(workload, part);
  if (!client::annotations_of(workload).contains(own_pace_annotation)) {
    Json pace = Json::object();
    for (const char* field : pace_fields) pace[field] = runtime::find(workload, {"spec", field});
    workload["metadata"]["annotations"][own_pace_annotation] = pace.dump();
  }
  give_pod_template(workload, part);
  Json& spec = workload["spec"];
  if (workload.at("kind") == "DaemonSet") {
    spec["updateStrategy"]["type"] = "OnDelete";
    return workload;
  }
  spec["minReadySeconds"] = never_seconds;
  spec["progressDeadlineSeconds"] = never_seconds + 1;
  spec["strategy"] = batches.starts_first ? rolling_strategy(batch.passed, batches.size) : rolling_strategy(batch.passed + batches.size, 0);
  if (is_turning) spec["strategy"] = rolling_strategy(0, 1);
  return workload;
}

Json released_workload(Json workload, const Part& part) {
  give_pod_template(workload, part);
  if (const auto pace = runtime::parse_json(client::annotation(workload, own_pace_annotation))) {
    for (const char* field : pace_fields) {
      workload["spec"].erase(field);
      if (const Json& value = runtime::find(pace.value(), {field}); !value.is_null()) workload["spec"][field] = value;
    }
    workload["metadata"]["annotations"].erase(own_pace_annotation);
  }
  if (const Json& replicas = runtime::find(part.workload(), {"spec", "replicas"}); !replicas.is_null()) {
    workload["spec"]["replicas"] = replicas;
  }
  return workload;
}

}  // namespace skidpad::controllers::catalog
