/// @file install_order.hpp
/// The order in which the objects of one entry are applied: what others need comes first, whatever the order in the files.
#pragma once

#include "harness/runtime/time.hpp"
#include "harness/scenario/install/manifest_file.hpp"

namespace skidpad::scenario {

enum class HelmHook {
  pre_install,
  none,
  post_install,
  other
};
/// If the object is both a pre-install and a post-install hook, it counts as the former.
HelmHook hook_of(const Json& object);
/// @param verb  such as "upgrade" for pre-upgrade and post-upgrade; "" asks whether the object is a hook at all
bool is_hook_for(const Json& object, std::string_view verb);
bool has_delete_policy(const Json& hook, std::string_view policy);

enum class InstallStage {
  namespaces,
  definitions,
  accounts,  ///< and roles, classes and quotas
  settings,  ///< everything that belongs to no other stage
  workloads,
  webhooks,          ///< after the workloads, whose pods they might refuse
  custom_resources,  ///< of the entry's own definitions and APIServices
};

/// Objects that are applied together.
struct InstallWave {
  HelmHook hook = HelmHook::none;
  InstallStage stage = InstallStage::settings;
  std::vector<Manifest> manifests;
  bool is_in_order = false;  ///< one at a time in file order, as a custom resource's dependencies are unknown
};

/// If an object appears twice, the last one wins. The Jobs and Pods of hooks come one by one, by weight and name.
std::vector<InstallWave> waves_of(std::vector<Manifest> manifests);

/// "apps/Deployment shop/web"
std::string object_identity(const Json& object);
/// A Pod, or a built-in kind that runs pods now.
bool is_workload_object(const Json& object);
/// The pod template with its metadata and spec. For a Pod, the Pod itself.
const Json& pod_template_in(const Json& workload);
/// Of a workload, a CronJob, or a custom resource with a pod template; otherwise null.
const Json& pod_spec_in(const Json& object);

inline constexpr char job_lifetime[] = "ttlSecondsAfterFinished";
/// Keeps a finished Job long enough to read whether it has succeeded. @return  whether that changed the object
bool keep_finished_job(Json& object, runtime::Duration at_least);

}  // namespace skidpad::scenario
