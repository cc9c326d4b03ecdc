#include "harness/scenario/controller_call.hpp"

#include <gtest/gtest.h>

#include "harness/calls/pattern.hpp"

namespace skidpad::scenario {
namespace {

TEST(ControllerCall, FilesOfOneKindShareASite) {
  const std::pair<const char*, const char*> cases[] = {
      {"/etc/kubernetes/pki/etcd/peer.key", "/etc/kubernetes/pki/*.key"},
      {"/etc/kubernetes/pki/ca.key", "/etc/kubernetes/pki/*.key"},
      {"/var/lib/kubelet/pods/1234/token", "/var/lib/kubelet/*"},
      {"/opt/assets.making/kubeconfig", "/opt/assets.making/*"},
      {"/top", "/*"},
      {"relative", "/*"},
  };
  for (const auto& [path, site] : cases) EXPECT_EQ(site_of_file(path), site);
}

TEST(ControllerCall, APatternTellsFilesFromRequests) {
  const ControllerCall call = describe_call("checkpointer", runtime::FileCall::remove, "/etc/a.json");
  EXPECT_TRUE(call.is_write);
  EXPECT_TRUE(call_pattern_rule().matches(call.text));
  EXPECT_TRUE(calls::Pattern::of_line("REMOVE /etc/*").matches({.line = call.text}));
  EXPECT_FALSE(calls::Pattern::of_line("DELETE /etc/*").matches({.line = call.text}));
  EXPECT_TRUE(is_file_call(call.text));
  EXPECT_FALSE(is_file_call("DELETE /etc/a.json"));
}

}  // namespace
}  // namespace skidpad::scenario
