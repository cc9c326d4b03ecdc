#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

const FaultType* find_fault_type(std::string_view word) {
  for (const FaultType& type : fault_types()) {
    if (type.word == word) return &type;
  }
  return nullptr;
}

history::Effects effects_of(const FaultType& type, std::string_view process) {
  history::Effects effects = type.effects;
  if (process == "etcd") effects.add(history::Effect::member_hit);
  if (process == "cluster_dns" || process == "kube_proxy") effects.add(history::Effect::services_hit);
  // A kubelet that exits is restarted before its absence is noticed.
  if (process == "kubelet" && effects.has(history::Effect::process_frozen)) effects.add(history::Effect::node_silent);
  return effects;
}

}  // namespace skidpad::fault
