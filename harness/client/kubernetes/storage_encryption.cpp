#include "harness/client/kubernetes/storage_encryption.hpp"

#include <algorithm>

#include "harness/client/kubernetes/kubeconfig.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/cipher.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::client {

using runtime::Error;
using runtime::ErrorCode;
using runtime::list_at;
using runtime::Result;
using runtime::text_at;

namespace {

constexpr std::string_view sealed_mark = "k8s:enc:";

Error invalid(const std::string& where, const std::string& what) { return Error(ErrorCode::invalid, where + ": " + what); }

std::string random_bytes(runtime::Random& random, std::size_t count) {
  std::string bytes;
  while (bytes.size() < count) bytes += static_cast<char>(random.below(256));
  return bytes;
}

/// "secrets", "*." (all of the core group), "*.apps", "*.*".
bool covers(const std::string& pattern, std::string_view resource) {
  if (pattern == "*.*") return true;
  if (!pattern.starts_with("*.")) return pattern == resource;
  const std::size_t dot = resource.find('.');
  return pattern.substr(2) == (dot == std::string_view::npos ? "" : resource.substr(dot + 1));
}

}  // namespace

Result<std::vector<StorageEncryption::Key>> StorageEncryption::read_provider(const Json& provider, const std::string& where) {
  if (!provider.is_object() || provider.size() != 1) return invalid(where, "expected exactly one provider");
  const std::string name = provider.begin().key();
  if (name == "identity") return std::vector<Key>(1);
  if (name != "aescbc" && name != "aesgcm") return invalid(where + "." + name, "is not supported here; expected identity, aescbc or aesgcm");
  std::vector<Key> keys;
  for (const Json& entry : list_at(provider.begin().value(), {"keys"})) {
    const std::string place = where + "." + name + ".keys[" + std::to_string(keys.size()) + "]";
    Key key;
    key.cipher = name == "aescbc" ? Cipher::aescbc : Cipher::aesgcm;
    const std::string key_name = text_at(entry, {"name"});
    if (key_name.empty() || key_name.find(':') != std::string::npos) return invalid(place + ".name", "expected a name without a colon");
    key.prefix = std::string(sealed_mark) + name + ":v1:" + key_name + ":";
    const bool decoded = runtime::base64_decode(text_at(entry, {"secret"}), key.secret);
    const std::size_t size = key.secret.size();
    if (!decoded || (size != 16 && size != 24 && size != 32)) return invalid(place + ".secret", "expected 16, 24 or 32 bytes in base64");
    keys.push_back(std::move(key));
  }
  if (keys.empty()) return invalid(where + "." + name + ".keys", "expected at least one key");
  return keys;
}

Result<StorageEncryption> StorageEncryption::parse(std::string_view text) {
  TRY(const Json document, runtime::parse_yaml(text));
  if (text_at(document, {"kind"}) != "EncryptionConfiguration") return invalid("kind", "expected EncryptionConfiguration");
  StorageEncryption encryption;
  for (const Json& entry : list_at(document, {"resources"})) {
    const std::string where = "resources[" + std::to_string(encryption.rules_.size()) + "]";
    Rule rule;
    for (const Json& resource : list_at(entry, {"resources"})) {
      if (!resource.is_string()) return invalid(where + ".resources", "expected names such as secrets");
      rule.resources.push_back(resource.get<std::string>());
    }
    const Json& providers = list_at(entry, {"providers"});
    for (std::size_t i = 0; i < providers.size(); ++i) {
      TRY(const std::vector<Key> keys, read_provider(providers[i], where + ".providers[" + std::to_string(i) + "]"));
      rule.keys.insert(rule.keys.end(), keys.begin(), keys.end());
    }
    if (rule.resources.empty() || rule.keys.empty()) return invalid(where, "expected resources and providers");
    encryption.rules_.push_back(std::move(rule));
  }
  if (encryption.rules_.empty()) return invalid("resources", "expected at least one entry");
  return encryption;
}

/// The first rule that covers it; without one it lies there as it is.
const std::vector<StorageEncryption::Key>& StorageEncryption::keys_for(std::string_view resource) const {
  static const std::vector<Key> plain(1);
  for (const Rule& rule : rules_) {
    if (std::any_of(rule.resources.begin(), rule.resources.end(), [&](const std::string& pattern) { return covers(pattern, resource); })) return rule.keys;
  }
  return plain;
}

std::string StorageEncryption::seal(std::string_view resource, std::string_view key, std::string_view value, runtime::Random& random) const {
  const Key& with = keys_for(resource).front();
  if (with.cipher == Cipher::identity) return std::string(value);
  const std::string nonce = random_bytes(random, with.cipher == Cipher::aescbc ? runtime::aes_block_bytes : runtime::gcm_nonce_bytes);
  const auto sealed = with.cipher == Cipher::aescbc ? runtime::aes_cbc_encrypt(with.secret, nonce, value) : runtime::aes_gcm_seal(with.secret, nonce, value, key);
  ASSERT(sealed.has_value());  // the key's size was checked when it was read
  return with.prefix + nonce + sealed.value();
}

Result<std::string> StorageEncryption::open(std::string_view resource, std::string_view key, std::string_view stored) const {
  const bool is_sealed = stored.starts_with(sealed_mark);
  bool provider_known = false;
  for (const Key& with : keys_for(resource)) {
    if (with.cipher == Cipher::identity) {
      if (!is_sealed) return std::string(stored);
      continue;
    }
    // Up to the name of the key: "k8s:enc:aescbc:v1:".
    provider_known = provider_known || stored.starts_with(std::string_view(with.prefix).substr(0, with.prefix.rfind(':', with.prefix.size() - 2) + 1));
    if (!stored.starts_with(with.prefix)) continue;
    const std::string_view sealed = stored.substr(with.prefix.size());
    const std::size_t nonce_bytes = with.cipher == Cipher::aescbc ? runtime::aes_block_bytes : runtime::gcm_nonce_bytes;
    if (sealed.size() < nonce_bytes) return Error(ErrorCode::corrupt, "the stored data was shorter than the required size");
    const std::string_view nonce = sealed.substr(0, nonce_bytes), rest = sealed.substr(nonce_bytes);
    return with.cipher == Cipher::aescbc ? runtime::aes_cbc_decrypt(with.secret, nonce, rest) : runtime::aes_gcm_open(with.secret, nonce, rest, key);
  }
  if (provider_known) return Error(ErrorCode::corrupt, "no matching key was found for the provided AES transformer");
  return Error(ErrorCode::corrupt, is_sealed ? "identity transformer tried to read encrypted data" : "no matching prefix found");
}

bool StorageEncryption::is_current(std::string_view resource, std::string_view stored) const {
  const Key& with = keys_for(resource).front();
  return with.cipher == Cipher::identity ? !stored.starts_with(sealed_mark) : stored.starts_with(with.prefix);
}

}  // namespace skidpad::client
