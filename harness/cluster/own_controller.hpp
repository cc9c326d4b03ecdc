/// @file own_controller.hpp
/// A controller of the user's: any program of this host, in pods on the control plane. docs/how-to/own-controller.md tells what it finds
/// there. Promise: to the harness it is one more controller (addon.hpp): faults can hit it, `explore` disturbs it, and its pods are to be
/// Ready. Limits: it needs a driver that runs programs; the simulator runs coroutines.
#pragma once

#include "harness/cluster/addon.hpp"

namespace skidpad::cluster {

const Addon& own_controller();

inline constexpr char own_controller_word[] = "own_controller";
// Its settings.
inline constexpr char command_key[] = "command";
inline constexpr char folder_key[] = "folder";
inline constexpr char patience_key[] = "unhealthy_after";

}  // namespace skidpad::cluster
