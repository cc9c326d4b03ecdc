#include "harness/fault/processes.hpp"

#include <algorithm>
#include <vector>

#include "harness/cluster/addon.hpp"

namespace skidpad::fault {

using language::Role;

const std::string& bootstrapping_process() {
  static const std::string word = cluster::word_for(cluster::Duty::bootstraps);
  return word;
}

std::span<const ProcessType> process_types() {
  static const std::vector<ProcessType> all = [] {
    std::vector<ProcessType> types{
        ProcessType{"kubelet", std::nullopt},
        ProcessType{.word = "etcd", .runs_on = Role::etcd, .layer = "etcd"},
        ProcessType{.word = "kube_apiserver", .runs_on = Role::control_plane, .layer = "api"},
        ProcessType{.word = "kube_scheduler", .runs_on = Role::control_plane, .layer = "controllers"},
        ProcessType{.word = "kube_controller_manager", .runs_on = Role::control_plane, .layer = "controllers"},
    };
    for (const cluster::Addon* controller : cluster::addons()) {
      if (controller->word.empty()) continue;
      types.push_back(ProcessType{controller->word, Role::control_plane, controller->self_hosted_only ? "" : controller->word,
                                  controller->self_hosted_only, controller->layer});
    }
    types.push_back(ProcessType{.word = bootstrapping_process(), .runs_on = Role::control_plane, .self_hosted_only = true});
    // Every process of the workload's pods on the node.
    types.push_back(ProcessType{.word = "workload", .runs_on = Role::worker, .layer = "workload"});
    for (const std::string_view service : {"cluster_dns", "kube_proxy"}) {
      types.push_back(ProcessType{.word = service, .runs_on = std::nullopt, .layer = "workload"});
    }
    return types;
  }();
  return all;
}

const ProcessType* find_process(std::string_view word) {
  for (const ProcessType& type : process_types()) {
    if (type.word == word) return &type;
  }
  return nullptr;
}

std::string_view layer_of_process(std::string_view word) {
  const ProcessType* const type = find_process(word);
  return type == nullptr ? "controllers" : type->layer;
}

std::string program_of(std::string_view process) {
  std::string name(process);
  std::replace(name.begin(), name.end(), '_', '-');
  return name;
}

}  // namespace skidpad::fault
