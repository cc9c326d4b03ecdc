#include "harness/cluster/application_addons.hpp"

#include "harness/client/kubernetes/provisioned_volumes.hpp"
#include "harness/cluster/addon_objects.hpp"
#include "harness/runtime/disk.hpp"

namespace skidpad::cluster {
namespace {

std::string application_addon_image(const std::string& program) { return "skidpad/" + program + ":1"; }

ControllerPods application_addon_pods(const std::string& program, std::size_t replicas) {
  ControllerPods pods;
  pods.name = program;
  pods.image = application_addon_image(program);
  pods.replicas = replicas;
  pods.command = {program, "--kubeconfig=/etc/" + program + "/kubeconfig.conf"};
  return pods;
}

std::vector<Json> default_storage_objects(const ClusterSpec& spec, const ClusterPlan& plan) {
  ControllerPods pods = application_addon_pods("volume-provisioner", std::min<std::size_t>(2, plan.control_plane_nodes().size()));
  pods.command.push_back("--volume-dir=" + spec.volume_directory);
  // Kubernetes' six minutes, scaled by the timer profile.
  pods.command.push_back("--max-wait-for-unmount=" + runtime::format_go_duration(spec.timers.node_monitor_period * 72));
  add_leader_election(pods.command, spec.timers);
  pods.rules = {access_rule({""}, {"pods", "nodes", "persistentvolumeclaims"}, {"get", "list", "watch"}),
                access_rule({""}, {"persistentvolumes"}, {"get", "list", "watch", "create", "update", "delete"}),
                access_rule({""}, {"persistentvolumeclaims/status"}, {"update"}),
                access_rule({""}, {"events"}, {"create", "update", "patch"}),
                access_rule({"storage.k8s.io"}, {"storageclasses"}, {"get"}),
                access_rule({"storage.k8s.io"}, {"volumeattachments"}, {"list", "watch", "create", "delete"}),
                access_rule({"storage.k8s.io"}, {"volumeattachments/status"}, {"update"})};
  pods.own_namespace_rules = Json::array({access_rule({"coordination.k8s.io"}, {"leases"}, {"get", "create", "update"})});
  std::vector<Json> objects = controller_objects(plan, std::move(pods));
  // The provisioner attaches its volumes itself, so a real controller-manager must not.
  objects.push_back({{"apiVersion", "storage.k8s.io/v1"},
                     {"kind", "CSIDriver"},
                     {"metadata", {{"name", client::volume_driver}}},
                     {"spec", {{"attachRequired", false}}}});
  objects.push_back({{"apiVersion", "storage.k8s.io/v1"},
                     {"kind", "StorageClass"},
                     {"metadata", {{"name", "standard"}, {"annotations", {{"storageclass.kubernetes.io/is-default-class", "true"}}}}},
                     {"provisioner", client::volume_driver},
                     {"allowVolumeExpansion", true}});
  return objects;
}

Json dns_ports(const char* key) {
  return Json::array({{{"name", "dns"}, {key, 53}, {"protocol", "UDP"}}, {{"name", "dns-tcp"}, {key, 53}, {"protocol", "TCP"}}});
}

std::vector<Json> coredns_objects(const ClusterSpec& spec, const ClusterPlan& plan) {
  ControllerPods pods = application_addon_pods("coredns", spec.dns_replicas);
  pods.command.push_back("--bind-address=$(POD_IP)");
  pods.rules = {access_rule({""}, {"services"}, {"list", "watch"}),
                access_rule({"discovery.k8s.io"}, {"endpointslices"}, {"list", "watch"})};
  std::vector<Json> objects = controller_objects(plan, std::move(pods));
  const Json labels = {{"k8s-app", "kube-dns"}};
  Json& servers = objects.back();
  servers["metadata"]["labels"] = servers["spec"]["selector"]["matchLabels"] = servers["spec"]["template"]["metadata"]["labels"] = labels;
  servers["spec"]["strategy"]["rollingUpdate"]["maxUnavailable"] = 1;
  Json& pod = servers["spec"]["template"]["spec"];
  for (const char* for_control_plane : {"nodeSelector", "tolerations", "affinity"}) pod.erase(for_control_plane);
  if (std::cmp_less_equal(spec.dns_replicas, std::ranges::count_if(plan.nodes, &NodePlan::worker))) {
    // Required, or the first worker to register would get them all.
    const Json term = {{"topologyKey", "kubernetes.io/hostname"}, {"labelSelector", {{"matchLabels", labels}}}};
    pod["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"] = Json::array({term});
  }
  pod["containers"][0]["ports"] = dns_ports("containerPort");
  pod["containers"][0]["readinessProbe"] = {{"tcpSocket", {{"port", 53}}}};
  objects.push_back({{"apiVersion", "v1"},
                     {"kind", "Service"},
                     {"metadata", {{"name", "kube-dns"}, {"namespace", "kube-system"}, {"labels", labels}}},
                     {"spec", {{"clusterIP", cluster_dns_address}, {"selector", labels}, {"ports", dns_ports("port")}}}});
  return objects;
}

}  // namespace

std::vector<Json> application_addon_objects(const ClusterSpec& spec, const ClusterPlan& plan) {
  if (!spec.for_applications) return {};
  std::vector<Json> objects = default_storage_objects(spec, plan);
  if (spec.dns_replicas > 0) std::ranges::move(coredns_objects(spec, plan), std::back_inserter(objects));
  return objects;
}

Json application_addon_images(const ClusterSpec& spec) {
  Json images = Json::object();
  if (!spec.for_applications) return images;
  const std::string folder = runtime::parent_path(spec.components.at("kubelet").executable);  // the kubelet is always skidpad's own
  for (const char* program : {"coredns", "volume-provisioner"}) {
    images[application_addon_image(program)]["executable"] = folder + "/" + program;
  }
  return images;
}

std::vector<std::string> cluster_dns_flags(const ClusterSpec& spec) {
  if (!spec.for_applications) return {};
  return {std::string("--cluster-dns=") + cluster_dns_address, spec.dns_replicas > 0 ? "--forward-dns=true" : "--forward-dns=false"};
}

}  // namespace skidpad::cluster
