#include "harness/gate/policy_scope.hpp"

#include <gtest/gtest.h>

#include "harness/gate/earlier_scenarios.hpp"
#include "harness/gate/files.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/finder.hpp"
#include "harness/scenario/scenario_folder_testing.hpp"

namespace skidpad::gate {
namespace {

using namespace std::chrono_literals;

class GatePolicyScope : public ::testing::Test {
 protected:
  PolicyScope scope_of(const std::string& text, const std::string& template_release = "v1.33.12") const {
    const auto why_never = [](const std::string& driver, std::string_view fault) {
      return std::string(driver == "sim" && fault == "stop_process" ? "says this test" : "");
    };
    return {parse_policy(text, folder_.path("own/policy.yaml")),
            {.scenario_folder = folder_.path("bundled"), .template_release = template_release, .why_never = why_never}};
  }
  /// As `skidpad gate` ends with it; "" for a policy whose keys all apply.
  std::string error_of(const std::string& text) const {
    try {
      const PolicyScope scope = scope_of(text);
      return scope.idle_keys().empty() ? "" : scope.idle_keys().front();
    } catch (const UsageError& error) {
      return error.what();
    }
  }
  static std::string exception_with(const std::string& keys) {
    return "exceptions: [{" + keys + ", reason: r, owner: o, until: 2027-01-31}]\n";
  }

