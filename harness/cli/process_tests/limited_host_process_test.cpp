// `skidpad run` where the process driver cannot do what a scenario needs.
#include <gtest/gtest.h>

#include "harness/cli/command_testing.hpp"

namespace skidpad::cli::testing {
namespace {

/// Method: skidpad runs in a mount namespace of its own, where /dev is empty.
class HostWithoutDevices : public ::testing::Test {
 protected:
  void SetUp() override {
    if (run("--version").code != 0) GTEST_SKIP() << "this host allows no mount namespace";
  }
  Outcome run(const std::string& arguments) const {
    return Command(scratch_,
                   {"unshare", "--map-root-user", "--mount", "sh", "-c", "mount -t tmpfs none /dev && exec \"$0\" " + arguments, skidpad},
                   {scratch_.path(), {}})
        .wait();
  }

  const Scratch scratch_;
};

TEST_F(HostWithoutDevices, ABareRunSaysWhyAndUsesTheSimulator) {
  const Outcome outcome = run("run --profile=fast");
  EXPECT_EQ(outcome.code, 0) << outcome.error;
  for (const char* part : {"/dev/null", "continuing with --driver sim"}) {
    EXPECT_NE(outcome.error.find(part), std::string::npos) << outcome.error;
  }
  EXPECT_TRUE(outcome.out.starts_with("PASS  node-loss  driver sim")) << outcome.out;
  EXPECT_FALSE(fs::exists(scratch_.path("run/node-loss-process-1")));
}

TEST_F(HostWithoutDevices, AnyOtherRunIsRefusedAndNamesTheSimulator) {
  for (const char* arguments : {"run node-loss", "run --driver=process", "run --isolation=namespaces", "run --own-controller=/bin/true"}) {
    const Outcome outcome = run(arguments);
    EXPECT_EQ(outcome.code, 2) << arguments;
    EXPECT_EQ(line_count(outcome.out + outcome.error), 1u) << outcome.error;
    EXPECT_NE(outcome.error.find("--driver sim"), std::string::npos) << outcome.error;
    EXPECT_FALSE(fs::exists(scratch_.path("run")));
  }
}

TEST(HostWithoutEtcd, OnlyABareRunTurnsToTheSimulator) {
  const Scratch scratch;
  fs::permissions(scratch.write("etcd", "not a program"), fs::perms::owner_all);
  const CommandOptions options{scratch.path(), {{"PATH", scratch.path()}}};
  const Outcome named = run_skidpad(scratch, {"run", "node-loss"}, options);
  EXPECT_EQ(named.code, 2);
  EXPECT_NE(named.error.find("--driver sim"), std::string::npos) << named.error;
  const Outcome bare = run_skidpad(scratch, {"run", "--dry-run"}, options);
  EXPECT_EQ(bare.code, 0);
  EXPECT_NE(bare.error.find("continuing with --driver sim"), std::string::npos) << bare.error;
}

TEST(HostWithoutNamespaces, SeveralControlPlaneNodesAreNotApplicable) {
  const Scratch scratch;
  const Outcome outcome = run_skidpad(scratch, {"run", "node-loss", "--isolation=loopback", "--out=" + scratch.path("run")});
  EXPECT_EQ(outcome.code, 3) << outcome.error;
  EXPECT_TRUE(outcome.error.starts_with("node-loss: driver process (default),")) << outcome.error;
  EXPECT_TRUE(outcome.error.ends_with(" run node-loss --driver sim\n")) << outcome.error;
}

}  // namespace
}  // namespace skidpad::cli::testing
