/// @file member_certificates.hpp
/// What a client needs to reach the members of the etcd operator's cluster where they speak TLS.
#pragma once

#include "harness/client/etcd/etcd_client.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::fault {

/// Those that the operator made for clients; not_found where it has made none.
runtime::Task<runtime::Result<runtime::TlsClientOptions>> read_member_certificates(client::KubernetesClient& admin);

/// For a client of the members at these addresses, with those certificates if there are any.
runtime::Task<client::EtcdClientOptions> member_client_options(client::KubernetesClient& admin, std::vector<std::string> addresses);

inline constexpr std::uint16_t member_client_port = 2379;

}  // namespace skidpad::fault
