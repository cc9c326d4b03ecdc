/// @file etcd_handover.hpp
/// Whether etcd moved from the member that a cluster begins with into pods without harm, by its member list (event kind `etcd_handover`:
/// subject etcd; field members, each with name, voter and started; told when it changes) and by somebody who wrote to it all the while.
#pragma once

#include "harness/check/remediation.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

inline constexpr std::string_view etcd_handover_event = "etcd_handover";
inline constexpr std::string_view first_etcd_member = "bootstrap";
/// The traffic that goes on meanwhile.
inline constexpr std::string_view etcd_handover_workload = "handover";

/// fail: the first member left before every other one was a started voter, or never; or, before any fault was made, it left while it led
/// (field led_by_first) or no write was acknowledged for more than 10 s. unknown when nobody looked.
ConductResult check_etcd_handed_over(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType etcd_handed_over;
}

}  // namespace skidpad::check
