#include "harness/gate/envelope.hpp"

#include "harness/gate/refusal.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/json_text.hpp"
#include "harness/runtime/plain_text.hpp"

namespace skidpad::gate {
namespace {

constexpr std::size_t signature_count_max = 100;

}  // namespace

std::string pre_authentication(std::string_view payload_type, std::string_view payload) {
  std::string text =
      "DSSEv1 " + std::to_string(payload_type.size()) + " " + std::string(payload_type) + " " + std::to_string(payload.size()) + " ";
  return text.append(payload);
}

std::string sign_statement(const Json& statement, const PrivateKey& key) {
  const std::string payload = runtime::json_text(statement);
  nlohmann::ordered_json envelope;
  envelope["payloadType"] = statement_type;
  envelope["payload"] = runtime::base64_encode(payload);
  envelope["signatures"] = {
      {{"keyid", key.public_half().id()}, {"sig", runtime::base64_encode(key.sign(pre_authentication(statement_type, payload)))}}};
  return envelope.dump(2) + "\n";
}

runtime::Result<Json> parse_unambiguous(std::string_view text) {
  Json value;
  bool is_repeated = false;
  if (!runtime::read_json_text(text, value, &is_repeated, 50)) return refused("envelope_unreadable", "is not plain JSON");
  if (is_repeated) return refused("repeated_key", "has an object with the same key twice, of which readers take different ones");
  return value;
}

namespace {

struct Sealed {
  Json envelope;
  std::string payload;
};

runtime::Result<Sealed> read_envelope(std::string text) {
  if (const auto bad = runtime::make_plain_text(text)) return refused("envelope_unreadable", runtime::to_text(*bad));
  TRY(Json envelope, parse_unambiguous(text));
  const std::string type = runtime::text_at(envelope, {"payloadType"});
  auto payload = runtime::base64_decoded(runtime::text_at(envelope, {"payload"}), runtime::Base64::canonical);
  if (!payload || payload->empty()) return refused("envelope_unreadable", "is not a DSSE envelope: its payload is not base64");
  if (type != statement_type) {
    return refused("payload_type", "holds \"" + type + "\"; expected an in-toto statement, " + std::string(statement_type));
  }
  return Sealed{std::move(envelope), std::move(*payload)};
}

}  // namespace

runtime::Result<Json> read_statement(std::string text) {
  TRY(const Sealed sealed, read_envelope(std::move(text)));
  return parse_unambiguous(sealed.payload);
}

runtime::Result<Opened> open_statement(std::string text, std::span<const PublicKey> keys) {
  TRY(const Sealed sealed, read_envelope(std::move(text)));
  const std::string signed_bytes = pre_authentication(statement_type, sealed.payload);
  const Json& signatures = runtime::list_at(sealed.envelope, {"signatures"});
  if (!signatures.is_array() || signatures.empty()) return refused("signature_missing", "has no signature");
  if (signatures.size() > signature_count_max) {
    return refused("envelope_unreadable", "has more than " + std::to_string(signature_count_max) + " signatures");
  }
  bool is_of_known_key = false;
  for (const Json& one : signatures) {
    const auto signature = runtime::base64_decoded(runtime::text_at(one, {"sig"}), runtime::Base64::canonical);
    const std::string key_id = runtime::text_at(one, {"keyid"});
    for (const PublicKey& key : keys) {
      // The key ID is an unsigned hint. It only helps to explain a failure, and never decides whether the signature is valid.
      is_of_known_key = is_of_known_key || key_id == key.id();
      if (!signature || !key.verify(signed_bytes, *signature)) continue;
      TRY(Json statement, parse_unambiguous(sealed.payload));
      return Opened{std::move(statement), key};
    }
  }
  if (is_of_known_key) return refused("signature_wrong", "was altered after it was signed, or its signature was");
  return refused("foreign_key", "is signed with another key, " + runtime::text_at(signatures.front(), {"keyid"}, "which it does not name"));
}

}  // namespace skidpad::gate
