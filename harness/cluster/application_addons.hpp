/// @file application_addons.hpp
/// What users' pods expect of a local cluster: a default storage class, and DNS at a cluster IP. Only where ClusterSpec::for_applications
/// asks for it.
#pragma once

#include "harness/cluster/cluster_plan.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::cluster {

inline constexpr char cluster_dns_address[] = "10.96.0.10";

std::vector<Json> application_addon_objects(const ClusterSpec& spec, const ClusterPlan& plan);
/// Their entries in the nodes' table of images.
Json application_addon_images(const ClusterSpec& spec);
/// The flags that kube-proxy needs besides its usual ones.
std::vector<std::string> cluster_dns_flags(const ClusterSpec& spec);

}  // namespace skidpad::cluster
