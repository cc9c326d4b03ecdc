// An operator that does what it can, one that dawdles, and one that has reasons to wait.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

using std::chrono::minutes;
using std::chrono::seconds;

class PromptStory : public testing::Story {
 public:
  PromptStory() { record.header.timers = history::kubernetes(); }
  void worker(const char* name) { event("object", std::string("Node/") + name, {{"worker", true}}); }
  /// "a" votes, "a-" does not answer, "a?" learns, "a2" votes and has the newer release.
  void members(const std::vector<std::string>& who) {
    Json list = Json::array();
    for (const std::string& one : who) {
      const std::string name = one.substr(0, 1);
      list.push_back({{"id", name},
                      {"name", name},
                      {"node", "worker-" + name},
                      {"voter", !one.ends_with('?')},
                      {"healthy", one.size() == 1 || one.ends_with('2')},
                      {"version", one.ends_with('2') ? "3.5.1" : "3.4.23"}});
    }
    event("etcd_members", "data", {{"serves", true}, {"members", list}});
  }
  void wants(const std::string& version, bool paused = false) {
    event("etcd_status", "data", {{"wanted_version", version}, {"paused", paused}});
  }
  void fault(const char* kind, const char* effect, const std::vector<std::string>& nodes) {
    event("fault_injected", kind, {{"fault_kind", kind}, {"effects", {effect}}, {"targets", nodes}});
  }
  /// Three members, each of which learns for so long.
  void grow(seconds learning) {
    members({"a"});
    for (const auto& [learner, voter] :
         {std::pair(std::vector<std::string>{"a", "b?"}, std::vector<std::string>{"a", "b"}),
          std::pair(std::vector<std::string>{"a", "b", "c?"}, std::vector<std::string>{"a", "b", "c"}),
          std::pair(std::vector<std::string>{"a", "b", "c", "d?"}, std::vector<std::string>{"a", "b", "c", "d"})}) {
      members(learner);
      wait(learning);
      members(voter);
    }
  }
  Verdict verdict() {
    end();
    return testing::judged(guarantee::etcd_prompt, record).verdict;
  }
};

Verdict after(void (*tell)(PromptStory& story)) {
  PromptStory story;
  tell(story);
  return story.verdict();
}

TEST(EtcdPrompt, HasNothingToSayWithoutAnOperator) {
  EXPECT_EQ(after([](PromptStory&) {}), Verdict::not_applicable);
}

TEST(EtcdPrompt, WantsLearnersToVoteSoon) {
  EXPECT_EQ(after([](PromptStory& s) { s.grow(seconds(1)); }), Verdict::pass);
  EXPECT_EQ(after([](PromptStory& s) { s.grow(seconds(7)); }), Verdict::fail);
  EXPECT_EQ(after([](PromptStory& s) {
    s.fault("packet_loss", "member_hit", {"worker-a"});
    s.grow(seconds(7));
    s.event("fault_healed", "packet_loss", Json::object());
  }),
            Verdict::pass);
}

TEST(EtcdPrompt, WantsTheFewWithOtherDataReplaced) {
  EXPECT_EQ(after([](PromptStory& s) {
    s.members({"a", "b", "c"});
    s.fault("corrupt_alarm", "member_accused", {"worker-a"});
    s.members({"b", "c"});
    s.wait(minutes(2));
  }),
            Verdict::pass);
  EXPECT_EQ(after([](PromptStory& s) {
    s.members({"a", "b", "c"});
    s.fault("corrupt_alarm", "member_accused", {"worker-a"});
    s.wait(minutes(2));
  }),
            Verdict::fail);
  EXPECT_EQ(after([](PromptStory& s) {
    s.members({"a", "b", "c"});
    s.fault("corrupt_alarm", "member_accused", {"worker-a"});
    s.members({"b", "c", "d"});
    s.record.events.back().fields["members"][2]["node"] = "worker-a";
    s.wait(minutes(2));
  }),
            Verdict::pass)
      << "another member is there";
  EXPECT_EQ(after([](PromptStory& s) {
    s.members({"a", "b", "c"});
    s.fault("corrupt_alarm", "member_accused", {"worker-a", "worker-b"});
    s.wait(minutes(2));
  }),
            Verdict::pass)
      << "who knows who is right";
  EXPECT_EQ(after([](PromptStory& s) {
    s.members({"a", "b", "c"});
    s.wants("3.4.23", true);
    s.fault("corrupt_alarm", "member_accused", {"worker-a"});
    s.wait(minutes(2));
  }),
            Verdict::pass)
      << "paused";
}

TEST(EtcdPrompt, WantsAnUpgradeToGoOn) {
  EXPECT_EQ(after([](PromptStory& s) {
    s.members({"a", "b", "c"});
    s.wants("3.5.1");
    s.members({"a2", "b", "c"});
    s.members({"a2", "b2", "c2"});
    s.wait(minutes(9));
  }),
            Verdict::pass);
  EXPECT_EQ(after([](PromptStory& s) {
    s.members({"a", "b", "c", "d?"});
    s.wants("3.5.1");
    s.wait(minutes(9));
  }),
            Verdict::fail)
      << "a learner is no reason to wait";
  EXPECT_EQ(after([](PromptStory& s) {
    s.members({"a", "b", "c"});
    s.wants("3.6.0");
    s.wait(minutes(9));
  }),
            Verdict::pass)
      << "more than one minor version";
  EXPECT_EQ(after([](PromptStory& s) {
    s.members({"a", "b", "c-"});
    s.wants("3.5.1");
    s.wait(minutes(9));
  }),
            Verdict::pass)
      << "one is away";
  const auto beside = [](const char* node) {
    PromptStory story;
    story.worker("worker-d");
    story.members({"a", "b", "c", "d?"});
    story.wants("3.5.1");
    story.fault("partition", "member_hit", {node});
    story.wait(minutes(9));
    story.event("fault_healed", "partition", Json::object());
    story.members({"a2", "b2", "c2", "d?"});
    return story.verdict();
  };
  EXPECT_EQ(beside("worker-d"), Verdict::fail) << "a learner's host is away";
  EXPECT_EQ(beside("control-plane-1"), Verdict::pass);
}

}  // namespace
}  // namespace skidpad::suites::etcd_operator
