#include "controllers/etcd_operator/certificates.hpp"

#include "harness/runtime/base64.hpp"

namespace skidpad::controllers::etcd_operator {

using client::KubernetesClient;
using runtime::Error;
using runtime::ErrorCode;
using runtime::KeyPair;
using runtime::success;
using runtime::text_at;

namespace {

using Files = std::map<std::string, std::string>;

constexpr Duration lifetime = std::chrono::hours(24 * 365 * 10);

Result<std::string> file_of(const Json& secret, const std::string& key) {
  std::string bytes;
  const std::string encoded = text_at(secret, {"data", key});
  if (encoded.empty() || !runtime::base64_decode(encoded, bytes)) return Error(ErrorCode::invalid, "Secret " + client::name_of(secret) + " has no readable key " + key);
  return bytes;
}

Json secret_of(const Json& cluster, const std::string& name, const Files& files) {
  Json secret;
  secret["apiVersion"] = "v1";
  secret["kind"] = "Secret";
  secret["metadata"]["name"] = name;
  secret["metadata"]["namespace"] = client::namespace_of(cluster);
  secret["metadata"]["ownerReferences"] = Json::array({client::controller_reference(cluster, types::clusters)});
  for (const auto& [key, bytes] : files) secret["data"][key] = runtime::base64_encode(bytes);
  return secret;
}

struct Authorities {
  KeyPair peers;
  KeyPair clients;
};

Result<Authorities> read_authorities(const Json& secret) {
  Authorities read;
  TRY(read.peers.certificate_pem, file_of(secret, "peer-ca.crt"));
  TRY(read.peers.key_pem, file_of(secret, "peer-ca.key"));
  TRY(read.clients.certificate_pem, file_of(secret, "ca.crt"));
  TRY(read.clients.key_pem, file_of(secret, "ca.key"));
  return read;
}

Task<Result<Authorities>> authorities_of(KubernetesClient& client, Json cluster) {
  const std::string name = client::name_of(cluster) + "-ca";
  auto known = co_await client.get(client::types::secrets, client::namespace_of(cluster), name);
  if (known) co_return read_authorities(known.value());
  if (known.error().code != ErrorCode::not_found) co_return known.error();
  Authorities made;
  CO_TRY(made.peers, client.runtime().pki().make_ca(name + "-peers", lifetime));
  CO_TRY(made.clients, client.runtime().pki().make_ca(name, lifetime));
  const Files files = {{"peer-ca.crt", made.peers.certificate_pem}, {"peer-ca.key", made.peers.key_pem}, {"ca.crt", made.clients.certificate_pem}, {"ca.key", made.clients.key_pem}};
  auto created = co_await client.create(client::types::secrets, secret_of(cluster, name, files));
  if (!created) co_return created.error();
  co_return made;
}

}  // namespace

std::string member_secret_name(const std::string& member) { return member + "-tls"; }

Task<Result<void>> issue_member_certificates(KubernetesClient& client, Json cluster, MemberRecord member) {
  auto authorities = co_await authorities_of(client, cluster);
  if (!authorities) co_return authorities.error();
  runtime::CertificateSpec spec;
  spec.common_name = member.name;
  spec.ip_addresses = {member.address, "127.0.0.1"};
  spec.client = spec.server = true;  // a member dials its peers, and its JSON gateway dials itself, with what it serves with
  spec.lifetime = lifetime;
  runtime::Pki& pki = client.runtime().pki();
  CO_TRY(const KeyPair peer, pki.issue(authorities.value().peers, spec));
  CO_TRY(const KeyPair server, pki.issue(authorities.value().clients, spec));
  const Files files = {{"peer.crt", peer.certificate_pem},     {"peer.key", peer.key_pem},     {"peer-ca.crt", authorities.value().peers.certificate_pem},
                       {"server.crt", server.certificate_pem}, {"server.key", server.key_pem}, {"server-ca.crt", authorities.value().clients.certificate_pem}};
  Json secret = secret_of(cluster, member_secret_name(member.name), files);
  auto created = co_await client.create(client::types::secrets, secret);
  if (created) co_return success();
  if (created.error().code != ErrorCode::already_exists) co_return created.error();
  Json patch;
  patch["data"] = secret["data"];
  auto renewed = co_await client.patch(client::types::secrets, client::namespace_of(cluster), client::name_of(secret), client::PatchType::merge, patch);
  if (!renewed) co_return renewed.error();
  co_return success();
}

Task<Result<std::vector<std::string>>> certified_members(KubernetesClient& client, Json cluster) {
  client::ListOptions beside_it;
  beside_it.namespace_name = client::namespace_of(cluster);
  CO_TRY(const client::ObjectList secrets, co_await client.list_all(client::types::secrets, std::move(beside_it)));
  std::vector<std::string> members;
  for (const client::ObjectPointer& secret : secrets.items) {
    const std::string name = client::name_of(*secret);
    if (client::is_controlled_by(*secret, cluster) && runtime::find(*secret, {"data"}).contains("peer.key")) members.push_back(name.substr(0, name.rfind('-')));
  }
  co_return members;
}

Task<Result<runtime::TlsClientOptions>> client_certificates(KubernetesClient& client, Json cluster, TlsSpec tls) {
  auto secret = co_await client.get(client::types::secrets, client::namespace_of(cluster), tls.operator_secret);
  if (!secret && tls.generated && secret.error().code == ErrorCode::not_found) {
    auto authorities = co_await authorities_of(client, cluster);
    if (!authorities) co_return authorities.error();
    runtime::CertificateSpec spec;
    spec.common_name = "client";
    spec.client = true;  // and no address: etcd refuses a client that names one and comes from another
    spec.lifetime = lifetime;
    CO_TRY(const KeyPair issued, client.runtime().pki().issue(authorities.value().clients, spec));
    const Files files = {{"etcd-client.crt", issued.certificate_pem}, {"etcd-client.key", issued.key_pem}, {"etcd-client-ca.crt", authorities.value().clients.certificate_pem}};
    secret = co_await client.create(client::types::secrets, secret_of(cluster, tls.operator_secret, files));
  }
  if (!secret) co_return runtime::wrap(secret.error(), "spec.TLS.static.operatorSecret");
  runtime::TlsClientOptions options;
  CO_TRY(options.certificate_pem, file_of(secret.value(), "etcd-client.crt"));
  CO_TRY(options.key_pem, file_of(secret.value(), "etcd-client.key"));
  CO_TRY(options.ca_pem, file_of(secret.value(), "etcd-client-ca.crt"));
  co_return options;
}

}  // namespace skidpad::controllers::etcd_operator
