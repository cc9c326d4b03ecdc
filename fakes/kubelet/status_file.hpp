/// @file status_file.hpp
/// The kubelet writes <root-dir>/pods/UID/status.json for each pod, for other programs that read its disk.
/// Promise: the kubelet never reads this file, so the format of its own records (state.json) is free to change.
///
/// The file is replaced atomically whenever a container starts or ends, and removed with the pod. Ignore files of another `version`.
///     version, namespace, name, uid
///     static           the pod comes from a manifest on the node
///     containers       init containers first, in the order of the spec; each with `name`, `restartCount`, and:
///       running        as far as the kubelet knows: while it is down, it cannot notice an exit
///       log            the path of the latest log on this machine
///       ended          absent while it runs and before its first start: exitCode, message, startedAt, finishedAt, and
///                      reason (Completed, Error, StartError or Unknown)
#pragma once

#include "fakes/kubelet/pod_status.hpp"

namespace skidpad::fakes::kubelet {

inline constexpr char status_file_name[] = "/status.json";
/// Increases when a field changes its meaning or is removed, but not when one is added.
inline constexpr int status_file_version = 1;

/// @param log_paths  one per container: where its newest instance writes
Json status_file_of(const Json& pod, bool is_static, const std::vector<ContainerState>& containers,
                    const std::vector<std::string>& log_paths);

}  // namespace skidpad::fakes::kubelet
