// Published vectors (NIST SP 800-38A, F.2.1; McGrew and Viega's GCM test case 2), and what must not open.
#include <gtest/gtest.h>

#include "harness/runtime/cipher.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::runtime {
namespace {

std::string from_hex(std::string_view text) {
  std::string bytes;
  for (std::size_t i = 0; i + 1 < text.size(); i += 2) bytes += static_cast<char>(std::stoi(std::string(text.substr(i, 2)), nullptr, 16));
  return bytes;
}

TEST(Hmac, GivesThePublishedDigestAndForgetsTheLastKey) {
  EXPECT_EQ(to_hex(hmac_sha256("Jefe", "what do ya want for nothing?")), "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843");  // RFC 4231, case 2
  EXPECT_EQ(to_hex(hmac_sha256({}, {})), "b613679a0814d9ec772f95d778c35fc5ff1697c493715653c6c712144292c5ad");
}

TEST(Cipher, GivesThePublishedVectors) {
  const std::string key = from_hex("2b7e151628aed2a6abf7158809cf4f3c"), vector = from_hex("000102030405060708090a0b0c0d0e0f");
  const std::string text = from_hex("6bc1bee22e409f96e93d7e117393172a");
  const std::string sealed = aes_cbc_encrypt(key, vector, text).value();
  EXPECT_EQ(to_hex(std::string_view(sealed).substr(0, 16)), "7649abac8119b246cee98e9b12e9197d");
  EXPECT_EQ(sealed.size(), 32u) << "a whole block of padding";
  EXPECT_EQ(aes_cbc_decrypt(key, vector, sealed).value(), text);

  const std::string zeros(16, '\0'), nonce(12, '\0');
  EXPECT_EQ(to_hex(aes_gcm_seal(zeros, nonce, zeros, "").value()), "0388dace60b6a392f328c2b971b2fe78ab6e47d42cec13bdf53a67b21257bddf");
}

TEST(Cipher, OpensNothingThatIsAlteredMovedOrOfAnotherKey) {
  const std::string key(32, 'k'), nonce(12, 'n');
  const std::string sealed = aes_gcm_seal(key, nonce, "secret", "here").value();
  EXPECT_EQ(aes_gcm_open(key, nonce, sealed, "here").value(), "secret");
  std::string flipped = sealed;
  flipped[2] ^= 1;
  EXPECT_EQ(aes_gcm_open(key, nonce, flipped, "here").error().code, ErrorCode::corrupt);
  EXPECT_EQ(aes_gcm_open(key, nonce, sealed, "elsewhere").error().code, ErrorCode::corrupt);
  EXPECT_EQ(aes_gcm_open(std::string(32, 'x'), nonce, sealed, "here").error().code, ErrorCode::corrupt);
  EXPECT_EQ(aes_gcm_open(key, nonce, "short", "here").error().code, ErrorCode::corrupt);
  EXPECT_EQ(aes_gcm_seal("short key", nonce, "", "").error().code, ErrorCode::invalid);
  EXPECT_EQ(aes_cbc_decrypt(key, std::string(16, 'v'), "no whole block").error().code, ErrorCode::corrupt);
}

}  // namespace
}  // namespace skidpad::runtime
