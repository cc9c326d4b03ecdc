/// @file inventory_format.hpp
/// The keys of an inventory, for the reference.
#pragma once

#include "harness/runtime/format_table.hpp"

namespace skidpad::machines {

inline constexpr std::size_t nodes_read_max = 1000;

inline runtime::FormatTable inventory_format() {
  return {.title = "Inventory",
          .about = "An existing cluster, as `skidpad discover` describes it. Paths are relative to the file, or start with `~/`.",
          .column = "Key",
          .rows = {
              {"cluster", "required: the name that `--allow-cluster` must repeat"},
              {"uid", "required: the UID of the namespace kube-system, which identifies the cluster"},
              {"kubeconfig, context", "required: access to the API. `kubeconfig` may list several files, separated by colons"},
              {"nodes", "required: a list; see the next table"},
              {"nodes_max", "number of nodes that one run may disrupt; 1 when absent"},
              {"workload_image", "the image of the scenarios' workload; when absent, only scenarios without a workload apply"},
              {"controller_image",
               "skidpad's image, from which a run installs the controllers that its scenario names; when absent, `workload_image` if "
               "`machines` is given, and otherwise none is installed"},
              {"machines",
               "`create`, `delete` and optionally `join`: your commands, as lists of arguments. They get a machine's name and its role "
               "(`worker`, `control-plane` or `etcd`) as further arguments, and at most 30 minutes. `create` prints a node of the next "
               "table, without `name` and with absolute paths. When absent, no machine is deleted"},
              {"stop_when",
               "`api_down`, `nodes_ready_below`, `etcd_healthy_below` and `pods_ready_below`, [as in a "
               "scenario](scenario-language.md#stop_when); the stricter limit applies. `alerts` also stops the run when an alert fires at "
               "the URL in `prometheus`: one of `names`, or else any with `severity` (default `critical`). `token_file` and `ca_file` give "
               "access to it"},
              {"replaces_nodes", "`true`: the cluster's own controllers replace a lost worker, so a run waits for a new Node, of any name"},
              {"distribution", "paths and units on the nodes; see [its table](#distribution-in-an-inventory)"},
              {"etcd",
               "`ca_file`, `certificate_file` and `key_file` of an etcd client; when absent, those of kubeadm, k3s or RKE2 are read from a "
               "control plane node"},
              {"etcd_restore", "your script for restoring a lost quorum; the distribution's procedure when absent"},
              {"upgrade", "the command that `owner_upgrade` runs on this machine, as a list of arguments"},
              {"rollback", "the same for `owner_upgrade` with `rollback: true`"},
              {"supervised", "set by `skidpad discover` for a cluster from `skidpad up`, whose nodes need neither `ssh` nor `container`"},
          }};
}

inline runtime::FormatTable inventory_node_format() {
  return {
      .title = "Nodes in an inventory",
      .about =
          "Each node has `ssh`, `container` or `access`. To be powered off, a node that is not a container needs one of `redfish`, `ipmi`, "
          "or `power_off` with `power_on`.",
      .column = "Key",
      .rows = {
          {"name, address", "required: the Node's name and its InternalIP (IPv4)"},
          {"roles", "required: a list of `control_plane`, `etcd` and `worker`"},
          {"is_node", "`false`: a host of the control plane or of etcd that has no Node object. Give it any name"},
          {"ssh",
           "`host`; optional: `port`, `user` (any but root needs passwordless sudo), `identity_file`, `known_hosts_file`. Your OpenSSH "
           "configuration supplies what is absent, with root and port 22 as the fallback"},
          {"container", "`name`; optional: `engine` (`docker`, the default, `podman` or `nerdctl`)"},
          {"access", "`none`: the node is known only through the API. Faults that need a shell or power control there are not applicable"},
          {"redfish",
           "`url`, `user`, `password_file`; optional: `system` (such as `/redfish/v1/Systems/1`), `ca_file`, `insecure` (trust any "
           "certificate)"},
          {"ipmi", "for ipmitool: `host`, `user`, `password_file`; optional: `port` (623), `interface` (`lanplus`, the default, or `lan`)"},
          {"boot_timeout",
           "how long to wait for a login after power-on, up to 30m; 15m when absent. The scenario's deadline still applies"},
          {"power_off, power_on", "your commands, as lists of arguments; they run on this machine without a shell"},
      }};
}

}  // namespace skidpad::machines
