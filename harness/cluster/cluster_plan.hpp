/// @file cluster_plan.hpp
/// Which nodes a cluster has, where they are and what they do. Pure; the same for every driver.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "harness/cluster/component_flags.hpp"
#include "harness/history/timers.hpp"
#include "harness/language/settings.hpp"
#include "harness/runtime/network.hpp"

namespace skidpad::catalog {
struct Blueprint;
}

namespace skidpad::cluster {

/// Workers have it, as they would have labels of their owner: nobody can guess it from a role, so it shows whether a replacement was given those of the old Node.
inline constexpr char pool_label[] = "skidpad.dev/pool";

enum class TopologyType { standalone, overlapping_planes, separated_planes };
std::span<const language::Word<TopologyType>> words(TopologyType);

/// Where each component's program is on the machines' file system, by image, and what is known of it.
struct Component {
  std::string executable;
  std::vector<std::string> arguments;  ///< put before the container's own
  std::map<std::string, std::string> environment;  ///< as an image has some
  std::string owner = "skidpad";       ///< whose binary: "skidpad", "host" (etcd on PATH), "--assets", "--component"
  std::string version;                 ///< as the binary says; "" = ours: it stands for ClusterSpec::release
  std::string sha256;                  ///< of the executable, in hexadecimal; "" = not looked at
  std::set<std::string> help_flags;    ///< of --help, where it was asked
  /// Not of this build: real timers, real manners.
  bool foreign() const { return owner == "--assets" || owner == "--component"; }
};

/// Which etcd the etcd operator finds.
struct ManagedEtcdSpec {
  std::string version;         ///< of its cluster at first; "" = that of the cluster's own etcd
  std::vector<std::string> further_versions;  ///< that it is taken to
  std::map<std::string, Component> releases;  ///< of etcd, by version; the model of `sim` is any
};

/// What is wrong with a release of Kubernetes on purpose.
enum class ReleaseFlaw {
  ends_at_start,
  never_ready,
  errors_later,
  half_speed,
  newer_storage,
  leaks_memory,
  breaks_older_kubelets,
  wrong_checksum
};
std::span<const language::Word<ReleaseFlaw>> words(ReleaseFlaw);

/// A release that the version operator can take the cluster to.
struct KubernetesRelease {
  std::string version;                          ///< "v1.33.12"
  std::optional<ReleaseFlaw> flaw;
  std::vector<std::string> etcd = {};           ///< for the cluster's own members, "3.6.6": the last is what they end with, the others are on the way
  std::map<std::string, Component> components;  ///< of others, by name; the rest are ours and stand for it
  std::string objects = {}, migration = {};     ///< as JSON: the manifests that it manages, and the spec of a Job; "" for none
};

/// ClusterSpec::new_releases_from where skidpad's own components stand for every release.
inline constexpr char any_release[] = "any";

struct ClusterSpec {
  TopologyType topology = TopologyType::overlapping_planes;
  bool self_hosted = false;             ///< the control plane runs as pods of its own API (docs/controllers/self-hosting.md), not as static pods
  bool etcd_in_pods = false;            ///< etcd hosts itself, too; only on control-plane nodes
  bool encrypted_secrets = false;       ///< how Secrets lie in etcd; for a control plane that hosts itself
  runtime::Duration certificate_lifetime = std::chrono::hours(24 * 365);  ///< of the certificates that the cluster renews itself
  runtime::Duration authority_lifetime = std::chrono::hours(24 * 3650);   ///< of the authorities that sign them
  std::size_t etcd_count = 3;           ///< hosts with an etcd member; with overlapping planes, those of the control plane come first
  std::size_t control_plane_count = 3;
  std::size_t worker_count = 2;
  std::size_t zone_count = 0;           ///< workers are in so many zones, neighbours together; 0: in none
  std::string release = "v1.32.13";     ///< tag of the Kubernetes components' images
  std::string etcd_release = "3.4.23-0";
  std::string etcd_version;             ///< exactly this one for the cluster's own etcd (own_etcd.hpp); "" = the one that is there
  std::vector<std::string> further_etcd_versions;  ///< that its members are taken to
  std::vector<std::string> etcd_arguments;  ///< "--snapshot-count=100"; they replace ours of the same name
  std::string etcdctl;                  ///< that lies beside the cluster's etcd; "" = the host's
  history::Timers timers;
  std::string address_prefix = "10.240";  ///< first two bytes; machines are at <prefix>.1.N, their pods at <prefix>.(N+1).0/24
  std::map<std::string, Component> components;  ///< by name: etcd, kube-apiserver, ..., kube-proxy, node-healer, workload
  runtime::Endpoint provider;             ///< the machine provider's API, as the machines reach it
  std::string provider_token;
  std::vector<std::string> apiserver_names;  ///< further host names and addresses in the API servers' certificates
  /// Settings of the controllers that run, by their words in a scenario and as their descriptors ask for them (addon.hpp); spans are durations.
  std::map<std::string, language::Settings, std::less<>> controllers;
  ManagedEtcdSpec managed_etcd;
  std::vector<KubernetesRelease> releases;  ///< offered beside `release`
  std::string new_releases_from;        ///< "": no others will follow; any_release, or the folder that gets their VERSION/kube-apiserver
  std::size_t hollow_nodes = 0;           ///< kubelets whose pods only pretend, all on one machine of their own: kubemark's, or ours where it is not given
  bool hollow_proxies = false;            ///< and a `kubemark --morph=proxy` for each; needs the component kubemark
  /// Of a real kubelet, the component real_kubelet_component: unix:///PATH, which may hold ${NAME}, the machine's name.
  std::string container_runtime_endpoint;
  std::string image_patterns;  ///< for the kubelets, as client/machines/image_patterns.hpp writes them; "" = none
  bool for_applications = false;  ///< has what users' pods expect: a default storage class, and DNS at a cluster IP
  std::size_t dns_replicas = 0;   ///< pods of cluster DNS; 0: each node's kube-proxy answers
  std::string volume_directory;   ///< holds the data of provisioned volumes; all machines share it
  std::shared_ptr<const catalog::Blueprint> blueprint;  ///< of the template that the cluster runs (templated_cluster.hpp); null: none

