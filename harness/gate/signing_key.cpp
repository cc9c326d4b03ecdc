#include "harness/gate/signing_key.hpp"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/pem.h>

#include "harness/gate/cosign_key.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/real/openssl.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::gate {
namespace {

using runtime::BioPointer;
using runtime::Error;
using runtime::ErrorCode;
using runtime::Freeing;
using DigestContext = std::unique_ptr<EVP_MD_CTX, Freeing<&EVP_MD_CTX_free>>;

const unsigned char* bytes_at(std::string_view text) { return reinterpret_cast<const unsigned char*>(text.data()); }

KeyHandle owned(EVP_PKEY* key) { return KeyHandle(key, &EVP_PKEY_free); }

bool is_ed25519(const EVP_PKEY* key) { return EVP_PKEY_is_a(key, "ED25519") == 1; }

bool is_p256(const EVP_PKEY* key) {
  char group[64] = "";
  std::size_t size = 0;
  return EVP_PKEY_is_a(key, "EC") == 1 && EVP_PKEY_get_group_name(key, group, sizeof group, &size) == 1 &&
         (std::string_view(group) == "prime256v1" || std::string_view(group) == "P-256");
}

/// ed25519 hashes by itself.
const EVP_MD* digest_of(const EVP_PKEY* key) { return is_ed25519(key) ? nullptr : EVP_sha256(); }

runtime::Result<KeyHandle> checked(KeyHandle key) {
  if (!is_ed25519(key.get()) && !is_p256(key.get())) {
    return Error(ErrorCode::invalid, "is a key of another kind; expected ed25519 or ECDSA on P-256");
  }
  return key;
}

std::string content_of(BIO* bio) {
  char* data = nullptr;
  const long size = BIO_get_mem_data(bio, &data);
  return {data, static_cast<std::size_t>(size)};
}

/// Prefixes the text with its length, as OpenSSH does in keys (RFC 4253).
std::string ssh_text(std::string_view text) {
  std::string written;
  for (int shift = 24; shift >= 0; shift -= 8) written += static_cast<char>(text.size() >> shift);
  return written.append(text);
}

struct Password {
  const std::function<std::string()>& ask;
  bool was_asked = false;
};

int give_password(char* buffer, int size, int, void* user) {
  auto& password = *static_cast<Password*>(user);
  password.was_asked = true;
  const std::string text = password.ask();
  if (text.size() > static_cast<std::size_t>(size)) return -1;
  text.copy(buffer, text.size());
  return static_cast<int>(text.size());
}

}  // namespace

bool PublicKey::verify(std::string_view bytes, std::string_view signature) const {
  const DigestContext context(EVP_MD_CTX_new());
  const bool holds = EVP_DigestVerifyInit(context.get(), nullptr, digest_of(key_.get()), nullptr, key_.get()) == 1 &&
                     EVP_DigestVerify(context.get(), bytes_at(signature), signature.size(), bytes_at(bytes), bytes.size()) == 1;
  if (!holds) (void)runtime::openssl_failure();  // clear it, or it is reported with the next error
  return holds;
}

std::string PublicKey::id() const {
  unsigned char bytes[128];
  std::size_t size = sizeof bytes;
  const bool read = is_ed25519(key_.get())
                        ? EVP_PKEY_get_raw_public_key(key_.get(), bytes, &size) == 1
                        : EVP_PKEY_get_octet_string_param(key_.get(), OSSL_PKEY_PARAM_PUB_KEY, bytes, sizeof bytes, &size) == 1;
  ASSERT(read);
  const std::string own(reinterpret_cast<char*>(bytes), size);
  const std::string blob = is_ed25519(key_.get()) ? ssh_text("ssh-ed25519") + ssh_text(own)
                                                  : ssh_text("ecdsa-sha2-nistp256") + ssh_text("nistp256") + ssh_text(own);
  const runtime::Sha256 digest = runtime::sha256(blob);
  std::string text = runtime::base64_encode({reinterpret_cast<const char*>(digest.data()), digest.size()});
  while (text.ends_with('=')) text.pop_back();
  return "SHA256:" + text;
}

