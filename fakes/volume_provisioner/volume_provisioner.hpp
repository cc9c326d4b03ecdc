/// @file volume_provisioner.hpp
/// The storage driver of local clusters: network volumes, each a folder in a directory that all machines share.
/// It does the work of a CSI driver's sidecars and of the attach/detach controller, so it behaves alike beside any controller-manager.
#pragma once

#include "harness/runtime/runtime.hpp"

namespace skidpad::fakes::volume_provisioner {

runtime::Task<int> volume_provisioner_main(runtime::Runtime& runtime, std::vector<std::string> arguments);

}  // namespace skidpad::fakes::volume_provisioner
