#include "harness/fault/shortage_fault.hpp"

namespace skidpad::fault::types {

FaultType cpu_pressure() {
  return {.word = "cpu_pressure",
          .about = "other programs keep the node's CPUs busy",
          .witness = "a check on the node",
          .lasts = Lasts::always_for_a_time,
          .overlap = Overlap::refused_on_one_node,
          .keys = {Key{"load", Need::optional, "share of all CPUs that they use", language::ShareRule{}, runtime::Ratio{1, 1}}},
          .needs = driver::Capability::withhold_processors,
          .effects = {history::Effect::member_hit, history::Effect::member_slowed},
          .make = [](Order order) {
            client::machines::Shortage shortage{.of = client::machines::Supply::processors, .share = *order.settings.share("load")};
            return make_shortage_fault(order.scene, std::move(shortage), std::move(order.targets));
          }};
}

}  // namespace skidpad::fault::types
