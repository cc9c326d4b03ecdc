/// @file kubernetes_releases.hpp
/// The releases of Kubernetes that a cluster offers its version operator: their images on every node, and what the operator is told of
/// them. Pure.
#pragma once

#include "harness/client/kubernetes/resource_type.hpp"
#include "harness/cluster/cluster_plan.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::cluster {

/// By this object users say which release they want; the version operator makes it.
inline const client::ResourceType cluster_versions{"skidpad.dev", "v1", "clusterversions", "ClusterVersion", client::Scope::cluster};
inline constexpr char cluster_version_name[] = "version";
/// On the node where it leads, the version operator puts a backup here before it touches etcd.
inline constexpr char upgrade_backup_directory[] = "/var/lib/etcd-backups";

/// The components that a release consists of. Each is an image of its version.
inline constexpr const char* released_components[] = {"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy",
                                                      "kubelet"};
/// Those that a release has its own program of, wherever others built it.
inline constexpr std::string_view built_components[] = {"kube-apiserver", "kube-controller-manager", "kube-scheduler"};
/// "registry.k8s.io/kube-apiserver:v1.33.12"
std::string released_image(const std::string& component, const std::string& version);

/// In a scenario: "v1.33.12"; and of a release that is offered, also the one after that which runs.
language::TextRule release_rule();
language::TextRule offered_release_rule();
inline constexpr std::string_view next_patch = "next_patch", next_minor = "next_minor";

/// By its word, such as "never_ready".
std::optional<ReleaseFlaw> find_flaw(std::string_view word);

/// Why no upgrade may go straight from one release to the other, however well the cluster is; "" if one may.
/// Source: kubernetes.io/releases/version-skew-policy; backwards goes only an upgrade that failed.
std::string refusal_between(const ComponentVersion& from, const ComponentVersion& to);
/// What ours can stand for next: the patch after it, and the newest patch that is known of each later minor version.
std::vector<KubernetesRelease> releases_after(const ComponentVersion& release);
/// The newest patch that is known of the next minor version, or its first.
std::string next_minor_after(const ComponentVersion& release);

/// Image name -> executable, for those of spec.releases, and for any tag if others are to follow.
Json release_images(const ClusterSpec& spec);
/// One ConfigMap for each release, the one that runs at first among them, with the label `skidpad.dev/release: "true"` and the key
/// release.json.
std::vector<Json> release_objects(const ClusterSpec& spec);

}  // namespace skidpad::cluster
