/// @file member_watch.hpp
/// One raw watch on one etcd member, for code that judges etcd. All other code uses EtcdWatch.
/// Promise: nothing is filtered, fixed or resumed. The caller sees events that the member repeats, skips or sends late.
#pragma once

#include "harness/client/etcd/etcd_client.hpp"
#include "harness/client/etcd/grpc_channel.hpp"
#include "harness/client/etcd/watch_lines.hpp"

namespace skidpad::client {

class MemberWatch {
 public:
  /// @param options  the member is the first of the endpoints
  MemberWatch(runtime::Runtime& runtime, EtcdClientOptions options);
  /// Closes the previous watch. The new watch stays open even if the member is cut off from its leader.
  runtime::Task<runtime::Result<void>> open(WatchRequest request);
  /// Waits without a time limit for the next response that has events. An error ends the watch. So does a member that fails to answer the
  /// probe sent after `watch_probe_interval` of silence. The error `gone` means that the events were compacted away.
  runtime::Task<runtime::Result<WatchBatch>> next();

 private:
  runtime::Task<runtime::Result<WatchLine>> read(runtime::Duration time_max);
  runtime::Task<bool> answers();

  runtime::Runtime& runtime_;
  EtcdClientOptions options_;
  GrpcChannel grpc_;
  runtime::HttpClient http_;
  std::optional<WatchLines> lines_;
};

}  // namespace skidpad::client
