#include "harness/scenario/own/call_reader.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/protobuf.hpp"
#include "harness/runtime/random.hpp"

namespace skidpad::scenario::call_reader_test {

using history::ControllerCall;

std::string nested(int field, const std::string& bytes) {
  std::string out;
  runtime::put_bytes(out, field, bytes);
  return out;
}
std::string in_protobuf(const std::string& kind, const std::string& name, const std::string& spec) {
  return std::string("k8s\0", 4) + nested(1, nested(2, kind)) + nested(2, nested(1, nested(1, name)) + nested(2, spec));
}

struct CallBodies : ::testing::Test {
  CallReader reader{
      {[](const std::string& name) { return name == "worker-1"; }, [](const std::string&, const std::string&) { return "worker-2"; }}};
  const ControllerCall node_patch{.verb = "patch", .resource = "nodes", .name = "worker-1", .status = 200};
  const std::string node =
      in_protobuf("Node", "worker-1", "\x20\x01" + nested(5, nested(1, "node.kubernetes.io/unreachable")) + nested(5, nested(1, "fenced")));

  ControllerCall read(ControllerCall call, const std::string& answer) {
    reader.read(call, "", answer);
    return call;
  }
};

TEST_F(CallBodies, ShowLeasesAndNodesInProtobuf) {
  const ControllerCall lease = read({.verb = "create", .group = "coordination.k8s.io", .resource = "leases", .status = 201},
                                    in_protobuf("Lease", "node-worker-1", nested(1, "a_1") + "\x10\x0f"));
  EXPECT_EQ(lease.holder, "a_1");
  EXPECT_EQ(lease.lease_seconds, 15);
  EXPECT_EQ(lease.about_node, "worker-1");
  EXPECT_EQ(read(node_patch, node).marks, (std::vector<std::string>{"cordon", "taint fenced"}));
  EXPECT_EQ(read({.verb = "create", .resource = "pods", .subresource = "eviction", .name = "web", .status = 201}, "{}").about_node,
            "worker-2");
}

TEST_F(CallBodies, ShowWhetherAWriteChangedAnything) {
  const auto changed = [this](const char* version) {
    return read(node_patch, Json{{"metadata", {{"resourceVersion", version}}}}.dump()).changed;
  };
  EXPECT_EQ(changed("7"), std::nullopt);
  EXPECT_EQ(changed("7"), false);
  EXPECT_EQ(changed("8"), true);
}

TEST_F(CallBodies, ShowThatRemovingTheLastFinalizerIsAChange) {
  const auto changed = [this](const std::string& answer) {
    ControllerCall update{.verb = "update", .resource = "secrets", .name = "a", .status = 200};
    reader.read(update, R"({"metadata": {"resourceVersion": "7"}})", answer);
    return update.changed;
  };
  const auto in_json = [](const std::string& more) {
    return R"({"metadata": {"resourceVersion": "7", "deletionTimestamp": "now")" + more + "}}";
  };
  EXPECT_EQ(changed(in_json("")), true);
  EXPECT_EQ(changed(in_json(R"(, "finalizers": ["other"])")), false);
  EXPECT_EQ(changed(in_json(R"(, "deletionGracePeriodSeconds": 30)")), false);
  const auto binary = [](const std::string& more) { return std::string("k8s\0", 4) + nested(2, nested(1, nested(6, "7") + more)); };
  EXPECT_EQ(changed(binary(nested(9, "\x08\x01"))), true);
  EXPECT_EQ(changed(binary(nested(9, "\x08\x01") + nested(14, "other"))), false);
  EXPECT_EQ(changed(binary("")), false);
}

TEST_F(CallBodies, TellRbacFromOtherRefusals) {
  const auto is_denied = [this](const char* message) {
    return !read({.verb = "create", .resource = "pods", .status = 403}, Json{{"message", message}}.dump()).denied.empty();
  };
  EXPECT_TRUE(is_denied(R"(pods is forbidden: User "system:serviceaccount:a:b" cannot create resource "pods")"));
  EXPECT_FALSE(is_denied(R"(pods "a" is forbidden: unable to create new content in namespace b because it is being terminated)"));
  EXPECT_FALSE(is_denied(R"(admission webhook "a" denied the request: forbidden: User "b" cannot do that)"));
  EXPECT_EQ(read({.verb = "get", .status = 403, .injected = "failed"}, "").denied, "");
}

TEST_F(CallBodies, CanAlwaysBeRecordedHoweverDamaged) {
  runtime::Random random(1);
  for (int round = 0; round < 2000; ++round) {
    std::string body = round % 2 == 0 ? node : R"({"metadata": {"name": "a"}, "spec": {"taints": [{"key": "b"}, 1]}})";
    body[random.below(body.size())] = static_cast<char>(random.below(256));
    EXPECT_NO_THROW(history::EventFields::write(read(node_patch, body)).dump()) << round;
  }
}

}  // namespace skidpad::scenario::call_reader_test
