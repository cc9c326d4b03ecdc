#include "harness/gate/envelope.hpp"

#include <gtest/gtest.h>

#include "harness/gate/cosign_key.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::gate {
namespace {

// A key pair made for this test with go-securesystemslib, whose format cosign uses.
constexpr char cosign_key[] = R"(-----BEGIN ENCRYPTED SIGSTORE PRIVATE KEY-----
eyJrZGYiOnsibmFtZSI6InNjcnlwdCIsInBhcmFtcyI6eyJOIjo2NTUzNiwiciI6
OCwicCI6MX0sInNhbHQiOiJJU3hDVmRCQVdrTUdGLzgwMW1XQW11c3lWSVBtbjVW
bm04dUNZckp2a3dnPSJ9LCJjaXBoZXIiOnsibmFtZSI6Im5hY2wvc2VjcmV0Ym94
Iiwibm9uY2UiOiJpMXVtVHdBUEZLM1FBcFVZQ2FjYmFhZWZnTm8xcUlMOSJ9LCJj
aXBoZXJ0ZXh0IjoiSGNHUnZIaFJESk5BWnFSSFJCcTdIU1BhSDlsaDVyY25ZK0gz
a1lRcktZdTZ3M2JiUTZCbksxdmdzWmdrQjJFcDQ2NFFTQmRxRTM3V3pRK3N3UTBB
dmtTeCthT3dzKzRZWWNva2orSmNBV1dydFVVcE0rZTR3VFVxMEdlRWxMMVNpTmth
Q3Zua1hzelViL0xMNDJlZFRNN3hYelpnN2JGcEx2M1QrMGd6OW1SZkp6M0VnbXNF
VXdkbG1rSFRWOWtyTXNiNURjNWdEWUhiSVE9PSJ9
-----END ENCRYPTED SIGSTORE PRIVATE KEY-----
)";
constexpr char cosign_public_key[] = R"(-----BEGIN PUBLIC KEY-----
MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE9nA3QuiE2R6Oeu9sZKRC8fsVGmud
gWapG2oCeCGZjBhhJtuXD/aVO9+cmDOUDo50/hrBe8ttsN6lNyqWsy7NzQ==
-----END PUBLIC KEY-----
)";
constexpr char cosign_password[] = "correct horse";

std::string no_password() { return ""; }

/// Once: scrypt takes its time.
const PrivateKey& opened_cosign_key() {
  static const PrivateKey key = read_private_key(cosign_key, [] { return std::string(cosign_password); }).value();
  return key;
}

TEST(SigningKey, OfCosignSignsForItsPublicHalf) {
  const std::string signature = opened_cosign_key().sign("text");
  const PublicKey open = read_public_key(cosign_public_key).value();
  EXPECT_TRUE(open.verify("text", signature));
  EXPECT_FALSE(open.verify("Text", signature));
  EXPECT_EQ(opened_cosign_key().public_half().id(), open.id());
}

/// Goal: cosign and others that verify DSSE envelopes take ours. Source of the values: SHA256KeyID() of go-securesystemslib/dsse.
TEST(SigningKey, HasTheIdThatOtherVerifiersExpect) {
  EXPECT_EQ(read_public_key("MCowBQYDK2VwAyEA/lDwaeUmi75H8zeI149lJq11bYhz8wXzJN/O6phg82s=").value().id(),
            "SHA256:zC1eH56wmPwoTyaUPlANqU7fgbtNl/BsJ1HlBO4XGgs");
  EXPECT_EQ(
      read_public_key(
          "MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEe4EXwUL3/JYBgCFtSgHZG9CgPeURGaupvmfVCLPVAHuO/evuH4/TqHBcYEIcI5y8cB1d5/pkpYhxjOGb5kMDYQ==")
          .value()
          .id(),
      "SHA256:xOVI+0atX9TVJrwwFWe/OkMbplR/3Q5MdBEFxyE0rcE");
}

