// An administrator vouches that a node is off. Nothing checks that, here or in Kubernetes.
#include "harness/fault/node_setting_fault.hpp"
#include "harness/suites/node_healing/faults.hpp"

namespace skidpad::fault::types {

FaultType out_of_service() {
  return {
      .word = "out_of_service",
      .about = "an administrator's action: the Node is tainted as out of service",
      .details =
          "If the node is not Ready, Kubernetes deletes its pods without waiting for the kubelet, so that stateful pods can start "
          "elsewhere.",
      .witness = "the object as stored in etcd",
      .lasts = Lasts::as_long_as_asked,
      .touches = "Node",
      .touches_how = "taints a Node",
      .effects = {history::Effect::workload_changed},
      .make = [](Order order) { return make_node_setting(order, "taint node.kubernetes.io/out-of-service:NoExecute", "nodeshutdown"); }};
}

}  // namespace skidpad::fault::types
