// Mishaps: that each kind does what it says, and that a run forked at a call is the one that `skidpad run` makes.

#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/explore/real/forked_calls.hpp"
#include "harness/scenario/words.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::cli {
namespace {

using scenario::MishapKind;

/// A worker is lost, and the mishap comes when the healer orders its replacement.
scenario::Scenario with_troubled_order(MishapKind how) {
  scenario::Scenario scenario = scenario::load_scenario(conformance("clock-jumps-after-the-order"));
  scenario::Mishap& mishap = scenario.mishaps.front();
  mishap.call = "POST /v1/machines";
  mishap.how = how;
  if (spoils_calls(how) || how == MishapKind::killed) mishap.duration.reset();
  return scenario;
}

std::int64_t orders_that_arrived(const history::RunRecord& record) {
  std::int64_t orders = 0;
  for (const history::Event& event : record.events) {
    if (event.kind != "machine_requests") continue;
    for (const Json& request : event.fields.at("requests")) {
      orders += request.at("verb") == "create" ? request.at("tries").get<std::int64_t>() : 0;
    }
  }
  return orders;
}

runtime::Duration delay_of_order(const history::RunRecord& record) {
  const auto told = std::ranges::find(record.events, "MachineCreated",
                                      [](const history::Event& event) { return runtime::text_at(event.fields, {"reason"}); });
  return told == record.events.end() ? runtime::Duration::min() : told->time - history::fault_intervals(record.events).back().injected;
}

TEST(Mishaps, EachKindHasItsEffectAndASoundHealerComesToTheSameEnd) {
  const struct {
    MishapKind how;
    std::int64_t orders, delay_seconds_min;
  } cases[] = {{MishapKind::failing, 1, 1},
               {MishapKind::timed_out, 1, 5},
               {MishapKind::answer_lost, 2, 1},
               {MishapKind::killed, 2, 10},
               {MishapKind::frozen, 2, 10}};
  for (const auto& [how, orders, delay_seconds_min] : cases) {
    SCOPED_TRACE(std::string(scenario::to_word(how)));
    const history::RunRecord record = history::decode_run(run(with_troubled_order(how), 1).texts, "mishap");
    const check::Judgement judgement = check::judge(record);
    EXPECT_EQ(judgement.verdict, check::Verdict::pass) << reasons(judgement);
    EXPECT_EQ(named(judgement, "same_end").verdict, check::Verdict::pass);
    EXPECT_EQ(orders_that_arrived(record), orders);
    EXPECT_GE(delay_of_order(record), std::chrono::seconds(delay_seconds_min));
  }
}

TEST(Mishaps, OneWhoseCallNeverComesLeavesTheRunUnknown) {
  scenario::Scenario scenario = with_troubled_order(MishapKind::failing);
  scenario.mishaps.front().skip = 1;
  const check::Judgement judgement = check::judge(run(scenario, 1).texts, "mishap");
  EXPECT_EQ(judgement.verdict, check::Verdict::unknown);
  EXPECT_NE(reasons(judgement).find("made 1 call like POST /v1/machines"), std::string::npos) << reasons(judgement);
}

TEST(Mishaps, AreNotApplicableToRealProcesses) {
  scenario::Scenario scenario = with_troubled_order(MishapKind::failing);
  scenario.drivers.clear();
  EXPECT_NE(scenario::plan_run(scenario, scenario::DriverName::process, {}).not_applicable.find("only on the simulator"),
            std::string::npos);
}

TEST(Mishaps, SenselessOnesAreRefusedWithTheirField) {
  const std::pair<scenario::Mishap, const char*> cases[] = {
      {{.process = "etcd_operator", .call = "GET /api"}, "mishaps[0].process"},
      {{.process = "kubelet", .call = "GET /api"}, "mishaps[0].process"},
      {{.process = "node_healer", .call = "get /api"}, "mishaps[0].call"},
      {{.process = "node_healer", .call = "GET /api?watch=1"}, "mishaps[0].call"},
      {{.process = "node_healer", .call = "GET /api", .how = MishapKind::frozen}, "mishaps[0].how"},
      {{.process = "node_healer", .call = "WRITE tmp"}, "mishaps[0].call"},
      {{.process = "node_healer", .call = "WRITE /tmp/*", .how = MishapKind::timed_out}, "mishaps[0].how"},
      {{.process = "node_healer", .call = "GET /api", .how = MishapKind::killed, .duration = language::TimeSpan(std::chrono::seconds(1))},
       "mishaps[0].duration"},
  };
  scenario::Scenario scenario = with_troubled_order(MishapKind::failing);
  for (const auto& [mishap, field] : cases) {
    scenario.mishaps = {mishap};
    try {
      scenario::parse_scenario(scenario::write_scenario(scenario), scenario.name + ".yaml");
      ADD_FAILURE() << "accepted: " << in_words(mishap);
    } catch (const std::exception& error) {
      EXPECT_NE(std::string(error.what()).find(field), std::string::npos) << error.what();
    }
  }
}

/// Forked at these mishaps, and from the start with each.
void expect_equal_bytes(const scenario::Scenario& stem, const std::vector<explore::Experiment>& experiments,
                        const std::string& digest_of_stem) {
  std::map<std::size_t, std::string> digests;
  explore::try_at_calls(stem, experiments, {},
                        [&digests](std::size_t index, const explore::ExperimentResult& result) { digests[index] = result.digest; });
  ASSERT_EQ(digests.size(), experiments.size());
  for (const auto& [index, digest] : digests) {
    EXPECT_NE(digest, digest_of_stem);
    EXPECT_EQ(digest, explore::try_from_start(experiments[index], {}).digest) << in_words(experiments[index].scenario.mishaps.front());
  }
}

TEST(Mishaps, FilesAreSurveyedAndForkedAtLikeOtherCalls) {
  scenario::Scenario stem = scenario::load_scenario(conformance("bootstrap-on-a-failing-disk"));
  stem.mishaps.clear();
  const explore::ExperimentResult surveyed = explore::try_and_survey({stem}, {});
  EXPECT_EQ(surveyed.digest, explore::try_from_start({stem}, {}).digest);
  const auto place = std::ranges::find(surveyed.survey.places, "WRITE at /etc/kubernetes/manifests/*.yaml", &explore::CallPlace::site);
  ASSERT_NE(place, surveyed.survey.places.end());
  std::vector<explore::Experiment> experiments;
  for (const MishapKind how : {MishapKind::failing, MishapKind::answer_lost, MishapKind::killed}) {
    experiments.emplace_back(explore::Experiment{stem}).scenario.mishaps = {{place->process, place->call, place->skip, how}};
  }
  expect_equal_bytes(stem, experiments, surveyed.digest);
}

/// Each kind at another of the places that a survey names.
TEST(Mishaps, ARunForkedAtACallHasTheBytesOfOneFromTheStart) {
  scenario::Scenario stem = with_troubled_order(MishapKind::failing);
  stem.mishaps.clear();
  const explore::ExperimentResult surveyed = explore::try_and_survey({stem}, {});
  EXPECT_EQ(surveyed.digest, explore::try_from_start({stem}, {}).digest);
  std::vector<explore::CallPlace> places = surveyed.survey.places;
  std::erase_if(places, [](const explore::CallPlace& place) { return scenario::is_file_call(place.call); });
  const auto kinds = scenario::words(MishapKind());
  ASSERT_GE(places.size(), kinds.size());
  EXPECT_TRUE(std::ranges::any_of(places, [](const explore::CallPlace& place) {
    return place.call == "POST /v1/machines" && place.site.starts_with("POST at healer_steps.cpp:");
  }));
  std::vector<explore::Experiment> experiments;
  for (const auto& kind : kinds) {
    const explore::CallPlace& place = places[experiments.size() * places.size() / kinds.size()];
    scenario::Mishap& mishap = experiments.emplace_back(explore::Experiment{with_troubled_order(kind.value)}).scenario.mishaps.front();
    mishap.call = place.call;
    mishap.skip = place.skip;
  }
  expect_equal_bytes(stem, experiments, surveyed.digest);
}

}  // namespace
}  // namespace skidpad::cli
