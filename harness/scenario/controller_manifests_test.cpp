// kind-configs/controllers holds what a run installs. --update-golden writes it again.
#include <gtest/gtest.h>
#include <yaml-cpp/yaml.h>

#include "harness/cluster/installed_controllers.hpp"
#include "harness/cluster/metrics_ports.hpp"
#include "harness/runtime/yaml.hpp"
#include "harness/scenario/scenario_testing.hpp"

namespace skidpad::scenario {
namespace {

using runtime::text_at;

cluster::ExistingCluster stock_cluster(std::size_t control_plane_count = 3) {
  cluster::ExistingCluster existing;
  existing.spec.topology = cluster::TopologyType::overlapping_planes;
  existing.spec.etcd_count = existing.spec.control_plane_count = control_plane_count;
  existing.spec.timers = history::kubernetes();
  existing.spec.provider_token = "token";
  existing.assets.plan = cluster::plan_cluster(existing.spec);
  existing.spec.components["kubelet"].owner = "cluster";
  existing.controller_image = "skidpad";
  existing.makes_machines = existing.is_disposable = true;
  return existing;
}

std::vector<Json> installed_with(const cluster::Addon& addon, const cluster::ExistingCluster& existing = stock_cluster()) {
  cluster::ClusterSpec wanted = existing.spec;
  wanted.controllers[std::string(addon.key())] = language::default_settings(addon.keys);
  return cluster::objects_to_install(existing, wanted);
}

/// What is short stays on one line, but not a whole object: kubectl takes a file that starts with a brace for JSON.
void emit_manifest(YAML::Emitter& out, const Json& value) {
  if (value.is_string()) {
    const auto plain = runtime::parse_yaml(value.get<std::string>());
    if (!plain || plain.value() != value || value.dump().find(':') != std::string::npos) out << YAML::DoubleQuoted;
    out << value.get<std::string>();
    return;
  }
  if (!value.is_structured()) {
    out << value.dump();
    return;
  }
  if (value.dump().size() < 130 && !value.contains("apiVersion")) out << YAML::Flow;
  out << (value.is_object() ? YAML::BeginMap : YAML::BeginSeq);
  for (const auto& entry : value.items()) {
    if (value.is_object()) out << YAML::Key << entry.key() << YAML::Value;
    emit_manifest(out, entry.value());
  }
  out << (value.is_object() ? YAML::EndMap : YAML::EndSeq);
}

TEST(ControllerManifests, AreWhatARunInstalls) {
  for (const cluster::Addon* addon : cluster::addons()) {
    std::string head = "# Generated from its addon.cpp: " + std::string(addon->program) + " " + std::string(addon->about) + ".\n", text;
    std::vector<Json> written;
    for (const Json& object : installed_with(*addon)) {
      if (text_at(object, {"kind"}) == "ConfigMap") continue;  // the releases of one cluster
      if (text_at(object, {"kind"}) == "Secret") {
        head += "# First create the Secret kube-system/" + std::string(addon->program) +
                " with these keys, which kustomization.yaml explains:\n";
        for (const auto& file : object["data"].items()) head += "#   " + file.key() + "\n";
        continue;
      }
      YAML::Emitter out;
      emit_manifest(out, object);
      text += (text.empty() ? "" : "---\n") + std::string(out.c_str()) + "\n";
      written.push_back(object);
    }
    if (written.empty()) continue;
    EXPECT_EQ(runtime::parse_yaml_documents(text).value(), written) << addon->program;
    testing::expect_golden(SKIDPAD_SOURCE_DIR "/kind-configs/controllers/" + std::string(addon->program) + ".yaml", head + text);
  }
}

TEST(ControllerManifests, MeetPodSecurityRestricted) {
  int pods = 0;
  for (const cluster::Addon* addon : cluster::addons()) {
    SCOPED_TRACE(addon->program);
    for (const Json& object : installed_with(*addon)) {
      const Json& pod = runtime::find(object, {"spec", "template", "spec"});
      if (pod.is_null()) continue;
      if (text_at(object, {"metadata", "name"}) == "health-agent") {  // it ends other pods' processes, on every node
        EXPECT_EQ(pod["containers"][0]["securityContext"]["capabilities"], Json::parse(R"({"drop": ["ALL"], "add": ["KILL"]})"));
        EXPECT_FALSE(pod.contains("affinity"));
        EXPECT_EQ(pod.dump().find("privileged"), std::string::npos);
        continue;
      }
      ++pods;
      EXPECT_TRUE(runtime::bool_at(pod, {"securityContext", "runAsNonRoot"}));
      EXPECT_EQ(text_at(pod, {"securityContext", "seccompProfile", "type"}), "RuntimeDefault");
      for (const char* forbidden : {"hostPath", "hostNetwork", "hostPID", "hostPort", "privileged"}) {
        EXPECT_EQ(pod.dump().find(forbidden), std::string::npos) << forbidden;
      }
      for (const Json& container : pod["containers"]) {
        EXPECT_EQ(runtime::find(container, {"securityContext", "allowPrivilegeEscalation"}), false);
        EXPECT_EQ(runtime::find(container, {"securityContext", "capabilities", "drop"}), Json::array({"ALL"}));
      }
    }
  }
  EXPECT_GE(pods, 6);
}

TEST(ControllerManifests, PushNoReplicaOffASingleControlPlaneNode) {
  const auto affinity_with = [](std::size_t control_plane_count) {
    for (const Json& object : installed_with(*cluster::find_addon("etcd-operator"), stock_cluster(control_plane_count))) {
      if (text_at(object, {"kind"}) == "Deployment") return runtime::find(object, {"spec", "template", "spec", "affinity"});
    }
    return Json();
  };
  EXPECT_TRUE(affinity_with(1).contains("nodeAffinity"));
  EXPECT_FALSE(affinity_with(1).contains("podAntiAffinity"));
  EXPECT_TRUE(affinity_with(3).contains("podAntiAffinity"));
}

TEST(ControllerManifests, GetOneServiceForTheirMetrics) {
  const cluster::Addon& healer = *cluster::find_addon("node-healer");
  const std::vector<Json> services = cluster::metrics_services(installed_with(healer));
  ASSERT_EQ(services.size(), 1U);
  EXPECT_EQ(text_at(services[0], {"spec", "selector", "app"}), "node-healer");
  EXPECT_EQ(services[0]["spec"]["ports"][0]["port"], healer.metrics_port);
}

TEST(ControllerManifests, AreInstalledOnlyWhereTheyAreMissingAndCanWork) {
  const cluster::Addon& healer = *cluster::find_addon("node-healer");
  cluster::ExistingCluster has_it = stock_cluster(), keeps_machines = stock_cluster(), no_image = stock_cluster();
  has_it.spec.controllers["node_healer"] = {};
  keeps_machines.makes_machines = false;
  no_image.controller_image.clear();
  EXPECT_FALSE(installed_with(healer).empty());
  for (const auto* existing : {&has_it, &keeps_machines, &no_image}) EXPECT_TRUE(installed_with(healer, *existing).empty());
  EXPECT_FALSE(installed_with(*cluster::find_addon("pod-spreader"), keeps_machines).empty());
}

}  // namespace
}  // namespace skidpad::scenario
