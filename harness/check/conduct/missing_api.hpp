/// @file missing_api.hpp
/// An operator whose CustomResourceDefinition is missing is Ready and holds its Lease, but does not work. Its calls show that it waits.
#pragma once

#include "harness/check/conduct/call_record.hpp"

namespace skidpad::check {

/// The API group or resource that the controller seems to wait for; "" if there is none. Checking once for an optional API, alongside other
/// work, does not count as waiting.
std::string awaited_api(const CallRecord& controller);

}  // namespace skidpad::check
