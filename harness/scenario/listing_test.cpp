#include "harness/scenario/listing.hpp"

#include <gtest/gtest.h>

#include <iterator>
#include <sstream>

#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/behaviours.hpp"
#include "harness/scenario/scenario_testing.hpp"

namespace skidpad::scenario {
namespace {

struct Printed {
  int exit_code;
  std::string out, error;
};
template <class Verb>
Printed print(Verb verb, const std::vector<std::string>& files) {
  std::ostringstream out, error;
  const int exit_code = verb(files, out, error);
  return {exit_code, out.str(), error.str()};
}

std::size_t lines(const std::string& text) { return static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n')); }

const std::string good = (testing::testdata_folder() / "good-small.input.yaml").string();
const std::string bad = (testing::testdata_folder() / "two-etcd-members.input.yaml").string();

TEST(ValidateScenario, RefusesABadFile) { EXPECT_THROW(validate_scenario(bad), UsageError); }

TEST(ValidateScenario, AcceptsAllBundledOnes) {
  for (const std::string& file : find_scenarios(testing::source_folder() / "scenarios")) EXPECT_NO_THROW(validate_scenario(file)) << file;
}

TEST(ListScenarios, ShowsNameDriversBehavioursAndHypothesis) {
  const Printed printed = print([](const auto& files, std::ostream& out, std::ostream& error) { return list_scenarios(files, out, error); }, {good, bad});
  EXPECT_EQ(printed.exit_code, exit_usage);
  EXPECT_EQ(printed.out,
            "NAME        DRIVERS  BEHAVIOURS  GROUP     HYPOTHESIS\n"
            "good-small  any      N1          testdata  What is believed.\n");
  EXPECT_EQ(lines(printed.error), 1u);
}

TEST(ListScenarios, GoesOnInFurtherLinesOnANarrowTerminal) {
  const auto narrow = [](const auto& files, std::ostream& out, std::ostream& error) { return list_scenarios(files, out, error, 120); };
  const std::vector<std::string> files = find_scenarios(testing::source_folder() / "scenarios/conformance");
  const Printed wide = print([](const auto& all, std::ostream& out, std::ostream& error) { return list_scenarios(all, out, error); }, files), printed = print(narrow, files);
  std::istringstream lines(printed.out);
  for (std::string line; std::getline(lines, line);) EXPECT_LE(line.size(), 120u) << line;
  const auto words = [](const std::string& text) {
    std::istringstream from(text);
    return std::vector<std::string>(std::istream_iterator<std::string>(from), {});
  };
  EXPECT_EQ(words(printed.out), words(wide.out)) << "nothing is left out";
}

TEST(ListScenarios, ShowsTheProfileFirstByFamily) {
  std::vector<std::string> files;
  for (const char* name : {"healer-frozen", "cluster-power-cycle", "node-loss"}) files.push_back(find_scenario(name, testing::source_folder() / "scenarios"));
  std::ostringstream out;
  EXPECT_EQ(list_scenarios(files, out, out), exit_pass);
  EXPECT_LT(out.str().find("conformance:node-loss"), out.str().find("conformance:power-cycle"));
  EXPECT_LT(out.str().find("conformance:power-cycle"), out.str().find("healer-frozen"));
}

TEST(ListOverview, ShowsTheProfileAndOnlyCountsTheRest) {
  std::ostringstream out;
  list_overview(testing::source_folder() / "scenarios", out, 120);
  EXPECT_NE(out.str().find("Node loss\n  node-loss "), std::string::npos);
  EXPECT_NE(out.str().find("\n  node_healer "), std::string::npos);
  EXPECT_LT(lines(out.str()), 100u);
}

TEST(ListBehaviours, ShowsEveryRowOnce) {
  const Printed printed = print([](const auto& files, std::ostream& out, std::ostream& error) { return list_behaviours(files, out, error); }, {good});
  EXPECT_EQ(lines(printed.out), behaviours().size() + 1);
  EXPECT_NE(printed.out.find("N1   Node detector"), std::string::npos);
  EXPECT_NE(printed.out.find("good-small\n"), std::string::npos);
  EXPECT_NE(printed.out.find("  -\n"), std::string::npos);
}

TEST(FindScenario, TakesANameOrAFile) {
  const auto folder = testing::source_folder() / "scenarios";
  EXPECT_EQ(find_scenario("node-loss", folder), (folder / "conformance/node-loss.yaml").string());
  EXPECT_EQ(find_scenario("./some/file", folder), "./some/file");
  EXPECT_EQ(find_scenario("other.yaml", folder), "other.yaml");
  try {
    find_scenario("node-los", folder);
    ADD_FAILURE();
  } catch (const UsageError& refused) {
    EXPECT_NE(std::string(refused.what()).find("did you mean \"node-loss\"?"), std::string::npos) << refused.what();
  }
  EXPECT_THROW(find_scenario("node-loss", "/nowhere"), UsageError);
  try {
    find_scenario("scenarios/node-loss.yaml", folder);
    ADD_FAILURE();
  } catch (const UsageError& refused) {
    EXPECT_NE(std::string(refused.what()).find("for the bundled scenario, expected node-loss"), std::string::npos) << refused.what();
  }
}

}  // namespace
}  // namespace skidpad::scenario
