// `skidpad list --json` lists what the tables list.
#include <gtest/gtest.h>

#include "harness/cli/command_testing.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::cli::list_json_process_test {

Json listed(const std::string& subject) {
  const testing::Scratch scratch;
  // Away from the checkout, whose folder `run` may hold runs.
  const testing::Outcome outcome = testing::run_skidpad(scratch, {"list", subject, "--json"}, {scratch.path()});
  EXPECT_EQ(outcome.code, 0) << outcome.error;
  return Json::parse(outcome.out);
}

Json entry(const std::string& subject, const std::string& name) {
  for (const Json& one : listed(subject)) {
    if (one.at("name") == name) return one;
  }
  return Json::object();
}

TEST(ListAsJson, HasAnEntryForEachRowOfTheTable) {
  const testing::Scratch scratch;
  for (const char* subject : {"scenarios", "conformance", "node_healer", "behaviours"}) {
    EXPECT_EQ(listed(subject).size() + 1, testing::line_count(testing::run_skidpad(scratch, {"list", subject}).out)) << subject;
  }
}

TEST(ListAsJson, HasTheFactsAsFields) {
  const Json scenario = entry("conformance", "node-loss");
  EXPECT_EQ(scenario.at("group"), "conformance");
  EXPECT_TRUE(scenario.at("family").is_string());
  const Json shown_by = entry("behaviours", scenario.at("behaviours").at(0)).at("scenarios");
  EXPECT_EQ(std::count(shown_by.begin(), shown_by.end(), Json({{"name", "node-loss"}, {"last_run", nullptr}})), 1) << shown_by;
  const Json drivers = entry("faults", "skip_time").at("drivers");
  EXPECT_EQ(drivers.at("sim").at("supported"), "yes");
  EXPECT_EQ(drivers.at("kind").at("supported"), "no");
  EXPECT_FALSE(drivers.at("kind").at("reasons").empty());
  EXPECT_EQ(entry("waivers", "installed_without_replicas").at("covers").at(0).at("guarantee"), "subjects_recovered");
}

TEST(ListAsJson, PrintsNothingForAnUnknownSubject) {
  const testing::Scratch scratch;
  const testing::Outcome outcome = testing::run_skidpad(scratch, {"list", "nothing", "--json"});
  EXPECT_EQ(outcome.code, 64);
  EXPECT_EQ(outcome.out, "");
}

}  // namespace skidpad::cli::list_json_process_test
