#include "harness/scenario/objects/readiness.hpp"

#include <boost/algorithm/string/predicate.hpp>

#include "harness/client/kubernetes/object.hpp"
#include "harness/client/kubernetes/pod_trouble.hpp"

namespace skidpad::scenario {
namespace kstatus {
namespace {

using client::condition_of;
using client::condition_status;
using runtime::integer_at;
using runtime::text_at;

Readiness current(std::string message = "") { return {.ready = true, .message = std::move(message)}; }
Readiness in_progress(std::string message) { return {.message = std::move(message)}; }
Readiness failed(std::string message) { return {.failed = true, .message = std::move(message)}; }

std::int64_t replicas(const Json& object) { return integer_at(object, {"spec", "replicas"}, 1); }

struct Counter {
  std::string_view field, word;
};

/// Reports the first counter in the status that is too low.
Readiness by_counters(const Json& object, std::int64_t wanted, std::initializer_list<Counter> counters) {
  const auto text = [&](Counter counter) {
    return std::to_string(integer_at(object, {"status", counter.field})) + " of " + std::to_string(wanted) + " " +
           std::string(counter.word);
  };
  for (const Counter counter : counters) {
    if (integer_at(object, {"status", counter.field}) < wanted) return in_progress(text(counter));
  }
  if (const std::int64_t pods = integer_at(object, {"status", "replicas"}); pods > wanted) {
    return in_progress(std::to_string(pods) + " pods instead of " + std::to_string(wanted));
  }
  return current(text(*counters.begin()));
}

Readiness by_condition(const Json& object, const std::string& type) {
  const Json& condition = condition_of(object, type);
  if (condition.is_null()) return in_progress("no condition " + type);
  if (is_outdated(condition, object)) return in_progress("condition " + type + " is of an earlier generation");
  return text_at(condition, {"status"}) == "True" ? current() : in_progress(condition_text(condition));
}

Readiness of_deployment(const Json& object) {
  Readiness pods = by_counters(object, replicas(object),
                               {{"readyReplicas", "ready"}, {"updatedReplicas", "updated"}, {"availableReplicas", "available"}});
  if (text_at(condition_of(object, "Progressing"), {"reason"}) == "ProgressDeadlineExceeded") {
    return failed(pods.message + ", progress deadline exceeded");
  }
  return pods.ready && condition_status(object, "Available") != "True" ? by_condition(object, "Available") : pods;
}

Readiness of_stateful_set(const Json& object) {
  Readiness pods = by_counters(object, replicas(object), {{"readyReplicas", "ready"}});
  if (!pods.ready || text_at(object, {"spec", "updateStrategy", "type"}) == "OnDelete") return pods;
  const std::int64_t wanted = replicas(object) - integer_at(object, {"spec", "updateStrategy", "rollingUpdate", "partition"}),
                     updated = integer_at(object, {"status", "updatedReplicas"});
  return updated < wanted ? in_progress(std::to_string(updated) + " of " + std::to_string(wanted) + " updated") : pods;
}

Readiness of_daemon_set(const Json& object) {
  if (integer_at(object, {"status", "observedGeneration"}) == 0) return in_progress("no status yet");
  return by_counters(object, integer_at(object, {"status", "desiredNumberScheduled"}),
                     {{"numberReady", "ready"}, {"updatedNumberScheduled", "updated"}, {"numberAvailable", "available"}});
}

Readiness of_replica_set(const Json& object) {
  if (condition_status(object, "ReplicaFailure") == "True") return in_progress(condition_text(condition_of(object, "ReplicaFailure")));
  return by_counters(object, replicas(object), {{"readyReplicas", "ready"}, {"availableReplicas", "available"}});
}

Readiness of_pod(const Json& pod) {
  const std::string phase = text_at(pod, {"status", "phase"}, "Pending");
  if (phase == "Succeeded" || (phase == "Running" && condition_status(pod, "Ready") == "True")) return current();
  if (phase == "Failed") return failed("Failed: " + text_at(pod, {"status", "reason"}, "a container ended with an error"));
  const std::string trouble = client::pod_trouble(pod);
  return in_progress((phase == "Running" ? "not Ready" : phase) + (trouble.empty() ? "" : ": " + trouble));
}

Readiness of_job(const Json& job) {
  if (condition_status(job, "Failed") == "True") return failed(condition_text(condition_of(job, "Failed")));
  if (condition_status(job, "Complete") == "True" || runtime::bool_at(job, {"spec", "suspend"})) return current();
  return in_progress(std::to_string(integer_at(job, {"status", "succeeded"})) + " of " +
                     std::to_string(integer_at(job, {"spec", "completions"}, 1)) + " completed");
}

Readiness of_claim(const Json& claim) {
  const std::string phase = text_at(claim, {"status", "phase"}, "Pending");
  return phase == "Bound" ? current() : in_progress(phase);
}

Readiness of_service(const Json& service) {
  return text_at(service, {"spec", "type"}) == "LoadBalancer" && text_at(service, {"spec", "clusterIP"}).empty()
             ? in_progress("no cluster IP")
             : current();
}

Readiness of_definition(const Json& definition) {
  if (condition_status(definition, "NamesAccepted") == "False") return failed(condition_text(condition_of(definition, "NamesAccepted")));
  return by_condition(definition, "Established");
}

Readiness of_any(const Json& object) {
  static const std::map<std::string, Readiness (*)(const Json&)> built_in{
      {"apps/Deployment", of_deployment},
      {"apps/StatefulSet", of_stateful_set},
      {"apps/DaemonSet", of_daemon_set},
      {"apps/ReplicaSet", of_replica_set},
      {"/ReplicationController", of_replica_set},
      {"/Pod", of_pod},
      {"/PersistentVolumeClaim", of_claim},
      {"/Service", of_service},
      {"/Node", [](const Json& node) { return by_condition(node, "Ready"); }},
      {"batch/Job", of_job},
      {"apiextensions.k8s.io/CustomResourceDefinition", of_definition},
      {"apiregistration.k8s.io/APIService", [](const Json& service) { return by_condition(service, "Available"); }},
  };
  if (client::is_deleting(object)) return in_progress("Terminating");
  if (is_outdated(runtime::find(object, {"status"}), object)) {
    return in_progress("its controller has not seen generation " + std::to_string(integer_at(object, {"metadata", "generation"})));
  }
  if (condition_status(object, "Stalled") == "True") return failed(condition_text(condition_of(object, "Stalled")));
  if (condition_status(object, "Reconciling") == "True") return in_progress(condition_text(condition_of(object, "Reconciling")));
  if (const auto rule = built_in.find(api_group_of(object) + "/" + text_at(object, {"kind"})); rule != built_in.end()) {
    return rule->second(object);
  }
  for (const char* word : {"Failed", "Degraded", "Error"}) {
    if (condition_status(object, word) == "True") return in_progress(condition_text(condition_of(object, word)));
    for (const std::string field : {"phase", "state", "status", "health"}) {
      if (boost::iequals(text_at(object, {"status", field}), word)) return in_progress(field + " " + word);
    }
  }
  if (!condition_of(object, "Ready").is_null()) return by_condition(object, "Ready");
  return condition_of(object, "Available").is_null() ? current() : by_condition(object, "Available");  // what kubebuilder scaffolds
}

}  // namespace
}  // namespace kstatus

Readiness readiness_of(const Json& object) { return kstatus::of_any(object); }

std::string object_title(const Json& object) { return runtime::text_at(object, {"kind"}) + " " + client::key_of(object); }

std::string api_group_of(const Json& object) {
  const std::string version = runtime::text_at(object, {"apiVersion"});
  const std::size_t slash = version.find('/');
  return slash == std::string::npos ? "" : version.substr(0, slash);
}

bool is_custom_resource(const Json& object) {
  const std::string group = api_group_of(object);
  return group.find('.') != std::string::npos && !group.ends_with(".k8s.io");
}

std::string condition_text(const Json& condition) {
  std::string text = runtime::text_at(condition, {"type"}) + "=" + runtime::text_at(condition, {"status"});
  for (const char* field : {"reason", "message"}) {
    if (const std::string part = runtime::text_at(condition, {field}); !part.empty()) text += ": " + part;
  }
  return text;
}

bool is_outdated(const Json& status, const Json& object) {
  const std::int64_t generation = runtime::integer_at(object, {"metadata", "generation"});
  return runtime::integer_at(status, {"observedGeneration"}, generation) < generation;
}

}  // namespace skidpad::scenario
