#include "harness/fault/pod_network_fault.hpp"
#include "harness/fault/pod_trouble_fault.hpp"
#include "harness/fault/shortage_fault.hpp"

namespace skidpad::fault::types {

FaultType dns_failure() {
  const auto in_pods = [](Order order) { return make_pod_network_fault(order, {.rule = {.cut = true}, .inbound = false, .port = 53}); };
  return {
      .word = "dns_failure",
      .about = "the pods, or all programs on the nodes, get no answer from name servers",
      .witness = "a check on the node, or the pods' packet counters",
      .lasts = Lasts::always_for_a_time,
      .keys = {pod_scope()},
      .needs = driver::Capability::withhold_names,
      .effects = {history::Effect::services_hit},
      .make =
          [](Order order) { return make_shortage_fault(order.scene, {.of = client::machines::Supply::names}, std::move(order.targets)); },
      .on_pods = {.make = in_pods, .falls_back = any_pod}};
}

}  // namespace skidpad::fault::types
