// Commands that were done or refused as they should be, and the smallest that were not.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {
namespace {

TEST(BootstrapperExact, TellsGoodFromBad) {
  const struct {
    const char* name;
    Verdict verdict;
    const char* fields;
  } cases[] = {
      {"nobody ran it", Verdict::unknown, ""},
      {"done", Verdict::pass, R"({"wanted": "done", "exit_code": 0, "wrong": []})"},
      {"refused by name", Verdict::pass, R"({"wanted": "refused", "exit_code": 1, "said": "a/b is there", "names": ["a/b"]})"},
      {"failed", Verdict::fail, R"({"wanted": "done", "exit_code": 1})"},
      {"never ended", Verdict::fail, R"({"wanted": "refused", "exit_code": -1})"},
      {"not refused", Verdict::fail, R"({"wanted": "refused", "exit_code": 0})"},
      {"refused without a name", Verdict::fail, R"({"wanted": "refused", "exit_code": 1, "said": "no", "names": ["a/b"]})"},
      {"left something", Verdict::fail, R"({"wanted": "refused", "exit_code": 1, "wrong": ["a file is there"]})"},
  };
  for (const auto& each : cases) {
    history::RunRecord record;
    if (*each.fields != '\0') {
      history::Event event;
      event.kind = BootstrapperDrill::kind;
      event.subject = "render";
      event.fields = Json::parse(each.fields);
      record.events.push_back(std::move(event));
    }
    const Guarantee result = testing::judged(guarantee::bootstrapper_exact, record);
    EXPECT_EQ(result.verdict, each.verdict) << each.name << ": " << result.reason;
  }
}

}  // namespace
}  // namespace skidpad::suites::self_hosting
