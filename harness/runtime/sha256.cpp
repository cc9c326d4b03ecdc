#include "harness/runtime/sha256.hpp"

#include <openssl/evp.h>

#include <memory>

#include "harness/runtime/assert.hpp"

namespace skidpad::runtime {
namespace {

const unsigned char* data_of(std::string_view bytes) { return reinterpret_cast<const unsigned char*>(bytes.empty() ? "" : bytes.data()); }  // a null key would mean the last one

std::unique_ptr<EVP_MAC_CTX, void (*)(EVP_MAC_CTX*)> make_hmac() {
  static EVP_MAC* const hmac = ::EVP_MAC_fetch(nullptr, "HMAC", nullptr);
  EVP_MAC_CTX* const context = ::EVP_MAC_CTX_new(hmac);
  char name[] = "SHA256";
  const OSSL_PARAM parameters[] = {::OSSL_PARAM_construct_utf8_string("digest", name, 0), ::OSSL_PARAM_construct_end()};
  const bool is_set = context != nullptr && ::EVP_MAC_CTX_set_params(context, parameters) == 1;
  ASSERT(is_set);
  return {context, ::EVP_MAC_CTX_free};
}

}  // namespace

// OpenSSL's SHA256() and HMAC() look their algorithm up each time, which costs more than a short text.

Sha256 sha256(std::string_view bytes) {
  static const EVP_MD* const algorithm = ::EVP_MD_fetch(nullptr, "SHA256", nullptr);
  Sha256 digest;
  const bool is_done = ::EVP_Digest(bytes.data(), bytes.size(), digest.data(), nullptr, algorithm, nullptr) == 1;
  ASSERT(is_done);
  return digest;
}

Sha256 hmac_sha256(std::string_view key, std::string_view bytes) {
  thread_local const auto hmac = make_hmac();
  Sha256 digest;
  std::size_t size = 0;
  const bool is_done = ::EVP_MAC_init(hmac.get(), data_of(key), key.size(), nullptr) == 1 && ::EVP_MAC_update(hmac.get(), data_of(bytes), bytes.size()) == 1 &&
                       ::EVP_MAC_final(hmac.get(), digest.data(), &size, digest.size()) == 1;
  ASSERT(is_done);
  return digest;
}

std::string to_hex(std::string_view bytes) {
  static constexpr char digits[] = "0123456789abcdef";
  std::string text;
  text.reserve(2 * bytes.size());
  for (const char byte : bytes) {
    text += digits[static_cast<unsigned char>(byte) >> 4];
    text += digits[static_cast<unsigned char>(byte) & 15];
  }
  return text;
}

}  // namespace skidpad::runtime
