/// @file member_certificates.hpp
/// What a client needs to reach the members of the etcd operator's cluster if they use TLS.
#pragma once

#include "harness/client/etcd/etcd_client.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::fault {

/// The client certificates that the operator has issued; not_found if there are none.
runtime::Task<runtime::Result<runtime::TlsClientOptions>> read_member_certificates(client::KubernetesClient& admin);

/// The options for a client of the members at these addresses, with the client certificates if there are any.
runtime::Task<client::EtcdClientOptions> member_client_options(client::KubernetesClient& admin, std::vector<std::string> addresses);

inline constexpr std::uint16_t member_client_port = 2379;

}  // namespace skidpad::fault
