// What is left of an etcd operator's former members: a good history and the smallest bad ones.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

/// Its timers let an operator be late by 7 s.
class Leavings : public testing::Story {
 public:
  Leavings() { record.header.timers.healer_poll_interval = 1s; }
  void members(const std::vector<std::string>& names) {
    Json list = Json::array();
    for (const std::string& name : names) list.push_back({{"id", name}, {"name", name}});
    event("etcd_members", "data", {{"serves", !names.empty()}, {"members", list}});
  }
  void objects(const std::vector<std::string>& pods, const std::vector<std::string>& secrets = {}) {
    Json list = Json::array();
    for (const std::string& pod : pods) list.push_back({{"name", pod}});
    event("etcd_pods", "data", {{"pods", list}, {"secrets", secrets}});
  }
};

TEST(MembersCleared, NothingStaysOfThoseThatLeft) {
  const struct {
    const char* name;
    Verdict verdict;
    void (*tell)(Leavings& story);
  } cases[] = {
      {"none left", Verdict::not_applicable, [](Leavings& s) { s.members({"data-1"}); s.objects({"data-1"}); s.wait(1min); }},
      {"nothing stays", Verdict::pass, [](Leavings& s) { s.members({"data-1", "data-2"}); s.members({"data-2"}); s.objects({"data-2"}, {"data-ca", "data-2-tls"}); s.wait(1min); }},
      {"another has a longer name", Verdict::pass, [](Leavings& s) { s.members({"data-1", "data-10"}); s.members({"data-10"}); s.objects({"data-10"}, {"data-10-tls"}); s.wait(1min); }},
      {"cleared soon", Verdict::pass, [](Leavings& s) { s.objects({"data-1"}); s.members({"data-1", "data-2"}); s.members({"data-2"}); s.wait(3s); s.objects({}); s.wait(1min); }},
      {"a pod stays", Verdict::fail, [](Leavings& s) { s.objects({"data-1"}); s.members({"data-1", "data-2"}); s.members({"data-2"}); s.wait(1min); }},
      {"a Secret stays", Verdict::fail, [](Leavings& s) { s.members({"data-1", "data-2"}); s.members({"data-2"}); s.objects({"data-2"}, {"data-1-tls", "data-2-tls"}); s.wait(1min); }},
      {"it lasted while nobody served", Verdict::pass, [](Leavings& s) { s.objects({"data-1"}); s.members({"data-1", "data-2"}); s.members({"data-2"}); s.members({}); s.wait(1min); }},
  };
  for (const auto& each : cases) {
    Leavings story;
    each.tell(story);
    story.end();
    const Guarantee result = testing::judged(guarantee::etcd_members_cleared, story.record);
    EXPECT_EQ(result.verdict, each.verdict) << each.name << ": " << result.reason;
  }
}

}  // namespace
}  // namespace skidpad::suites::etcd_operator
