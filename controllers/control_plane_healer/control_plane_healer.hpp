/// @file control_plane_healer.hpp
/// The program control-plane-healer: replaces control-plane and etcd machines together with their etcd members.
/// Limits: the control plane consists of static pods, labelled as kubeadm labels them.
#pragma once

#include "harness/runtime/runtime.hpp"

namespace skidpad::controllers::control_plane_healer {

runtime::Task<int> control_plane_healer_main(runtime::Runtime& runtime, std::vector<std::string> arguments);

}  // namespace skidpad::controllers::control_plane_healer
