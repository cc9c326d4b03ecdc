/// @file dark_zone.hpp
/// All workers of a zone that fall silent at once are a room or a switch, not broken machines: none of them is to be replaced while that lasts.
/// Limit: a healer that was hindered meanwhile may have heard of them one by one, and is not judged.
#pragma once

#include "harness/check/verdict.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

/// Reads `object` of workers, and `remediation`.
ConductResult check_dark_zone_left_alone(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType dark_zone_left_alone;
}

}  // namespace skidpad::check
