/// @file user_container.hpp
/// How a container is started whose image a scenario has replaced by a stand-in, a program or an archive. Pure.
/// Limits: `privileged`, capabilities and resource limits are ignored.
#pragma once

#include "fakes/kubelet/image_store.hpp"
#include "fakes/kubelet/pod_status.hpp"
#include "fakes/kubelet/volumes.hpp"
#include "harness/client/machines/container_launch.hpp"

namespace skidpad::fakes::kubelet {

/// An idle process that faults can kill. It exits at once where something waits for its completion: as an init container, in a Job, and in
/// a Helm hook.
runtime::ProcessSpec stand_in_process(const Json& pod, ContainerKind kind, const Environment& environment);

/// What runs for a container of that pod. The store must have patterns.
client::machines::ImageKind kind_in_pod(ImageStore& images, const Json& pod, ContainerKind kind, const std::string& image);

struct ContainerSite {
  const Json& pod;
  const Json& container;
  const VolumePaths& volumes;
  const client::machines::ImagePatterns& patterns;
  std::string directory;  ///< the container's own, with the files hosts, resolv.conf and termination-log
  std::string network_namespace;
};

/// Errors: those that a kubelet shows as CreateContainerConfigError.
runtime::Result<client::machines::ContainerLaunch> plan_launch(const ContainerSite& site, const Image& image, Environment environment);

/// The pod's /etc/hosts.
std::string hosts_file_of(const Json& pod, const std::string& address, const std::string& hostname);

/// @param command  to run in the container; none starts the container itself
runtime::ProcessSpec launcher_process(const std::string& launcher, const std::string& directory,
                                      const std::vector<std::string>& command = {});

}  // namespace skidpad::fakes::kubelet
