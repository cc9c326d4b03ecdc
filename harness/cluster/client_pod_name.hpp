/// @file client_pod_name.hpp
/// How to tell the pod from which probes and traffic come from those of the workload beside it.
#pragma once

#include "harness/runtime/json.hpp"

namespace skidpad::cluster {

/// Of its Deployment and its Service, and its label `app`.
inline constexpr char client_pod_name[] = "skidpad-client";

inline bool is_client_pod(const Json& pod) { return runtime::text_at(pod, {"metadata", "labels", "app"}) == client_pod_name; }

}  // namespace skidpad::cluster
