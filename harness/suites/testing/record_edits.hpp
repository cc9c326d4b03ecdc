/// @file record_edits.hpp
/// Tests the judges as they test controllers. An edit changes a copy of a passing record as a broken cluster would have, and the verdict
/// must not be PASS.
/// Promise: an edit, a scenario and a seed always give the same record. Each scenario is run once.
#pragma once

#include <gtest/gtest.h>

#include <list>

#include "harness/check/suite_reference.hpp"
#include "harness/driver/sim/sim_driver.hpp"
#include "harness/history/codec.hpp"
#include "harness/runtime/run_count_testing.hpp"
#include "harness/scenario/finder.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/running/runner.hpp"
#include "harness/suites/testing/record_editor.hpp"

namespace skidpad::suites::edits {

/// Bundled scenarios of one kind. An edit must fit the first; `./dev test --all` also applies it to the others that it fits.
struct Base {
  std::vector<std::string> scenarios;
  Duration hold = 40s;                     ///< of the steady state: the room for Editor::calm()
  std::vector<const GuaranteeType*> asks;  ///< in addition to the scenario's own
  void (*adapt)(scenario::Scenario&) = nullptr;
  void (*amend)(Editor&) = nullptr;  ///< adds to the record what the simulator cannot run; `adapt` must make the scenario unique
  /// Other options also need `adapt` to make the scenario unique.
  scenario::RunOptions (*options)() = [] { return scenario::RunOptions(); };
};

struct Edit {
  const GuaranteeType* guarantee = nullptr;  ///< the guarantee that must notice; null: any
  Verdict wanted = Verdict::fail;            ///< of that guarantee
  const Base* base = nullptr;                ///< null: every record that it fits
  void (*make)(Editor&) = nullptr;
};

inline std::vector<Edit> all_edits;
inline std::size_t edited_count = 0;

/// For Base::adapt: with one control plane node and no traffic, a run costs a third as much.
inline void lighten(scenario::Scenario& wanted) {
  wanted.topology.etcd = wanted.topology.control_plane = 1;
  wanted.workload.traffic.clear();
  std::erase_if(wanted.expect.guarantees,
                [](const std::string& name) { return find_guarantee_type(name)->needs == Requirement::recorded_writes; });
}

inline history::RunRecord simulate(const scenario::Scenario& wanted, const scenario::RunOptions& run = {}) {
  struct Silent final : scenario::RunObserver {
    void phase(std::string_view) override {}
    void status(const Json&) override {}
    void note(const std::string&) override {}
  } silent;
  scenario::RunPlan plan = scenario::plan_run(wanted, scenario::DriverName::sim, run);
  const std::string header = history::encode(plan.header);
  driver::sim::SimDriverOptions options;
  options.world.seed = plan.options.seed;
  options.provisioning_delay = plan.timers.machine_provision_delay;
  driver::sim::SimDriver driver(std::move(options));
  history::MemorySink history, trace, metrics;
  history::Recorder recorder(history, trace, metrics);
  scenario::Runner runner(driver, std::move(plan), recorder, silent);
  driver.run(runner.run());
  return history::decode_run({header, history.text(), trace.text(), metrics.text()}, wanted.name);
}

/// The edits have real records of every suite at hand, so they also check that the reference lists each kind of event.
inline void expect_documented_events(const history::RunRecord& record) {
  std::set<std::string_view> unlisted;
  for (const history::Event& event : record.events) unlisted.insert(event.kind);
  for (const SuiteReference& suite : suite_references()) {
    for (const EventFormat& format : suite.events) unlisted.erase(format.kind);
  }
  for (const std::string_view kind : unlisted) ADD_FAILURE() << "the event " << kind << " needs a row in event_formats.cpp of its suite";
}

inline history::RunRecord amended(history::RunRecord record, void (*amend)(Editor&)) {
  if (amend == nullptr) return record;
  const JudgedRun run(record);
  Editor editor(run, runtime::Random(1));
  amend(editor);
  return editor.as_read();
}

struct Original {
  explicit Original(scenario::Scenario wanted, void (*amend)(Editor&) = nullptr, const scenario::RunOptions& options = {})
      : scenario(std::move(wanted)), record(amended(simulate(scenario, options), amend)), run(record), judgement(judge(record)) {
    expect_documented_events(record);
  }
  scenario::Scenario scenario;
  history::RunRecord record;
  JudgedRun run;
  Judgement judgement;
};

inline const Original& original(const Base& base, const std::string& name) {
  static std::list<Original> known;
  scenario::Scenario wanted = scenario::load_scenario(scenario::find_scenario(name, SKIDPAD_SOURCE_DIR "/scenarios"));
  wanted.steady_state.hold.fixed = std::max(wanted.steady_state.hold.fixed, base.hold);
  wanted.steady_state.within.fixed += base.hold;
  for (const GuaranteeType* const type : base.asks) wanted.expect.guarantees.emplace_back(type->name);
  if (base.adapt != nullptr) base.adapt(wanted);
  const auto found = std::ranges::find(known, wanted, &Original::scenario);
  return found != known.end() ? *found : known.emplace_back(std::move(wanted), base.amend, base.options());
}

/// The guarantee as a report shows it: one that is left out is not applicable.
inline Guarantee reported(const Judgement& judgement, const GuaranteeType& type) {
  const auto found = std::ranges::find(judgement.guarantees, type.name, &Guarantee::name);
  return found != judgement.guarantees.end() ? *found : Guarantee{.verdict = Verdict::not_applicable};
}

/// How the judges missed the edit; "" if they did not. Throws Unfit.
inline std::string try_edit(const Edit& edit, const Original& base, runtime::Random random) {
  if (edit.guarantee != nullptr) {
    const Guarantee before = reported(base.judgement, *edit.guarantee);
    // faults_recorded is in a report only if something is wrong.
    if (before.verdict != Verdict::pass && edit.guarantee->name != "faults_recorded") {
      throw Unfit("the guarantee does not pass before the edit: " + before.reason);
    }
  }
  Editor editor(base.run, random);
  edit.make(editor);
  ++edited_count;
  Judgement judgement;
  try {
    judgement = judge(editor.as_read());
  } catch (const UsageError& error) {
    return edit.guarantee == nullptr ? "" : std::string("the edited record cannot be read: ") + error.what();
  }
  if (edit.guarantee == nullptr) {
    return judgement.verdict == Verdict::fail || judgement.verdict == Verdict::unknown ? "" : editor.story + "the run passes";
  }
  const Guarantee after = reported(judgement, *edit.guarantee);
  if (after.verdict == edit.wanted && judgement.verdict != Verdict::pass) return "";
  std::string missed = editor.story + "the run is " + std::string(name(judgement.verdict)) + ", the guarantee " +
                       std::string(name(after.verdict)) + ": " + after.reason;
  for (const Waived& waived : after.waived) missed += "; " + std::string(waived.waivers.front()) + " waives " + waived.violation.evidence;
  return missed;
}

inline void test_edit(const Edit& edit) {
  const bool is_thorough = runtime::run_count(false, true);
  const std::uint64_t seeds = !is_thorough ? 1 : edit.base != nullptr ? 12 : 4;
  const std::string test = ::testing::UnitTest::GetInstance()->current_test_info()->name();
  std::vector<const Base*> bases;
  for (const Edit& other : all_edits) {
    if (other.base != nullptr && (edit.base == nullptr || edit.base == other.base) && std::ranges::count(bases, other.base) == 0) {
      bases.push_back(other.base);
    }
  }
  std::size_t made = 0;
  std::vector<std::string> misses;
  for (const Base* const base : bases) {
    for (const std::string& name : std::span(base->scenarios).first(is_thorough ? base->scenarios.size() : 1)) {
      const Original& passing = original(*base, name);
      ASSERT_TRUE(passing.judgement.verdict == Verdict::pass) << name << " does not pass before the edit. " << passing.judgement.summary;
      for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
        const std::string where = "scenario " + name + ", seed " + std::to_string(seed) + ": ";
        try {
          if (const std::string missed = try_edit(edit, passing, runtime::Random(seed).split(test + name)); !missed.empty()) {
            misses.push_back(where + missed);
          }
          ++made;
        } catch (const Unfit& unfit) {
          if (edit.base != nullptr && name == base->scenarios.front()) FAIL() << "the edit does not fit " << where << unfit.what();
        }
      }
    }
  }
  EXPECT_GT(made, 0U) << "the edit fits no record";
  if (misses.empty()) return;
  std::string text = std::to_string(misses.size()) + " of " + std::to_string(made) + " edited records got through";
  for (const std::string& miss : std::span(misses).first(std::min<std::size_t>(misses.size(), 8))) text += "\n  " + miss;
  ADD_FAILURE() << text << "\nrepeat: " << (is_thorough ? "SKIDPAD_ALL_RUNS=1 " : "")
                << "skidpad_suites_sim_test --gtest_filter=" << (edit.guarantee != nullptr ? edit.guarantee->name : "any_record") << "."
                << test;
}

}  // namespace skidpad::suites::edits

#define SKIDPAD_EDIT(group, name, ...)                                                                                        \
  void edit_##group##_##name(edits::Editor&);                                                                                 \
  const edits::Edit listed_##group##_##name = edits::all_edits.emplace_back(edits::Edit{__VA_ARGS__, edit_##group##_##name}); \
  TEST(group, name) { edits::test_edit(listed_##group##_##name); }                                                            \
  void edit_##group##_##name(edits::Editor& e)

/// The body follows, with the Editor `e`. The guarantee must fail.
#define EDIT(guarantee, name, base) SKIDPAD_EDIT(guarantee, name, &(guarantee), Verdict::fail, &(base))
/// An edit that removes evidence: the guarantee must be unknown.
#define EDIT_EVIDENCE(guarantee, name, base) SKIDPAD_EDIT(guarantee, name, &(guarantee), Verdict::unknown, &(base))
/// An edit that is applied to the records of all suites. Any guarantee may notice it.
#define EDIT_ANY(name) SKIDPAD_EDIT(any_record, name, nullptr, Verdict::fail, nullptr)
