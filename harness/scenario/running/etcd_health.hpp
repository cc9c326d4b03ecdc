/// @file etcd_health.hpp
/// Whether one member of etcd is healthy: it answers a linearizable read, which takes a leader and a quorum, and it has no alarm.
#pragma once

#include "harness/client/etcd/etcd_client.hpp"

namespace skidpad::scenario {

struct MemberHealth {
  std::string trouble;                 ///< for people; "" if it is healthy
  std::optional<client::MemberId> id;  ///< none if it did not answer at all
  bool leads = false;
};

/// @param member  a client whose only endpoint is that member
runtime::Task<MemberHealth> ask_health(client::EtcdClient& member);

}  // namespace skidpad::scenario
