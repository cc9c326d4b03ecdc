/// @file release_watch.hpp
/// Follows which release each component runs and what the ClusterVersion says of it, and records what changes.
/// Promise: pods are recorded in the order in which the API stored them, so that the record can show what came first.
/// Limits: copies that a checkpointer runs in the place of an API server are left out: they terminate when it serves.
#pragma once

#include <set>

#include "harness/client/kubernetes/informer.hpp"
#include "harness/cluster/cluster_plan.hpp"
#include "harness/cluster/existing_cluster.hpp"
#include "harness/scenario/running/change_log.hpp"

namespace skidpad::scenario {

class ReleaseWatch {
 public:
  /// The client and the recorder must outlive it.
  /// @param existing  null for a cluster that was made for the run
  ReleaseWatch(client::KubernetesClient& api, history::Recorder& recorder, runtime::Instant start, const cluster::ClusterSpec& spec,
               const cluster::ExistingCluster* existing);
  /// Runs until stopped.
  runtime::Task<void> run();
  /// What the version operator is busy with; "" if it has observed the newest spec and no upgrade is under way.
  std::string unsettled(bool is_etcd_whole) const;
  /// Also records the flags of static pods, as if each were a workload. Call it before run().
  void follow_static_flags() { follows_static_flags_ = true; }
  /// One of the two versions of the cluster's template sets this flag, so `template_taken_whole` judges it.
  void leave_to_template(const std::string& component, const std::string& flag) {
    template_flags_[component].push_back(flag.substr(0, flag.find('=')));
  }

 private:
  void tell_pod(const client::ObjectPointer& pod, bool gone);
  void tell_node(const client::ObjectPointer& node, bool gone);
  void tell_workload(const client::ObjectPointer& workload);
  void tell_cluster_version(const client::ObjectPointer& object);

  ChangeLog log_;
  client::InformerSet informers_;
  client::Informer* versions_ = nullptr;  ///< null without a version operator
  std::set<std::string> ask_own_api_server_;
  std::map<std::string, std::string> newcomers_;  ///< the releases of nodes that have joined during the run
  runtime::Duration proving_time_{};  ///< used if the ClusterVersion names none; unknown for an existing cluster's operator
  bool follows_static_flags_ = false;
  std::map<std::string, std::vector<std::string>> template_flags_;
};

}  // namespace skidpad::scenario
