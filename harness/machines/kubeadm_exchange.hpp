/// @file kubeadm_exchange.hpp
/// Replaces the kubelet and the static pods of a kubeadm node with those of another release.
/// Promise: only a release that is staged on the node is used. Files are replaced atomically, and a repeated request restarts nothing.
/// Limits: a replacement is not a fault, and nothing undoes it. So releases are staged only on clusters that are deleted afterwards.
#pragma once

#include "harness/machines/node_backend.hpp"

namespace skidpad::machines {

/// On a node, this directory has VERSION/kubelet for each staged release. The release's pod images are already in the container runtime.
inline constexpr char staged_releases_directory[] = "/opt/skidpad/releases";

class KubeadmExchange {
 public:
  /// As NodeBackend::run().
  using RunOnNode =
      std::function<Task<Result<CommandOutput>>(std::string node, std::vector<std::string> argv, std::string input, Duration timeout)>;

  /// @param root  prefix of the paths on the nodes
  explicit KubeadmExchange(RunOnNode run, std::string root = "") : run_(std::move(run)), root_(std::move(root)) {}

  /// Flags from kubeadm that the new kubelet no longer knows are left out. They are restored for a kubelet that knows them.
  /// @param image  its tag names the release; not_found if that is not staged
  Task<Result<void>> exchange_kubelet(std::string node, std::string image);
  Task<Result<void>> exchange_static_pod(std::string node, std::string pod, PodProgram program);

 private:
  /// Runs a script that sees $root, $releases, $release and $file, and returns its output.
  Task<Result<std::string>> run_for_release(std::string node, std::string image, std::string script, std::string file, std::string input);

  RunOnNode run_;
  std::string root_;
};

}  // namespace skidpad::machines
