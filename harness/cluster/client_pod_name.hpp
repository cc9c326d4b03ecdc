/// @file client_pod_name.hpp
/// The name that distinguishes the client pod, which sends probes and traffic, from the workload's pods.
#pragma once

#include "harness/runtime/json.hpp"

namespace skidpad::cluster {

/// The name of its Deployment and its Service, and the value of its label `app`.
inline constexpr char client_pod_name[] = "skidpad-client";

inline bool is_client_pod(const Json& pod) { return runtime::text_at(pod, {"metadata", "labels", "app"}) == client_pod_name; }

}  // namespace skidpad::cluster
