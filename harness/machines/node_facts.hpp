/// @file node_facts.hpp
/// What a node is and has, found out before anything is done to it, and from it what cannot be done there and why.
#pragma once

#include "harness/machines/node_addresses.hpp"
#include "harness/machines/node_faults.hpp"
#include "harness/machines/node_links.hpp"

namespace skidpad::machines {

struct NodeFacts {
  std::string boot_id;               ///< the same for all that share a kernel, but for containers that get their own, as in LXC
  bool is_container = false;
  bool root = false;
  std::string ssh_connection;        ///< as sshd says it; "" without ssh
  std::vector<std::string> addresses;
  std::vector<NodeAddress> sources;
  /// Where the kubelet finds the API: a node's own, or a load balancer's; known for kubeadm, k3s and RKE2.
  std::set<std::string> api_addresses;
  std::set<std::string> programs;    ///< of those that we use
  LinkTool link_tool = LinkTool::none;
  std::string link_trouble;          ///< why neither nft nor iptables will do
  std::string bypass;                ///< the eBPF datapath that may take packets past the firewall; "" for none
  bool bypass_tunneled = false;      ///< packets between nodes meet the firewall all the same
  std::string limit_trouble;         ///< why the kernel cannot limit what a link carries; "" if it can
  std::string netem_trouble;         ///< why the kernel cannot delay packets; "" if it can
  std::string disk_directory;        ///< where etcd has its data, or else the kubelet
  std::string disk_device;
  std::string disk_id;               ///< the file system's own; "" if it has none
  std::string crowded_directory;     ///< where undos are written, if less than 1 MiB is free there
  bool may_set_clock = false;
  bool systemd = false;
  std::string distribution;          ///< "kubeadm", "k3s", "rke2": whose etcd runs there; "" for none, or another's
  std::string runtime_unit;          ///< systemd's, of the kubelet's container runtime; "" if it has none of its own
  NodeClock clock;
};

/// For Distribution::with_variables(). Only reads. What needs a trial is tried where it changes nothing.
extern const std::string facts_script;
/// corrupt if it is not what the script prints.
Result<NodeFacts> parse_facts(std::string_view printed);

/// Others on the same kernel or disk: their names, "this host" among them. They would feel what is done to the node's clock or disk.
struct Neighbours {
  std::string on_kernel;
  std::string on_disk;
};
/// @param host_disks  lines "device N" and "id N" of this host's file systems
Neighbours neighbours_of(const NodeFacts& facts, const std::map<std::string, const NodeFacts*>& nodes, const std::string& host_boot_id,
                         const std::set<std::string>& host_disks);
/// Why a node cannot do it; "" if it can. Power is not the node's own matter.
std::string lacking(const NodeFacts& facts, const Neighbours& neighbours, NodeAbility ability);

}  // namespace skidpad::machines
