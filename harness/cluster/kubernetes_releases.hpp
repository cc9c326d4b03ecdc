/// @file kubernetes_releases.hpp
/// The Kubernetes releases that a cluster offers its version operator: their images on every node, and their descriptions for the operator.
/// Pure.
#pragma once

#include "harness/client/kubernetes/resource_type.hpp"
#include "harness/cluster/cluster_plan.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::cluster {

/// Users request a release through this object. The version operator creates it.
inline const client::ResourceType cluster_versions{"skidpad.dev", "v1", "clusterversions", "ClusterVersion", client::Scope::cluster};
inline constexpr char cluster_version_name[] = "version";
/// Before it changes etcd, the version operator puts a backup here, on the node where its leader runs.
inline constexpr char upgrade_backup_directory[] = "/var/lib/etcd-backups";

/// The components that a release consists of. Each is an image of its version.
inline constexpr const char* released_components[] = {"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy",
                                                      "kubelet"};
/// The components for which a release has its own binary, when third-party builds are used.
inline constexpr std::string_view built_components[] = {"kube-apiserver", "kube-controller-manager", "kube-scheduler"};
/// "registry.k8s.io/kube-apiserver:v1.33.12"
std::string released_image(const std::string& component, const std::string& version);

/// Rules for a release in a scenario, such as "v1.33.12". An offered release may also be next_patch or next_minor, relative to the running
/// release.
language::TextRule release_rule();
language::TextRule offered_release_rule();
inline constexpr std::string_view next_patch = "next_patch", next_minor = "next_minor";

/// Finds a flaw by its name, such as "never_ready".
std::optional<ReleaseFlaw> find_flaw(std::string_view word);

/// Why a direct upgrade between the two releases is forbidden, even in a healthy cluster; "" if it is allowed. Only a failed upgrade may go
/// backwards.
/// Source: kubernetes.io/releases/version-skew-policy.
std::string refusal_between(const ComponentVersion& from, const ComponentVersion& to);
/// The later releases that skidpad's own components can stand in for: the next patch, and the newest known patch of each later minor
/// version.
std::vector<KubernetesRelease> releases_after(const ComponentVersion& release);
/// The newest known patch of the next minor version, or its first patch if none is known.
std::string next_minor_after(const ComponentVersion& release);

/// Image name -> executable, for spec.releases, and for any tag if more releases are to follow.
Json release_images(const ClusterSpec& spec);
/// One ConfigMap for each release, including the initial one, with the label `skidpad.dev/release: "true"` and the key release.json.
std::vector<Json> release_objects(const ClusterSpec& spec);

}  // namespace skidpad::cluster
