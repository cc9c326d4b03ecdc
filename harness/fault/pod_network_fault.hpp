/// @file pod_network_fault.hpp
/// A rule for the packets of certain pods, applied at their own network interface. Their nodes and other pods are not affected, but the
/// kubelet's probes of those pods are. A Service counts as the other end if any of its endpoints is there, because a pod sees only the
/// Service's address.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

struct PodNetworkOptions {
  client::machines::LinkRule rule;
  bool inbound = true;
  bool outbound = true;
  std::uint16_t port = 0;  ///< only packets to this port; 0 for all
};

std::unique_ptr<Fault> make_pod_network_fault(const Order& order, PodNetworkOptions options);

}  // namespace skidpad::fault
