// Driver `process` for an ordinary user, who runs a copy of the programs: the build may be out of that user's reach.
#include <gmock/gmock.h>

#include "harness/cli/command_testing.hpp"

namespace skidpad::cli::testing {
namespace {

using ::testing::HasSubstr;

class OrdinaryUser : public ::testing::Test {
 protected:
  void SetUp() override {
    if (::geteuid() != 0) GTEST_SKIP() << "needs root to become another user";
    ASSERT_EQ(::chown(home_.path().c_str(), 65534, 65534), 0);
    if (shell("unshare --map-root-user --net true").code != 0) GTEST_SKIP() << "needs user namespaces";
    for (const char* part : {"skidpad", "fakes", "controllers"}) {
      fs::copy(fs::path(SKIDPAD_BINARY_DIR) / part, home_.path(part), fs::copy_options::recursive | fs::copy_options::copy_symlinks);
    }
  }
  void TearDown() override { run_skidpad(home_, {"down"}); }

  Command start(const std::string& script) const {
    return Command(
        home_, {"setpriv", "--reuid=65534", "--regid=65534", "--clear-groups", "sh", "-ec", script},
        {.directory = home_.path(), .environment = {{"HOME", home_.path()}, {"KUBECONFIG", home_.path("state/default/kubeconfig")}}});
  }
  Outcome shell(const std::string& script) const { return start(script).wait(120s); }

  const Scratch home_;
};

TEST_F(OrdinaryUser, GetsAClusterWhosePodsWriteToTheirOwnMachine) {
  const Outcome up = shell("./skidpad up --topology=standalone --workers=0 --no-healer; ./skidpad status");
  ASSERT_EQ(up.code, 0) << up.error;
  EXPECT_THAT(up.error, HasSubstr("limit: in a user namespace"));
  const std::string name = fs::path(home_.path()).filename();
  const std::vector<std::string> files{"/" + name, "/etc/" + name, "/var/tmp/" + name, home_.path(name)};
  std::string touch = "touch";
  for (const std::string& file : files) touch += " " + file;
  const Outcome written = shell(
      "until pod=$(kubectl -n kube-system get pods -o name | grep -m1 etcd); do sleep 0.1; done; kubectl -n kube-system exec $pod -- " +
      touch + "; ls state/default/machines/*/boot.json");
  EXPECT_EQ(written.code, 0) << written.error;
  for (const std::string& file : files) EXPECT_FALSE(fs::exists(file)) << file;
  EXPECT_THAT(shell("./skidpad down").out, HasSubstr("nothing left"));
}

TEST_F(OrdinaryUser, CanRemoveAllThatAKilledRunLeaves) {
  fs::copy(SKIDPAD_SOURCE_DIR "/scenarios/conformance/worker-partition.yaml", home_.path());
  Command run = start("exec ./skidpad run worker-partition.yaml --driver=process --out=run");
  ASSERT_TRUE(run.wait_for_message("cluster: api after")) << run.error();
  EXPECT_FALSE(traces_of(home_.path()).empty());
  run.signal(SIGKILL);
  for (int attempt = 0; attempt < 1000 && !traces_of(home_.path()).empty(); ++attempt) std::this_thread::sleep_for(20ms);
  EXPECT_THAT(traces_of(home_.path()), ::testing::IsEmpty());
  EXPECT_EQ(shell("rm -r run").code, 0);
}

// The kernel gives no further user namespace to a process whose user is not mapped.
TEST_F(OrdinaryUser, IsPointedToTheSimulatorWhereUserNamespacesAreForbidden) {
  fs::copy(SKIDPAD_SOURCE_DIR "/scenarios/conformance/node-loss.yaml", home_.path());
  const Outcome run = shell("unshare --user ./skidpad run node-loss.yaml --driver=process 2>&1");
  EXPECT_NE(run.code, 0);
  for (const char* said : {"user namespaces", "fix: ", "--driver sim"}) EXPECT_THAT(run.out, HasSubstr(said));
  EXPECT_THAT(shell("unshare --user ./skidpad doctor").out, ::testing::ContainsRegex("limited +namespaces .*user namespaces.*fix: "));
}

}  // namespace
}  // namespace skidpad::cli::testing
