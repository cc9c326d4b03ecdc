/// @file pod_resources.hpp
/// What the containers of a pod take together, as scheduler and quotas count it.
#pragma once

#include <string_view>

#include "harness/runtime/json.hpp"

namespace skidpad::client {

/// The pod's peak: the sum of all containers and sidecars, or, if larger, one init container plus the sidecars that started before it.
/// @param amounts_of  returns one container's amounts, as any type with add() and raise_to()
template <typename AmountsOf>
auto most_at_once(const Json& pod_spec, const AmountsOf& amounts_of) {
  using Amounts = decltype(amounts_of(pod_spec));
  Amounts together{};
  Amounts sidecars{};
  Amounts before{};
  for (const Json& container : runtime::list_at(pod_spec, {"containers"})) together.add(amounts_of(container));
  for (const Json& container : runtime::list_at(pod_spec, {"initContainers"})) {
    const Amounts own = amounts_of(container);
    if (runtime::text_at(container, {"restartPolicy"}) == "Always") {
      together.add(own);
      sidecars.add(own);
    } else {
      Amounts while_it_runs = sidecars;
      while_it_runs.add(own);
      before.raise_to(while_it_runs);
    }
  }
  together.raise_to(before);
  return together;
}

}  // namespace skidpad::client
