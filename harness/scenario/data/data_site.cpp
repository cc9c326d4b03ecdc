#include "harness/scenario/data/data_site.hpp"

#include <re2/re2.h>

#include "harness/client/kubernetes/selector.hpp"
#include "harness/driver/container_access.hpp"
#include "harness/history/data_events.hpp"
#include "harness/scenario/own/users_pods.hpp"
#include "harness/scenario/probes/secrets.hpp"

namespace skidpad::scenario {

using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;
using runtime::text_at;

DataSite::DataSite(RunContext& run, const DataSpec& spec)
    : run(run),
      spec(spec),
      clients(spec.clients ? *spec.clients : spec.replicas.value()),
      script{.add = spec.add ? spec.add->command : "", .read = spec.read.value_or(""), .program = spec.program.value_or("")},
      every(spec.every ? run.plan.resolved(*spec.every) : std::chrono::milliseconds(100)),
      timeout(spec.timeout ? run.plan.resolved(*spec.timeout) : std::chrono::seconds(5)) {
  if (spec.add && spec.add->acknowledged) script.acknowledged = std::make_shared<const RE2>(*spec.add->acknowledged, RE2::Quiet);
  for (const std::string& file : spec.files) {
    auto bytes = run.runtime.disk().read(file);
    if (!bytes) run.refuse("data.files", bytes.error().message + "; expected files that can be read");
    script.files.push_back({runtime::file_name(file), std::move(bytes.value())});
  }
}

std::vector<std::string> DataSite::pods(const DataPods& which) const {
  const client::Selector selector = client::Selector::parse(which.pods).value();
  const bool is_confined = which.namespace_name || run.driver.existing() != nullptr;
  const std::set<std::string> namespaces = which.namespace_name ? std::set{*which.namespace_name} : judged_namespaces(run);
  std::vector<std::string> keys;
  for (const auto& [key, pod] : run.view->pod_informer().store().objects()) {
    if (is_confined && !namespaces.contains(client::namespace_of(*pod))) continue;
    if (selector.matches(client::labels_of(*pod)) && !client::is_deleting(*pod) && !client::is_pod_finished(*pod)) keys.push_back(key);
  }
  return keys;
}

std::vector<std::string> DataSite::follow_replicas() {
  if (!spec.replicas) return {};
  for (const std::string& key : pods(*spec.replicas)) replica_uids_[key] = client::uid_of(*pod(key));
  std::vector<std::string> keys;
  for (const auto& [key, uid] : replica_uids_) {
    const client::ObjectPointer now = pod(key);
    if (now && client::uid_of(*now) == uid && !client::is_deleting(*now) && !client::is_pod_finished(*now)) keys.push_back(key);
  }
  return keys;
}

client::ObjectPointer DataSite::pod(const std::string& key) const { return run.view->pod_informer().store().find(key); }

std::string DataSite::title(const std::string& key) const {
  const std::string usual = run.plan.workload_namespace + "/";
  return key.starts_with(usual) ? key.substr(usual.size()) : key;
}

workload::StorePod DataSite::store_pod(const std::string& key) const {
  const client::ObjectPointer found = pod(key);
  return {key.substr(key.find('/') + 1), found ? text_at(*found, {"status", "podIP"}) : ""};
}

void DataSite::note_failure(const std::string& key, const Error& error, Duration called) {
  if (error.code != ErrorCode::timeout && error.code != ErrorCode::corrupt) return;
  const std::string why = Redactor().redact(error.message);
  const Duration hung_for =
      error.code == ErrorCode::timeout ? std::max<Duration>(run.now() - called, std::chrono::milliseconds(1)) : Duration::zero();
  run.recorder.event(run.now(), title(key), history::DataClientFailed{.why = why, .hung_for = hung_for});
  if (error.code == ErrorCode::corrupt && broken.empty()) broken = "the client in " + title(key) + " failed: " + why;
}

history::Operation DataSite::operation(const std::string& key, std::string_view name) const {
  return {.client = title(key), .workload = history::data_subject, .operation = std::string(name), .call = run.now()};
}

void DataSite::record(history::Operation operation, const Error* error) const {
  operation.returned = run.now();
  operation.outcome = history::Outcome::ok;
  if (error != nullptr) {
    operation.outcome = error->code == ErrorCode::refused ? history::Outcome::failed : history::Outcome::unknown;
    operation.error = Redactor().redact(error->message);
  }
  run.recorder.operation(operation);
}

Task<Result<void>> PodClient::open_shell(client::ObjectPointer pod, std::string container, std::string id) {
  RunContext& run = site_.run;
  if (is_through_api_ != true) {
    const Result<void> direct = co_await client_.connect(driver::shell_beside_api(run.driver, run.admin->config(), *pod, container, id));
    if (direct) is_through_api_ = false;
    // The API cannot reach a container that is not running either, so the next try starts with the direct way again.
    if (is_through_api_ || driver::is_own_container(id)) co_return direct;
  }
  CO_TRY(co_await client_.connect(driver::shell_through_api(run.driver, run.admin->config(), *pod, container)));
  is_through_api_ = true;
  co_return runtime::success();
}

Task<Result<void>> PodClient::connect() {
  const client::ObjectPointer pod = site_.pod(key_);
  const std::string container = pod ? site_.clients.container.value_or(driver::default_container(*pod)) : "";
  const Result<std::string> id = pod ? driver::container_id(*pod, container) : Error(ErrorCode::not_found, "the pod is gone");
  if (!id || id.value() != container_id_) client_.disconnect();
  if (!id) co_return id.error();
  if (client_.is_connected()) co_return runtime::success();
  CO_TRY(co_await open_shell(pod, container, id.value()));
  if (std::exchange(container_id_, id.value()) == id.value()) co_return runtime::success();
  const history::DataClientBegan began{.node = text_at(*pod, {"spec", "nodeName"}), .through_api = is_through_api_ == true};
  site_.run.recorder.event(site_.run.now(), site_.title(key_), began);
  co_return runtime::success();
}

}  // namespace skidpad::scenario
