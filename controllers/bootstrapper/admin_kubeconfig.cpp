#include "controllers/bootstrapper/admin_kubeconfig.hpp"

#include "controllers/bootstrapper/control_plane.hpp"
#include "harness/client/kubernetes/authority_secret.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/runtime/authority.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::controllers::bootstrapper {

using runtime::Error;
using runtime::ErrorCode;
using runtime::KeyPair;
using runtime::Result;
using runtime::Task;
using runtime::text_at;

namespace {

/// The entry of that name in a kubeconfig's list `kind`s.
Json& named(Json& config, const std::string& kind, const std::string& name) {
  static Json nowhere;
  for (Json& entry : config[kind + "s"]) {
    if (text_at(entry, {"name"}) == name) return entry[kind];
  }
  return nowhere;
}

}  // namespace

Task<Result<void>> renew_admin_kubeconfig(runtime::Runtime& runtime, std::string path, runtime::Duration lifetime) {
  CO_TRY(const client::Kubeconfig config, client::load_kubeconfig(runtime.disk(), path));
  if (lifetime < certificate_lifetime_min) {
    Error brief(ErrorCode::invalid, "--certificate-lifetime must be at least " + runtime::format_go_duration(certificate_lifetime_min));
    co_return brief;
  }
  if (config.certificate_pem.empty()) {
    Error without(ErrorCode::invalid, path + ": its user has no client certificate to renew");
    co_return without;
  }
  client::KubernetesClient client(runtime, config);
  const auto secret = co_await client.get(client::types::secrets, "kube-system", "kube-controller-manager");
  if (!secret) co_return runtime::wrap(secret.error(), "looking for the authority, which only a control plane that hosts itself keeps in the API");
  CO_TRY(const KeyPair authority, client::authority_in(secret.value()));
  CO_TRY(const KeyPair signer, runtime::signing_authority(runtime.pki(), authority, runtime.wall_now()));
  CO_TRY(const runtime::CertificateFacts facts, runtime.pki().read_certificate(config.certificate_pem));
  CO_TRY(const KeyPair renewed, runtime.pki().issue(signer, runtime::for_another_term(facts, lifetime)));

  CO_TRY(const std::string text, runtime.disk().read(path));
  CO_TRY(Json file, runtime::parse_yaml(text));
  const Json context = named(file, "context", text_at(file, {"current-context"}));
  Json& user = named(file, "user", text_at(context, {"user"}));
  user["client-certificate-data"] = runtime::base64_encode(renewed.certificate_pem);
  user["client-key-data"] = runtime::base64_encode(renewed.key_pem);
  for (const char* by_path : {"client-certificate", "client-key"}) user.erase(by_path);
  co_return runtime.disk().write_atomically(path, file.dump(2) + "\n", 0600);
}

}  // namespace skidpad::controllers::bootstrapper
