#include "harness/catalog/verdict.hpp"

#include <openssl/pem.h>

#include <algorithm>

#include "harness/runtime/base64.hpp"
#include "harness/runtime/json.hpp"
#include "harness/runtime/real/openssl.hpp"

namespace skidpad::catalog {
namespace {

using KeyPointer = std::unique_ptr<EVP_PKEY, runtime::Freeing<&EVP_PKEY_free>>;
using DigestContext = std::unique_ptr<EVP_MD_CTX, runtime::Freeing<&EVP_MD_CTX_free>>;

constexpr std::string_view statement_type = "application/vnd.in-toto+json";
constexpr std::size_t signatures_max = 100;

KeyPointer read_key(const std::string& pem) {
  const runtime::BioPointer bio = runtime::bio_over(pem);
  return KeyPointer(PEM_read_bio_PUBKEY(bio.get(), nullptr, nullptr, nullptr));
}

const unsigned char* bytes_at(std::string_view text) { return reinterpret_cast<const unsigned char*>(text.data()); }

bool is_signed_by(const std::string& pem, std::string_view bytes, std::string_view signature) {
  const KeyPointer key = read_key(pem);
  if (!key) return false;
  const EVP_MD* digest = EVP_PKEY_is_a(key.get(), "ED25519") == 1 ? nullptr : EVP_sha256();
  const DigestContext context(EVP_MD_CTX_new());
  const bool holds = EVP_DigestVerifyInit(context.get(), nullptr, digest, nullptr, key.get()) == 1 &&
                     EVP_DigestVerify(context.get(), bytes_at(signature), signature.size(), bytes_at(bytes), bytes.size()) == 1;
  if (!holds) (void)runtime::openssl_failure();  // clear it, or it would be reported with the next error
  return holds;
}

/// Source: github.com/secure-systems-lab/dsse, protocol.md
std::string signed_bytes(std::string_view payload) {
  return "DSSEv1 " + std::to_string(statement_type.size()) + " " + std::string(statement_type) + " " + std::to_string(payload.size()) +
         " " + std::string(payload);
}

bool has_signature(const Json& envelope, const std::string& payload, const std::vector<std::string>& keys) {
  const std::string bytes = signed_bytes(payload);
  const Json& signatures = runtime::list_at(envelope, {"signatures"});
  if (!signatures.is_array() || signatures.size() > signatures_max) return false;
  return std::any_of(signatures.begin(), signatures.end(), [&](const Json& one) {
    std::string signature;
    if (!runtime::base64_decode(runtime::text_at(one, {"sig"}), signature)) return false;
    return std::any_of(keys.begin(), keys.end(), [&](const std::string& key) { return is_signed_by(key, bytes, signature); });
  });
}

bool is_about(const Json& statement, const std::string& digest) {
  const Json& subjects = runtime::list_at(statement, {"subject"});
  return subjects.is_array() && subjects.size() == 1 && runtime::text_at(subjects.front(), {"digest", "dirHash"}) == digest;
}

}  // namespace

std::string trouble_with_key(const std::string& pem) {
  const KeyPointer key = read_key(pem);
  if (!key) return "is no public key (" + runtime::openssl_failure() + "); expected PEM that begins with -----BEGIN PUBLIC KEY-----";
  const bool is_known = EVP_PKEY_is_a(key.get(), "ED25519") == 1 || EVP_PKEY_is_a(key.get(), "EC") == 1;
  return is_known ? "" : "is a key of another kind; expected ed25519 or ECDSA on P-256";
}

std::optional<VerdictTrouble> trouble_with_verdict(const TemplateVersion& version, const std::vector<std::string>& keys,
                                                   runtime::WallTime now) {
  if (version.verdict.empty()) return VerdictTrouble{"has no verdict"};
  const auto envelope = runtime::parse_json(version.verdict, 50);
  std::string payload;
  const bool is_envelope = envelope && runtime::text_at(envelope.value(), {"payloadType"}) == statement_type &&
                           runtime::base64_decode(runtime::text_at(envelope.value(), {"payload"}), payload);
  if (!is_envelope) return VerdictTrouble{"has a verdict that is no DSSE envelope with an in-toto statement"};
  if (!keys.empty() && !has_signature(envelope.value(), payload, keys)) {
    return VerdictTrouble{"has a verdict that none of the known keys has signed"};
  }
  const auto statement = runtime::parse_json(payload, 50);
  if (!statement) return VerdictTrouble{"has a verdict that is no JSON"};
  if (!is_about(statement.value(), version.digest)) {
    return VerdictTrouble{.what = "has a verdict about other files than these", .is_edited = true};
  }
  const std::string result = runtime::text_at(statement.value(), {"predicate", "result"});
  if (result != "PASSED" && result != "WARNED") return VerdictTrouble{"has a verdict whose result is \"" + result + "\""};
  const std::string expiry = runtime::text_at(statement.value(), {"predicate", "skidpad", "expires"});
  runtime::WallTime expires;
  if (!expiry.empty() && (!runtime::parse_rfc3339(expiry, expires) || expires <= now)) {
    return VerdictTrouble{"has a verdict that expired at " + expiry, true};
  }
  return std::nullopt;
}

}  // namespace skidpad::catalog
