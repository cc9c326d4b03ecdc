// Upgrades to a template with a flag that skidpad believes in, and the program itself refuses.
#include "harness/cli/simulated_runs/simulated_run_testing.hpp"

namespace skidpad::cli::template_upgrade_sim_test {
namespace {

runtime::Task<int> refuse_flag() { co_return 1; }

void expect_rollback(const std::string& program, const std::string& flag, const std::string& cause) {
  scenario::Scenario wanted = scenario::load_scenario(conformance("template-refused-flag"));
  language::Settings& settings = wanted.controllers.settings.at("catalog");
  const std::string service = "victim: {image: " + program + ", command: [" + program;
  settings.set("from_template", service + "]}");
  settings.set("to_template", service + ", " + flag + "]}");
  settings.set("fails_with", cause);
  settings.set("progress_deadline", language::TimeSpan(std::chrono::minutes(1)));
  const auto picky = [flag, real = driver::sim::bundled_programs().at(program)](runtime::Runtime& runtime,
                                                                                std::vector<std::string> arguments) {
    return std::ranges::count(arguments, flag) > 0 ? refuse_flag() : real(runtime, std::move(arguments));
  };
  const check::Judgement judgement = check::judge(history::decode_run(run(wanted, 1, {{program, picky}}).texts, wanted.name));
  EXPECT_TRUE(named(judgement, "template_taken_whole").verdict == check::Verdict::pass) << reasons(judgement);
}

TEST(RefusedTemplateFlag, IsTakenFromTheOnlyApiServerWhileTheApiIsAway) {
  expect_rollback("kube-apiserver", "--event-ttl=2h", "victim: with its new flags, the API was away");
}
TEST(RefusedTemplateFlag, IsTakenFromAKubeletWhoseNodeStillSeemsReady) {
  expect_rollback("kubelet", "--max-pods=90", "victim: control-plane-1 does not report");
}

}  // namespace
}  // namespace skidpad::cli::template_upgrade_sim_test
