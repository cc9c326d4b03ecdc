/// @file pod_resolver.hpp
/// A pod's /etc/resolv.conf, by its dnsPolicy and dnsConfig. Pure.
#pragma once

#include "harness/runtime/json.hpp"

namespace skidpad::fakes::kubelet {

struct ClusterDns {
  std::vector<std::string> nameservers;
  std::string domain;
};

/// "" if the node's own file applies.
std::string pod_resolver_configuration(const Json& pod, const ClusterDns& cluster);

}  // namespace skidpad::fakes::kubelet
