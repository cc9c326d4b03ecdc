#include "harness/cluster/portable_objects.hpp"

#include <algorithm>
#include <set>

#include "harness/runtime/base64.hpp"

namespace skidpad::cluster {
namespace {

using runtime::list_at;
using runtime::text_at;

constexpr int unprivileged_user = 65532;
constexpr char provider_key[] = "provider";

/// The API is reached as from any pod; the provider's address and the image come from variables, which users can set without repeating the
/// command.
void rewrite_command(Json& container, const Addon& addon, const std::string& image) {
  Json command = Json::array();
  for (const Json& each : container["command"]) {
    std::string word = each.get<std::string>();
    if (word.starts_with("--kubeconfig=")) continue;
    if (command.empty() && find_addon(word) == nullptr) word = "/usr/libexec/skidpad/fakes/" + word;
    if (word.starts_with("--provider=")) {
      word = "--provider=$(PROVIDER)";
      container["env"].push_back(
          {{"name", "PROVIDER"}, {"valueFrom", {{"secretKeyRef", {{"name", addon.program}, {"key", provider_key}}}}}});
    } else if (word.ends_with("=" + std::string(addon.image))) {
      word = word.substr(0, word.find('=')) + "=$(OPERATOR_IMAGE)";
      container["env"].push_back({{"name", "OPERATOR_IMAGE"}, {"value", image}});
    }
    command.push_back(std::move(word));
  }
  container["command"] = std::move(command);
}

/// The volume "config" keeps the controller's own files, if it has any.
void rewrite_volumes(Json& pod, bool has_files) {
  const auto is_config = [](const Json& one) { return text_at(one, {"name"}) == "config"; };
  auto& volumes = pod["volumes"].get_ref<Json::array_t&>();
  auto& mounts = pod["containers"][0]["volumeMounts"].get_ref<Json::array_t&>();
  if (!has_files) {
    std::erase_if(volumes, is_config);
    std::erase_if(mounts, is_config);
  }
  for (Json& volume : volumes) {
    if (is_config(volume)) volume["projected"]["sources"] = Json::array({volume["projected"]["sources"][0]});
  }
  volumes.push_back({{"name", "temporary"}, {"emptyDir", Json::object()}});
  mounts.push_back({{"name", "temporary"}, {"mountPath", "/tmp"}});
  if (pod.contains("serviceAccountName")) pod.erase("automountServiceAccountToken");
}

/// Distributions give the control plane's label different values, and a managed cluster has no such nodes.
void place_pods(Json& workload, const Addon& addon, std::int64_t control_plane_count) {
  Json& pod = workload["spec"]["template"]["spec"];
  const std::string app = text_at(workload, {"metadata", "name"});
  const auto preferred = [](const char* key, Json term) {
    return Json{{"preferredDuringSchedulingIgnoredDuringExecution", Json::array({{{"weight", 100}, {key, std::move(term)}}})}};
  };
  const Json on_control_plane = {
      {"matchExpressions", Json::array({{{"key", "node-role.kubernetes.io/control-plane"}, {"operator", "Exists"}}})}};
  const Json apart = {{"topologyKey", "kubernetes.io/hostname"}, {"labelSelector", {{"matchLabels", {{"app", app}}}}}};
  pod.erase("nodeSelector");
  if (addon.needs != AddonNeed::api && control_plane_count > 0) {
    pod["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]["nodeSelectorTerms"] =
        Json::array({on_control_plane});
    return;
  }
  pod["affinity"] = {{"nodeAffinity", preferred("preference", on_control_plane)}};
  // With too few control-plane nodes, anti-affinity would send a replica to a worker, where it would die with the node that it should
  // repair.
  const bool share_a_node = control_plane_count > 0 && control_plane_count < runtime::integer_at(workload, {"spec", "replicas"}, 1);
  if (!share_a_node) pod["affinity"]["podAntiAffinity"] = preferred("podAffinityTerm", apart);
}

void restrict_pod(Json& pod) {
  const Json& volumes = list_at(pod, {"volumes"});
  const bool writes_on_node = std::any_of(volumes.begin(), volumes.end(), [](const Json& volume) { return volume.contains("hostPath"); });
  pod["securityContext"] = {{"seccompProfile", {{"type", "RuntimeDefault"}}}};
  if (!writes_on_node) {
    pod["securityContext"].update({{"runAsNonRoot", true}, {"runAsUser", unprivileged_user}, {"runAsGroup", unprivileged_user}});
  }
  pod["containers"][0]["securityContext"] = {
      {"allowPrivilegeEscalation", false}, {"readOnlyRootFilesystem", true}, {"capabilities", {{"drop", Json::array({"ALL"})}}}};
  // To end the processes of other users' containers.
  if (runtime::bool_at(pod, {"hostPID"})) pod["containers"][0]["securityContext"]["capabilities"]["add"] = Json::array({"KILL"});
}

}  // namespace

std::string with_tag(const std::string& image, const std::string& tag) {
  const std::string name = image.substr(0, image.find('@'));
  return name.substr(0, name.find(':', name.rfind('/') + 1)) + ":" + tag;
}

std::vector<Json> portable_objects(const Addon& addon, const AddonSite& site, const std::string& image) {
  std::vector<Json> objects = addon.objects(site);
  const auto has_kubeconfig = [](const Json& object) { return runtime::find(object, {"data"}).contains("kubeconfig.conf"); };
  std::erase_if(objects, [&](const Json& object) { return has_kubeconfig(object) && object["data"].size() == 1; });
  std::set<std::string> with_files;
  for (Json& object : objects) {
    if (!has_kubeconfig(object)) continue;
    Json& data = object["data"];
    data.erase("kubeconfig.conf");
    if (data.contains("provider-token")) data[provider_key] = runtime::base64_encode(runtime::to_text(site.spec.provider));
    with_files.insert(text_at(object, {"metadata", "name"}));
  }
  for (Json& object : objects) {
    if (text_at(object, {"kind"}) == "Service") {  // the harness reaches it from outside the cluster
      object["spec"].erase("clusterIP");
      object["spec"]["type"] = "NodePort";
    }
    if (!runtime::find(object, {"spec", "template"}).is_object()) continue;
    Json& pod = object["spec"]["template"]["spec"];
    pod["containers"][0]["image"] = addon.released ? with_tag(image, site.spec.release) : image;
    rewrite_command(pod["containers"][0], addon, image);
    const std::string name = text_at(object, {"metadata", "name"});
    rewrite_volumes(pod, with_files.contains(name));
    if (text_at(object, {"kind"}) != "DaemonSet") place_pods(object, addon, std::ssize(site.plan.control_plane_nodes()));
    restrict_pod(pod);
  }
  return objects;
}

}  // namespace skidpad::cluster
