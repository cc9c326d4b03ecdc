/// @file etcd_handover_watch.hpp
/// Follows etcd while it moves from a cluster's first member into pods: writes to it all the while and records its member list when that
/// changes.
#pragma once

#include "harness/client/etcd/etcd_client.hpp"
#include "harness/cluster/cluster_assets.hpp"
#include "harness/workload/register_traffic.hpp"

namespace skidpad::scenario {

class EtcdHandoverWatch {
 public:
  EtcdHandoverWatch(runtime::Runtime& runtime, const cluster::ClusterAssets& assets, history::Recorder& recorder, runtime::Instant start, runtime::Random random,
                    runtime::StopState& stop);
  /// Until audit(). From before the cluster is made, or its first member may have left already.
  void begin();
  /// Stops writing and reads what is there.
  runtime::Task<void> audit(runtime::Instant due);

 private:
  runtime::Task<void> write();
  runtime::Task<void> watch_members();

  runtime::Runtime& runtime_;
  history::Recorder& recorder_;
  runtime::Instant start_;
  client::EtcdClientOptions options_;
  client::EtcdClient client_;
  workload::RegisterTraffic traffic_;
  runtime::TaskGroup tasks_;
};

}  // namespace skidpad::scenario