  bool is_foreign(const std::string& component) const;
  bool has_kubemark() const { return components.contains("kubemark"); }
  /// What the component's binary says it is, or what ours stands for.
  ComponentVersion version_of(const std::string& component) const;
};

/// The user's kubelet. The component "kubelet" stays ours: it runs the control plane, whose images are programs of this host.
inline constexpr char real_kubelet_component[] = "real-kubelet";

/// The machine that holds the hollow nodes, and their names.
struct HollowPlan {
  std::string machine_name = "hollow-nodes";
  std::string address;
  std::vector<std::string> names;   ///< hollow-1, ...; empty: no such machine
};

struct NodePlan {
  std::string name;      ///< node and machine
  std::string address;
  std::string pod_cidr;
  bool etcd = false;
  bool control_plane = false;
  bool worker = false;   ///< takes ordinary pods
  bool is_node = true;   ///< false: a host of an existing cluster that has no Node object
  bool real_kubelet = false;  ///< the user's, over a container runtime
  std::string zone;      ///< "" where there are none
  std::map<std::string, std::string> labels = {};  ///< of its Node, beside those of its roles
};

struct ClusterPlan {
  std::vector<NodePlan> nodes;  ///< in the order they are made
  std::string service_cidr = "10.96.0.0/16";
  std::string service_address = "10.96.0.1";
  std::string dns_address = "127.0.0.1";  ///< every node's own
  std::uint16_t apiserver_port = 6443;
  std::uint16_t balancer_port = 7443;     ///< on 127.0.0.1 of every node: any API server
  HollowPlan hollow;

  std::vector<const NodePlan*> etcd_nodes() const;
  std::vector<const NodePlan*> control_plane_nodes() const;
};

/// Counts must have been checked: etcd odd, each at least one (standalone: one node is everything).
ClusterPlan plan_cluster(const ClusterSpec& spec);

}  // namespace skidpad::cluster
