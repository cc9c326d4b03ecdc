/// @file node_certificates.hpp
/// Renews certificates locally: a machine that was off until its certificates expired cannot request new ones. A certificate is reissued
/// for the same names if its CA's key is on the disk. kubeadm's file names determine the CA: etcd's for etcd/peer and
/// apiserver-etcd-client, the front proxy's for front-proxy-client, and the cluster's for the rest.
/// Promise: each file is replaced atomically, a key before its certificate. A certificate whose CA key is missing is left alone, and is
/// reported once it has expired. A kubelet's own certificate is left to the kubelet until it has expired.
/// Limit: programs must reload their files. Kubernetes and etcd do, except for certificates embedded in a kubeconfig.
#pragma once

#include <map>

#include "harness/runtime/runtime.hpp"

namespace skidpad::controllers::bootstrapper {

using runtime::Duration;

struct NodeCertificates {
  /// Searched recursively for NAME.crt with NAME.key (including CAs), and for NAME.pem that holds both.
  std::vector<std::string> directories = {"/etc/kubernetes/pki", "/etc/kubernetes/checkpoint-secrets", "/var/lib/kubelet/pki"};
  Duration lifetime = std::chrono::hours(24 * 365);
  bool only_run_out = false;  ///< only expired ones; something else renews the rest in time
  /// Maps former addresses to current ones. A certificate for a former address is reissued for both.
  std::map<std::string, std::string> moved{};
};

struct CertificateLook {
  std::vector<std::string> renewed;  ///< files
  std::vector<std::string> lost;  ///< expired certificates whose CA key is not on this machine
  std::optional<runtime::Error> unread;  ///< the error for a file or directory that was skipped
};

/// Errors: io, a file that cannot be written.
runtime::Result<CertificateLook> renew_node_certificates(runtime::Disk& disk, runtime::Pki& pki, runtime::WallTime now,
                                                         const NodeCertificates& options);

}  // namespace skidpad::controllers::bootstrapper