std::string PublicKey::pem() const {
  const BioPointer bio(BIO_new(BIO_s_mem()));
  const int written = PEM_write_bio_PUBKEY(bio.get(), key_.get());
  ASSERT(written == 1);
  return content_of(bio.get());
}

runtime::Result<PublicKey> read_public_key(const std::string& text) {
  if (text.find("PRIVATE KEY-----") != std::string::npos) {
    return Error(ErrorCode::invalid, "is a private key; expected the public one beside it, such as cosign.pub");
  }
  const bool is_pem = text.find("-----BEGIN") != std::string::npos;
  const std::string pem = is_pem ? text : "-----BEGIN PUBLIC KEY-----\n" + text + "\n-----END PUBLIC KEY-----\n";
  const BioPointer bio = runtime::bio_over(pem);
  KeyHandle key = owned(PEM_read_bio_PUBKEY(bio.get(), nullptr, nullptr, nullptr));
  if (!key) {
    return Error(ErrorCode::invalid,
                 "is not a public key (" + runtime::openssl_failure() + "); expected PEM that begins with -----BEGIN PUBLIC KEY-----");
  }
  TRY(KeyHandle good, checked(std::move(key)));
  return PublicKey(std::move(good));
}

std::string PrivateKey::sign(std::string_view bytes) const {
  const DigestContext context(EVP_MD_CTX_new());
  std::size_t size = 0;
  const bool begun = EVP_DigestSignInit(context.get(), nullptr, digest_of(key_.get()), nullptr, key_.get()) == 1 &&
                     EVP_DigestSign(context.get(), nullptr, &size, bytes_at(bytes), bytes.size()) == 1;
  ASSERT(begun);
  std::string signature(size, '\0');
  const bool is_signed =
      EVP_DigestSign(context.get(), reinterpret_cast<unsigned char*>(signature.data()), &size, bytes_at(bytes), bytes.size()) == 1;
  ASSERT(is_signed);
  signature.resize(size);
  return signature;
}

PublicKey PrivateKey::public_half() const {
  const BioPointer bio(BIO_new(BIO_s_mem()));
  const int written = PEM_write_bio_PUBKEY(bio.get(), key_.get());
  ASSERT(written == 1);
  return read_public_key(content_of(bio.get())).value();
}

std::string PrivateKey::pem() const {
  const BioPointer bio(BIO_new(BIO_s_mem()));
  const int written = PEM_write_bio_PKCS8PrivateKey(bio.get(), key_.get(), nullptr, nullptr, 0, nullptr, nullptr);
  ASSERT(written == 1);
  return content_of(bio.get());
}

runtime::Result<PrivateKey> read_private_key(const std::string& text, const std::function<std::string()>& password) {
  KeyHandle key;
  if (is_cosign_key(text)) {
    TRY(const std::string der, open_cosign_key(text, password()));
    const unsigned char* at = bytes_at(der);
    key = owned(d2i_AutoPrivateKey(nullptr, &at, static_cast<long>(der.size())));
  } else {
    if (text.find("PUBLIC KEY-----") != std::string::npos) {
      return Error(ErrorCode::invalid, "is a public key; expected the private one beside it, such as cosign.key");
    }
    const BioPointer bio = runtime::bio_over(text);
    Password asked{password};
    key = owned(PEM_read_bio_PrivateKey(bio.get(), nullptr, give_password, &asked));
    if (!key && asked.was_asked) {
      return Error(ErrorCode::unauthorized, "does not open with this password (" + runtime::openssl_failure() + ")");
    }
  }
  if (!key) {
    return Error(ErrorCode::invalid,
                 "is not a private key (" + runtime::openssl_failure() + "); expected PEM, or a key that `cosign generate-key-pair` made");
  }
  TRY(KeyHandle good, checked(std::move(key)));
  return PrivateKey(std::move(good));
}

PrivateKey make_private_key() {
  KeyHandle key = owned(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"));
  ASSERT(key != nullptr);
  return PrivateKey(std::move(key));
}

}  // namespace skidpad::gate
