#include "harness/fault/shortage_fault.hpp"

namespace skidpad::fault::types {

FaultType memory_pressure() {
  return {.word = "memory_pressure",
          .about = "another program uses up the node's memory; if it runs out, the kernel kills that program first",
          .witness = "a check on the node",
          .lasts = Lasts::always_for_a_time,
          .overlap = Overlap::refused_on_one_node,
          .keys = {Key{"used", Need::required, "share of the node's memory in use, such as 95%", language::ShareRule{}}},
          .needs = driver::Capability::withhold_memory,
          .effects = {history::Effect::member_hit, history::Effect::member_slowed},
          .make = [](Order order) {
            client::machines::Shortage shortage{.of = client::machines::Supply::memory, .share = *order.settings.share("used")};
            return make_shortage_fault(order.scene, std::move(shortage), std::move(order.targets));
          }};
}

}  // namespace skidpad::fault::types
