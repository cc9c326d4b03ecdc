#include "harness/gate/cosign_key.hpp"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <sodium.h>

#include "harness/runtime/base64.hpp"
#include "harness/runtime/json.hpp"
#include "harness/runtime/real/openssl.hpp"

namespace skidpad::gate {
namespace {

using runtime::Error;
using runtime::ErrorCode;

constexpr std::size_t key_bytes = crypto_secretbox_KEYBYTES, nonce_bytes = crypto_secretbox_NONCEBYTES;
constexpr std::uint64_t scrypt_memory_max = 1u << 30;

/// None if the box was sealed with another key, or has been altered.
std::optional<std::string> open_secretbox(std::string_view key, std::string_view nonce, std::string_view sealed) {
  ASSERT(key.size() == key_bytes);
  ASSERT(nonce.size() == nonce_bytes);
  if (sodium_init() < 0) throw std::runtime_error("libsodium cannot be initialised");
  if (sealed.size() < crypto_secretbox_MACBYTES) return std::nullopt;
  const auto raw = [](std::string_view bytes) { return reinterpret_cast<const unsigned char*>(bytes.data()); };
  std::string text(sealed.size() - crypto_secretbox_MACBYTES, '\0');
  if (crypto_secretbox_open_easy(reinterpret_cast<unsigned char*>(text.data()), raw(sealed), sealed.size(), raw(nonce), raw(key)) != 0) {
    return std::nullopt;
  }
  return text;
}

struct PemBlock {
  std::string kind;
  std::string content;
};

std::optional<PemBlock> read_pem(const std::string& text) {
  const runtime::BioPointer bio = runtime::bio_over(text);
  char *kind = nullptr, *header = nullptr;
  unsigned char* content = nullptr;
  long size = 0;
  if (PEM_read_bio(bio.get(), &kind, &header, &content, &size) != 1) return std::nullopt;
  PemBlock block{kind, {reinterpret_cast<char*>(content), static_cast<std::size_t>(size)}};
  OPENSSL_free(kind), OPENSSL_free(header), OPENSSL_free(content);
  return block;
}

}  // namespace

bool is_cosign_key(std::string_view text) {
  return text.find("BEGIN ENCRYPTED COSIGN PRIVATE KEY") != std::string_view::npos ||
         text.find("BEGIN ENCRYPTED SIGSTORE PRIVATE KEY") != std::string_view::npos;
}

runtime::Result<std::string> open_cosign_key(const std::string& text, const std::string& password) {
  const auto refused = [](const std::string& why) { return Error(ErrorCode::invalid, "is no key that cosign made: " + why); };
  const auto block = read_pem(text);
  if (!block) return refused(runtime::openssl_failure());
  const auto parsed = runtime::parse_json(block->content, 20);
  if (!parsed) return refused(parsed.error().message);
  const Json& json = parsed.value();
  const std::string kdf = runtime::text_at(json, {"kdf", "name"}), cipher = runtime::text_at(json, {"cipher", "name"});
  if (kdf != "scrypt" || cipher != "nacl/secretbox") {
    return refused("it is sealed with \"" + kdf + "\" and \"" + cipher + "\"; expected scrypt and nacl/secretbox");
  }
  const auto salt = runtime::base64_decoded(runtime::text_at(json, {"kdf", "salt"}), runtime::Base64::canonical),
             nonce = runtime::base64_decoded(runtime::text_at(json, {"cipher", "nonce"}), runtime::Base64::canonical),
             sealed = runtime::base64_decoded(runtime::text_at(json, {"ciphertext"}), runtime::Base64::canonical);
  if (!salt || !nonce || !sealed || nonce->size() != nonce_bytes) return refused("salt, nonce or ciphertext is not whole");
  const auto number = [&json](std::string_view name) {
    return static_cast<std::uint64_t>(std::max<std::int64_t>(0, runtime::integer_at(json, {"kdf", "params", name})));
  };
  const std::uint64_t n = number("N"), r = number("r"), p = number("p");
  if (n == 0 || r == 0 || p == 0 || n > (1u << 24) || r > 64 || p > 64 || 128 * n * r > scrypt_memory_max) {
    return refused("scrypt's N, r and p would take more than 1 GiB, or nothing");
  }
  std::string key(key_bytes, '\0');
  if (EVP_PBE_scrypt(password.data(), password.size(), reinterpret_cast<const unsigned char*>(salt->data()), salt->size(), n, r, p,
                     scrypt_memory_max + (1u << 20), reinterpret_cast<unsigned char*>(key.data()), key.size()) != 1) {
    return refused("scrypt: " + runtime::openssl_failure());
  }
  auto opened = open_secretbox(key, *nonce, *sealed);
  if (!opened) return Error(ErrorCode::unauthorized, "does not open with this password");
  return std::move(*opened);
}

}  // namespace skidpad::gate
