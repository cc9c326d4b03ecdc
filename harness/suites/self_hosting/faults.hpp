/// @file faults.hpp
/// The kinds of faults of this suite. Each is a function that describes it, in a file of faults/.
#pragma once

#include "harness/fault/fault_types.hpp"

namespace skidpad::fault::types {

FaultType bind_pod();
FaultType mislead_checkpointer();
FaultType stray_files();
FaultType stray_secret();
FaultType no_scheduler();

}  // namespace skidpad::fault::types
