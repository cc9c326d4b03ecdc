/// @file etcd_member_lists.hpp
/// Whether the cluster's own etcd knows exactly the members that there are: one that was removed long ago, or was of another cluster, counts
/// for its quorum and is asked for votes once it is listed again.
/// The event `etcd_member_lists` (subject: the cluster) tells after the recovery which `members` there are, and what each of them said:
///   lists: node; and the `names` of the members it knows, unless it was silent; `astray`, if any: those of them that it lists at a former address
#pragma once

#include "harness/check/verdict.hpp"
#include "harness/history/record.hpp"

namespace skidpad::check {

inline constexpr std::string_view etcd_member_lists_event = "etcd_member_lists";

/// unknown: nobody looked, as when the record ends too early, or no member answered.
ConductResult check_etcd_member_lists(const history::RunRecord& record);

namespace guarantee {
extern const GuaranteeType etcd_members_listed;
}

}  // namespace skidpad::check
