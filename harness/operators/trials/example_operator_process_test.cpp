// Explores the operator of examples/, with its planted mistakes and without.
// Of the trials that `skidpad explore` plans, it runs one for each mistake, and with `./dev test --all` all but the extra ones.
#include <gmock/gmock.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "harness/operators/trials/ledger.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/real/host_command.hpp"
#include "harness/runtime/run_count_testing.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/manual_testing.hpp"

namespace skidpad::operators::example_operator_test {
namespace {

namespace fs = std::filesystem;
using ::testing::Contains;
using ::testing::Field;
using ::testing::HasSubstr;

const struct {
  std::string name, how, trial, guarantee;
} mistakes[] = {
    {"strict-cleanup", "killed", "killed after `delete configmaps", "no_stuck_finalizer"},
    {"ignored-error", "fails", "error for `delete configmaps", "no_orphan"},
    {"blind-retry", "unanswered", "timeout for `create configmaps websites/route", "no_panic"},
    {"trusted-cache", "old_view", "after step 4 with a view from before `delete configmaps", "no_extra_create_or_delete"},
    {"edge-triggered", "unseen", "changes of deployments.apps from step 1", "same_end_state"},
    {"leader-forever", "frozen", "frozen after `create configmaps websites/blog` in step 1", "comes_to_rest"},
};

class ExampleOperator : public ::testing::Test {
 protected:
  void SetUp() override {
    if (::geteuid() != 0) GTEST_SKIP() << "needs root";
    if (!fs::exists(examples_ / "bin/operator")) GTEST_SKIP() << "needs the programs that ./dev examples builds";
    ASSERT_NE(::mkdtemp(folder_.data()), nullptr);
    fs::copy(examples_ / "operator", folder_ + "/operator", fs::copy_options::recursive);
    fs::create_directory_symlink(examples_ / "bin", folder_ + "/bin");
  }
  void TearDown() override {
    if (!HasFailure()) fs::remove_all(folder_);
  }

  Ledger explore(const std::vector<std::string>& arguments) {
    const std::string file = folder_ + "/operator/explore.yaml";
    std::string text = scenario::read_scenario_file(file);
    std::ofstream(file) << text.insert(text.find("[]") + 1, runtime::joined(arguments)) << "trial: {patience: 5s}\n";
    std::vector<std::string> words{SKIDPAD_BINARY_DIR "/skidpad", "explore",   file,
                                   "--out=" + folder_ + "/out",   "--for=14m", "--no-extras",
                                   "--confirm-on=none",           "--quiet",   runtime::run_count("--jobs=6", "--jobs=8")};
    for (const auto& mistake : mistakes) {
      if (runtime::run_count(true, false)) words.push_back("--only=" + mistake.how + ":" + mistake.trial);
    }
    end_ = runtime::run_host_command(
               {.words = words, .environment = {{"SKIDPAD_STATE", folder_ + "/state"}}, .time_max = std::chrono::minutes(15)})
               .value();
    std::cout << end_.output << end_.error_output;
    return read_ledger(folder_ + "/out");
  }

  const fs::path examples_ = SKIDPAD_SOURCE_DIR "/examples";
  std::string folder_ = "/tmp/skidpad-explore-XXXXXX";
  runtime::HostCommandEnd end_;
};

TEST_F(ExampleOperator, HasEachMistakeFoundByItsKindOfTrial) {
  std::vector<std::string> flags;
  for (const auto& mistake : mistakes) flags.push_back("--mistakes=" + mistake.name);
  const Ledger ledger = explore(flags);
  EXPECT_EQ(end_.code, 1);
  for (const OperatorFinding& finding : ledger.findings) EXPECT_NE(finding.cause, undisturbed_trial);
  for (const auto& mistake : mistakes) {
    EXPECT_THAT(ledger.findings, Contains(AllOf(Field(&OperatorFinding::trials, Contains(HasSubstr(mistake.trial))),
                                                Field(&OperatorFinding::symptoms, Contains(HasSubstr(mistake.guarantee))))))
        << mistake.name;
  }
  for (const char* page : {"README.md", "docs/how-to/explore-operator.md"}) {
    scenario::testing::expect_as_shown(page, "finding", end_.output, scenario::testing::Match::words);
  }
}

TEST_F(ExampleOperator, PassesTheSameTrialsWithoutItsMistakes) {
  const Ledger ledger = explore({});
  EXPECT_EQ(end_.code, 0);
  EXPECT_TRUE(ledger.findings.empty());
  for (const auto& mistake : mistakes) {
    EXPECT_THAT(ledger.trials, Contains(AllOf(Field(&TrialEntry::name, HasSubstr(mistake.trial)),
                                              Field(&TrialEntry::state, std::string(trial_state::passed)))))
        << mistake.trial;
  }
}

}  // namespace
}  // namespace skidpad::operators::example_operator_test
