/// @file wrong_clocks.hpp
/// Whose clock may be wrong in a variation. Kubernetes itself does not tolerate it on the control plane: what is started or signed there
/// meanwhile gets tokens and certificates that are not valid yet, and no controller can help that. So only the controllers on trial are
/// misled.
#pragma once

#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

/// Not one that signs certificates itself.
bool bears_wrong_clock(const scenario::Scenario& scenario, std::string_view controller);

/// Each `clock_jump` of control-plane nodes becomes a `process_clock_jump` of a controller, where one runs.
void mislead_controllers_alone(scenario::Scenario& scenario);

}  // namespace skidpad::explore
