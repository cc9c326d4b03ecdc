/// @file simulated_run_testing.hpp
/// For tests: a scenario on the simulator, with programs of the test's own in place of bundled ones, and its record in memory.
#pragma once

#include <gtest/gtest.h>

#include "harness/check/judge.hpp"
#include "harness/driver/sim/sim_driver.hpp"
#include "harness/history/codec.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/scenario/finder.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/running/runner.hpp"

namespace skidpad::cli {

struct Silent final : scenario::RunObserver {
  void phase(std::string_view) override {}
  void status(const Json&) override {}
  void note(const std::string&) override {}
};

struct Recorded {
  history::RunTexts texts;
  std::uint64_t digest = 0;
};

using Programs = std::map<std::string, runtime::sim::SimProgram>;

inline Recorded run(scenario::Scenario wanted, std::uint64_t seed, Programs instead = {},
                    std::shared_ptr<const operators::Baseline> undisturbed = nullptr) {
  scenario::RunOptions options;
  options.seed = seed;
  options.scenario_file = wanted.name;
  options.run_command = "skidpad run " + wanted.name;
  scenario::RunPlan plan = scenario::plan_run(std::move(wanted), scenario::DriverName::sim, options);
  plan.undisturbed = std::move(undisturbed);
  driver::sim::SimDriverOptions sim;
  sim.world.seed = seed;
  sim.provisioning_delay = plan.timers.machine_provision_delay;
  sim.programs = std::move(instead);
  driver::sim::SimDriver driver(std::move(sim));
  Recorded recorded;
  recorded.texts.header = history::encode(plan.header);
  history::MemorySink history, trace, metrics;
  history::Recorder recorder(history, trace, metrics);
  Silent silent;
  scenario::Runner runner(driver, std::move(plan), recorder, silent);
  driver.run(runner.run());
  recorded.texts.history = history.text();
  recorded.texts.trace = trace.text();
  recorded.texts.metrics = metrics.text();
  recorded.digest = driver.world().digest();
  return recorded;
}

inline std::string reasons(const check::Judgement& judgement) {
  std::string text = judgement.summary;
  for (const check::Guarantee& guarantee : judgement.guarantees) {
    if (guarantee.verdict != check::Verdict::fail && guarantee.verdict != check::Verdict::unknown) continue;
    text += "\n  " + guarantee.name + ": " + guarantee.reason;
  }
  return text;
}

inline const check::Guarantee& named(const check::Judgement& judgement, const std::string& name) {
  for (const check::Guarantee& guarantee : judgement.guarantees) {
    if (guarantee.name == name) return guarantee;
  }
  ADD_FAILURE() << "no guarantee " << name;
  return judgement.guarantees.front();
}

/// The file of a bundled scenario.
inline std::string conformance(const std::string& name) { return scenario::find_scenario(name, SKIDPAD_SOURCE_DIR "/scenarios"); }

}  // namespace skidpad::cli