  scenario::ScenarioFolder folder_;
};

TEST_F(GatePolicyScope, AScenarioIsTheSameInEveryKeyHoweverItIsSpelled) {
  std::filesystem::create_directory_symlink(".", folder_.path("own/link"));
  const std::pair<std::string, std::vector<std::string>> spellings[] = {
      {"mine", {"mine.yaml", "./mine.yaml", "../own/mine.yaml", "link/mine.yaml", folder_.path("own/mine.yaml")}},
      {"first", {"first", "conformance", "../bundled/conformance/first.yaml"}},
  };
  for (const auto& [name, words] : spellings) {
    std::vector<std::string> keys = words;
    keys.push_back(name);
    for (const std::string& listed : words) {
      for (const std::string& key : keys) {
        const PolicyScope scope = scope_of("scenarios: [" + listed + "]\ndrivers: [sim]\nrecovery_max: {" + key + ": 10s}\n" +
                                           exception_with("guarantee: recovery_max, scenario: " + key));
        EXPECT_EQ(scope.idle_keys(), std::vector<std::string>()) << listed << " and " << key;
        EXPECT_EQ(scope.recovery_max_of(name), 10s) << listed << " and " << key;
        EXPECT_EQ(scope.exceptions_for(name).size(), 1u) << listed << " and " << key;
      }
    }
  }
}

TEST_F(GatePolicyScope, TheLimitOfAScenarioGoesBeforeThatOfItsSuite) {
  const PolicyScope scope = scope_of("scenarios: [conformance, mine.yaml]\ndrivers: [sim]\nrecovery_max: {conformance: 1m, second: 2m}\n");
  EXPECT_EQ(scope.recovery_max_of("first"), 1min);
  EXPECT_EQ(scope.recovery_max_of("second"), 2min);
  EXPECT_EQ(scope.recovery_max_of("mine"), std::nullopt);
}

TEST_F(GatePolicyScope, ASuiteLeavesOutOnlyWhatCannotRunAndIsNotNamed) {
  const PolicyScope scope = scope_of("scenarios: [conformance, first]\ndrivers: [sim]\n");
  EXPECT_EQ(scope.cells(), (std::vector<Cell>{{"first", "sim", "v1.33.12", 1}, {"second", "sim", "v1.33.12", 1}}));
  std::string left_out;
  for (const LeftOut& one : scope.left_out()) left_out += one.name + ": " + one.reason + "\n";
  EXPECT_EQ(left_out,
            "frozen, sim, v1.33.12: driver sim cannot make stop_process: says this test\npinned, sim, v1.33.12: written for Kubernetes "
            "v1.31.14\nreal-only, sim, v1.33.12: not meant for driver sim\n");
  EXPECT_EQ(scope_of("scenarios: [conformance, real-only]\ndrivers: [sim]\n").cells().size(), 3u);
  EXPECT_EQ(scope_of("scenarios: [conformance]\ndrivers: [process]\nreleases: [v1.31.14]\n").cells().size(), 5u);
}

TEST_F(GatePolicyScope, AsksForTheTemplatesReleaseUnlessItNamesOthers) {
  using Releases = std::vector<std::string>;
  const std::string policy = "scenarios: [first]\ndrivers: [sim]\n";
  EXPECT_EQ(scope_of(policy).releases(), Releases{"v1.33.12"});
  EXPECT_EQ(scope_of(policy + "releases: [v1.32.13]\n").releases(), Releases{"v1.32.13"});
  EXPECT_EQ(scope_of(policy + "releases: [template, v1.33.12, v1.32.13]\n").releases(), (Releases{"v1.33.12", "v1.32.13"}));
  EXPECT_EQ(scope_of(policy, "").releases(), Releases());
}

TEST_F(GatePolicyScope, AKeyThatAppliesToNothingIsAnErrorWithItsPlace) {
  folder_.add("own/other", "first", "profile: fast\n");
  const std::string policy = "scenarios: [first, ./mine.yaml]\ndrivers: [sim]\n", suite = "scenarios: [conformance]\ndrivers: [sim]\n";
  const std::pair<std::string, std::string> cases[] = {
      {policy + "recovery_max: {mien: 1m}\n",
       "policy.yaml:3:22: recovery_max.mien: is for no scenario of this policy, did you mean \"mine\"?"},
      {policy + "recovery_max: {second: 1m}\n", "recovery_max.second: is for no scenario of this policy"},
      {policy + "recovery_max: {regression: 1m}\n", "recovery_max.regression: is for no scenario of this policy"},
      {policy + "recovery_max: {other/first.yaml: 1m}\n", "is for no scenario of this policy"},
      {policy + "recovery_max: {gone.yaml: 1m}\n", "is for no scenario of this policy"},
      {policy + "recovery_max: {mine: 1m, mine.yaml: 2m}\n", "is for mine, which has a limit by another key"},
      {policy + "recovery_max: {conformance: 1m, first: 2m}\n",
       "recovery_max.conformance: is for scenarios that all have a limit by another key"},
      {suite + "recovery_max: {real-only: 1m}\n", "recovery_max.real-only: is for no scenario that can run"},
      {policy + exception_with("scenario: second, guarantee: nothing_left_behind"),
       "policy.yaml:3:25: exceptions[0].scenario: is for no scenario of this policy"},
      {policy + exception_with("scenario: mine, guarantee: nothing_left_behind, driver: process"),
       "exceptions[0].driver: the policy asks for no run of mine on driver process"},
      {policy + "releases: [v1.32.13]\n" + exception_with("scenario: mine, guarantee: nothing_left_behind, release: v1.33.12"),
       "exceptions[0].release: the policy asks for no run of v1.33.12"},
      {policy + "recovery_max: {first: 1m}\n" + exception_with("scenario: mine, guarantee: recovery_max"),
       "exceptions[0].guarantee: mine is not judged by recovery_max"},
      {policy + exception_with("scenario: mine, guarantee: linearizable"), "exceptions[0].guarantee: mine is not judged by linearizable"},
      {policy + exception_with("scenario: mine, guarantee: faults_recorded"), "exceptions[0].guarantee: cannot be excused"},
      {policy + "guarantees: [nothing_left_behind, linearizable]\n", "guarantees[1]: none of the scenarios is judged by linearizable"},
      {policy + "topologies: [separated-planes]\n",
       "policy.yaml:3:14: topologies[0]: none of the scenarios has a cluster with separated-planes"},
      {"scenarios: [first]\ndrivers: [remote]\nprofile: fast\n", "profile: is for clusters that skidpad makes"},
      {"scenarios: [first, regression]\ndrivers: [sim]\n", "scenarios[1]: is for no scenario that can run"},
      {"scenarios: [regression]\ndrivers: [process, sim]\n", "none of the scenarios can run on driver sim"},
      {"scenarios: [mine.yaml, ./mine.yaml]\ndrivers: [sim]\n", "scenarios[1]: is another \"mine\""},
      {"scenarios: [other/first.yaml, conformance]\ndrivers: [sim]\n", "scenarios[1]: is another \"first\""},
      {"scenarios: [gone.yaml]\ndrivers: [sim]\n", "policy.yaml:1:13: scenarios[0]: there is no file"},
      {"scenarios: [{name: conformance, sha256: " + std::string(64, 'a') + "}]\ndrivers: [sim]\n", "conformance is a suite"},
      {"scenarios: [{name: first, sha256: " + std::string(64, 'a') + "}]\ndrivers: [sim]\n", "first.yaml has the SHA-256"},
  };
  for (const auto& [text, error] : cases) EXPECT_NE(error_of(text).find(error), std::string::npos) << text << error_of(text);
  EXPECT_EQ(error_of(policy + exception_with("scenario: mine, guarantee: nothing_left_behind, release: v1.32.13")), "")
      << "for another version of the template";
}

TEST_F(GatePolicyScope, KeepsWhatAPolicyAsksOfAScenarioThatLeftTheProfile) {
  for (const std::string keys :
       {"[conformance]\nrecovery_max: {moved: 1m}", "[conformance]\nrecovery_max: {../bundled/conformance/moved.yaml: 1m}",
        "[first, moved]\nrecovery_max: {conformance: 1m}"}) {
    const PolicyScope scope = scope_of("drivers: [sim]\nscenarios: " + keys);
    EXPECT_TRUE(scope.idle_keys().empty()) << keys;
    EXPECT_EQ(scope.cells().back().scenario, "moved") << keys;
    EXPECT_EQ(scope.recovery_max_of("moved"), 1min) << keys;
    EXPECT_EQ(scope.find("unnamed"), nullptr) << keys;
  }
  EXPECT_EQ(scope_of("drivers: [sim]\nscenarios: [conformance]\n" + exception_with("scenario: moved, guarantee: controllers_up"))
                .exceptions_for("moved")
                .size(),
            1U);
  EXPECT_NE(error_of("drivers: [sim]\nscenarios: [first]\nrecovery_max: {moved: 1m}"), "");
}

TEST_F(GatePolicyScope, KeepsTheScenariosOfAGuaranteeThatLeftTheProfile) {
  const ScopeOptions options{.scenario_folder = SKIDPAD_SOURCE_DIR "/scenarios", .why_never = [](const auto&, auto) { return ""; }};
  const PolicyScope scope(parse_policy("drivers: [sim]\nscenarios: [conformance]\nguarantees: [bootstrapper_exact]", "policy.yaml"),
                          options);
  EXPECT_EQ(scope.idle_keys(), std::vector<std::string>{});
  EXPECT_NE(scope.find("bootstrapper-by-hand"), nullptr);
  EXPECT_EQ(scope.find("healer-paused"), nullptr);
}

TEST_F(GatePolicyScope, HoldsAStatementToTheProfileThatItWasSignedFor) {
  const ScopeOptions options{.scenario_folder = folder_.path("bundled"), .why_never = [](const auto&, auto) {
    return "";
  }, .signed_scenarios = {"first", "moved", "old"}};
  const PolicyScope scope(parse_policy("drivers: [sim]\nscenarios: [conformance]\nrecovery_max: {conformance: 1m}", "policy.yaml"),
                          options);
  EXPECT_EQ(scope.recovery_max_of("moved"), 1min);
  EXPECT_NE(scope.find("second"), nullptr) << "a statement cannot make the profile smaller";
  EXPECT_EQ(scope.find("old"), nullptr);
}

TEST_F(GatePolicyScope, SaysThatTheProfileIsSmallerUntilSomebodyChooses) {
  const std::string policy = "drivers: [sim]\nrecovery_max: {conformance: 1m}\n";
  EXPECT_THAT(scope_of(policy + "scenarios: [conformance]").note_on_profile(),
              ::testing::HasSubstr("is 5 scenarios, and no longer includes the 2 tests"));
  for (const char* chosen :
       {"[conformance, controllers]", "[conformance, my_healer]", "[first]", "[conformance]\ncontroller_tests: false"}) {
    EXPECT_EQ(scope_of(policy + "scenarios: " + chosen).note_on_profile(), "") << chosen;
  }
  EXPECT_EQ(scope_of(policy + "scenarios: [conformance]\ncontroller_tests: false").find("moved"), nullptr);
  EXPECT_THAT(error_of("drivers: [sim]\nscenarios: [first]\ncontroller_tests: true"),
              ::testing::HasSubstr("controller_tests: is about the group conformance"));
  const PolicyScope as_before = scope_of(policy + "scenarios: [conformance]\ncontroller_tests: true");
  EXPECT_EQ(as_before.note_on_profile(), "");
  EXPECT_EQ(as_before.recovery_max_of("moved"), 1min);
}

TEST_F(GatePolicyScope, RefusesAScenarioThatWouldHideAControllersTest) {
  folder_.add("own", "moved", "profile: fast\n");
  EXPECT_THAT(error_of("drivers: [sim]\nscenarios: [conformance, moved.yaml]\ncontroller_tests: true"),
              ::testing::HasSubstr("is another \"moved\""));
}

TEST_F(GatePolicyScope, TakesBundledScenariosAsAnEarlierReleaseHadThemButNotTheUsersOwn) {
  ScopeOptions options{.scenario_folder = folder_.path("bundled"), .why_never = [](const auto&, auto) {
    return "";
  }, .signed_scenarios = {"first", "removed"}};
  for (const std::string name : {"first", "removed", "mine"}) {
    folder_.add("earlier", name, "profile: fast\n");
    options.earlier.copies[name] = {folder_.path("earlier/" + name + ".yaml"), read_bytes(folder_.path("earlier/" + name + ".yaml"))};
  }
  options.earlier.added_since = {"second"};
  for (const char* list : {"[conformance, ./mine.yaml]", "[first, removed, ./mine.yaml]"}) {
    const PolicyScope scope(parse_policy(std::string("drivers: [sim]\nscenarios: ") + list, folder_.path("own/policy.yaml")), options);
    for (const char* name : {"first", "removed"}) {
      EXPECT_TRUE(scope.find(name) != nullptr && scope.find(name)->scenario.profile) << name << " of " << list;
    }
    EXPECT_FALSE(scope.find("mine")->scenario.profile);
    EXPECT_EQ(scope.find("second"), nullptr);
  }
}

TEST_F(GatePolicyScope, ExcusesAVerdictOnlyFromScenariosThatAreNewerThanAllItNames) {
  folder_.write("bundled/additions.txt", "# the oldest first\nsecond pinned\nfrozen\n");
  const auto added_since = [this](const std::string& run, const std::vector<std::string>& left_out) {
    return scenarios_of_verdict({.runs = {{run + ", sim, seed 1"}}, .left_out = left_out}, {}, folder_.path("bundled")).added_since;
  };
  EXPECT_THAT(added_since("first", {}), ::testing::ElementsAre("frozen", "pinned", "second"));
  EXPECT_THAT(added_since("second", {}), ::testing::ElementsAre("frozen"));
  EXPECT_THAT(added_since("first", {"frozen, sim"}), ::testing::IsEmpty());
}

/// A scenario that joins a group without a line in that file would refuse every earlier verdict about the group.
TEST(BundledScenarios, AreListedAsAdditionsUnlessTheFirstReleaseHadThem) {
  const std::set<std::string> added = scenarios_of_verdict({}, {}, SKIDPAD_SOURCE_DIR "/scenarios").added_since;
  const auto is_original = [&added](const std::string& file) { return !added.contains(std::filesystem::path(file).stem()); };
  EXPECT_EQ(std::ranges::count_if(scenario::find_scenarios(SKIDPAD_SOURCE_DIR "/scenarios"), is_original), 493)
      << "append new scenarios to scenarios/additions.txt";
}

TEST_F(GatePolicyScope, TakesTheLowestLimitWhereSuitesOverlap) {
  for (const std::string limits : {"{all: 2m, conformance: 1m}", "{conformance: 1m, all: 2m}"}) {
    const PolicyScope scope = scope_of("drivers: [sim]\nscenarios: [all]\nrecovery_max: " + limits);
    EXPECT_EQ(scope.recovery_max_of("first"), 1min);
    EXPECT_EQ(scope.recovery_max_of("moved"), 2min);
  }
}

}  // namespace
}  // namespace skidpad::gate
