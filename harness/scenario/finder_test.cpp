#include "harness/scenario/finder.hpp"

#include <gtest/gtest.h>

#include "harness/scenario/loader.hpp"
#include "harness/scenario/profile.hpp"
#include "harness/scenario/scenario_folder_testing.hpp"

namespace skidpad::scenario {
namespace {

std::multiset<std::string> bundled_in(const std::string& group) {
  std::multiset<std::string> names;
  for (const std::string& file : find_group(group, SKIDPAD_SOURCE_DIR "/scenarios")) names.insert(std::filesystem::path(file).stem());
  return names;
}

TEST(Profile, IsSmallAndHasEachScenarioInOneFamily) {
  std::multiset<std::string> listed;
  for (const Family& family : profile_families()) {
    for (const ProfileEntry& entry : family.scenarios) listed.emplace(entry.name);
  }
  EXPECT_EQ(listed, bundled_in(profile_group));
  EXPECT_LE(listed.size(), 60U);
}

TEST(TreeScenarios, ShareNoNameWithEachOtherOrAGroup) {
  const std::multiset<std::string> names = bundled_in(all_group);
  for (const std::string& name : names) {
    EXPECT_EQ(names.count(name), 1U) << name;
    EXPECT_TRUE(bundled_in(name).empty()) << name;
  }
}

TEST(FindGroup, KnowsFoldersControllersAndAll) {
  const ScenarioFolder folder;
  const std::pair<const char*, std::size_t> cases[] = {
      {"conformance", 5}, {"regression", 1}, {"controllers", 2}, {"my_healer", 2},      {"my-healer", 2}, {"controllers/my_healer", 2},
      {"all", 8},         {"", 0},           {"..", 0},          {"controllers/..", 0}, {"first", 0}};
  for (const auto& [word, count] : cases) EXPECT_EQ(find_group(word, folder.path("bundled")).size(), count) << word;
  EXPECT_EQ(find_passing_scenarios(folder.path("bundled")).size(), 7U);
}

TEST(FindScenario, FollowsAScenarioThatLeftTheProfile) {
  const ScenarioFolder folder;
  for (const std::string& word : {std::string("moved"), folder.path("bundled/conformance/moved.yaml")}) {
    EXPECT_TRUE(find_scenario(word, folder.path("bundled")).ends_with("/controllers/my_healer/moved.yaml")) << word;
  }
  folder.add("own/conformance", "other");
  EXPECT_THROW(find_scenario(folder.path("own/conformance/moved.yaml"), folder.path("bundled")), UsageError)
      << "a user's missing file is not ours";
}

TEST(LoadScenarios, TakesEachOnceWhereGroupsOverlap) {
  const ScenarioFolder folder;
  const std::string words[] = {"conformance", "all", "first"};
  EXPECT_EQ(load_scenarios(words, folder.path("bundled")).size(), 8U);
}

TEST(LoadScenarios, NoticesTwoFilesWithOneName) {
  const ScenarioFolder folder;
  const std::string files[] = {folder.path("own/mine.yaml"),
                               folder.write("own/MINE.yml", "faults: [{kind: power_off, target: one_worker}]")};
  const std::vector<FoundScenario> found = load_scenarios(files, folder.path("bundled"));
  EXPECT_THROW(require_distinct_names(found), UsageError);
}

}  // namespace
}  // namespace skidpad::scenario
