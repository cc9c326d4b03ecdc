#include "harness/scenario/install/install_order.hpp"

#include <set>

#include "harness/client/kubernetes/object.hpp"
#include "harness/scenario/objects/readiness.hpp"

namespace skidpad::scenario {
namespace {

InstallStage built_in_stage_of(const Json& object) {
  static const std::set<std::string> accounts{"ServiceAccount", "Role",         "ClusterRole",   "PriorityClass", "StorageClass",
                                              "RuntimeClass",   "IngressClass", "ResourceQuota", "LimitRange",    "PersistentVolume"};
  const std::string kind = runtime::text_at(object, {"kind"}), group = api_group_of(object);
  if (group.empty() && kind == "Namespace") return InstallStage::namespaces;
  if (group == "apiextensions.k8s.io") return InstallStage::definitions;
  if (group == "admissionregistration.k8s.io" || group == "apiregistration.k8s.io") return InstallStage::webhooks;
  if (is_workload_object(object)) return InstallStage::workloads;
  return accounts.contains(kind) ? InstallStage::accounts : InstallStage::settings;
}

}  // namespace

bool is_hook_for(const Json& object, std::string_view verb) {
  const std::string hooks = client::annotation(object, "helm.sh/hook");
  return !hooks.empty() && hooks.find(verb) != std::string::npos;
}

HelmHook hook_of(const Json& object) {
  const std::string hooks = client::annotation(object, "helm.sh/hook");
  if (hooks.empty() || hooks.find("crd-install") != std::string::npos) return HelmHook::none;
  if (hooks.find("pre-install") != std::string::npos) return HelmHook::pre_install;
  return hooks.find("post-install") != std::string::npos ? HelmHook::post_install : HelmHook::other;
}

bool has_delete_policy(const Json& hook, std::string_view policy) {
  const std::string policies = client::annotation(hook, "helm.sh/hook-delete-policy");
  return policies.empty() ? policy == "before-hook-creation" : policies.find(policy) != std::string::npos;
}

std::string object_identity(const Json& object) { return api_group_of(object) + "/" + manifest_title(object); }

bool is_workload_object(const Json& object) {
  static const std::set<std::string> kinds{"/Pod",           "/ReplicationController", "apps/Deployment", "apps/StatefulSet",
                                           "apps/DaemonSet", "apps/ReplicaSet",        "batch/Job"};
  return kinds.contains(api_group_of(object) + "/" + runtime::text_at(object, {"kind"}));
}

const Json& pod_template_in(const Json& workload) {
  return runtime::text_at(workload, {"kind"}) == "Pod" ? workload : runtime::find(workload, {"spec", "template"});
}

const Json& pod_spec_in(const Json& object) {
  const bool is_cron_job = runtime::text_at(object, {"kind"}) == "CronJob";
  return runtime::find(pod_template_in(is_cron_job ? runtime::find(object, {"spec", "jobTemplate"}) : object), {"spec"});
}

bool keep_finished_job(Json& object, runtime::Duration at_least) {
  const std::int64_t seconds = std::chrono::duration_cast<std::chrono::seconds>(at_least).count();
  if (!is_workload_object(object) || runtime::integer_at(object, {"spec", job_lifetime}, seconds) >= seconds) return false;
  object["spec"][job_lifetime] = seconds;
  return true;
}

std::vector<InstallWave> waves_of(std::vector<Manifest> manifests) {
  std::set<std::string> own_groups;
  std::map<std::pair<HelmHook, std::string>, const Manifest*> last;
  for (const Manifest& manifest : manifests) {
    const std::string kind = runtime::text_at(manifest.object, {"kind"}), group = runtime::text_at(manifest.object, {"spec", "group"});
    if ((kind == "CustomResourceDefinition" || kind == "APIService") && !group.empty()) own_groups.insert(group);
    last[{hook_of(manifest.object), object_identity(manifest.object)}] = &manifest;
  }
  std::map<std::tuple<bool, HelmHook, long, InstallStage, std::string>, InstallWave> ordered;
  bool follows_workload = false;
  for (Manifest& manifest : manifests) {
    if (last.at({hook_of(manifest.object), object_identity(manifest.object)}) != &manifest) continue;
    const std::string group = api_group_of(manifest.object);
    const bool is_custom = own_groups.contains(group) || (group.find('.') != std::string::npos && !group.ends_with(".k8s.io"));
    InstallStage stage = built_in_stage_of(manifest.object);
    if (is_custom) stage = follows_workload ? InstallStage::workloads : InstallStage::settings;
    if (own_groups.contains(group)) stage = InstallStage::custom_resources;
    follows_workload = follows_workload || stage == InstallStage::workloads;
    const bool is_later = stage > InstallStage::definitions;  // hooks need the first two stages
    const HelmHook hook = is_later ? hook_of(manifest.object) : HelmHook::none;
    const long weight =
        hook == HelmHook::none ? 0 : std::strtol(client::annotation(manifest.object, "helm.sh/hook-weight").c_str(), nullptr, 10);
    const std::string turn = hook != HelmHook::none && stage == InstallStage::workloads ? client::name_of(manifest.object) : "";
    const auto add = [&](HelmHook when, Manifest added) {
      InstallWave& wave = ordered.try_emplace({is_later, when, weight, stage, turn}, InstallWave{when, stage, {}}).first->second;
      wave.is_in_order = wave.is_in_order || is_custom;
      wave.manifests.push_back(std::move(added));
    };
    const bool is_post_install = client::annotation(manifest.object, "helm.sh/hook").find("post-install") != std::string::npos;
    if (hook == HelmHook::pre_install && is_post_install) add(HelmHook::post_install, manifest);
    add(hook, std::move(manifest));
  }
  std::vector<InstallWave> waves;
  for (auto& [place, wave] : ordered) waves.push_back(std::move(wave));
  return waves;
}

}  // namespace skidpad::scenario
