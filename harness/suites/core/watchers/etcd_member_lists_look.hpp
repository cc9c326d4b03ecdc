/// @file etcd_member_lists_look.hpp
/// Asks every member of the cluster's own etcd which members it knows.
/// Promise: it only reads. What is wrong is recorded when it was seen several times in a row.
#pragma once

#include "harness/suites/core/watchers/etcd_data_look.hpp"

namespace skidpad::scenario {

/// @param options  how the members are reached; their endpoints are those of `members`
/// @param moved    the addresses of the nodes that have got new ones
runtime::Task<void> look_at_etcd_member_lists(runtime::Runtime& runtime, client::EtcdClientOptions options,
                                              std::vector<EtcdMemberPlace> members, std::map<std::string, std::string> moved,
                                              history::Recorder& recorder, runtime::Instant start);

}  // namespace skidpad::scenario
