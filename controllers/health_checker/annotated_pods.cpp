#include "controllers/health_checker/annotated_pods.hpp"

#include <algorithm>

#include "harness/client/kubernetes/names.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::controllers::health_checker {
namespace {

constexpr char from_annotations_label[] = "health.skidpad.dev/from-annotations";
constexpr char asked_check_index[] = "asked-check";

bool is_from_annotations(const Json& check) { return client::labels_of(check).contains(from_annotations_label); }

/// "" if the pod asks for none.
std::string asked_check_key(const Json& pod) {
  if (!health::asks_for_check(client::annotations_of(pod)) || client::is_pod_finished(pod)) return "";
  return client::make_key(client::namespace_of(pod), check_name_for(workload_of(pod)));
}

}  // namespace

std::string check_name_for(const std::string& workload) {
  std::string name = workload;
  std::ranges::transform(name, name.begin(),
                         [](unsigned char letter) { return letter == '/' ? '-' : static_cast<char>(std::tolower(letter)); });
  return client::dns1123_subdomain_problems(name).empty() ? name : "workload-" + runtime::to_hex(runtime::sha256(workload)).substr(0, 16);
}

AnnotatedPods::AnnotatedPods(client::ControllerHost& host, Caches& caches)
    : host_(host), caches_(caches), queue_(caches.api.runtime(), queue_options("annotations")) {
  caches.pods.store().add_index(asked_check_index, [](const Json& pod, std::vector<std::string>& keys) {
    if (std::string key = asked_check_key(pod); !key.empty()) keys.push_back(std::move(key));
  });
  client::InformerHandler on_pods;
  on_pods.added = [this](const ObjectPointer& pod) { enqueue(*pod); };
  on_pods.updated = [this](const ObjectPointer& before, const ObjectPointer& now) {
    enqueue(*before);
    enqueue(*now);
  };
  on_pods.deleted = [this](const ObjectPointer& pod) {
    refusals_.erase(client::uid_of(*pod));
    enqueue(*pod);
  };
  caches.pods.add_handler(std::move(on_pods));
  caches.checks.add_handler(client::on_any_change([this](const ObjectPointer& check) { queue_.add(client::key_of(*check)); }));
  for (client::Informer* kind : caches.workloads()) {
    kind->add_handler(client::on_any_change([this, kind](const ObjectPointer& workload) {
      const std::string key =
          client::make_key(client::namespace_of(*workload), check_name_for(kind->type().kind + "/" + client::name_of(*workload)));
      if (caches_.checks.store().find(key)) queue_.add(key);
    }));
  }
}

void AnnotatedPods::enqueue(const Json& pod) {
  if (std::string key = asked_check_key(pod); !key.empty()) queue_.add(std::move(key));
}

Task<void> AnnotatedPods::lead() {
  return queue_.work(
      [this](std::string key) { return runtime::with_timeout(caches_.api.runtime(), reconcile_time_max, reconcile(std::move(key))); });
}

Task<Result<void>> AnnotatedPods::reconcile(std::string key) {
  const client::NamespacedName place = client::split_key(key);
  const std::vector<ObjectPointer> pods = caches_.pods.store().by_index(asked_check_index, key);
  const ObjectPointer stored = caches_.checks.store().find(key);
  if (stored && !is_from_annotations(*stored)) {
    for (const ObjectPointer& pod : pods) {
      refuse(*pod, "the HealthCheck " + place.name + " exists already, and was not made from annotations");
    }
    co_return runtime::success();
  }
  if (stored && pods.empty() && !is_still_requested(*stored)) {
    client::DeleteOptions exactly;
    exactly.uid = client::uid_of(*stored);
    CO_TRY(co_await caches_.api.remove(health::health_checks, place.namespace_name, place.name, exactly));
  }
  const std::optional<health::Spec> spec = wanted_spec(pods);
  if (spec && (!stored || runtime::find(*stored, {"spec"}) != to_json(*spec))) {
    Json check = {{"apiVersion", health::health_checks.api_version()}, {"kind", health::health_checks.kind}, {"spec", to_json(*spec)}};
    check["metadata"] =
        stored ? stored->at("metadata")
               : Json{{"name", place.name}, {"namespace", place.namespace_name}, {"labels", {{from_annotations_label, "true"}}}};
    auto writing =
        stored ? caches_.api.update(health::health_checks, std::move(check)) : caches_.api.create(health::health_checks, std::move(check));
    const auto written = co_await std::move(writing);
    if (!written && is_lasting_failure(queue_, key)) {
      host_.events().record(*pods.front(), client::types::pods, client::EventType::warning, "ReconcileFailed", written.error().message);
    }
    if (!written) co_return written.error();
  }
  co_await caches_.api.runtime().sleep_for(pause_after(pods.size()));
  co_return runtime::success();
}

std::optional<health::Spec> AnnotatedPods::wanted_spec(std::vector<ObjectPointer> pods) {
  std::ranges::stable_sort(pods, {}, [](const ObjectPointer& pod) {
    return std::pair(!client::is_deleting(*pod), runtime::text_at(*pod, {"metadata", "creationTimestamp"}));
  });
  std::optional<health::Spec> wanted;
  const Json* valid = nullptr;
  for (const ObjectPointer& pod : pods) {
    const Json& annotations = client::annotations_of(*pod);
    if (valid != nullptr && annotations == *valid) continue;
    auto spec = health::spec_from_annotations(annotations, workload_of(*pod));
    if (!spec) {
      refuse(*pod, spec.error().message);
      continue;
    }
    refusals_.erase(client::uid_of(*pod));
    wanted = std::move(spec.value());
    valid = &annotations;
  }
  return wanted;
}

/// A workload that is without pods for a moment keeps its check, and with it the count of its replacements.
bool AnnotatedPods::is_still_requested(const Json& check) {
  const auto [kind, name] = client::split_key(runtime::text_at(check, {"spec", "workload"}));
  for (const client::Informer* informer : caches_.workloads()) {
    const ObjectPointer workload = informer->type().kind == kind ? informer->store().find(client::namespace_of(check), name) : nullptr;
    if (workload) return health::asks_for_check(client::annotations_of(runtime::find(*workload, {"spec", "template"})));
  }
  return false;
}

void AnnotatedPods::refuse(const Json& pod, const std::string& why) {
  if (std::exchange(refusals_[client::uid_of(pod)], why) != why) {
    host_.events().record(pod, client::types::pods, client::EventType::warning, "HealthCheckRefused", why);
  }
}

}  // namespace skidpad::controllers::health_checker
