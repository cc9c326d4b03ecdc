/// @file cluster_view.hpp
/// What the harness sees of a cluster while a run lasts, by watching the API and asking etcd and the API servers, and its record.
/// Promise: every change of a watched object is one event in the trace, in the order seen.
#pragma once

#include "harness/client/etcd/etcd_client.hpp"
#include "harness/client/kubernetes/informer.hpp"
#include "harness/cluster/cluster_assets.hpp"
#include "harness/history/recorder.hpp"
#include "harness/workload/scraper.hpp"

namespace skidpad::scenario {

using runtime::Duration;
using runtime::Instant;
using runtime::Task;

struct ViewOptions {
  std::string workload_namespace = "default";
  Duration poll_interval{};          ///< of etcd members and API servers
  std::size_t stateful_pods = 0;     ///< that the workload wants beside those of its Deployments
  std::optional<std::set<std::string>> workload_apps;  ///< the workload's labels `app`, where users' pods may share its namespace
  bool has_past = false;             ///< the Events that are there already belong to earlier runs
};

/// One member or server at a time, as it last answered.
struct Health {
  std::size_t healthy = 0;
  std::size_t wanted = 0;
};

/// For the harness's own informers, which are back soon after an outage.
client::InformerOptions eagerly_in(std::string namespace_name);

/// What its owner wants of a node, as the healers are told: "leave_alone", "replace" or "".
std::string_view wish_for(const Json& node);

class ClusterView {
 public:
  ClusterView(runtime::Runtime& runtime, client::KubernetesClient& admin, const cluster::ClusterAssets& assets, history::Recorder& recorder,
              Instant start, ViewOptions options);
  /// Watches and polls until stopped.
  Task<void> run();
  Task<void> wait_until_synced();

  /// Of all namespaces. Handlers are added before run().
  client::Informer& node_informer() const { return node_informer_; }
  client::Informer& pod_informer() const { return pod_informer_; }
  /// Of the workload's namespace.
  client::Informer& deployment_informer() const { return deployment_informer_; }

  void expect_another_node();
  /// The plan has gained or lost a node, because the planes move.
  void follow_plan();
  std::size_t nodes_added() const { return nodes_added_; }
  Health nodes() const;               ///< wanted: as planned, and those added since
  Health pods() const;                ///< of the workload's namespace; wanted: what its Deployments ask for
  Health etcd() const { return etcd_; }
  Health api_servers() const { return api_servers_; }
  bool is_api_sound() const { return etcd_.healthy == etcd_.wanted && api_servers_.healthy == api_servers_.wanted; }
  /// One is not Ready, and is not held up by a lost node or for want of one.
  bool is_controller_restarting() const;
  /// By the node healer's own account.
  bool is_replacing() const { return is_replacing_; }
  bool is_worker(const std::string& node) const;
  /// Names of the Nodes that are workers alone, each on a machine of its own.
  std::vector<std::string> worker_names() const;
  std::vector<std::string> nodes_with_workload() const;
  /// The node whose instance holds a Lease of kube-system; holders name their pod or their node. "" if unknown.
  /// An own controller may do without a Lease: then the node that it runs on.
  std::string leading_node(const std::string& lease) const;
  /// The node of a Ready pod of kube-system with this label "app"; "" if there is none.
  std::string node_running(const std::string& app) const;
  /// How long ago a Lease of kube-system was last seen to change; zero where there is none.
  Duration unrenewed_for(const std::string& lease) const;
  std::optional<std::string> etcd_leader() const { return etcd_leader_; }
  client::EtcdClient& etcd_client() { return etcd_client_; }
  std::string node_address(const std::string& node) const;
  /// The newest revision of the API's store that any of the watches has seen; 0 before the first.
  std::int64_t newest_revision() const;
  std::vector<workload::ScrapeTarget> scrape_targets() const;

 private:
  void watch_nodes();
  void watch_pods();
  void watch_leases();
  void watch_events();
  void record_object(const std::string& subject, std::string_view change, std::string_view layer, bool healthy, Json extra);
  Task<void> poll_etcd();
  Task<void> poll_api_servers();
  Duration now() const { return runtime_.now() - start_; }

  runtime::Runtime& runtime_;
  client::KubernetesClient& admin_;
  const cluster::ClusterAssets& assets_;
  history::Recorder& recorder_;
  Instant start_;
  ViewOptions options_;
  client::InformerSet informers_;
  client::Informer& node_informer_;
  client::Informer& pod_informer_;
  client::Informer& deployment_informer_;
  client::Informer& lease_informer_;
  client::Informer& event_informer_;
  client::EtcdClient etcd_client_;
  std::vector<std::string> slots_;  ///< the first machines of the control plane and of etcd
  Health etcd_;
  Health api_servers_;
  bool is_replacing_ = false;
  std::size_t nodes_added_ = 0;
  // Asked for many times a second, and changed seldom: counted again after a change only.
  mutable std::optional<Health> counted_nodes_;
  mutable std::optional<Health> counted_pods_;
  std::optional<std::string> etcd_leader_;
  std::map<std::string, Instant> leases_renewed_;
};

}  // namespace skidpad::scenario
