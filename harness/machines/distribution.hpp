/// @file distribution.hpp
/// Where a distribution keeps things on its nodes, as described in an inventory.
/// Promise: anything that is not set is looked for where kubeadm, k3s and RKE2 keep it.
#pragma once

#include <cstdint>
#include <string>

#include "harness/client/machines/json_reader.hpp"
#include "harness/runtime/format_table.hpp"

namespace skidpad::machines {

struct Distribution {
  std::string configuration = "/etc/kubernetes";
  std::string kubelet_data = "/var/lib/kubelet";
  std::string kubelet_config = "/var/lib/kubelet/config.yaml";
  std::string kubelet_kubeconfig = "/etc/kubernetes/kubelet.conf";
  std::string kubelet_unit = "kubelet";
  std::string etcd_data = "/var/lib/etcd";
  std::string etcd_ca, etcd_certificate, etcd_key;
  std::string runtime_unit, runtime_socket, runtime_data, runtime_state;
  std::uint16_t api_port = 0;  ///< 0 = as the API server's pod says
  std::uint16_t etcd_port = 2379;

  /// The script, with each path and unit in a variable of the same name.
  std::string with_variables(const std::string& script) const;
};

/// Reads the key `distribution`, which may be absent.
Distribution read_distribution(client::machines::JsonReader& inventory);
runtime::FormatTable distribution_format();

}  // namespace skidpad::machines
