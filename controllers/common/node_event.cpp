#include "controllers/common/node_event.hpp"

namespace skidpad::controllers {

std::string event_name(const NodeEvent& entry) {
  std::string name = entry.node + "." + entry.occasion + "." + entry.reason;
  std::ranges::transform(name, name.begin(), [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; });
  return name;
}

runtime::Task<runtime::Result<void>> report_once(client::KubernetesClient& client, std::string component, NodeEvent entry) {
  using runtime::ErrorCode;
  const std::string time = runtime::format_rfc3339(client.runtime().wall_now());
  Json event = Json::object();
  event["metadata"]["name"] = event_name(entry);
  event["metadata"]["namespace"] = "default";
  event["involvedObject"]["apiVersion"] = "v1";
  event["involvedObject"]["kind"] = "Node";
  event["involvedObject"]["name"] = entry.node;
  if (!entry.uid.empty()) event["involvedObject"]["uid"] = entry.uid;
  event["reason"] = entry.reason;
  event["message"] = entry.message;
  event["type"] = entry.warning ? "Warning" : "Normal";
  event["firstTimestamp"] = time;
  event["lastTimestamp"] = time;
  event["count"] = 1;
  event["source"]["component"] = component;
  event["reportingComponent"] = component;
  event["reportingInstance"] = client.runtime().host_name();
  auto created = co_await client.create(client::types::events, std::move(event));
  if (!created && created.error().code != ErrorCode::already_exists) {
    const ErrorCode code = created.error().code;
    Json fields = Json::object();
    fields["node"] = entry.node;
    fields["reason"] = entry.reason;
    fields["error"] = created.error().message;
    client.runtime().log().warning("event_not_written", fields);
    // An Event that the API will never accept must not block a repair.
    if (code != ErrorCode::invalid && code != ErrorCode::unsupported && code != ErrorCode::not_found) co_return created.error();
  }
  co_return runtime::success();
}

}  // namespace skidpad::controllers
