/// @file added_etcd.hpp
/// A cluster that the etcd operator is asked for comes to serve, whatever happened while it was made. Reads the events `outcome` of the fault add_etcd.
/// Excused: one that had too little calm before it was deleted, or that has lost a member's data after it may have begun to serve.
#pragma once

#include "harness/check/verdict.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

/// Subject: fault id. Of add_etcd: size, serving (members that answered a linearizable read), and phase and reason as the operator told them.
inline constexpr char outcome_event[] = "outcome";

ConductResult check_added_etcd_serves(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType added_etcd_serves;
}

}  // namespace skidpad::check
