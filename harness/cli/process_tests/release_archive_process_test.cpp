// Goal: the release archive needs nothing of its host, and the GitHub action runs it. Method: the archive of this build, as the only
// content of a root file system.
#include <gtest/gtest.h>

#include "harness/cli/assets.hpp"
#include "harness/cli/command_testing.hpp"
#include "harness/cli/installation.hpp"
#include "harness/driver/process/process_table.hpp"

namespace skidpad::cli::testing {
namespace {

using ::testing::HasSubstr;

class ReleaseArchive : public ::testing::Test {
 protected:
  void SetUp() override {
    if (!fs::exists("/var/lib/dpkg/info/etcd-server.list")) GTEST_SKIP() << "the archive is made from Debian's packages";
    if (shared_) return;
    shared_ = std::make_unique<Scratch>();
    const Outcome made = Command(*shared_, {"packaging/assemble.bash", SKIDPAD_BINARY_DIR "/..", shared_->path("root/un packed")}).wait();
    ASSERT_EQ(made.code, 0) << made.error;
  }
  static void TearDownTestSuite() { shared_.reset(); }

  Outcome shell(const std::string& script) const {
    return Command(scratch_, {"bash", "-ec", script}, {.directory = shared_->path()}).wait(180s);
  }

  /// With the inputs as action.yml passes them.
  Outcome action(std::map<std::string, std::string> environment) const {
    fs::remove(scratch_.path("GITHUB_OUTPUT"));
    for (const char* file : {"GITHUB_OUTPUT", "GITHUB_PATH", "GITHUB_STEP_SUMMARY"}) environment[file] = scratch_.path(file);
    environment.insert({{"GITHUB_ACTION_PATH", SKIDPAD_SOURCE_DIR},
                        {"RUNNER_TEMP", scratch_.path()},
                        {"RELEASES", "file://" + shared_->path()},
                        {"INPUT_OUT", "report"}});
    return Command(scratch_, {SKIDPAD_SOURCE_DIR "/packaging/action.bash"}, {scratch_.path(), std::move(environment)}).wait();
  }
  std::string outputs() const { return read_text(scratch_.path("GITHUB_OUTPUT")); }

  Scratch scratch_;
  static inline std::unique_ptr<Scratch> shared_;
};

TEST_F(ReleaseArchive, GivesAVerdictInAnEmptyRoot) {
  if (::geteuid() != 0) GTEST_SKIP() << "needs root";
  const Outcome simulated = shell("env -i $(command -v chroot) root '/un packed/bin/skidpad' run --profile=sparse");
  EXPECT_EQ(simulated.code, 0) << simulated.error;
  EXPECT_THAT(simulated.out, HasSubstr("PASS  node-loss  driver sim"));

  const Outcome real = shell(R"sh(mkdir -p root/proc root/dev
    unshare --mount sh -ec "mount -t proc proc root/proc; mount --rbind /dev root/dev; env -i $(command -v chroot) root '/un packed/bin/skidpad' run --out=real")sh");
  EXPECT_EQ(real.code, 0) << real.out << real.error;
  EXPECT_THAT(real.out, HasSubstr("PASS  node-loss  driver process"));
  for (const std::string& program : {skidpad, std::string("/usr/bin/etcd")}) {
    EXPECT_THAT(read_text(shared_->path("root/real/run.json")), HasSubstr(sha256_of_file(program)));
  }
}

// The machine provider finds a kubelet to upgrade by its arguments.
TEST_F(ReleaseArchive, KeepsTheLoaderOutOfTheProcessTable) {
  const std::vector<std::string> arguments{shared_->path("root/un packed/libexec/skidpad/bin/strace"), "--trace=execve", "sleep", "1"};
  Command started(scratch_, arguments);
  ASSERT_TRUE(started.wait_for_message("execve"));
  EXPECT_EQ(driver::process::find_process(started.pid()).value().argv, arguments);
}

TEST_F(ReleaseArchive, IsDownloadedCheckedAndRunByTheAction) {
  const std::string name = std::string("skidpad-") + version + "-linux-$(dpkg --print-architecture).tar.gz",
                    folder = std::string("v") + version;
  ASSERT_EQ(
      shell("mkdir " + folder + "; cd " + folder + "; tar -cf " + name + " -C ../root 'un packed'; sha256sum " + name + " >SHA256SUMS")
          .code,
      0);
  std::string scenario = read_text(SKIDPAD_SOURCE_DIR "/harness/cli/testdata/small.yaml");

  const Outcome passed = action(
      {{"INPUT_SCENARIO", scratch_.write("$(touch evaluated) *.yaml", scenario) + "\r\n"}, {"INPUT_DRIVER", "sim"}, {"INPUT_SEED", "3"}});
  EXPECT_EQ(passed.code, 0) << passed.error;
  EXPECT_EQ(outputs(), "verdict=pass\n");
  EXPECT_THAT(read_text(scratch_.path("GITHUB_STEP_SUMMARY")), HasSubstr("seed 3"));
  EXPECT_TRUE(fs::exists(scratch_.path("report/report.html")));
  EXPECT_FALSE(fs::exists(scratch_.path("evaluated")));

  const std::string met = "recovered_within: \"2m\"";
  scratch_.write("small.yaml", scenario.replace(scenario.find(met), met.size(), "nodes_replaced: 1"));
  EXPECT_EQ(action({{"INPUT_MATRIX", scratch_.write("matrix.yaml", "scenarios: [./small.yaml]\n")}, {"INPUT_OUT", "night"}}).code, 1);
  EXPECT_EQ(outputs(), "verdict=fail\n");

  const Outcome explored = action({{"INPUT_EXPLORE", "trials-pod-spreader"},
                                   {"INPUT_DRIVER", "sim"},
                                   {"INPUT_ARGUMENTS", "--runs=1"},
                                   {"INPUT_OUT", "trials"},
                                   {"GITHUB_ACTIONS", "true"}});
  EXPECT_THAT(explored.out, HasSubstr("title=The exploration is incomplete::")) << explored.error;
  EXPECT_EQ(outputs(), "verdict=unknown\n");

  EXPECT_EQ(action({}).code, 64);
  EXPECT_EQ(action({{"INPUT_SCENARIO", "node-loss"}, {"INPUT_KNOWN", "known.yaml"}}).code, 64);
  EXPECT_EQ(action({{"INPUT_SCENARIO", "node-loss"}, {"INPUT_ARGUMENTS", "--dry-run"}}).code, 64);
  EXPECT_EQ(action({{"INPUT_SCENARIO", "node-loss"}, {"INPUT_MATRIX", "matrix.yaml"}}).code, 64);
  ASSERT_EQ(shell("echo >" + folder + "/" + name).code, 0);
  EXPECT_THAT(action({{"INPUT_SCENARIO", "node-loss"}}).error, HasSubstr("does not match SHA256SUMS"));
  EXPECT_EQ(outputs(), "verdict=error\n");
}

}  // namespace
}  // namespace skidpad::cli::testing
