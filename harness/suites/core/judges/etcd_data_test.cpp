// Whether etcd's members hold the same data: good records, the smallest bad ones, and one that ends too early.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

Json member(const char* node, std::int64_t hash, std::int64_t at = 90, std::int64_t compacted = 10) {
  return {{"node", node}, {"hash", hash}, {"at", at}, {"compacted", compacted}};
}

struct DataCase {
  const char* name;
  Verdict verdict;
  Json members;
};

const DataCase data_cases[] = {
    {"equal hashes", Verdict::pass, {member("a", 7), member("b", 7), member("c", 7)}},
    {"one of them is silent", Verdict::pass, {member("a", 7), member("b", 7), {{"node", "c"}}}},
    {"what was compacted differs, so nothing can be compared", Verdict::unknown, {member("a", 7), member("b", 8, 90, 20)}},
    {"hashes of other moments", Verdict::unknown, {member("a", 7), member("b", 8, 91)}},
    {"only one answers", Verdict::not_applicable, {member("a", 7), {{"node", "b"}}}},
    {"one has other data", Verdict::fail, {member("a", 7), member("b", 7), member("c", 8)}},
    {"one has missed writes", Verdict::fail, {member("a", 7), member("b", 7), {{"node", "c"}, {"behind", 50}}}},
};

history::RunRecord record_with(std::string kind, std::string subject, Json fields) {
  history::RunRecord record;
  history::Event event;
  event.time = std::chrono::seconds(60);
  event.kind = std::move(kind);
  event.subject = std::move(subject);
  event.fields = std::move(fields);
  record.events.push_back(std::move(event));
  return record;
}

TEST(EtcdData, IsComparedByRevisionAndHash) {
  for (const DataCase& one : data_cases) {
    const auto record =
        record_with(std::string(EtcdData::kind), std::string(own_etcd_subject), {{"revision", 90}, {"members", one.members}});
    const Guarantee result = testing::judged(guarantee::members_hold_same_data, record);
    EXPECT_EQ(name(result.verdict), name(one.verdict)) << one.name << ": " << result.reason;
  }
}

TEST(EtcdData, IsJudgedOfEveryClusterThatWasCompared) {
  const auto bad = record_with(std::string(EtcdData::kind), std::string(own_etcd_subject),
                               {{"revision", 90}, {"members", {member("a", 7), member("b", 8)}}});
  EXPECT_EQ(testing::judged(guarantee::members_hold_same_data, bad).verdict, Verdict::fail);
  const auto managed = record_with(std::string(EtcdData::kind), "data", bad.events.front().fields);
  EXPECT_EQ(testing::judged(guarantee::members_hold_same_data, managed).verdict, Verdict::fail);
  const auto old = record_with("run_ended", "run", {{"outcome", "completed"}});
  EXPECT_EQ(testing::judged(guarantee::members_hold_same_data, old).verdict, Verdict::not_applicable);
  const auto cut_off = record_with("phase", "recovery", Json::object());
  EXPECT_EQ(judge(cut_off).verdict, Verdict::unknown);
}

}  // namespace
}  // namespace skidpad::suites::core
