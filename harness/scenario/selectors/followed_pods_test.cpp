#include "harness/scenario/selectors/followed_pods.hpp"

#include <gtest/gtest.h>

namespace skidpad::scenario::followed_pods_test {
namespace {

class FollowedPodsTest : public ::testing::Test {
 protected:
  FollowedPodsTest() {
    for (const char* name : {"near", "far"}) nodes_.put(std::make_shared<const Json>(Json{{"metadata", {{"name", name}}}}));
  }

  client::ObjectPointer put(const std::string& name, const std::string& uid, const std::string& role, const std::string& node = "near") {
    const Json metadata{{"namespace", "shop"}, {"name", name}, {"uid", uid}, {"labels", {{"role", role}}}};
    auto pod = std::make_shared<const Json>(Json{{"metadata", metadata}, {"spec", {{"nodeName", node}}}});
    pods_.put(pod);
    return pod;
  }
  FollowedPods follow(const language::Selection& selection, const client::ObjectPointer& first) {
    return {pods_, nodes_, selection, {first}, [](const std::string& node) { return node == "near"; }};
  }
  static std::string uids(FollowedPods& followed) {
    std::string all;
    for (const client::ObjectPointer& pod : followed.now()) all += client::uid_of(*pod);
    return all;
  }

  client::Store pods_, nodes_;
};

TEST_F(FollowedPodsTest, StaysWithThePodThatWasHitWhenItsLabelMoves) {
  put("db-1", "b", "replica");
  FollowedPods followed = follow({.pods = "role=primary"}, put("db-0", "a", "primary"));
  put("db-0", "a", "replica");
  put("db-1", "b", "primary");
  EXPECT_EQ(uids(followed), "a");
}

TEST_F(FollowedPodsTest, TakesANewPodOnlyIfItMatchesAndLiesWithinTheBlastRadius) {
  FollowedPods followed = follow({.pods = "role=web"}, put("web-0", "a", "web"));
  put("web-0", "b", "web");
  put("web-1", "c", "web");
  put("web-2", "d", "web", "far");
  put("db-0", "e", "db");
  EXPECT_EQ(uids(followed), "bc");
}

TEST_F(FollowedPodsTest, KeepsItsCount) {
  put("web-1", "b", "web");
  FollowedPods followed = follow({.pods = "role=web", .count = 1}, put("web-0", "a", "web"));
  put("web-2", "c", "web");
  EXPECT_EQ(uids(followed), "a");
  pods_.erase("shop/web-0");
  EXPECT_EQ(uids(followed), "c");
}

}  // namespace
}  // namespace skidpad::scenario::followed_pods_test
