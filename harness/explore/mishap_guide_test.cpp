#include "harness/explore/mishap_guide.hpp"

#include <gtest/gtest.h>

#include "harness/explore/agenda.hpp"
#include "harness/explore/side_faults.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::explore {
namespace {

/// One write from each of the lines `first` to `last`.
Survey survey_of_lines(int first, int last, Work work = 1'000'000) {
  Survey survey{.work = work, .seconds = 600};
  for (int line = first; line <= last; ++line) {
    survey.places.push_back({.process = "node_healer",
                             .call = "PUT /" + std::to_string(line),
                             .site = "a.cpp:" + std::to_string(line),
                             .situations = {"after power_off"},
                             .is_write = true});
  }
  return survey;
}

TEST(MishapGuide, TriesEachMishapOnceAndThenEnds) {
  const scenario::Scenario scenario;
  MishapGuide guide(1);
  guide.learn(scenario, survey_of_lines(1, 10));
  std::set<std::string> tried;
  while (const auto next = guide.next()) {
    for (const Aim& aim : next->second.aims) ASSERT_TRUE(tried.insert(in_words(aim.mishap)).second) << in_words(aim.mishap);
  }
  for (int line = 1; line <= 10; ++line) {
    for (const std::string how : {"failing", "timed_out", "answer_lost", "killed"}) {
      EXPECT_TRUE(tried.contains(how + " at call 1 of node_healer to PUT /" + std::to_string(line)));
    }
  }
}

TEST(MishapGuide, TakesTheCheapScenarioAndACostlyOneForWhatOnlyThatHas) {
  const scenario::Scenario cheap, costly;
  MishapGuide guide(1);
  guide.learn(costly, survey_of_lines(1, 2, 100'000'000));
  guide.learn(cheap, survey_of_lines(1, 1));
  EXPECT_EQ(guide.by_novelty(), (std::vector{&cheap, &costly}));
  auto next = guide.next().value();
  EXPECT_EQ(next.first, &cheap);
  while (next.first == &cheap) next = guide.next().value();
  EXPECT_EQ(next.second.aims.front().site, "a.cpp:2");
}

TEST(MishapGuide, AddsASecondMishapOnlyAtLinesThatTheFirstHasShown) {
  const scenario::Scenario scenario;
  MishapGuide guide(1);
  guide.learn(scenario, survey_of_lines(1, 1));
  const Sweep first = guide.next().value().second;
  guide.learn(scenario, first, first.aims.front(), survey_of_lines(1, 2));
  std::set<std::string> second_sites;
  while (const auto next = guide.next()) {
    if (next->second.before != std::vector{first.aims.front().mishap}) continue;
    for (const Aim& aim : next->second.aims) second_sites.insert(aim.site);
  }
  EXPECT_EQ(second_sites, std::set<std::string>{"a.cpp:2"});
}

TEST(MishapGuide, TriesAnErrorAtEachBranchOnlyWhereItWasPassedOver) {
  for (const bool went_on : {true, false}) {
    const scenario::Scenario usual, rare;
    MishapGuide guide(1);
    guide.learn(usual, survey_of_lines(1, 1));
    Survey branch = survey_of_lines(1, 1);
    branch.places.front().situations = {std::string(followed_by) + "a.cpp:9"};
    guide.learn(rare, std::move(branch));
    std::size_t tried = 0;
    while (const auto next = guide.next()) {
      for (const Aim& aim : next->second.aims) guide.learn(*next->first, next->second, aim, Survey{.went_on = went_on});
      tried += next->first == &rare ? next->second.aims.size() : 0;
    }
    EXPECT_EQ(tried, went_on ? 1U : 0U);
  }
}

/// The turn that began last ends first.
std::vector<std::string> agenda_with_jobs(std::size_t jobs) {
  std::vector<scenario::Scenario> scenarios(3);
  const std::vector<scenario::Scenario> none;
  Agenda agenda(scenarios, none, 7);
  std::vector<std::string> told;
  std::vector<Round> running;
  while (told.size() < 120) {
    if (const auto round = running.size() < jobs ? agenda.next() : std::nullopt) {
      told.push_back(round->name() + " of " + std::to_string(round->scenario - scenarios.data()) +
                     (round->sweep ? ": " + in_words(round->sweep->aims.front().mishap) : ""));
      running.push_back(*round);
      continue;
    }
    const int line = 60 * static_cast<int>(running.back().number);
    agenda.learn(running.back(), 0, survey_of_lines(line, line + 80));
    agenda.ended(running.back());
    running.pop_back();
  }
  return told;
}

TEST(Agenda, IsTheSameWithAnyNumberOfJobs) {
  const std::vector<std::string> alone = agenda_with_jobs(1);
  EXPECT_EQ(agenda_with_jobs(5), alone);
  EXPECT_TRUE(alone[2].starts_with("written-"));
  EXPECT_GT(std::ranges::count_if(alone, [](const std::string& round) { return round.starts_with("sweep-"); }), 40);
}

TEST(Agenda, GivesEachScenarioThatIsNotTooCostlyOnePastTheCheapestFirst) {
  std::vector<scenario::Scenario> scenarios(3);
  for (scenario::Scenario& scenario : scenarios) scenario.faults = {optional_fault("power_off", "one_worker")};
  constexpr Work costs[] = {900'000, 9'000'000, 300'000};
  const std::vector<scenario::Scenario> none;
  Agenda agenda(scenarios, none, 7);
  std::vector<std::ptrdiff_t> with_past;
  for (int count = 0; count < 30; ++count) {
    const Round round = agenda.next().value();
    Survey survey = survey_of_lines(1, 80);
    survey.work = costs[round.scenario - scenarios.data()];
    agenda.learn(round, 0, std::move(survey));
    agenda.ended(round);
    if (round.is_with_a_past()) with_past.push_back(round.scenario - scenarios.data());
  }
  EXPECT_EQ(with_past, (std::vector<std::ptrdiff_t>{2, 0}));
}

TEST(CallSurvey, KeepsOneCallForEachLineThatFollowsItInItsTask) {
  CallSurvey survey;
  history::Event fault;
  fault.kind = history::event_kind::fault_injected;
  fault.fields = {{"fault_kind", "power_off"}};
  survey.recorded(fault);
  for (const std::string site : {"a:1 < t:1", "b:1 < t:1", "a:1 < t:1", "b:1 < t:1", "a:1 < t:1", "x:1 < u:1", "c:1 < t:1"}) {
    survey.note({.process = "node_healer", .text = "GET /" + site.substr(0, 1)}, site, false, {}, 0)(true);
  }
  std::map<std::uint32_t, std::string> kept;
  for (const CallPlace& place : survey.result().places) {
    if (place.call == "GET /a") kept[place.skip] = place.situations.back();
  }
  EXPECT_EQ(kept, (std::map<std::uint32_t, std::string>{{0, "followed by GET at b:1 < t:1"}, {2, "followed by GET at c:1 < t:1"}}));
}

TEST(CallSurvey, KeepsTheFirstCallAfterAFaultAndTheLastBeforeAStep) {
  CallSurvey survey;
  const auto happen = [&survey](std::string_view kind, Json fields) {
    history::Event event;
    event.kind = kind;
    event.fields = std::move(fields);
    survey.recorded(event);
  };
  const auto call = [&survey](bool is_served) {
    if (const auto ended = survey.note({.process = "node_healer", .text = "GET /a"}, "a.cpp:1", false, {}, 0)) ended(is_served);
  };
  call(true);
  happen(history::event_kind::fault_injected, {{"fault_kind", "power_off"}});
  for (const bool is_served : {false, true, true, true}) call(is_served);
  happen(history::event_kind::kubernetes_event, {{"source", "node-healer"}, {"reason", "MachineCreated"}});
  std::map<std::uint32_t, std::string> kept;
  for (const CallPlace& place : survey_from(to_json(survey.result())).places) kept[place.skip] = place.situations.front();
  EXPECT_EQ(kept, (std::map<std::uint32_t, std::string>{{2, "after power_off"}, {4, "before MachineCreated"}}));
}

}  // namespace
}  // namespace skidpad::explore
