/// @file certificates.hpp
/// Keys of a cluster whose spec.TLS leaves them to the operator: two authorities, one for peers and one for clients, in the Secret
/// CLUSTER-ca; a certificate of each for every member in MEMBER-tls; one for clients, the operator among them, in CLUSTER-client-tls.
/// Promise: an authority is made once. A member's certificates are issued anew with each pod, which renews them.
#pragma once

#include "controllers/etcd_operator/model.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::controllers::etcd_operator {

using runtime::Task;

std::string member_secret_name(const std::string& member);
Task<Result<void>> issue_member_certificates(client::KubernetesClient& client, Json cluster, MemberRecord member);
/// The members, past or present, for which the cluster owns a Secret.
Task<Result<std::vector<std::string>>> certified_members(client::KubernetesClient& client, Json cluster);
/// What the operator shows members and trusts them by; the client certificate is issued first if nobody has one yet.
Task<Result<runtime::TlsClientOptions>> client_certificates(client::KubernetesClient& client, Json cluster, TlsSpec tls);

}  // namespace skidpad::controllers::etcd_operator
