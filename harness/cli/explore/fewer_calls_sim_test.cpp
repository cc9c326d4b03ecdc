// Trouble that hits many calls: the record tells which, a scenario can name some, and shrinking finds those that matter.

#include "harness/explore/fewer_calls.hpp"

#include <regex>

#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/explore/real/warm_cluster.hpp"
#include "harness/explore/shrinker.hpp"
#include "harness/explore/varier.hpp"
#include "harness/fault/chosen_calls.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::cli {
namespace {

using explore::CallsHit;
using scenario::Scenario;

Scenario node_loss_on(explore::FaultProfile fault_profile) {
  Scenario scenario = scenario::load_scenario(conformance("node-loss"));
  scenario.profile = scenario::ProfileName::sparse;
  runtime::Random random(1);
  return explore::Varier(scenario, explore::plan_experiment(scenario, {}).timer_value).on(fault_profile, random).value().scenario;
}

CallsHit hit_by(const Scenario& scenario) { return explore::calls_hit_in(history::decode_run(run(scenario, 1).texts, "run")); }

TEST(ChosenCalls, AreCountedOverAllApiServers) {
  Scenario scenario = node_loss_on(explore::FaultProfile::crashes);
  EXPECT_GT(explore::count_of(hit_by(scenario)), 4);
  scenario.faults.front().settings.set(fault::skip_key, std::uint32_t{1});
  scenario.faults.front().settings.set(fault::times_key, std::uint32_t{2});
  EXPECT_EQ(explore::count_of(hit_by(scenario)), 2);
}

TEST(ChosenCalls, AreReadAlikeByEditorsAndTheLoader) {
  const auto rule = std::get<language::TextRule>(fault::with_keys_to_choose_calls({}).front().rule);
  const std::regex pattern{std::string(rule.pattern)};
  for (const char* text : {"patch nodes", "patch nodes,create pods/eviction", "get leases,  list pods"}) {
    EXPECT_TRUE(rule.matches(text) && std::regex_match(text, pattern)) << text;
  }
  for (const char* text : {"", "nodes", "PATCH nodes", "patch Nodes", "put nodes", "patch nodes,", "patch nodes, ", "patch nodes/",
                           "patch a/b/c", "get/ pods"}) {
    EXPECT_FALSE(rule.matches(text) || std::regex_match(text, pattern)) << text;
  }
}

TEST(Shrinker, EndsWithTheOneCallThatMatters) {
  const Scenario fault_profile = node_loss_on(explore::FaultProfile::crashes);
  const CallsHit at_first = hit_by(fault_profile);
  explore::Shrinker shrinker(fault_profile, explore::plan_experiment(fault_profile, {}).timer_value, 1, at_first);
  const auto fails = [](const CallsHit& hit) {
    return std::ranges::any_of(hit, [](const auto& of_fault) { return of_fault.second.contains("patch nodes"); });
  };
  ASSERT_TRUE(fails(at_first));
  while (shrinker.calls_hit() > 1) {
    const CallsHit hit = hit_by(shrinker.next().value());
    shrinker.tried(fails(hit), hit);
  }
  EXPECT_LE(shrinker.tries(), 12);
  const Scenario written = scenario::parse_scenario(scenario::write_short_scenario(shrinker.smallest()), fault_profile.name + ".yaml");
  EXPECT_EQ(hit_by(written).begin()->second, (fault::CallCounts{{"patch nodes", 1}}));
}

TEST(Shrinker, LeavesOutFaultsThatHitNoCallAtOnce) {
  Scenario scenario = node_loss_on(explore::FaultProfile::crashes);
  scenario.faults.insert(scenario.faults.begin(), 5, scenario.faults.front());
  CallsHit hit;
  for (std::size_t index = 0; index < 6; ++index) {
    hit[scenario.faults[index].id(index)] = index == 3 ? fault::CallCounts{{"patch nodes", 1}} : fault::CallCounts();
  }
  explore::Shrinker shrinker(scenario, explore::plan_experiment(scenario, {}).timer_value, 1, hit);
  EXPECT_EQ(shrinker.next().value().faults.size(), scenario.faults.size() - 5);
}

TEST(Shrinker, EndsThoughMoreCallsAreHitThanAllowed) {
  const Scenario fault_profile = node_loss_on(explore::FaultProfile::crashes);
  const auto hit = [](const Scenario& tried) { return CallsHit{{tried.faults.front().id(0), {{"patch nodes", 8}}}}; };
  explore::Shrinker shrinker(fault_profile, explore::plan_experiment(fault_profile, {}).timer_value, 1, hit(fault_profile));
  while (const auto next = shrinker.next()) {
    ASSERT_LT(shrinker.tries(), 100);
    shrinker.tried(next->faults.size() == fault_profile.faults.size() && !next->faults.front().settings.has(fault::skip_key), hit(*next));
  }
  EXPECT_EQ(shrinker.smallest().faults.front().settings.count(fault::times_key), 1);
}

TEST(Shrinker, MakesNoChanceCertain) {
  Scenario scenario = scenario::load_scenario(conformance("healer-bad-day"));
  const auto by_chance = [](const Scenario& tried) {
    return std::ranges::count_if(tried.faults, [](const scenario::Fault& fault) {
      return fault.settings.share("chance").value_or(runtime::Ratio{1, 1}) != runtime::Ratio{1, 1};
    });
  };
  ASSERT_GT(by_chance(scenario), 0);
  explore::Shrinker shrinker(scenario, explore::plan_experiment(scenario, {}).timer_value);
  while (const auto next = shrinker.next()) {
    if (next->faults.size() == scenario.faults.size()) EXPECT_EQ(by_chance(*next), by_chance(scenario));
    shrinker.tried(false);
  }
}

}  // namespace
}  // namespace skidpad::cli
