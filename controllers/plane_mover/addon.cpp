#include "controllers/plane_mover/addon.hpp"

#include "controllers/plane_mover/plane_mover.hpp"
#include "harness/client/kubernetes/cluster_topology.hpp"
#include "harness/cluster/addon_objects.hpp"
#include "harness/cluster/moving_planes.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/suites/planes/suite.hpp"

namespace skidpad::controllers::plane_mover {
namespace {

using cluster::access_rule;
using runtime::format_go_duration;

Json count_schema(const char* about, std::int64_t low = 1, std::int64_t high = client::plane_size_max) {
  return {{"type", "integer"}, {"minimum", low}, {"maximum", high}, {"description", about}};
}

Json spec_schema() {
  namespace type = client::topology_type;
  const Json policy = {{"min", count_schema("The fewest members.")},
                       {"max", count_schema("The most members.")},
                       {"increment", count_schema("By how many etcd grows while it is healthy.")}};
  const Json fields = {
      {"type", {{"type", "string"}, {"enum", {type::standalone, type::overlapping, type::separated}}}},
      {"etcd",
       {{"type", "integer"},
        {"enum", {1, 3, 5, 7}},
        {"description", "Members; with a scale policy, the hosts for them. Default: 3, or 1 if standalone."}}},
      {"controlPlane", count_schema("Machines with an API server. Default: 1 if standalone, 3 if overlapping, 2 if separated.")},
      {"workers", count_schema("Default: as many as there are.", 0, client::topology_workers_max)},
      {"etcdScalePolicy", {{"type", "object"}, {"properties", policy}}},
      {"paused", {{"type", "boolean"}, {"description", "No further step begins."}}}};
  return {{"type", "object"}, {"required", Json::array({"type"})}, {"properties", fields}};
}

Json definition() {
  const client::ResourceType& type = client::cluster_topologies;
  const auto column = [](const char* name, const char* kind, const char* path) {
    return Json{{"name", name}, {"type", kind}, {"jsonPath", path}};
  };
  Json schema = {{"type", "object"}, {"required", Json::array({"spec"})}};
  schema["properties"] = {{"spec", spec_schema()}, {"status", {{"type", "object"}, {"x-kubernetes-preserve-unknown-fields", true}}}};
  schema["properties"]["metadata"] = {
      {"type", "object"}, {"properties", {{"name", {{"type", "string"}, {"enum", Json::array({client::cluster_topology_name})}}}}}};
  Json version = {{"name", type.version},
                  {"served", true},
                  {"storage", true},
                  {"subresources", {{"status", Json::object()}}},
                  {"schema", {{"openAPIV3Schema", schema}}}};
  version["additionalPrinterColumns"] = {column("Type", "string", ".spec.type"), column("Etcd", "integer", ".status.etcd"),
                                         column("Control-Plane", "integer", ".status.controlPlane"),
                                         column("Phase", "string", ".status.phase"), column("Message", "string", ".status.message")};
  const Json names = {{"kind", type.kind}, {"listKind", type.kind + "List"}, {"plural", type.plural}, {"singular", "clustertopology"}};
  return {{"apiVersion", "apiextensions.k8s.io/v1"},
          {"kind", "CustomResourceDefinition"},
          {"metadata", {{"name", type.plural + "." + type.group}}},
          {"spec", {{"group", type.group}, {"scope", "Cluster"}, {"names", names}, {"versions", Json::array({version})}}}};
}

std::vector<std::string> bundled_controllers(const cluster::ClusterSpec& spec) {
  std::vector<std::string> names;
  for (const cluster::Addon* other : cluster::addons()) {
    if (other->main != nullptr && spec.controllers.contains(other->key())) names.emplace_back(other->program);
  }
  return names;
}

/// Ends before the node healer would step in. But a real API server needs time to stop and to start, whatever the timers.
runtime::Duration join_timeout_in(const cluster::ClusterSpec& spec) {
  return std::max<runtime::Duration>(spec.timers.healer_never_joined_after * 9 / 10,
                                     std::chrono::minutes(spec.is_foreign("kube-apiserver") ? 2 : 0));
}

std::vector<std::string> command_for(const cluster::AddonSite& site) {
  const history::Timers& timers = site.spec.timers;
  std::vector<std::string> command = {
      "plane-mover",
      "--kubeconfig=/etc/plane-mover/kubeconfig.conf",
      "--provider=" + runtime::to_text(site.spec.provider),
      "--provider-token-file=/etc/plane-mover/provider-token",
      "--machine-kit=/etc/plane-mover/machine-kit.json",
      "--bind-address=$(POD_IP)",
      "--metrics-port=" + std::to_string(addon().metrics_port),
      "--poll-interval=" + format_go_duration(timers.healer_poll_interval),
      "--join-timeout=" + format_go_duration(join_timeout_in(site.spec)),
      "--balancer-delay=" + format_go_duration(cluster::balancer_refresh_interval(timers) + std::chrono::milliseconds(500)),
      "--controllers=" + runtime::joined(bundled_controllers(site.spec)),
      "--controller-on-each=" + std::string(cluster::program_for(cluster::Duty::replaces_control_plane)),
      "--etcd-scale-policy=" + cluster::etcd_scale_policy_of(site.settings).dump()};
  if (site.spec.topology == cluster::TopologyType::standalone) command.emplace_back("--standalone=true");
  cluster::add_leader_election(command, timers);
  return command;
}

Json only_for(const std::vector<std::string>& names, Json rule) {
  rule["resourceNames"] = names;
  return rule;
}

std::vector<Json> render(const cluster::AddonSite& site) {
  cluster::ControllerPods pods;
  pods.name = addon().program;
  pods.image = addon().image;
  pods.metrics_port = addon().metrics_port;
  pods.command = command_for(site);
  pods.rules = Json::array(
      {access_rule({"skidpad.dev"}, {"clustertopologies"}, {"get", "create"}),
       access_rule({"skidpad.dev"}, {"clustertopologies/status"}, {"update"}), access_rule({""}, {"nodes"}, {"list", "patch", "delete"}),
       access_rule({""}, {"pods"}, {"list", "delete"}), access_rule({""}, {"pods/eviction"}, {"create"}),
       access_rule({"apps"}, {"replicasets", "statefulsets"}, {"get"}), access_rule({""}, {"events"}, {"create", "patch"})});
  pods.own_namespace_rules =
      Json::array({access_rule({"coordination.k8s.io"}, {"leases"}, {"create"}),
                   only_for({pods.name}, access_rule({"coordination.k8s.io"}, {"leases"}, {"get", "update"})),
                   only_for({"node-healer-state", "control-plane-healer-state"}, access_rule({""}, {"configmaps"}, {"get"})),
                   only_for(bundled_controllers(site.spec), access_rule({"apps"}, {"deployments"}, {"get", "patch"}))});
  pods.files = {{"machine-kit.json", site.control_plane_templates.empty() ? "{}" : site.control_plane_templates.front().dump()},
                {"provider-token", site.spec.provider_token}};
  cluster::give_etcd_access(pods, site.etcd);
  pods.secret_files = true;
  std::vector<Json> objects = controller_objects(site.plan, std::move(pods));
  objects.insert(objects.begin(), definition());
  return objects;
}

}  // namespace

const cluster::Addon& addon() {
  static const cluster::Addon described{
      .program = "plane-mover",
      .main = plane_mover_main,
      .image = "skidpad/plane-mover:1",
      .metrics_port = 9100,
      .layer = "controllers",
      .duty = cluster::Duty::moves_planes,
      .word = "plane_mover",
      .about = "moves the cluster to the deployment type and size that its ClusterTopology asks for; for static pods only",
      .keys = cluster::etcd_scale_policy_keys(),
      .steps = {{"AddingMachine", "a machine is about to be requested"},
                {"MachineAdded", "a new machine is healthy and in service"},
                {"AddingMember", "a machine is about to get an etcd member"},
                {"LearnerAdded", "etcd lists a learner, which has not started yet"},
                {"MemberPromoted", "the learner has become a voter"},
                {"RepointingServer", "an API server is about to restart with other etcd endpoints"},
                {"ServerRepointed", "that API server is back in service"},
                {"RemovingMember", "an etcd member is about to be removed"},
                {"LeadershipMoved", "etcd's leadership has left that member"},
                {"MemberRemoved", "the member is gone, and its pod has stopped"},
                {"MovingWorkload", "the control plane is about to open or close to ordinary pods"},
                {"WorkloadMoved", "it has opened, or those pods have left it"},
                {"SpreadingControllers", "the bundled controllers are about to be spread over the control plane"},
                {"ControllersSpread", "they have been rolled out"},
                {"RemovingMachine", "a machine is about to be drained and deleted"},
                {"MachineRemoved", "the machine and its Node are gone"},
                {"StepWithdrawn", "a step is being undone, because it timed out or the spec has changed"},
                {"MoveStalled", "the move has waited for long, or keeps failing"},
                {"MoveRefused", "the spec asks for something impossible"},
                {"MoveFinished", "the cluster is what the spec asks for"}},
      .work_marks = {"skidpad.dev/cordoned-for-move"},
      .objects = render,
      .suite = suites::planes::suite,
      .needs = cluster::AddonNeed::assembled_cluster,
  };
  return described;
}

}  // namespace skidpad::controllers::plane_mover
