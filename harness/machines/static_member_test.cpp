#include "harness/machines/static_member.hpp"

namespace skidpad::machines::static_member_test {

TEST(RestoreTool, IsOneThatTheImageHas) {
  struct Case {
    std::string image, version, wanted_image, wanted_program;
  };
  const std::vector<Case> cases = {
      {"registry.k8s.io/etcd:3.4.13-0", "3.4.13", "registry.k8s.io/etcd:3.4.13-0", "etcdctl"},
      {"registry.k8s.io/etcd:3.5.21-0", "3.5.21", "registry.k8s.io/etcd:3.5.21-0", "etcdctl"},
      {"registry.k8s.io/etcd:3.6.4-0", "3.6.4", "quay.io/coreos/etcd:v3.6.4", "etcdutl"},
      {"registry.k8s.io/etcd:3.6.5-0", "3.6.5", "registry.k8s.io/etcd:3.6.5-0", "etcdutl"},
      {"mirror.example/etcd:v3.6.4", "3.6.4", "mirror.example/etcd:v3.6.4", "etcdutl"},
  };
  for (const Case& one : cases) {
    const RestoreTool tool = restore_tool_for_image(one.image, runtime::parse_version(one.version).value());
    EXPECT_EQ(tool.image, one.wanted_image) << one.image;
    EXPECT_EQ(tool.program, one.wanted_program) << one.image;
  }
}

}  // namespace skidpad::machines::static_member_test
