#include "harness/catalog/release_flags.hpp"

#include <gtest/gtest.h>

namespace skidpad::catalog::release_flags_test {
namespace {

using enum FlagFate;

TEST(ReleaseFlags, AreAppliedLeftOutOrRefusedWithTheReason) {
  const std::tuple<FlagQuestion, FlagFate, std::string> cases[] = {
      {{"kube-apiserver", "v1.12.7", "event-ttl", "1h30m"}, applied, ""},
      {{"kube-apiserver", "v1.12.7", "event-tll", "1h"}, refused, "is event-ttl meant?"},
      {{"kube-apiserver", "v1.12.7", "event-ttl", "60"}, refused, "expected a duration"},
      {{"kube-apiserver", "v1.12.7", "event-ttl", std::nullopt}, refused, "expected a value"},
      {{"kube-apiserver", "v1.12.7", "allow-privileged", "yes"}, refused, "true or false"},
      {{"kube-apiserver", "v1.12.7", "allow_privileged", std::nullopt}, left_out, "does not act on it"},
      {{"kube-apiserver", "v1.12.7", "max-pods", "5"}, refused, "has no flag --max-pods"},
      {{"kube-apiserver", "v1.23.1", "insecure-port", "0"}, left_out, "addresses"},
      {{"kube-apiserver", "v1.24.0", "insecure-port", "0"}, refused, "removed after v1.23"},
      {{"kube-apiserver", "v1.9.5", "enable-admission-plugins", "NodeRestriction"}, refused, "does not exist before v1.10"},
      {{"kube-apiserver", "v1.25.0", "enable-admission-plugins", "NodeRestriction,PodSecurityPolicy"},
       refused,
       "PodSecurityPolicy was removed"},
      {{"kube-apiserver", "v1.12.7", "storage-backend", "etcd2"}, left_out, "stores"},
      {{"kube-apiserver", "v1.13.0", "storage-backend", "etcd2"}, refused, "etcd2 was removed"},
      {{"kube-apiserver", "v1.33.4", "authorization-mode", "Node,RBAC"}, applied, ""},
      {{"kube-apiserver", "v1.33.4", "authorization-mode", "RBAC"}, left_out, "authenticate"},
      {{"kube-apiserver", "v1.33.4", "feature-gates", "A=true,B"}, refused, "NAME=true"},
      {{"kubelet", "v1.7.4", "api_servers", "https://a"}, left_out, "addresses"},
      {{"kubelet", "v1.8.3", "api_servers", "https://a"}, refused, "removed after v1.7"},
      {{"kubelet", "v1.99.0", "of-the-future", "1"}, left_out, "does not know whether"},
      {{"kubelet", "v1.99.0", "network-plugin", "cni"}, refused, "removed"},
      {{"etcd", "v2.3.7-17", "election-timeout", "5000"}, applied, ""},
      {{"etcd", "v2.3.7-17", "election-timeout", "5s"}, refused, "a whole number"},
      {{"etcd", "3.6.4", "enable-v2", "true"}, refused, "removed after v3.5"},
      {{"etcd", "", "enable-v2", "true"}, left_out, "does not act"},
      // With the --help of a real binary
      {{"kube-scheduler", "v1.33.4", "of-a-fork", "1", {"of-a-fork"}}, applied, ""},
      {{"kube-scheduler", "v1.99.0", "of-the-future", "1", {"v"}}, refused, "--help"},
      {{"kube-apiserver", "v1.34.3", "apiserver-count", "3", {"v"}}, left_out, "does not list"},
  };
  for (const auto& [flag, fate, reason] : cases) {
    const FlagRuling ruling = rule_on_flag(flag);
    EXPECT_EQ(ruling.fate, fate) << flag.name << ": " << ruling.reason;
    EXPECT_NE(ruling.reason.find(reason), std::string::npos) << ruling.reason;
  }
}

TEST(ReleaseFlags, ReasonsDoNotQuoteValues) {
  for (const char* name : {"event-ttl", "authorization-mode", "feature-gates", "no-such-flag"}) {
    const FlagRuling ruling = rule_on_flag({"kube-apiserver", "v1.33.4", name, "hunter2"});
    EXPECT_EQ(ruling.fate, refused);
    EXPECT_EQ(ruling.reason.find("hunter2"), std::string::npos) << ruling.reason;
  }
}

}  // namespace
}  // namespace skidpad::catalog::release_flags_test
