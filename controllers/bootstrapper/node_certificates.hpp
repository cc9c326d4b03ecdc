/// @file node_certificates.hpp
/// A machine that was off until its certificates ran out can ask nobody for new ones. What lies on its disk with the key of its authority
/// is issued again there, for the same names. Which authority that is, names tell as kubeadm gives them: etcd/peer and
/// apiserver-etcd-client are etcd's, front-proxy-client is the front proxy's, the rest the cluster's. Promise: a file is replaced whole, a
/// key before its certificate. Whose authority's key is not there is left alone, and named once it has run out. A kubelet's own certificate
/// is left to the kubelet until it has run out. Limit: programs must read their files again. Those of Kubernetes and etcd do, save for what
/// lies within a kubeconfig.
#pragma once

#include <map>

#include "harness/runtime/runtime.hpp"

namespace skidpad::controllers::bootstrapper {

using runtime::Duration;

struct NodeCertificates {
  /// Looked through with all that is below them: NAME.crt with NAME.key, authorities among them, and NAME.pem with both.
  std::vector<std::string> directories = {"/etc/kubernetes/pki", "/etc/kubernetes/checkpoint-secrets", "/var/lib/kubelet/pki"};
  Duration lifetime = std::chrono::hours(24 * 365);
  bool only_run_out = false;  ///< others renew them in time
  /// Where machines are now, by their addresses before: a certificate for one of those is issued for both.
  std::map<std::string, std::string> moved{};
};

struct CertificateLook {
  std::vector<std::string> renewed;  ///< files
  std::vector<std::string> lost;  ///< that have run out, without an authority here
  std::optional<runtime::Error> unread;  ///< of a file or directory that was passed over
};

/// Errors: io, a file that cannot be written.
runtime::Result<CertificateLook> renew_node_certificates(runtime::Disk& disk, runtime::Pki& pki, runtime::WallTime now,
                                                         const NodeCertificates& options);

}  // namespace skidpad::controllers::bootstrapper
