/// @file node_setting_fault.hpp
/// An administrator's action that adds one annotation or taint to Nodes. Witness: the Nodes as stored in etcd.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

/// @param setting  as in node_settings.hpp
std::unique_ptr<Fault> make_node_setting(const Order& order, const std::string& setting, const std::string& value);

}  // namespace skidpad::fault
