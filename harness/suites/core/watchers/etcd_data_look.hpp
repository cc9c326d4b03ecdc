/// @file etcd_data_look.hpp
/// Asks every member of an etcd cluster what it holds.
/// Promise: it only reads. A difference is recorded when it was seen several times in a row.
#pragma once

#include "harness/client/etcd/etcd_client.hpp"
#include "harness/history/recorder.hpp"

namespace skidpad::scenario {

struct EtcdMemberPlace {
  std::string node;
  runtime::Endpoint at;
};

/// @param options  how its members are reached; their endpoints are those of `members`
/// @param subject  of the event
runtime::Task<void> look_at_etcd_data(runtime::Runtime& runtime, client::EtcdClientOptions options, std::vector<EtcdMemberPlace> members,
                                      history::Recorder& recorder, runtime::Instant start, std::string subject);

}  // namespace skidpad::scenario
