/// @file wrong_clocks.hpp
/// Decides which clocks may be wrong in a variation. Kubernetes itself does not tolerate a wrong clock on the control plane: anything
/// started or signed there meanwhile gets tokens and certificates that are not valid yet, and no controller can fix that. So only the
/// controllers under test get a wrong clock.
#pragma once

#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

/// Whether the controller tolerates a wrong clock. A controller that signs certificates does not.
bool bears_wrong_clock(const scenario::Scenario& scenario, std::string_view controller);

/// Each `clock_jump` of control-plane nodes becomes a `process_clock_jump` of a controller, where one runs.
void mislead_controllers_alone(scenario::Scenario& scenario);

}  // namespace skidpad::explore
