/// @file faults.hpp
/// The kinds of faults of this suite. Each is a function that describes it, in a file of faults/.
#pragma once

#include "harness/fault/fault_types.hpp"

namespace skidpad::fault::types {

FaultType mark_node();
FaultType change_pool();
FaultType add_worker();
FaultType abandon_worker();
FaultType name_taken();
FaultType avoid_node();
FaultType out_of_service();

}  // namespace skidpad::fault::types
