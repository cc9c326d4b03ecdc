/// @file status_file.hpp
/// What a kubelet tells whoever reads its disk: of each pod the file <root-dir>/pods/UID/status.json.
/// Promise: the kubelet never reads it, so its own records (state.json) may change as they like.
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
/// Grows when a field changes its meaning or goes; not for new ones.
inline constexpr int status_file_version = 1;

/// @param log_paths  one per container: where its newest instance writes
Json status_file_of(const Json& pod, bool is_static, const std::vector<ContainerState>& containers,
                    const std::vector<std::string>& log_paths);

}  // namespace skidpad::fakes::kubelet
