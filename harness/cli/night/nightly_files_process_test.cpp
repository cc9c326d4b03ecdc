// The workflow and the CronJob in docs/nightly, whose scripts are run here as they stand: on a night with a run that fails.
#include <gtest/gtest.h>

#include "harness/cli/command_testing.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::cli::testing {
namespace {

Json yaml_in(const std::string& file) {
  const auto documents = runtime::parse_yaml_documents(read_text(SKIDPAD_SOURCE_DIR "/docs/nightly/" + file));
  EXPECT_TRUE(documents) << file;
  return documents ? Json(documents.value()) : Json();
}

std::string with_all(std::string text, const std::string& what, const std::string& with) {
  for (std::size_t at = 0; (at = text.find(what, at)) != std::string::npos; at += with.size()) text.replace(at, what.size(), with);
  return text;
}

/// A matrix of one simulated run, which fails because nothing has to be replaced.
std::string failing_matrix(const Scratch& scratch) {
  const std::string scenario = read_text(SKIDPAD_SOURCE_DIR "/harness/cli/testdata/small.yaml");
  scratch.write("small.yaml", with_all(scenario, "recovered_within: \"2m\"", "nodes_replaced: 1"));
  return scratch.write("nightly.yaml", "scenarios: [./small.yaml]\n");
}

CommandOptions options_in(const Scratch& scratch) {
  CommandOptions options;
  options.directory = scratch.path();
  options.environment = {{"PATH", SKIDPAD_BINARY_DIR ":" + std::string(std::getenv("PATH"))}};
  return options;
}

TEST(NightlyWorkflow, ReportsAndKeepsANightThatFailed) {
  const Scratch scratch;
  CommandOptions options = options_in(scratch);
  options.environment.merge(std::map<std::string, std::string>{{"MATRIX", failing_matrix(scratch)},
                                                               {"GITHUB_OUTPUT", scratch.path("output")},
                                                               {"GITHUB_STEP_SUMMARY", scratch.path("summary")},
                                                               {"GITHUB_RUN_ID", "7"},
                                                               {"GITHUB_RUN_ATTEMPT", "1"}});
  const Json workflow = yaml_in("github-actions.yaml");
  bool is_kept = false;
  std::map<std::string, int> codes;
  for (const Json& step : runtime::list_at(workflow[0], {"jobs", "night", "steps"})) {
    const std::string uses = runtime::text_at(step, {"uses"}), name = runtime::text_at(step, {"name"}),
                      condition = runtime::text_at(step, {"if"});
    EXPECT_FALSE(uses.starts_with("actions/cache@")) << "it saves nothing after a failure";
    is_kept = is_kept || (uses.starts_with("actions/cache/save@") && condition.find("!cancelled()") != std::string::npos);
    if (name.empty()) continue;
    const std::string output = read_text(scratch.path("output"));
    const std::string folder = output.substr(std::min(output.find('=') + 1, output.size()), output.find('\n') - output.find('=') - 1);
    const std::string script =
        scratch.write("step.sh", with_all(runtime::text_at(step, {"run"}), "${{ steps.night.outputs.folder }}", folder));
    const Outcome ended = Command(scratch, {"bash", "--noprofile", "--norc", "-eo", "pipefail", script}, options).wait();
    codes[name] = ended.code;
    EXPECT_EQ(ended.code, name == "Night" ? 1 : 0) << name << ": " << ended.out << ended.error;
    if (name.starts_with("Pack")) EXPECT_EQ(std::distance(fs::directory_iterator(scratch.path("failed")), {}), 1);
  }
  EXPECT_TRUE(is_kept);
  EXPECT_EQ(codes.size(), 4U);
  EXPECT_NE(read_text(scratch.path("summary")).find("small"), std::string::npos);
  ASSERT_EQ(std::distance(fs::directory_iterator(scratch.path("nights")), {}), 1);
  const fs::path night = fs::directory_iterator(scratch.path("nights"))->path();
  EXPECT_TRUE(fs::exists(night / "results.jsonl"));
  EXPECT_FALSE(fs::exists(night / "runs"));
}

TEST(NightlyCronJob, ComparesEachNightWithTheOneBeforeAndRemovesOldOnes) {
  const Scratch scratch;
  CommandOptions options = options_in(scratch);
  const std::string matrix = failing_matrix(scratch);
  fs::create_directories(scratch.path("nights"));
  std::string script;
  for (const Json& object : yaml_in("cronjob.yaml")) {
    if (runtime::text_at(object, {"kind"}) != "CronJob") continue;
    script = runtime::list_at(object, {"spec", "jobTemplate", "spec", "template", "spec", "containers"})[0]["args"][0].get<std::string>();
  }
  script = with_all(with_all(script, "/etc/skidpad/nightly.yaml", matrix), "/nights", scratch.path("nights"));
  for (const char* job : {"one", "two"}) {
    options.environment["JOB"] = job;
    const Outcome ended = Command(scratch, {"/bin/sh", "-c", script}, options).wait();
    EXPECT_EQ(ended.code, 0) << "the job has done its work, whatever the verdict: " << ended.out << ended.error;
    EXPECT_EQ(ended.out.find("nothing changed since ") != std::string::npos, job == std::string("two")) << ended.out;
  }
  EXPECT_TRUE(fs::exists(scratch.path("nights/trend.html")));
  EXPECT_NE(read_text(scratch.path("nights/metrics.txt")).find("skidpad_night_cells_failed"), std::string::npos);

  for (int age = 3; age <= 91; ++age) {
    const std::string night = scratch.path("nights/old " + std::to_string(age));
    fs::copy(scratch.path("nights/one"), night);
    fs::create_directory(night + "/runs");
    fs::last_write_time(night + "/night.json", fs::file_time_type::clock::now() - age * 24h);
  }
  options.environment["JOB"] = "three";
  EXPECT_EQ(Command(scratch, {"/bin/sh", "-c", script}, options).wait().code, 0);
  for (const std::string kept : {"three/runs", "old 7/runs", "old 90/results.jsonl"}) {
    EXPECT_TRUE(fs::exists(scratch.path("nights/" + kept))) << kept;
  }
  for (const std::string removed : {"old 8/runs", "old 91"}) EXPECT_FALSE(fs::exists(scratch.path("nights/" + removed))) << removed;
}

TEST(NightInACluster, FindsItsResultsOnTheDisksOfTheNodes) {
  if (::geteuid() != 0) GTEST_SKIP() << "needs root";
  const Scratch scratch;
  const Outcome up = run_skidpad(scratch, {"up", "--name=nights", "--topology=standalone", "--workers=0", "--no-healer"}, {}, 120s);
  EXPECT_EQ(up.code, 0) << up.error;
  CommandOptions options;
  options.environment = {{"KUBECONFIG", scratch.path("state/nights/kubeconfig")}};
  const std::string matrix = scratch.write("nightly.yaml", "scenarios: kubelet-crash\nseeds: 1-2\n");
  const Outcome night = run_skidpad(
      scratch, {"matrix", matrix, "--engine=kubernetes", "--shards=2", "--results=/srv/nights", "--out=" + scratch.path("night")}, options,
      120s);
  EXPECT_EQ(night.code, 0) << night.out << night.error;
  EXPECT_NE(night.out.find("2 runs: 2 pass"), std::string::npos) << night.out;
  const std::string spreader = SKIDPAD_SOURCE_DIR "/scenarios/controllers/pod_spreader/trials-pod-spreader.yaml";
  const Outcome explored =
      run_skidpad(scratch,
                  {"explore", spreader, "--trials", "--driver=sim", "--only=killed", "--no-extras", "--jobs=2", "--engine=kubernetes",
                   "--shards=2", "--results=" + scratch.path("shared"), "--out=" + scratch.path("trials")},
                  options, 120s);
  EXPECT_EQ(explored.code, 0) << explored.out << explored.error;
  EXPECT_NE(explored.out.find(" passed;"), std::string::npos) << explored.out;
  EXPECT_EQ(run_skidpad(scratch, {"down", "--name=nights"}).code, 0);
}

}  // namespace
}  // namespace skidpad::cli::testing
