/// @file checkpoint_files.hpp
/// What is on a node's disk of one pod's checkpoint, and whether it is worth anything: a copy that a kubelet can start without any API server, with
/// the Secrets and ConfigMaps that the API has now.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/client/machines/machine_provider_client.hpp"

namespace skidpad::scenario {

using FileModes = std::map<std::string, unsigned>;  ///< by path, of all files below /etc/kubernetes of one node

/// "active", "inactive" or "none".
std::string copy_of(const std::string& pod, const FileModes& files);

/// Reads on when something changed, so that looking often is cheap.
class CheckpointFiles {
 public:
  CheckpointFiles(client::KubernetesClient& api, client::machines::MachineProviderClient& machines) : api_(api), machines_(machines) {}
  /// Asks for the objects that copies are compared with. False if some could not be had.
  runtime::Task<bool> begin_look();
  /// While nobody answers there is nothing to compare with.
  void forget() { objects_.clear(); }
  struct Finding {
    std::string data;             ///< of what the pod mounts: "none", "partial", "stale", "surplus" where old versions lie beside it, or "whole"
    std::vector<std::string> flaws; ///< what no copy may ever have
  };
  runtime::Task<Finding> look_at(std::string pod, std::string node, std::string copy, Json volumes, FileModes files);

 private:
  runtime::Task<bool> is_current(std::string node, std::string directory, Json object);

  client::KubernetesClient& api_;
  client::machines::MachineProviderClient& machines_;
  std::map<std::string, client::ObjectPointer> objects_;         ///< "secret/NAME", "configMap/NAME"; empty while nobody answers
  std::map<std::string, std::pair<std::string, Finding>> seen_;  ///< by pod: of which files and objects, and what was found
};

}  // namespace skidpad::scenario
