/// @file node_facts.hpp
/// Facts about a node, collected before anything is done to it. They determine what cannot be done there, and why.
#pragma once

#include "harness/machines/node_addresses.hpp"
#include "harness/machines/node_faults.hpp"
#include "harness/machines/node_links.hpp"

namespace skidpad::machines {

struct NodeFacts {
  std::string boot_id;               ///< the same for all nodes that share a kernel, except containers that get their own, as in LXC
  bool is_container = false;
  bool root = false;
  std::string ssh_connection;        ///< as sshd reports it; "" without ssh
  std::vector<std::string> addresses;
  std::vector<NodeAddress> sources;
  /// Where the kubelet finds the API: a node's address or a load balancer's. Known for kubeadm, k3s and RKE2.
  std::set<std::string> api_addresses;
  std::set<std::string> programs;    ///< which of the programs that skidpad uses are installed
  LinkTool link_tool = LinkTool::none;
  std::string link_trouble;          ///< why neither nft nor iptables can be used
  std::string bypass;                ///< the eBPF datapath that may take packets past the firewall; "" for none
  bool bypass_tunneled = false;      ///< packets between nodes still pass through the firewall
  std::string limit_trouble;         ///< why the kernel cannot limit a link's bandwidth; "" if it can
  std::string netem_trouble;         ///< why the kernel cannot delay packets; "" if it can
  std::string disk_directory;        ///< etcd's data directory, or else the kubelet's
  std::string disk_device;
  std::string disk_id;               ///< the file system's ID; "" if it has none
  std::string crowded_directory;     ///< the directory for undo scripts, if it has less than 1 MiB free
  bool may_set_clock = false;
  bool systemd = false;
  std::string distribution;          ///< "kubeadm", "k3s" or "rke2" if its etcd runs there; otherwise ""
  std::string runtime_unit;          ///< the systemd unit of the kubelet's container runtime; "" if it has none of its own
  NodeClock clock;
};

/// For Distribution::with_variables(). The script only reads. Features that have to be tried out are tried where that changes nothing.
extern const std::string facts_script;
/// Fails with `corrupt` if the text is not the script's output.
Result<NodeFacts> parse_facts(std::string_view printed);

/// The names of other machines on the same kernel or disk, which may be "this host". A fault on the node's clock or disk would affect them
/// too.
struct Neighbours {
  std::string on_kernel;
  std::string on_disk;
};
/// @param host_disks  lines "device N" and "id N" of this host's file systems
Neighbours neighbours_of(const NodeFacts& facts, const std::map<std::string, const NodeFacts*>& nodes, const std::string& host_boot_id,
                         const std::set<std::string>& host_disks);
/// Why the node lacks the ability; "" if it has it. Power control does not depend on the node's facts.
std::string lacking(const NodeFacts& facts, const Neighbours& neighbours, NodeAbility ability);

}  // namespace skidpad::machines
