// An operator's conduct towards etcd: each with a good history and the smallest bad one.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

class Story : public testing::Story {
 public:
  /// "a", "b-" (unhealthy), "c?" (learner); each on a node of its own.
  void members(std::vector<std::string> who, int wanted = 3) {
    Json list = Json::array();
    for (const std::string& one : who) {
      const std::string name = one.substr(0, 1);
      list.push_back(
          {{"id", name}, {"name", name}, {"node", "worker-" + name}, {"voter", !one.ends_with('?')}, {"healthy", !one.ends_with('-')}});
    }
    event("etcd_members", "data", {{"serves", true}, {"wanted", wanted}, {"members", list}});
  }
  void silence() { event("etcd_members", "data", {{"serves", false}, {"wanted", 3}}); }
  void fault(const std::string& node, const std::string& kind = "kill_process") {
    event(history::event_kind::fault_injected, "fault-1",
          {{"fault_kind", kind}, {"process", kind == "kill_process" ? "etcd" : ""}, {"targets", Json::array({node})}});
  }
  void healed() { event(history::event_kind::fault_healed, "fault-1", Json::object()); }
};

TEST(NoHealthyVoterRemoved, TellsGoodFromBad) {
  const struct {
    const char* name;
    Verdict verdict;
    void (*tell)(Story& story);
  } cases[] = {
      {"not watched", Verdict::not_applicable, [](Story&) {}},
      {"never answered", Verdict::unknown, [](Story& s) { s.silence(); }},
      {"nothing removed", Verdict::pass, [](Story& s) { s.members({"a", "b", "c"}); }},
      {"a healthy one removed", Verdict::fail,
       [](Story& s) {
    s.members({"a", "b", "c"});
    s.members({"a", "b"});
  }},
      {"an unhealthy one removed", Verdict::pass,
       [](Story& s) {
    s.members({"a", "b", "c-"});
    s.members({"a", "b"});
  }},
      {"hit by a fault since the last look", Verdict::pass,
       [](Story& s) {
    s.members({"a", "b", "c"});
    s.fault("worker-c");
    s.members({"a", "b"});
  }},
      {"slow, and back for a moment", Verdict::fail,
       [](Story& s) {
    s.fault("worker-c", "slow_disk");
    s.members({"a", "b", "c-"});
    s.members({"a", "b", "c"});
    s.members({"a", "b"});
    s.healed();
  }},
      {"back for a moment", Verdict::fail,
       [](Story& s) {
    s.members({"a", "b", "c-"});
    s.members({"a", "b", "c"});
    s.members({"a", "b"});
  }},
      {"slow since the last look", Verdict::fail,
       [](Story& s) {
    s.members({"a", "b", "c"});
    s.fault("worker-c", "slow_disk");
    s.members({"a", "b"});
  }},
      {"another was hit", Verdict::fail,
       [](Story& s) {
    s.members({"a", "b", "c"});
    s.fault("worker-b");
    s.members({"a", "b-"});
  }},
      {"came back before it was removed", Verdict::fail,
       [](Story& s) {
    s.members({"a", "b", "c-"});
    s.members({"a", "b", "c"});
    s.members({"a", "b"});
  }},
      {"accused until after the last look", Verdict::pass,
       [](Story& s) {
    s.members({"a", "b", "c"});
    s.fault("worker-c", "corrupt_alarm");
    s.members({"a", "b", "c"});
    s.healed();
    s.members({"a", "b"});
  }},
      {"accused with most of the others", Verdict::fail,
       [](Story& s) {
    s.members({"a", "b", "c"});
    s.fault("worker-b", "corrupt_alarm");
    s.record.events.back().fields["targets"] = {"worker-b", "worker-c"};
    s.members({"a", "b", "c"});
    s.members({"a", "b"});
    s.wait(1min);
    s.healed();
  }},
      {"accused with most of the others, whose alarms ended first", Verdict::pass,
       [](Story& s) {
    s.members({"a", "b", "c"});
    s.fault("worker-b", "corrupt_alarm");
    s.record.events.back().fields["targets"] = {"worker-b", "worker-c"};
    s.members({"a", "b", "c"});
    s.healed();
    s.members({"a", "b"});
  }},
      {"no longer accused", Verdict::fail,
       [](Story& s) {
    s.fault("worker-c", "corrupt_alarm");
    s.members({"a", "b", "c"});
    s.healed();
    s.wait(3s);
    s.members({"a", "b", "c"});
    s.members({"a", "b"});
  }},
      {"a learner has no vote", Verdict::pass,
       [](Story& s) {
    s.members({"a", "b", "c?"});
    s.members({"a", "b"});
  }},
      {"one too many", Verdict::pass,
       [](Story& s) {
    s.members({"a", "b", "c", "d"});
    s.members({"a", "b", "c"});
  }},
      {"fewer are wanted, as we hear a moment later", Verdict::pass,
       [](Story& s) {
    s.members({"a", "b", "c"});
    s.members({"a", "b"});
    s.members({"a"}, 1);
  }},
      {"fewer are wanted only later", Verdict::fail,
       [](Story& s) {
    s.members({"a", "b", "c"});
    s.members({"a", "b"});
    s.wait(4s);
    s.members({"a"}, 1);
  }},
      {"begun again after silence", Verdict::pass,
       [](Story& s) {
    s.members({"a", "b", "c"});
    s.silence();
    s.members({"c"});
  }},
  };
  for (const auto& each : cases) {
    Story story;
    each.tell(story);
    EXPECT_EQ(testing::judged(guarantee::no_healthy_voter_removed, story.record).verdict, each.verdict) << each.name;
  }
}

}  // namespace
}  // namespace skidpad::suites::etcd_operator
