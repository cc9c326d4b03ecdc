/// @file signing_key.hpp
/// Keys that sign verdicts: ed25519, or ECDSA on P-256 with SHA-256, which is what cosign generates.
/// Promise: cosign and openssl can verify the signatures of sign(), and the other way round.
/// Private keys are read as PEM (PKCS #8, encrypted or not) and as cosign writes them (cosign_key.hpp).
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "harness/runtime/result.hpp"

struct evp_pkey_st;

namespace skidpad::gate {

using KeyHandle = std::shared_ptr<evp_pkey_st>;

class PublicKey {
 public:
  explicit PublicKey(KeyHandle key) : key_(std::move(key)) {}
  bool verify(std::string_view bytes, std::string_view signature) const;
  /// "SHA256:...", the fingerprint that ssh-keygen shows. Verifiers of DSSE envelopes skip a signature with any other key ID.
  std::string id() const;
  std::string pem() const;

 private:
  KeyHandle key_;
};

/// PEM, or its base64 alone. Errors: invalid.
runtime::Result<PublicKey> read_public_key(const std::string& text);

class PrivateKey {
 public:
  explicit PrivateKey(KeyHandle key) : key_(std::move(key)) {}
  std::string sign(std::string_view bytes) const;
  PublicKey public_half() const;
  /// Not encrypted.
  std::string pem() const;

 private:
  KeyHandle key_;
};

/// @param password  asked for only if the key is encrypted
/// Errors: invalid if the text is not such a key, unauthorized for a wrong password.
runtime::Result<PrivateKey> read_private_key(const std::string& text, const std::function<std::string()>& password);
/// Generates a new ed25519 key.
PrivateKey make_private_key();

}  // namespace skidpad::gate
