// Nights whose clusters the user's commands create and delete. `skidpad up` stands for the distribution.
#include <gmock/gmock.h>

#include "harness/cli/command_testing.hpp"

namespace skidpad::cli::night_cluster_test {
namespace {

using namespace testing;
using ::testing::HasSubstr;
using ::testing::Not;

class NightOfCommands : public ::testing::Test {
 protected:
  /// The commands log their calls in the file `calls`.
  void write_matrix(const std::string& create, const std::string& more = "") const {
    scratch_.write(
        "crash.yaml",
        "steady_state: {hold: 1s, within: 1m, nodes_ready: all}\nfaults: [{kind: kill_process, target: any_node, process: kubelet}]\n"
        "blast_radius: {nodes: 1, roles: [control_plane, etcd, worker]}\n");
    scratch_.write("night.yaml", "cluster:\n  create: |\n    echo create {release} >>calls; " + create +
                                     "\n  delete: echo delete >>calls; skidpad down\n" + more + "scenarios: [./crash.yaml]\nseeds: 1-2\n");
  }
  std::unique_ptr<Command> start() const {
    const CommandOptions options{scratch_.path(),
                                 {{"PATH", SKIDPAD_BINARY_DIR ":" + std::string(std::getenv("PATH"))}, {"TMPDIR", scratch_.path("tmp")}}};
    fs::create_directory(scratch_.path("tmp"));
    return std::make_unique<Command>(scratch_, std::vector<std::string>{skidpad, "matrix", "night.yaml", "--out=night"}, options);
  }
  std::string calls() const { return read_text(scratch_.path("calls")); }
  bool comes_true(const std::function<bool()>& condition) const {
    for (int tries = 0; tries < 1200 && !condition(); ++tries) std::this_thread::sleep_for(50ms);
    return condition();
  }

  static constexpr char up[] = "skidpad up --topology standalone --release {release} >&2; echo state/default/kubeconfig";
  const Scratch scratch_;
};

TEST_F(NightOfCommands, CreatesOneClusterForEachRelease) {
  write_matrix(up, "releases: [v1.32.13, v1.33.12]\n");
  const Outcome outcome = start()->wait(300s);
  EXPECT_EQ(outcome.code, 0) << outcome.out << outcome.error;
  EXPECT_EQ(calls(), "create v1.32.13\ndelete\ncreate v1.33.12\ndelete\n");
  EXPECT_TRUE(fs::is_empty(scratch_.path("tmp")));
}

TEST_F(NightOfCommands, GivesOneErrorForACommandThatGoesWrong) {
  const std::pair<std::string, std::string> cases[] = {
      {"sleep 600", "did not end within 20 s"},
      {"echo token: hunter2", "printed neither a kubeconfig nor an inventory"},
      {"yes hunter2", "printed more than 1 MiB"},
      {"exit 3", "exit code 3"},
      {"skidpad up --topology standalone >&2; echo state/default/kubeconfig", "expected v1.33.12"}};
  for (const auto& [create, error] : cases) {
    fs::remove_all(scratch_.path("night"));
    write_matrix(create, "  timeout: 20s\nreleases: [v1.33.12]\n");
    const Outcome outcome = start()->wait(120s);
    EXPECT_EQ(outcome.code, 64) << create;
    EXPECT_THAT(outcome.error, ::testing::AllOf(HasSubstr("error: night.yaml:2:"), HasSubstr(error), Not(HasSubstr("hunter2"))));
    EXPECT_TRUE(calls().ends_with("create v1.33.12\ndelete\n")) << calls();
  }
}

TEST_F(NightOfCommands, DeletesTheClusterWhenItIsStoppedOrKilled) {
  for (const int signal : {SIGINT, SIGKILL}) {
    for (const bool is_in_run : {false, true}) {
      for (const char* name : {"night", "calls", "begun"}) fs::remove_all(scratch_.path(name));
      write_matrix(is_in_run ? up : "touch begun; sleep 600", "releases: [v1.32.13]\n");
      const auto night = start();
      const std::string sign = is_in_run ? "night/runs/crash_v1.32.13_remote_seed-1/trace.jsonl" : "begun";
      ASSERT_TRUE(comes_true([&] { return fs::exists(scratch_.path(sign)); })) << night->error();
      night->signal(signal);
      EXPECT_NE(night->wait(120s).code, 0);
      EXPECT_TRUE(comes_true([&] { return fs::is_empty(scratch_.path("tmp")); })) << signal << " " << is_in_run;
      EXPECT_EQ(calls(), "create v1.32.13\ndelete\n");
    }
  }
}

// kubectl stands for a controller that gives a node up, but never adds another.
TEST(ClusterThatReplacesNodes, HasNoMachineSwitchedOnWhoseNodeItHasDeletedUntilTheRunEnds) {
  if (::geteuid() != 0) GTEST_SKIP() << "needs root";
  const Scratch scratch;
  ASSERT_EQ(run_skidpad(scratch, {"up", "--topology=standalone", "--workers=1", "--no-healer"}, {}, 120s).code, 0);
  const std::string kubeconfig = "--kubeconfig=" + scratch.path("state/default/kubeconfig");
  const auto kubectl = [&](std::vector<std::string> words) {
    words.insert(words.begin(), {"kubectl", kubeconfig});
    return Command(scratch, std::move(words)).wait(70s).code;
  };
  const std::string inventory = run_skidpad(scratch, {"discover", kubeconfig, "--name=mine"}).out + "replaces_nodes: true\n";
  const std::string scenario =
      "steady_state: {hold: 1s, within: 1m, nodes_ready: all}\nfaults: [{kind: power_off, target: one_worker, duration: 15s}]\n"
      "blast_radius: {nodes: 1, roles: [worker]}\ndeadline: 20s\n";
  Command run(scratch, {skidpad, "run", scratch.write("loss.yaml", scenario), "--driver=remote", "--allow-cluster=mine",
                        "--inventory=" + scratch.write("mine.yaml", inventory), "--out=" + scratch.path("run")});
  EXPECT_EQ(kubectl({"wait", "--for=condition=Ready=Unknown", "node/worker-1", "--timeout=60s"}), 0);
  EXPECT_EQ(kubectl({"delete", "node/worker-1"}), 0);
  const Outcome outcome = run.wait(200s);
  EXPECT_EQ(outcome.code, 1) << outcome.error << outcome.out;
  EXPECT_THAT(outcome.error, HasSubstr("nothing was left to switch on"));
  EXPECT_EQ(kubectl({"wait", "--for=condition=Ready", "node/worker-1", "--timeout=60s"}), 0);
  run_skidpad(scratch, {"down"});
}

}  // namespace
}  // namespace skidpad::cli::night_cluster_test
