// When each waiver of trials excuses a violation.
#include "harness/check/testing/trial_story.hpp"
#include "harness/suites/testing/waiver_case.hpp"
#include "harness/suites/trials/judges.hpp"

namespace skidpad::suites::waiver_cases::of_trials {
namespace {

using check::trial_samples::TrialStory;

/// The spot is a source file.
void write_panic(Timeline& run, const Spot& spot) {
  TrialStory{.end = run.end}.tell(run, std::nullopt);
  run.add(run.end, "op", history::ControllerOutput{.pod = "b", .lines = {{spot.at / 1ms, "panic: at " + spot.where + ":1"}}});
}

void undisturbed_runs_panic(Timeline& run) { run.add(onset, "run", check::TrialBegan{.disturbed = true, .baseline = encode(TrialStory{.log = {"panic: at known.go:1"}}.learned())}); }

void write_extra_pod(Timeline& run, const Spot& spot) {
  TrialStory{.end = run.end}.tell(run, TrialStory().learned());
  run.add(spot.at, "pod", check::trial_samples::life("created", "pods", "1", "set"));
}

void old_view_until_rest(Timeline& run) {
  run.record.events.push_back({.time = onset, .kind = std::string(history::event_kind::fault_injected), .subject = "disturbance-1", .fields = {{"fault_kind", "mishap_old_view"}, {"effects", Json::array()}}});
  run.add(onset + 20s, "run", history::Rested{.step = 1, .reached = true});
}

void trial_on_this_machine(Timeline& run) {
  run.record.header.driver = "process";
  run.add(onset, "run", check::TrialBegan{});
}

const Cases cases{
    {.waiver = "host_overloaded", .impairment = trial_on_this_machine, .offence = etcd_outage, .leaves_doubt = true},
    {.waiver = "undisturbed_too", .impairment = undisturbed_runs_panic, .offence = {&trials::guarantee::no_panic, "panic", write_panic}, .from = std::nullopt, .until = 2h, .where = "known.go", .elsewhere = "new.go"},
    {.waiver = "replicas_follow", .impairment = old_view_until_rest, .offence = {&trials::guarantee::no_extra_create_or_delete, "replica", write_extra_pod}, .until = 20s},
};

}  // namespace

}  // namespace skidpad::suites::waiver_cases::of_trials
