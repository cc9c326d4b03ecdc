#include "harness/machines/request_tally.hpp"

#include <gtest/gtest.h>

namespace skidpad::machines {
namespace {

using namespace std::chrono_literals;

TEST(RequestTally, KnowsTheLongestRowOfFailuresOfEachRequest) {
  RequestTally tally;
  const runtime::Instant start{};
  for (const auto at : {10s, 20s}) tally.note("a", "delete", false, start + at);
  tally.note("a", "delete", true, start + 30s);
  for (const auto at : {40s, 50s, 65s}) tally.note("a", "delete", false, start + at);
  tally.note("a", "delete", true, start + 70s);
  tally.note("a", "delete", false, start + 80s);
  tally.note("b", "create", true, start + 90s);
  const Json told = tally.told(start + 100s);
  const Json deletions = {{"machine", "a"}, {"verb", "delete"},      {"tries", 8},
                          {"failures", 6},  {"failing_since", 60.0}, {"failing_until", 35.0}};
  const Json creations = {{"machine", "b"}, {"verb", "create"}, {"tries", 1}, {"failures", 0}};
  EXPECT_EQ(told, Json::array({deletions, creations}));
}

TEST(RequestTally, KnowsWhenEachExchangeWasFirstAskedForAndDone) {
  RequestTally tally;
  const runtime::Instant start{};
  const std::string newer = R"({"static_pod":"etcd","image":"etcd:2"})", older = R"({"static_pod":"etcd","image":"etcd:1"})";
  for (const auto at : {10s, 20s, 30s}) tally.exchange_asked("a", newer, start + at);
  for (const auto at : {20s, 30s}) tally.exchange_done("a", newer, start + at);
  tally.exchange_asked("a", older, start + 40s);
  const Json forth = {{"machine", "a"}, {"program", "etcd"}, {"image", "etcd:2"}, {"asked_ago", 90.0}, {"done_ago", 80.0}};
  const Json back = {{"machine", "a"}, {"program", "etcd"}, {"image", "etcd:1"}, {"asked_ago", 60.0}};
  EXPECT_EQ(tally.exchanges(start + 100s), Json::array({forth, back}));
}

}  // namespace
}  // namespace skidpad::machines
