#include "harness/fault/shortage_fault.hpp"

namespace skidpad::fault::types {

FaultType registry_away() {
  return {.word = "registry_away",
          .about = "the node cannot reach an image registry; containers whose images it already has start as usual",
          .witness = "a check on the node",
          .lasts = Lasts::always_for_a_time,
          .overlap = Overlap::refused_on_one_node,
          .keys = {Key{"registry", Need::required, "its host name or IPv4 address, such as registry.k8s.io",
                       language::TextRule{"^[A-Za-z0-9]([-.A-Za-z0-9]{0,251}[A-Za-z0-9])?$", client::machines::is_host,
                                          "a host name or IPv4 address, such as registry.k8s.io"}}},
          .needs = driver::Capability::withhold_registry,
          .effects = {history::Effect::services_hit},
          .make = [](Order order) {
    client::machines::Shortage shortage{.of = client::machines::Supply::registry, .registry = order.settings.text("registry")};
    return make_shortage_fault(order.scene, std::move(shortage), std::move(order.targets));
  }};
}

}  // namespace skidpad::fault::types