TEST(SigningKey, StaysShutForAnotherPassword) {
  const auto wrong = read_private_key(cosign_key, no_password);
  ASSERT_FALSE(wrong);
  EXPECT_EQ(wrong.error().code, runtime::ErrorCode::unauthorized);
}

TEST(SigningKey, ComesBackFromPem) {
  const PrivateKey made = make_private_key();
  const PrivateKey read = read_private_key(made.pem(), no_password).value();
  EXPECT_TRUE(made.public_half().verify("text", read.sign("text")));
  std::string bare = made.public_half().pem();  // as one may paste it into a policy
  bare = bare.substr(bare.find('\n') + 1);
  EXPECT_EQ(read_public_key(bare.substr(0, bare.find('\n'))).value().id(), made.public_half().id());
}

TEST(SigningKey, SaysWhichHalfWasMeant) {
  const PrivateKey key = make_private_key();
  EXPECT_NE(read_public_key(key.pem()).error().message.find("is a private key"), std::string::npos);
  EXPECT_NE(read_private_key(key.public_half().pem(), no_password).error().message.find("is a public key"), std::string::npos);
  EXPECT_NE(read_private_key("hello", no_password).error().message.find("is not a private key"), std::string::npos);
}

TEST(Envelope, SignsTypeAndPayloadTogether) {
  // The example of DSSE's protocol.md.
  EXPECT_EQ(pre_authentication("http://example.com/HelloWorld", "hello world"), "DSSEv1 29 http://example.com/HelloWorld 11 hello world");
}

TEST(Envelope, OpensForTheKeyThatSignedIt) {
  for (const PrivateKey& key : {make_private_key(), opened_cosign_key()}) {
    const PublicKey keys[] = {make_private_key().public_half(), key.public_half()};
    const auto opened = open_statement(sign_statement({{"a", 1}}, key), keys);
    ASSERT_TRUE(opened) << opened.error().message;
    EXPECT_EQ(opened.value().statement, (Json{{"a", 1}}));
    EXPECT_EQ(opened.value().signer.id(), key.public_half().id());
  }
}

TEST(Envelope, IsRefusedByNameWhenItIsNotWhole) {
  const PrivateKey key = make_private_key();
  const PublicKey keys[] = {key.public_half()};
  const Json good = Json::parse(sign_statement({{"a", 1}}, key));
  const auto with = [&good](const Json::json_pointer& place, const Json& value) {
    Json changed = good;
    changed[place] = value;
    return changed.dump();
  };
  const std::string twice = R"({"a":1,"a":2})", signature = runtime::base64_encode(key.sign(pre_authentication(statement_type, twice)));
  const struct {
    std::string text;
    std::string name;
  } cases[] = {
      {"{", "envelope_unreadable"},
      {with("/payload"_json_pointer, "e"), "envelope_unreadable"},
      {with("/payload"_json_pointer, runtime::base64_encode(R"({"a":2})")), "signature_wrong"},
      {with("/payloadType"_json_pointer, "text/plain"), "payload_type"},
      {with("/signatures"_json_pointer, Json::array()), "signature_missing"},
      {with("/signatures/0/sig"_json_pointer, good["signatures"][0]["sig"].get<std::string>().substr(0, 40)), "signature_wrong"},
      {sign_statement({{"a", 1}}, make_private_key()), "foreign_key"},
      {R"({"payloadType":"x",)" + good.dump().substr(1), "repeated_key"},
      {Json{
           {"payloadType", statement_type}, {"payload", runtime::base64_encode(twice)}, {"signatures", Json::array({{{"sig", signature}}})}}
           .dump(),
       "repeated_key"},
  };
  for (const auto& [text, name] : cases) {
    const auto opened = open_statement(text, keys);
    ASSERT_FALSE(opened) << name;
    EXPECT_EQ(opened.error().reason, name) << opened.error().message;
  }
}

}  // namespace
}  // namespace skidpad::gate
