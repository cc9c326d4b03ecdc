#include "harness/operators/disturbances/kinds.hpp"

namespace skidpad {

std::span<const scenario::DisturbanceKind> scenario::disturbance_kinds() {
#define SKIDPAD_LIST(name) operators::disturbances::name,
  static const DisturbanceKind all[] = {SKIDPAD_DISTURBANCES(SKIDPAD_LIST)};
#undef SKIDPAD_LIST
  return all;
}

}  // namespace skidpad
