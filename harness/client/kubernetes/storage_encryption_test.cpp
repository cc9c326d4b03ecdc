// Configurations as the Kubernetes documentation shows them; values that open, values that must not, and what is refused with its place.
#include <gtest/gtest.h>

#include "harness/client/kubernetes/kubeconfig.hpp"
#include "harness/client/kubernetes/storage_encryption.hpp"
#include "harness/runtime/base64.hpp"

namespace skidpad::client {
namespace {

using runtime::ErrorCode;

std::string key(const std::string& name, char letter) { return "{name: " + name + ", secret: " + runtime::base64_encode(std::string(32, letter)) + "}"; }

std::string configuration(const std::string& providers, const std::string& resources = "[secrets]") {
  return "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources:\n- resources: " + resources + "\n  providers: " + providers + "\n";
}

StorageEncryption with(const std::string& providers, const std::string& resources = "[secrets]") {
  auto parsed = StorageEncryption::parse(configuration(providers, resources));
  EXPECT_TRUE(parsed) << parsed.error().message;
  return std::move(parsed.value());
}

constexpr char where[] = "/registry/secrets/default/a";

TEST(StorageEncryption, WritesWithTheFirstKeyAndReadsWithEvery) {
  runtime::Random random(1);
  const StorageEncryption old = with("[{aescbc: {keys: [" + key("key1", 'a') + "]}}, {identity: {}}]");
  const std::string sealed = old.seal("secrets", where, "{}", random);
  EXPECT_TRUE(sealed.starts_with("k8s:enc:aescbc:v1:key1:"));
  EXPECT_EQ(old.open("secrets", where, sealed).value(), "{}");
  EXPECT_EQ(old.open("secrets", where, "{\"plain\":1}").value(), "{\"plain\":1}");
  EXPECT_EQ(old.seal("configmaps", where, "{}", random), "{}");

  const StorageEncryption rotated = with("[{aesgcm: {keys: [" + key("key2", 'b') + "]}}, {aescbc: {keys: [" + key("key1", 'a') + "]}}]");
  EXPECT_EQ(rotated.open("secrets", where, sealed).value(), "{}");
  EXPECT_FALSE(rotated.is_current("secrets", sealed));
  const std::string again = rotated.seal("secrets", where, "{}", random);
  EXPECT_TRUE(again.starts_with("k8s:enc:aesgcm:v1:key2:"));
  EXPECT_TRUE(rotated.is_current("secrets", again));
  EXPECT_EQ(rotated.open("secrets", where, again).value(), "{}");
  EXPECT_EQ(rotated.open("secrets", "/registry/secrets/default/b", again).error().code, ErrorCode::corrupt) << "moved to another key";
}

TEST(StorageEncryption, SaysWhyAValueCannotBeRead) {
  runtime::Random random(1);
  const std::string sealed = with("[{aescbc: {keys: [" + key("key1", 'a') + "]}}]").seal("secrets", where, std::string(100, 'x'), random);
  const struct {
    std::string providers;
    const char* says;
  } cases[] = {{"[{identity: {}}]", "identity transformer tried to read encrypted data"},
               {"[{aescbc: {keys: [" + key("key2", 'a') + "]}}]", "no matching key was found"},
               {"[{aescbc: {keys: [" + key("key1", 'b') + "]}}]", "another key"}};
  for (const auto& each : cases) {
    const auto opened = with(each.providers).open("secrets", where, sealed);
    ASSERT_FALSE(opened) << each.says;
    EXPECT_NE(opened.error().message.find(each.says), std::string::npos) << opened.error().message;
  }
  EXPECT_NE(with("[{aescbc: {keys: [" + key("key1", 'a') + "]}}]").open("secrets", where, "{}").error().message.find("no matching prefix"), std::string::npos);
}

TEST(StorageEncryption, CoversWhatItsPatternsSay) {
  runtime::Random random(1);
  const std::string providers = "[{aescbc: {keys: [" + key("key1", 'a') + "]}}]";
  const struct {
    const char* pattern;
    const char* resource;
    bool covered;
  } cases[] = {{"[secrets]", "secrets", true},          {"[secrets]", "configmaps", false},  {"['*.']", "configmaps", true},
               {"['*.']", "deployments.apps", false},   {"['*.apps']", "deployments.apps", true}, {"['*.*']", "widgets.example.com", true}};
  for (const auto& each : cases) {
    EXPECT_EQ(with(providers, each.pattern).seal(each.resource, where, "{}", random) != "{}", each.covered) << each.pattern << " " << each.resource;
  }
}

TEST(StorageEncryption, RefusesABadConfigurationWithItsPlace) {
  const std::pair<std::string, const char*> cases[] = {
      {"kind: Pod", "kind"},
      {"kind: EncryptionConfiguration", "resources"},
      {configuration("[]"), "resources[0]"},
      {configuration("[{secretbox: {keys: []}}]"), "resources[0].providers[0].secretbox"},
      {configuration("[{identity: {}}, {aescbc: {keys: []}}]"), "resources[0].providers[1].aescbc.keys"},
      {configuration("[{aescbc: {keys: [{name: a, secret: c2hvcnQ=}]}}]"), "resources[0].providers[0].aescbc.keys[0].secret"},
      {configuration("[{aescbc: {keys: [{secret: c2hvcnQ=}]}}]"), "resources[0].providers[0].aescbc.keys[0].name"}};
  for (const auto& [text, place] : cases) {
    const auto parsed = StorageEncryption::parse(text);
    ASSERT_FALSE(parsed) << text;
    EXPECT_TRUE(parsed.error().message.starts_with(place)) << parsed.error().message;
  }
}

}  // namespace
}  // namespace skidpad::client
