/// @file faults.hpp
/// The kinds of faults of this suite. Each is a function that describes it, in a file of faults/.
#pragma once

#include "harness/fault/fault_types.hpp"

namespace skidpad::fault::types {

FaultType publish_template();
FaultType change_template();

}  // namespace skidpad::fault::types
