#include "fakes/kube_apiserver/api/registered_kinds.hpp"

#include <algorithm>

#include "fakes/kube_apiserver/api/resource_table.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

struct KindsOfVersion {
  std::string_view api_version;
  std::string_view kinds;  ///< a trailing * means that the kind also has a List kind
};

/// In addition to the served resources.
constexpr KindsOfVersion unserved_kinds[] = {
    {"v1",
     "Binding PodStatusResult List SerializedReference RangeAllocation PodAttachOptions PodLogOptions PodExecOptions PodPortForwardOptions "
     "PodProxyOptions NodeProxyOptions "
     "ServiceProxyOptions Status APIVersions APIGroup APIGroupList APIResourceList"},
    {"apps/v1beta1", "Deployment* DeploymentRollback Scale StatefulSet* ControllerRevision*"},
    {"apps/v1beta2", "Deployment* Scale StatefulSet* DaemonSet* ReplicaSet* ControllerRevision*"},
    {"extensions/v1beta1", "Deployment* DeploymentRollback Scale DaemonSet* ReplicaSet* Ingress* NetworkPolicy*"},
    {"batch/v1beta1", "CronJob*"},
    {"networking.k8s.io/v1beta1", "Ingress* IngressClass* IPAddress* ServiceCIDR*"},
    {"networking.k8s.io/v1alpha1", "IPAddress* ServiceCIDR*"},
    {"policy/v1", "Eviction"},
    {"policy/v1beta1", "PodDisruptionBudget* Eviction"},
    {"autoscaling/v1", "Scale"},
    {"autoscaling/v2beta1", "HorizontalPodAutoscaler*"},
    {"autoscaling/v2beta2", "HorizontalPodAutoscaler*"},
    {"events.k8s.io/v1beta1", "Event*"},
    {"discovery.k8s.io/v1beta1", "EndpointSlice*"},
    {"coordination.k8s.io/v1beta1", "Lease*"},
    {"coordination.k8s.io/v1alpha2", "LeaseCandidate*"},
    {"rbac.authorization.k8s.io/v1beta1", "Role* RoleBinding* ClusterRole* ClusterRoleBinding*"},
    {"rbac.authorization.k8s.io/v1alpha1", "Role* RoleBinding* ClusterRole* ClusterRoleBinding*"},
    {"storage.k8s.io/v1beta1", "StorageClass* VolumeAttachment* CSIDriver* CSINode* CSIStorageCapacity* VolumeAttributesClass*"},
    {"storage.k8s.io/v1alpha1", "VolumeAttachment* CSIStorageCapacity* VolumeAttributesClass*"},
    {"scheduling.k8s.io/v1beta1", "PriorityClass*"},
    {"scheduling.k8s.io/v1alpha1", "PriorityClass*"},
    {"certificates.k8s.io/v1beta1", "CertificateSigningRequest*"},
    {"certificates.k8s.io/v1alpha1", "ClusterTrustBundle*"},
    {"flowcontrol.apiserver.k8s.io/v1beta1", "FlowSchema* PriorityLevelConfiguration*"},
    {"flowcontrol.apiserver.k8s.io/v1beta2", "FlowSchema* PriorityLevelConfiguration*"},
    {"flowcontrol.apiserver.k8s.io/v1beta3", "FlowSchema* PriorityLevelConfiguration*"},
    {"node.k8s.io/v1beta1", "RuntimeClass*"},
    {"apiextensions.k8s.io/v1beta1", "CustomResourceDefinition*"},
    {"apiregistration.k8s.io/v1beta1", "APIService*"},
    {"node.k8s.io/v1alpha1", "RuntimeClass*"},
    {"authentication.k8s.io/v1", "TokenRequest"},
    {"authentication.k8s.io/v1beta1", "SelfSubjectReview TokenReview"},
    {"authentication.k8s.io/v1alpha1", "SelfSubjectReview"},
    {"authorization.k8s.io/v1beta1", "SelfSubjectRulesReview SelfSubjectAccessReview SubjectAccessReview LocalSubjectAccessReview"},
    {"admissionregistration.k8s.io/v1beta1",
     "ValidatingWebhookConfiguration* MutatingWebhookConfiguration* ValidatingAdmissionPolicy* ValidatingAdmissionPolicyBinding*"},
    {"admissionregistration.k8s.io/v1alpha1",
     "ValidatingAdmissionPolicy* ValidatingAdmissionPolicyBinding* MutatingAdmissionPolicy* MutatingAdmissionPolicyBinding*"},
    {"internal.apiserver.k8s.io/v1alpha1", "StorageVersion*"},
    {"resource.k8s.io/v1alpha3", "DeviceClass* ResourceClaim* ResourceClaimTemplate* ResourceSlice*"},
    {"resource.k8s.io/v1beta1", "DeviceClass* ResourceClaim* ResourceClaimTemplate* ResourceSlice*"},
};

/// Kinds that every group has.
constexpr std::string_view options_of_all = "WatchEvent DeleteOptions ListOptions GetOptions CreateOptions UpdateOptions PatchOptions";

bool names_kind(std::string_view kinds, std::string_view kind) {
  constexpr std::string_view list = "List";
  const bool is_list = kind.size() > list.size() && kind.substr(kind.size() - list.size()) == list;
  for (std::size_t start = 0; start < kinds.size();) {
    const std::size_t end = std::min(kinds.find(' ', start), kinds.size());
    std::string_view each = kinds.substr(start, end - start);
    const bool listed = each.back() == '*';
    if (listed) each.remove_suffix(1);
    if (each == kind || (listed && is_list && each == kind.substr(0, kind.size() - list.size()))) return true;
    start = end + 1;
  }
  return false;
}

bool is_registered(std::string_view api_version, std::string_view kind) {
  bool version_known = false;
  for (const Resource& resource : built_in_resources()) {
    if (resource.api_version() != api_version) continue;
    version_known = true;
    if (resource.kind == kind || resource.list_kind == kind) return true;
  }
  for (const KindsOfVersion& each : unserved_kinds) {
    if (each.api_version != api_version) continue;
    version_known = true;
    if (names_kind(each.kinds, kind)) return true;
  }
  return version_known && names_kind(options_of_all, kind);
}

}  // namespace

std::string internal_type(std::string_view api_version, std::string_view kind) {
  if (!is_registered(api_version, kind)) return "";
  const std::size_t slash = api_version.find('/');
  std::string package =
      slash == std::string_view::npos ? "core" : std::string(api_version.substr(0, std::min(api_version.find('.'), slash)));
  if (kind == "Event" || kind == "EventList") package = "core";
  if (kind == "Scale") package = "autoscaling";
  if (package == "extensions") package = kind.substr(0, 7) == "Ingress" || kind.substr(0, 7) == "Network" ? "networking" : "apps";
  return package + "." + std::string(kind);
}

}  // namespace skidpad::fakes::kube_apiserver
