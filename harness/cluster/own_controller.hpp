/// @file own_controller.hpp
/// A controller of the user's: any program of this host, run in pods on the control plane. docs/how-to/own-controller.md describes its
/// environment.
/// Promise: the harness treats it like any other controller (addon.hpp): faults can hit it, `explore` disturbs it, and its pods must be
/// Ready.
/// Limits: it needs a driver that runs programs; the simulator runs coroutines.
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
