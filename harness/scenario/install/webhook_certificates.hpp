/// @file webhook_certificates.hpp
/// Does for manifests what cert-manager, OpenShift's service CA and OLM would do on a cluster: it issues certificates as Secrets, and puts
/// their authority into webhook configurations, conversion webhooks and APIServices. Promise: a caBundle that the user wrote stays, unless
/// an annotation asks for another. Not here: renewal; all are valid for ten years, from one authority.
#pragma once

#include <set>

#include "harness/runtime/pki.hpp"
#include "harness/scenario/install/manifest_file.hpp"

namespace skidpad::scenario {

/// The objects of one entry of `install`.
struct InstallBatch {
  std::vector<Manifest> manifests;
  std::optional<bool> certificates{};  ///< as the entry has it
  std::optional<std::size_t> step{};   ///< the helm_upgrade that brings these objects, in place of an entry
};

/// What the cluster has, or will have by the installation.
struct CertificateSources {
  bool has_cert_manager = false;
  bool has_service_ca = false;
  std::set<std::string> secrets{};  ///< the keys from mounted_secrets() that exist
  std::function<bool(const Json& workload)> is_stand_in{};  ///< a stand-in creates no certificate; null if there is none
};

/// Whether provide_certificates() will remove the object: a Certificate or an issuer that no cert-manager would act on.
bool is_stood_in_for(const Json& object, const InstallBatch& batch, const CertificateSources& sources);

/// Keys of the Secrets in the volumes of a workload.
std::vector<std::string> mounted_secrets(const Json& workload);

/// Each object must have its namespace. @return the keys of the Secrets that were issued
runtime::Result<std::vector<std::string>> provide_certificates(std::vector<InstallBatch>& batches, const CertificateSources& sources,
                                                               runtime::Pki& pki);

}  // namespace skidpad::scenario
