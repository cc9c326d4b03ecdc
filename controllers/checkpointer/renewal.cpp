#include "controllers/checkpointer/renewal.hpp"

#include <sstream>

#include "controllers/checkpointer/checkpointer.hpp"
#include "harness/client/kubernetes/authority_secret.hpp"
#include "harness/runtime/authority.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::controllers::checkpointer {

using runtime::CertificateSpec;
using runtime::Error;
using runtime::ErrorCode;
using runtime::KeyPair;
using runtime::success;
using runtime::Task;

Result<std::vector<std::string>> renew_certificates(Json& secret, std::string_view annotation, const Signing& signing, runtime::Pki& pki) {
  std::vector<std::string> renewed;
  std::istringstream names(runtime::text_at(secret, {"metadata", "annotations", annotation}));
  for (std::string name; std::getline(names, name, ',');) {
    std::string certificate;
    const bool readable = runtime::base64_decode(runtime::text_at(secret, {"data", name + ".crt"}), certificate);
    const auto facts = pki.read_certificate(certificate);
    if (!readable || !facts) return Error(ErrorCode::corrupt, "secret " + client::key_of(secret) + ": " + name + ".crt is no certificate");
    if (!runtime::is_to_be_replaced(facts.value(), signing.now) || certificate == signing.authority.certificate_pem) continue;
    TRY(const KeyPair next, facts.value().is_ca ? signing.authority : pki.issue(signing.authority, runtime::for_another_term(facts.value(), signing.lifetime)));
    secret["data"][name + ".crt"] = runtime::base64_encode(next.certificate_pem);
    secret["data"][name + ".key"] = runtime::base64_encode(next.key_pem);
    renewed.push_back(name);
  }
  return renewed;
}

Result<std::vector<std::string>> renew_etcd_files(runtime::Disk& disk, const std::string& directory, const Signing& signing, runtime::Pki& pki) {
  std::vector<std::string> renewed;
  for (const char* name : {"server", "peer"}) {
    const std::string path = directory + "/" + name;
    if (!disk.exists(path + ".crt")) continue;
    TRY(const std::string certificate, disk.read(path + ".crt"));
    const auto facts = pki.read_certificate(certificate);
    if (!facts) return runtime::wrap(facts.error(), path + ".crt");
    if (!runtime::is_to_be_replaced(facts.value(), signing.now)) continue;
    CertificateSpec spec = runtime::for_another_term(facts.value(), signing.lifetime);
    spec.client = true;  // members ask each other with the certificate they serve with
    TRY(const KeyPair next, pki.issue(signing.authority, spec));
    TRY(disk.write_atomically(path + ".key", next.key_pem, 0600));
    TRY(disk.write_atomically(path + ".crt", next.certificate_pem));
    renewed.emplace_back(name);
  }
  return renewed;
}

Task<void> Renewal::run() {
  if (settings_.authority_secret.empty()) co_return;
  for (bool told = false;;) {
    bool complete = true;
    for (auto looking : {&Renewal::look, &Renewal::look_at_etcd}) {
      auto looked = co_await (this->*looking)();
      complete = complete && looked;
      if (!looked) client_.runtime().log().info("certificates_not_renewed", {{"error", looked.error().message}});
    }
    const Files own{{"client.crt", client_.config().certificate_pem}};
    if (!complete && !told && has_run_out(own, client_.runtime().pki(), client_.runtime().wall_now())) {
      client_.runtime().log().warning("certificates_have_run_out", {{"mend", "run skidpad-bootstrap renew-certificates on each control-plane machine"}});
      told = true;
    }
    // After a long power cut nothing serves with what lies in the Secrets: as soon as an API server answers, that comes first.
    co_await client_.runtime().sleep_for(complete ? settings_.refresh_interval : std::min(settings_.refresh_interval, 2 * settings_.poll_interval));
  }
}

Task<Result<void>> Renewal::look() {
  CO_TRY(Signing signing, co_await signing_by(settings_.authority_secret));
  co_return co_await renew_secrets(renew_annotation, std::move(signing));
}

Task<Result<void>> Renewal::look_at_etcd() {
  if (settings_.etcd_authority_secret.empty()) co_return success();
  CO_TRY(Signing signing, co_await signing_by(settings_.etcd_authority_secret));
  CO_TRY(const std::vector<std::string> names, renew_etcd_files(client_.runtime().disk(), settings_.etcd_certificates_directory, signing, client_.runtime().pki()));
  for (const std::string& name : names) tell("etcd", name);
  co_return co_await renew_secrets(renew_etcd_annotation, std::move(signing));
}

Task<Result<Signing>> Renewal::signing_by(std::string authority_secret) {
  CO_TRY(const Json source, co_await client_.get(client::types::secrets, settings_.pod_namespace, authority_secret));
  CO_TRY(const KeyPair authority, client::authority_in(source));
  const runtime::WallTime now = client_.runtime().wall_now();
  CO_TRY(KeyPair signer, runtime::signing_authority(client_.runtime().pki(), authority, now));
  co_return Signing{std::move(signer), now, settings_.certificate_lifetime};
}

Task<Result<void>> Renewal::renew_secrets(std::string_view annotation, Signing signing) {
  client::ListOptions own;
  own.namespace_name = settings_.pod_namespace;
  CO_TRY(const client::ObjectList secrets, co_await client_.list(client::types::secrets, std::move(own)));
  Result<void> result = success();
  for (const auto& secret : secrets.items) {
    if (runtime::text_at(*secret, {"metadata", "annotations", annotation}).empty()) continue;
    auto renewed = co_await renew(*secret, annotation, signing);
    if (!renewed) result = renewed;  // one that is broken does not keep the others from it
  }
  co_return result;
}

Task<Result<void>> Renewal::renew(Json secret, std::string_view annotation, Signing signing) {
  CO_TRY(const std::vector<std::string> names, renew_certificates(secret, annotation, signing, client_.runtime().pki()));
  if (names.empty()) co_return success();
  auto stored = co_await client_.update(client::types::secrets, std::move(secret));
  if (!stored && stored.error().code == ErrorCode::conflict) co_return success();  // another checkpointer was quicker
  if (!stored) co_return stored.error();
  for (const std::string& name : names) {
    tell(client::name_of(stored.value()), name);
    events_.record(stored.value(), client::types::secrets, client::EventType::normal, "CertificateRenewed", name + ".crt was renewed, as two thirds of its life were over");
  }
  co_return success();
}

void Renewal::tell(const std::string& where, const std::string& name) {
  metrics_.count(metric::renewals, {{"secret", where}, {"certificate", name}});
  client_.runtime().log().info("certificate_renewed", {{"secret", where}, {"certificate", name}});
}

}  // namespace skidpad::controllers::checkpointer
