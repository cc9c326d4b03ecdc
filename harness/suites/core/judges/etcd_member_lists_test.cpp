// Whether etcd lists its members: a right list, the smallest wrong ones, silence, and a record that ends too early.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

Json list(const char* node, std::vector<std::string> names) { return {{"node", node}, {"names", std::move(names)}}; }

struct ListCase {
  const char* name;
  Verdict verdict;
  Json lists;
  const char* told;
};

const ListCase list_cases[] = {
    {"right", Verdict::pass, {list("a", {"a", "b"}), list("b", {"b", "a"})}, "2 members"},
    {"one is silent", Verdict::pass, {list("a", {"a", "b"}), {{"node", "b"}}}, "1 member"},
    {"all are silent", Verdict::unknown, {{{"node", "a"}}, {{"node", "b"}}}, "no etcd member"},
    {"one of another cluster has the same name", Verdict::fail, {list("a", {"a", "b"}), list("b", {"a", "a", "b"})}, "b lists a 2 times"},
    {"one that was removed is back", Verdict::fail, Json::array({list("a", {"a", "b", "c"})}), "a lists c, which is not a member"},
    {"one has moved", Verdict::fail, Json::array({Json{{"node", "a"}, {"names", Json::array({"a", "b"})}, {"astray", Json::array({"b"})}}}),
     "a lists b at an address"},
    {"one is missing", Verdict::fail, Json::array({list("a", {"a"})}), "a does not list b"},
};

TEST(EtcdMemberLists, AreThoseOfTheMembersThatThereAre) {
  for (const ListCase& one : list_cases) {
    history::RunRecord record;
    history::Event event;
    event.kind = EtcdMemberLists::kind;
    event.subject = "cluster";
    event.fields = {{"members", {"a", "b"}}, {"lists", one.lists}};
    record.events.push_back(std::move(event));
    const Guarantee result = testing::judged(guarantee::etcd_members_listed, record);
    EXPECT_EQ(name(result.verdict), name(one.verdict)) << one.name << ": " << result.reason;
    EXPECT_NE(result.reason.find(one.told), std::string::npos) << one.name << ": " << result.reason;
  }
  EXPECT_EQ(testing::judged(guarantee::etcd_members_listed, {}).verdict, Verdict::unknown);
}

}  // namespace
}  // namespace skidpad::suites::core
