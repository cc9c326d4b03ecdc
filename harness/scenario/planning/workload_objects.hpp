/// @file workload_objects.hpp
/// The Deployments and Services of a scenario's workload.
#pragma once

#include "harness/history/timers.hpp"
#include "harness/runtime/json.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// The port every workload container listens on.
inline constexpr int workload_port = 8080;

/// Followed by the pod's name on the command line of a stateful pod.
inline constexpr std::string_view writer_flag = "--writer=";

/// The image where the cluster is of our making, whose kubelets know it.
inline constexpr char own_workload_image[] = "skidpad/workload:1";

/// In the order they are created. @param image  runs the program `workload`, or one that answers as it does. @param cpu_milli  that each pod asks for
std::vector<Json> workload_objects(const Workload& workload, const history::Timers& timers, const std::string& namespace_name, const std::string& image, std::int64_t cpu_milli);

/// Of all deployments together.
std::int64_t pod_count(const Workload& workload);

}  // namespace skidpad::scenario
