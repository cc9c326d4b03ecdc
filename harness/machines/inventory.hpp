/// @file inventory.hpp
/// What a user says of a cluster that is there already: its nodes, how each is reached, and what may be done to them.
/// Promise: a refused field is named with its path ("nodes[2].ssh.port: ..."); what is accepted can stand in a command as it is.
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

/// By OpenSSH's client, with the user's own configuration of it.
struct SshAccess {
  std::string host;
  std::uint16_t port = 0;        ///< 0 = as configured, or else 22
  std::string user;              ///< "" = as configured, or else root; another than root needs sudo that asks for no password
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
  bool has_access = true;          ///< false: it is known through the API alone, and never given to a NodeBackend
  bool is_node = true;             ///< false: a host of the control plane or of etcd that has no Node object
  // How its power is switched; see node_power.hpp. At most one of both; neither: by the container engine, else not at all.
  std::vector<std::string> power_off;  ///< commands of the user's, run on this machine, never by a shell: libvirt, a cloud's own ...
  std::vector<std::string> power_on;
  std::variant<std::monostate, client::RedfishAccess, IpmiAccess> controller;
  /// From power-on to the first login; a server's firmware alone can take ten minutes.
  runtime::Duration boot_timeout = std::chrono::minutes(15);
};

/// How the harness asks the cluster's etcd. Where it is not given, a control-plane node is asked for kubeadm's certificates.
struct EtcdAccess {
  std::string ca_file;
  std::string certificate_file;
  std::string key_file;
};

/// The owner's commands, run on this machine with a machine's name and role as further arguments.
struct MachineCommands {
  std::vector<std::string> create;  ///< prints the node as an inventory has it; empty = machines are kept
  std::vector<std::string> join;    ///< empty = a new machine joins by itself
  std::vector<std::string> remove;
};

struct Inventory {
  std::string cluster;         ///< its name, which --allow-cluster must say
  std::string uid;             ///< of its Namespace kube-system: tells it from any other cluster
  std::string kubeconfig;
  std::string context;         ///< of the kubeconfig, whichever is current
  std::string workload_image;  ///< "" = a scenario's workload cannot run
  std::string controller_image;  ///< "" = no controller is installed
  MachineCommands machines;
  std::size_t nodes_max = 1;   ///< that the faults of one run may touch
  bool replaces_nodes = false;  ///< the cluster's own controllers replace a worker that is lost
  Distribution distribution;
  std::optional<EtcdAccess> etcd;
  std::string etcd_restore;    ///< a script of the owner's for a quorum that is lost for good; "" = the distribution's
  std::vector<std::string> upgrade;  ///< the owner's command that upgrades the cluster, run on this machine, never by a shell
  std::vector<std::string> rollback;  ///< likewise, back to the release before
  std::string upgrade_to;      ///< the release that `upgrade` must reach; "" = any other. Not in the file
  client::StopConditions stop_when;  ///< of every run, beside what its scenario says
  std::string supervised;      ///< state directory of a cluster that `skidpad up` made: its nodes are reached through its supervisor
  std::vector<InventoryNode> nodes;
};

/// Strict: unknown fields, wrong types and nodes that are named twice are `invalid`, "nodes[2].ssh.port: expected ...".
runtime::Result<Inventory> inventory_from_json(const Json& json);
runtime::Result<InventoryNode> inventory_node_from_json(const Json& json);

}  // namespace skidpad::machines
