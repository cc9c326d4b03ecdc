// What users have stored keeps working. Each archive of testdata/released was written by the commit or release in its name, and is never
// written again. It holds `run`, `night`, bundle.tar.gz, `exploration`, and verdict.json with its template, policy and key. The policy pins
// a bundled scenario.
#include "harness/cli/command_testing.hpp"

namespace skidpad::cli::released_files_process_test {

using namespace testing;
using ::testing::HasSubstr;

constexpr const char* verify_line =
    "skidpad verify --statement verdict.json --template template --policy policy.yaml --results night --key ci.pub";

class ReleasedFiles : public ::testing::TestWithParam<std::string> {
 protected:
  void SetUp() override { ASSERT_EQ(shell("tar -xf \"$SOURCE/harness/cli/testdata/released/" + GetParam() + ".tar.xz\"").code, 0); }
  Outcome shell(const std::string& line) const {
    const std::map<std::string, std::string> variables = {{"SOURCE", SKIDPAD_SOURCE_DIR}, {"PATH", SKIDPAD_BINARY_DIR ":/usr/bin:/bin"}};
    return Command(scratch_, {"bash", "-ec", line}, {scratch_.path(), variables}).wait(120s);
  }
  void expect(const std::string& line, int code, const std::string& said) const {
    const Outcome outcome = shell(line);
    EXPECT_EQ(outcome.code, code) << line << "\n" << outcome.out << outcome.error;
    EXPECT_THAT(outcome.out, HasSubstr(said)) << line;
  }

  Scratch scratch_;
};

TEST_P(ReleasedFiles, Open) {
  expect("skidpad check run", 0, "PASS  standalone-power-cycle");
  expect("skidpad merge night --out merged", 0, "2 runs: 2 pass");
  expect("skidpad trend night", 0, "2 of 2 series");
  // A later release need not record the same bytes.
  expect("skidpad replay bundle.tar.gz --quiet --out again || [ $? = 2 ]; skidpad check again/recorded", 0, "PASS  standalone-power-cycle");
  if (GetParam() == "6930ae72") expect("skidpad check exploration/node-loss-nodes-replaced-exactly", 1, "nodes_replaced_exactly");
  else expect("skidpad merge exploration --out findings", 0, "1 trial, 1 passed");
}

TEST_P(ReleasedFiles, HoldAVerdictThatVerifies) { expect(verify_line, 0, "PASS  verdict.json"); }

INSTANTIATE_TEST_SUITE_P(Each, ReleasedFiles, ::testing::Values("6930ae72", "64532624", "0.2.0"), [](const auto& each) {
  std::string name = each.param;
  std::ranges::replace(name, '.', '_');
  return name;
});

/// The bundled scenarios of this release differ from the installed ones.
class EarlierScenarioFiles : public ReleasedFiles {};

TEST_P(EarlierScenarioFiles, AreNamedByVerify) { expect(verify_line, 0, "differ from the installed ones: node-loss, kubelet-crash"); }

TEST_P(EarlierScenarioFiles, CountOnlyAsTheyRan) {
  expect("for copy in $(find night -name scenario.yaml -path '*kubelet-crash*'); do echo '# edited' >>$copy; done\n" +
             std::string(verify_line),
         1, "other_scenario");
}

TEST_P(EarlierScenarioFiles, MeetAPinInANewVerdict) {
  expect("sed -i 's/, kubelet-crash//' policy.yaml; skidpad gate --template template --policy policy.yaml --results night", 0, "PASS");
}

INSTANTIATE_TEST_SUITE_P(First, EarlierScenarioFiles, ::testing::Values("6930ae72"), [](const auto& each) { return each.param; });

}  // namespace skidpad::cli::released_files_process_test
