// The scenarios in examples/, as they stand: each outage fails for its reason, and everything else passes.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <regex>

#include "harness/cli/command_testing.hpp"

namespace skidpad::cli::testing::examples_test {
namespace {

class Example {
 public:
  Example(const std::string& file, const std::string& driver)
      : command_(scratch_, {skidpad, "run", "examples/" + file, "--driver=" + driver, "--quiet", "--out=" + scratch_.path("run")}) {}

  void expect_pass() {
    const Outcome end = command_.wait(5min);
    EXPECT_EQ(end.code, 0) << end.out << end.error;
  }
  void expect_failure(const std::vector<std::string>& reasons) {
    const Outcome end = command_.wait(5min);
    EXPECT_EQ(end.code, 1) << end.out << end.error;
    const std::string unfolded = std::regex_replace(end.out, std::regex("\\s+"), " ");
    for (const std::string& reason : reasons) EXPECT_THAT(unfolded, ::testing::ContainsRegex(reason));
  }

 private:
  Scratch scratch_;
  Command command_;
};

void expect_outage(const std::string& name, const std::string& driver, const std::vector<std::string>& reasons) {
  Example outage("outages/" + name + "/outage.yaml", driver);
  Example control("outages/" + name + "/control.yaml", driver);
  outage.expect_failure(reasons);
  control.expect_pass();
}

TEST(SimulatedExamples, PassForANodeThatReturns) { Example("guestbook/node-returns.yaml", "sim").expect_pass(); }

TEST(SimulatedExamples, ShowAStatefulSetOnADeadNode) {
  expect_outage("statefulset", "sim", {R"(StatefulSet guestbook/guestbook \(1 of 2 ready\))", "guestbook-[01] [a-z ]*Terminating"});
}

TEST(SimulatedExamples, ShowABudgetThatHoldsAnUpgrade) {
  expect_outage("budget", "sim", {"FAIL upgrade_completes", "[Bb]udget.guestbook"});
}

TEST(SimulatedExamples, ShowClusterDnsOnTheLostNode) { expect_outage("dns", "sim", {"FAIL downtime[a-z_]* [a-z ]*dns"}); }

class ExamplesWithPrograms : public ::testing::Test {
 protected:
  void SetUp() override {
    if (::geteuid() != 0) GTEST_SKIP() << "needs root";
    if (!fs::exists(SKIDPAD_SOURCE_DIR "/examples/bin/operator")) GTEST_SKIP() << "needs the programs that ./dev examples builds";
  }
};

TEST_F(ExamplesWithPrograms, PassForTheApplicationAndTheOperator) {
  Example application("guestbook/keeps-serving.yaml", "process");
  Example controller("operator/killed-at-write.yaml", "process");
  application.expect_pass();
  controller.expect_pass();
}

TEST_F(ExamplesWithPrograms, ShowAWebhookThatBlocksItsOwnPod) {
  expect_outage("webhook", "process", {"Deployment policy/webhook", "failed calling webhook \"pods.example.com\""});
}

TEST_F(ExamplesWithPrograms, ShowAnOperatorThatActsWithoutItsLease) {
  expect_outage("lease", "process",
                {"FAIL only_lease_holder_writes", "without the Lease websites/website-operator", "update websites/status websites/blog"});
}

}  // namespace
}  // namespace skidpad::cli::testing::examples_test
