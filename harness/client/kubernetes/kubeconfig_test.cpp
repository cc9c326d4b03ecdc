#include "harness/client/kubernetes/kubeconfig.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/sim/sim_disk.hpp"

namespace skidpad::client {
namespace {

constexpr std::string_view clean = R"(apiVersion: v1
kind: Config
current-context: lab
clusters:
- name: lab
  cluster:
    server: https://10.0.0.1:6443
    insecure-skip-tls-verify: true
    certificate-authority: ca.crt
contexts:
- name: lab
  context: {cluster: lab, user: me}
users:
- name: me
  user:
    token: abc
)";

std::string replaced(std::string text, std::string_view from, std::string_view to) {
  for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size())) text.replace(at, from.size(), to);
  return text;
}

std::string as_utf16(std::string_view text) {
  std::string bytes = "\xFF\xFE";
  for (const char c : text) bytes += {c, '\0'};
  return bytes;
}

struct KubeconfigText : ::testing::Test {
  runtime::sim::SimDisk sim_disk{[] { return runtime::WallTime(); }};
  runtime::Disk& disk = sim_disk;
};

TEST_F(KubeconfigText, ReadsAlikeHoweverItWasSavedOrTyped) {
  const std::pair<const char*, std::string> ways[] = {
      {"clean", std::string(clean)},
      {"byte order mark", "\xEF\xBB\xBF" + std::string(clean)},
      {"Windows line ends", replaced(std::string(clean), "\n", "\r\n")},
      {"UTF-16", as_utf16(replaced(std::string(clean), "\n", "\r\n"))},
      {"trailing tabs", replaced(std::string(clean), "\n", "\t\n")},
      {"quoted truth", replaced(std::string(clean), ": true", ": \"true\"")},
      {"capital truth", replaced(std::string(clean), ": true", ": True")},
      {"token as a block", replaced(std::string(clean), "token: abc", "token: |\n      abc")},
      {"stray spaces in quotes", replaced(std::string(clean), "current-context: lab", "current-context: \"lab \"")},
  };
  ASSERT_TRUE(disk.make_directories("/home"));
  for (const auto& [name, text] : ways) {
    const bool marked = name == std::string_view("UTF-16");
    ASSERT_TRUE(
        disk.write("/home/ca.crt", marked ? as_utf16("-----BEGIN CERTIFICATE-----\r\n") : "\xEF\xBB\xBF-----BEGIN CERTIFICATE-----\r\n"));
    const auto config = parse_kubeconfig(text, disk, "/home");
    ASSERT_TRUE(config) << name << ": " << config.error().message;
    EXPECT_EQ(config.value().servers, std::vector<std::string>{"https://10.0.0.1:6443"}) << name;
    EXPECT_EQ(config.value().ca_pem, "-----BEGIN CERTIFICATE-----\n") << name;
    EXPECT_EQ(config.value().token, "abc") << name;
    EXPECT_TRUE(config.value().insecure) << name;
  }
}

TEST_F(KubeconfigText, RefusesByNameWhatItCannotDoInsteadOfSkippingIt) {
  const std::string text = replaced(std::string(clean), "    certificate-authority: ca.crt\n", "");
  for (const auto& [from, to, says] : {std::tuple{"token: abc", "exec: {command: aws}", "`exec`"},
                                       {"token: abc", "auth-provider: {name: gcp}", "`auth-provider`"},
                                       {"token: abc", "username: admin", "`username`"},
                                       {"https://10.0.0.1:6443", R"("https://10.0.0.1\0:6443")", "control character"},
                                       {"    insecure", "    proxy-url: ftp://proxy:3128\n    insecure", "proxy-url"}}) {
    const auto refused = parse_kubeconfig(replaced(text, from, to), disk, "/");
    ASSERT_FALSE(refused) << to;
    EXPECT_NE(refused.error().message.find(says), std::string::npos) << refused.error().message;
  }
  EXPECT_TRUE(parse_kubeconfig(replaced(text, "token: abc", "token: abc\n    exec: {command: aws}"), disk, "/")) << "the token is enough";
}

TEST_F(KubeconfigText, NamesTheFieldThatYamlDoesNotTakeForText) {
  ASSERT_TRUE(disk.write("/ca.crt", ""));
  const std::pair<std::string, const char*> cases[] = {
      {replaced(std::string(clean), "token: abc", "token: 0123"), "kubeconfig: token: is 83 to YAML; expected text, so put it in quotes"},
      {replaced(std::string(clean), ": true", ": maybe"), "kubeconfig: insecure-skip-tls-verify: is maybe; expected true or false"},
      {replaced(std::string(clean), "kind: Config", "kind: \xFC"),
       "yaml: line 2, column 7: has the byte 0xfc, which is not UTF-8 here; expected a file saved as UTF-8"},
  };
  for (const auto& [text, expected] : cases) {
    const auto config = parse_kubeconfig(text, disk, "");
    ASSERT_FALSE(config) << expected;
    EXPECT_EQ(config.error().message, expected);
  }
}

}  // namespace
}  // namespace skidpad::client
