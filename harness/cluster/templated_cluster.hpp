/// @file templated_cluster.hpp
/// What a cluster that skidpad makes takes from ClusterSpec::blueprint. Without one, nothing here changes anything.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/cluster/cluster_plan.hpp"

namespace skidpad::cluster {

struct PlaneLayout {
  TopologyType type = TopologyType::overlapping_planes;
  std::size_t etcd = 0, control_plane = 0, workers = 0;
};

/// The template's scales and planes. `usual` gives the workers, and whatever the template leaves open.
PlaneLayout layout_for(const catalog::Blueprint& blueprint, PlaneLayout usual);

/// Template flags that set timers override the profile. Related timers get their stock values, as they would on the template's own hosts.
void take_timers(const catalog::Blueprint& blueprint, history::Timers& timers);

/// Adds the controller that health checks and scale policies need, if there are any.
void add_controllers_for(const catalog::Blueprint& blueprint, std::map<std::string, language::Settings, std::less<>>& controllers);

/// An internal setting of the controller `catalog`, not a scenario key: the version that a run serves to a cluster with a template.
inline constexpr char next_template_setting[] = "next_version";
/// Whether the cluster takes the whole next template version from its catalog, not only the release.
bool upgrades_whole_template(const ClusterSpec& spec);

/// Lets the kubelets run the stand-ins of any template.
void allow_stand_ins(ClusterSpec& spec);

std::vector<std::string> template_flags_for(const ClusterSpec& spec, std::string_view component, bool on_worker = true);
std::map<std::string, std::string> template_labels_for(const ClusterSpec& spec, const NodePlan& node);
/// Whether a control-plane node runs the scheduler or the controller-manager. The first N nodes do, where N is the component's scale.
bool is_within_scale(const ClusterSpec& spec, const ClusterPlan& plan, const NodePlan& node, std::string_view component);

/// Gives a DaemonSet or Deployment of a self-hosted control plane the template's flags and scale.
void fit_self_hosted_workload(const catalog::Blueprint& blueprint, Json& workload);

/// Creates the template's health checks and other services once the cluster is up. Retries for a minute.
runtime::Task<runtime::Result<void>> create_template_objects(client::KubernetesClient& admin, const catalog::Blueprint& blueprint);

}  // namespace skidpad::cluster
