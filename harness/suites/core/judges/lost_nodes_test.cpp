// Lost nodes: pods and endpoints that go in time, and those that stay.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

class LostNodeStory : public testing::Story {
 public:
  LostNodeStory() { record.header.timers = history::kubernetes(); }
  void node(bool ready) { event("object", "Node/worker-1", {{"change", "modified"}, {"layer", "nodes"}, {"healthy", ready}}); }
  void pod(bool ready) {
    event("object", "Pod/default/web-1", {{"change", "modified"}, {"layer", "workload"}, {"healthy", ready}, {"node", "worker-1"}});
  }
  void endpoints(Json nodes) { event(EndpointsSeen::kind, "Service/default/web", {{"nodes", std::move(nodes)}}); }
  Verdict verdict() const { return testing::judged(guarantee::lost_nodes_serve_nothing, record).verdict; }
};

TEST(LostNodes, AreLeftByTheirPodsAndEndpointsInTime) {
  LostNodeStory story;
  story.pod(true);
  story.endpoints({"worker-1", "worker-2"});
  EXPECT_EQ(story.verdict(), Verdict::not_applicable);
  story.node(false);
  story.wait(std::chrono::seconds(20));
  story.pod(false);
  story.endpoints({"worker-2"});
  story.wait(std::chrono::minutes(10));
  story.end();
  EXPECT_EQ(story.verdict(), Verdict::pass);
}

TEST(LostNodes, AreNotThoseThatSayTheyAreNotReady) {
  LostNodeStory story;
  story.pod(true);
  story.event("object", "Node/worker-1", {{"change", "modified"}, {"layer", "nodes"}, {"healthy", false}, {"ready", "False"}});
  story.wait(std::chrono::minutes(3));
  story.node(true);
  EXPECT_EQ(story.verdict(), Verdict::not_applicable);
  story.node(false);
  story.wait(std::chrono::minutes(3));
  story.end();
  EXPECT_EQ(story.verdict(), Verdict::fail);
}

TEST(LostNodes, MustNotKeepAPodThatIsReady) {
  LostNodeStory story;
  story.pod(true);
  story.node(false);
  story.wait(std::chrono::minutes(3));
  EXPECT_EQ(story.verdict(), Verdict::pass) << "nothing was recorded since";
  story.end();
  EXPECT_EQ(story.verdict(), Verdict::fail);
}

TEST(LostNodes, MustNotGetRequests) {
  LostNodeStory story;
  story.endpoints({"worker-1"});
  story.node(false);
  story.wait(std::chrono::minutes(3));
  story.endpoints(Json::array());
  EXPECT_EQ(story.verdict(), Verdict::fail);
}

TEST(LostNodes, MayServeAgainWhenTheyAreBack) {
  LostNodeStory story;
  story.pod(true);
  story.node(false);
  story.pod(false);
  story.wait(std::chrono::minutes(3));
  story.node(true);
  story.pod(true);
  story.wait(std::chrono::minutes(3));
  story.end();
  EXPECT_EQ(story.verdict(), Verdict::pass);
}

}  // namespace
}  // namespace skidpad::suites::core
