/// @file inventory.hpp
/// A user's description of an existing cluster: its nodes, how each is reached, and what may be done to them.
/// Promise: a refused field is named with its path ("nodes[2].ssh.port: ..."); an accepted value can be used in a command as it is.
/// Not here: whether any of it is true; harness/driver/adopted compares it with the cluster.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "harness/client/redfish.hpp"
#include "harness/client/stop_conditions.hpp"
#include "harness/machines/distribution.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::machines {

/// Access with the OpenSSH client and the user's own ssh configuration.
struct SshAccess {
  std::string host;
  std::uint16_t port = 0;        ///< 0 = as configured, or else 22
  std::string user;              ///< "" = as configured, or else root; any other user needs passwordless sudo
  std::string identity_file;     ///< "" = what ssh finds by itself
  std::string known_hosts_file;  ///< "" = the user's
};

/// The node is a container of this machine, as kind's nodes are.
struct ContainerAccess {
  std::string engine = "docker";  ///< docker, podman, nerdctl
  std::string container;
};

/// A management controller that ipmitool talks to.
struct IpmiAccess {
  std::string host;
  std::uint16_t port = 623;
  std::string user;
  std::string password_file;
  std::string interface = "lanplus";
};

inline constexpr runtime::Duration boot_timeout_max = std::chrono::minutes(30);

struct InventoryNode {
  std::string name;                ///< the Node's name, which is the machine's name
  std::string address;             ///< its InternalIP
  std::vector<std::string> roles;  ///< "control_plane", "etcd", "worker"
  std::variant<SshAccess, ContainerAccess> access;
  bool has_access = true;          ///< false: known only through the API, and never given to a NodeBackend
  bool is_node = true;             ///< false: a host of the control plane or of etcd that has no Node object
  // How its power is switched; see node_power.hpp. At most one of the two ways is set. With neither, the container engine does it for a
  // container, and other nodes cannot be switched.
  std::vector<std::string> power_off;  ///< the user's commands (libvirt, a cloud's CLI ...), run on this machine without a shell
  std::vector<std::string> power_on;
  std::variant<std::monostate, client::RedfishAccess, IpmiAccess> controller;
  /// From power-on to the first login; a server's firmware alone can take ten minutes.
  runtime::Duration boot_timeout = std::chrono::minutes(15);
};

/// How the harness reaches the cluster's etcd. If this is not given, kubeadm's certificates are read from a control-plane node.
struct EtcdAccess {
  std::string ca_file;
  std::string certificate_file;
  std::string key_file;
};

/// The administrator's commands, run on this machine with a machine's name and role as further arguments.
struct MachineCommands {
  std::vector<std::string> create;  ///< prints the node in inventory format; empty = machines are kept
  std::vector<std::string> join;    ///< empty = a new machine joins by itself
  std::vector<std::string> remove;
};

struct Inventory {
  std::string cluster;         ///< its name, which --allow-cluster must say
  std::string uid;             ///< of its Namespace kube-system, which distinguishes it from any other cluster
  std::string kubeconfig;
  std::string context;         ///< the kubeconfig context to use, whichever one is current
  std::string workload_image;  ///< "" = a scenario's workload cannot run
  std::string controller_image;  ///< "" = no controller is installed
  MachineCommands machines;
  std::size_t nodes_max = 1;   ///< how many nodes the faults of one run may touch
  bool replaces_nodes = false;  ///< the cluster's own controllers replace a worker that is lost
  Distribution distribution;
  std::optional<EtcdAccess> etcd;
  std::string etcd_restore;    ///< the administrator's script for a permanently lost quorum; "" = the distribution's
  std::vector<std::string> upgrade;  ///< the administrator's command that upgrades the cluster, run on this machine without a shell
  std::vector<std::string> rollback;  ///< likewise, back to the previous release
  std::string upgrade_to;      ///< the release that `upgrade` must reach; "" = any other. Not in the file
  client::StopConditions stop_when;  ///< for every run, in addition to those of its scenario
  std::string supervised;      ///< state directory of a cluster that `skidpad up` made: its nodes are reached through its supervisor
  std::vector<InventoryNode> nodes;
};

/// Strict: unknown fields, wrong types and nodes that are named twice are `invalid`, "nodes[2].ssh.port: expected ...".
runtime::Result<Inventory> inventory_from_json(const Json& json);
runtime::Result<InventoryNode> inventory_node_from_json(const Json& json);

}  // namespace skidpad::machines
