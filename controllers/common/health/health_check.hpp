/// @file health_check.hpp
/// What a user can ask of the health checker: the spec of a HealthCheck, and the annotations and labels on pods and Nodes.
/// Promise: a Spec that was parsed here is safe to put on the wire. Every validation error names its field.
#pragma once

#include <optional>

#include "harness/client/kubernetes/resource_type.hpp"
#include "harness/runtime/json.hpp"
#include "harness/runtime/time.hpp"

namespace skidpad::controllers::health {

inline const client::ResourceType health_checks{"skidpad.dev", "v1", "healthchecks", "HealthCheck", client::Scope::namespaced};

/// A pod's annotations with this prefix stand for the fields of a spec, as request-line does for requestLine.
inline constexpr std::string_view annotation_prefix = "health.skidpad.dev/";
/// On a pod, or on a Node for everything that runs there. Until this time (RFC 3339) the target counts as initializing, and is not
/// replaced.
inline constexpr char recovering_until_annotation[] = "health.skidpad.dev/recovering-until";
/// A Node with this label is never a reporter.
inline constexpr char skip_label[] = "health.skidpad.dev/skip";

enum class Strategy {
  none,
  recreate,
  recreate_on_quorum
};
/// As in a spec: "recreateOnQuorum".
std::string_view to_text(Strategy strategy);

struct Spec {
  Json selector;             ///< a LabelSelector; null with `workload`
  std::string workload;      ///< "Deployment/web": its annotated pods
  std::string host_service;  ///< "kubelet": the selector selects Nodes
  std::string container;     ///< "" = the one that declares the port, or else the first
  std::uint16_t port = 0;
  std::string request_line;  ///< "METHOD TARGET HTTP/1.x" without quotes; "" = only connect
  bool tls = false;
  bool loopback = false;  ///< checked at 127.0.0.1, only by its own host
  runtime::Duration interval = std::chrono::seconds(2);
  runtime::Duration response_timeout = std::chrono::seconds(2);
  std::int64_t healthy_threshold = 2;
  std::int64_t unhealthy_threshold = 3;
  runtime::Duration initializing_timeout = std::chrono::minutes(1);
  runtime::Duration reinitializing_timeout = std::chrono::minutes(1);
  Strategy strategy = Strategy::recreate;
  std::optional<std::int64_t> quorum;
  std::optional<std::int64_t> scale;
  bool retain_ip = false;
  bool operator==(const Spec&) const = default;
};

/// Fails with `invalid` and a message that begins with the field: "port: must be ...".
runtime::Result<Spec> spec_from_json(const Json& spec);
/// Times are in milliseconds.
Json to_json(const Spec& spec);

/// Whether any of a pod's annotations is meant as a field of a spec.
bool asks_for_check(const Json& annotations);
/// Fails with `invalid` and a message that begins with the annotation.
runtime::Result<Spec> spec_from_annotations(const Json& annotations, const std::string& workload);

/// The OpenAPI schema of a spec, with which the API server refuses bad ones.
Json spec_schema();

}  // namespace skidpad::controllers::health
