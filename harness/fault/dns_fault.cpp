#include "harness/fault/shortage_fault.hpp"

namespace skidpad::fault::types {

FaultType dns_failure() {
  return {.word = "dns_failure",
          .about = "programs on the node, including its pods, get no answer from name servers",
          .witness = "a check on the node",
          .lasts = Lasts::always_for_a_time,
          .needs = driver::Capability::withhold_names,
          .effects = {history::Effect::services_hit},
          .make = [](Order order) { return make_shortage_fault(order.scene, {.of = client::machines::Supply::names}, std::move(order.targets)); }};
}

}  // namespace skidpad::fault::types
