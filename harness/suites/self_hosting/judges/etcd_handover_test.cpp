// A hand-over as it should be, and the smallest ones that are not.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {
namespace {

struct MembersSeen {
  int at_seconds;
  std::vector<std::string> members;  ///< "?" at the end: no vote yet; "!": not started
};

TEST(EtcdHandedOver, TellsGoodFromBad) {
  const struct {
    const char* name;
    Verdict verdict;
    std::vector<MembersSeen> looks;
    std::vector<int> writes;
  } cases[] = {
      {"nobody looked", Verdict::unknown, {}, {1, 2}},
      {"one after the other", Verdict::pass, {{1, {"bootstrap"}}, {2, {"bootstrap", "a?"}}, {3, {"bootstrap", "a"}}, {4, {"bootstrap", "a", "b"}}, {5, {"a", "b"}}}, {1, 5, 12}},
      {"too early", Verdict::fail, {{1, {"bootstrap"}}, {2, {"bootstrap", "a"}}, {3, {"a"}}, {4, {"a", "b"}}}, {1, 5, 12}},
      {"a learner is not enough", Verdict::fail, {{1, {"bootstrap", "a", "b?"}}, {2, {"a", "b?"}}}, {1, 5, 12}},
      {"one that never started is not enough", Verdict::fail, {{1, {"bootstrap", "a", "b!"}}, {2, {"a", "b!"}}}, {1, 5, 12}},
      {"never", Verdict::fail, {{1, {"bootstrap", "a", "b"}}}, {1, 5, 12}},
      {"writes stood still", Verdict::fail, {{1, {"bootstrap", "a", "b"}}, {2, {"a", "b"}}}, {1, 12}},
      {"and never went on", Verdict::fail, {{1, {"bootstrap", "a", "b"}}, {2, {"a", "b"}}}, {1}},
  };
  for (const auto& each : cases) {
    history::RunRecord record;
    record.header.topology["etcd"] = "2";
    for (const MembersSeen& look : each.looks) {
      history::Event event;
      event.time = std::chrono::seconds(look.at_seconds);
      event.kind = EtcdHandover::kind;
      event.fields["members"] = Json::array();
      for (const std::string& member : look.members) {
        const bool whole = member.back() != '?' && member.back() != '!';
        event.fields["members"].push_back({{"name", whole ? member : member.substr(0, member.size() - 1)}, {"voter", member.back() != '?'}, {"started", member.back() != '!'}});
      }
      record.events.push_back(std::move(event));
    }
    for (const int at : each.writes) {
      history::Operation write;
      write.workload = EtcdHandover::workload;
      write.operation = "put";
      write.outcome = history::Outcome::ok;
      write.call = write.returned.emplace(std::chrono::seconds(at));
      record.operations.push_back(std::move(write));
    }
    history::Event end;
    end.time = std::chrono::seconds(15);
    end.kind = history::event_kind::phase;
    end.subject = "cleanup";
    record.events.push_back(std::move(end));
    const Guarantee result = testing::judged(guarantee::etcd_handed_over, record);
    EXPECT_EQ(result.verdict, each.verdict) << each.name << ": " << result.reason;
  }
}

TEST(EtcdHandedOver, GoesOnAfterAFault) {
  for (const bool votes : {true, false}) {
    testing::Story story;
    story.record.header.topology["etcd"] = "1";
    const auto alone = [&](const char* name, bool voter) { story.event(EtcdHandover::kind, "etcd", {{"members", Json::array({{{"name", name}, {"voter", voter}, {"started", true}}})}}); };
    alone("bootstrap", true);
    story.event(history::event_kind::fault_injected, "cut", {{"fault_kind", "power_off"}});
    alone("a", votes);
    EXPECT_EQ(testing::judged(guarantee::etcd_handed_over, story.record).verdict, votes ? Verdict::unknown : Verdict::fail) << "nobody wrote";
  }
}

}  // namespace
}  // namespace skidpad::suites::self_hosting
