#include "harness/fault/shortage_fault.hpp"

namespace skidpad::fault::types {

FaultType runtime_stopped() {
  return {.word = "runtime_stopped",
          .about = "the node's container runtime is stopped; containers keep running, but none is started or managed",
          .witness = "a check on the node",
          .lasts = Lasts::always_for_a_time,
          .needs = driver::Capability::stop_container_runtime,
          .effects = {history::Effect::node_silent},
          .make = [](Order order) {
    return make_shortage_fault(order.scene, {.of = client::machines::Supply::container_runtime}, std::move(order.targets));
  }};
}

}  // namespace skidpad::fault::types
