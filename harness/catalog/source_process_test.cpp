// Catalogs in git repositories, with the real program git.
#include "harness/catalog/source.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <thread>

#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::catalog {
namespace {

namespace fs = std::filesystem;

class GitSourceTest : public ::testing::Test {
 protected:
  GitSourceTest() : folder_(fs::path(::testing::TempDir()) / ("skidpad-git-source-" + std::to_string(::getpid()))) {
    fs::create_directories(folder_);
    fs::copy(SKIDPAD_SOURCE_DIR "/harness/catalog/testdata/catalog", folder_ / "work", fs::copy_options::recursive);
    run("git init --quiet --initial-branch=stable .");
    commit();
  }
  ~GitSourceTest() override { fs::remove_all(folder_); }

  void run(const std::string& command) const {
    ASSERT_EQ(std::system(("cd '" + (folder_ / "work").string() + "' && " + command).c_str()), 0) << command;
  }
  void commit() const { run("git add . && git -c user.name=test -c user.email=test@example.com commit --quiet --message=change"); }
  CatalogSource source(const std::string& address, const std::string& branch = "") {
    SourceOptions options;
    options.location = read_location(address, branch).value();
    options.cache = (folder_ / "cache").string();
    return {runtime_, std::move(options)};
  }
  std::string address() const { return "git+file://" + (folder_ / "work").string(); }
  void look(CatalogSource& source) { runtime_.run_until_complete(source.look()); }

  fs::path folder_;
  runtime::RealRuntime runtime_;
};

TEST_F(GitSourceTest, FollowsABranchAndKeepsWhatItHasWhileThatIsAway) {
  CatalogSource followed = source(address(), "stable");
  look(followed);
  ASSERT_TRUE(followed.catalog()) << followed.state().why;
  EXPECT_EQ(followed.catalog()->templates.front().versions.size(), 3U);
  fs::copy(folder_ / "work/infra-templates/kubernetes/2", folder_ / "work/infra-templates/kubernetes/3", fs::copy_options::recursive);
  commit();
  look(followed);
  EXPECT_EQ(followed.catalog()->templates.front().versions.size(), 4U);

  fs::rename(folder_ / "work", folder_ / "away");
  look(followed);
  EXPECT_EQ(followed.catalog()->templates.front().versions.size(), 4U);
  EXPECT_TRUE(followed.state().away_since);
  EXPECT_NE(followed.state().why.find("git fetch"), std::string::npos) << followed.state().why;
  CatalogSource after_restart = source(address(), "stable");
  look(after_restart);
  ASSERT_TRUE(after_restart.catalog());
  EXPECT_TRUE(after_restart.state().away_since);
}

TEST_F(GitSourceTest, ReadsARepositoryThatAnyWebServerGives) {
  // Such a server gives files alone, and knows nothing of git.
  run("git clone --quiet --bare . ../served.git && git -C ../served.git update-server-info");
  const int port = 20'000 + static_cast<int>(::getpid() % 20'000);
  runtime::RealRuntime runtime;
  const std::string serve = "cd '" + folder_.string() + "' && exec python3 -m http.server " + std::to_string(port) +
                            " --bind 127.0.0.1 > server.log 2>&1 & echo $! > '" + (folder_ / "server.pid").string() + "'";
  if (std::system("command -v python3 > /dev/null") != 0) GTEST_SKIP() << "needs python3";
  ASSERT_EQ(std::system(serve.c_str()), 0);
  CatalogSource followed = source("http://127.0.0.1:" + std::to_string(port) + "/served.git");
  for (int tries = 0; tries < 100 && !followed.catalog(); ++tries) {
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
    look(followed);
  }
  (void)std::system(("kill $(cat '" + (folder_ / "server.pid").string() + "')").c_str());
  ASSERT_TRUE(followed.catalog()) << followed.state().why;
  EXPECT_EQ(followed.catalog()->templates.front().versions.size(), 3U);
}

/// Goal: nobody sees a password. Method: in the place of git stands a program that writes down how it was called, and complains with the
/// password.
TEST_F(GitSourceTest, TellsItsPasswordToNobody) {
  const fs::path programs = folder_ / "programs", calls = folder_ / "calls";
  fs::create_directories(programs);
  std::ofstream(programs / "git") << "#!/bin/sh\n{ echo \"$@\"; env; } >> '" << calls.string()
                                  << "'\ncase \"$*\" in *init*) exit 0;; esac\necho \"fatal: no access with s3cret\" >&2\nexit 128\n";
  fs::permissions(programs / "git", fs::perms::owner_all);
  const std::string path = std::getenv("PATH");
  ::setenv("PATH", (programs.string() + ":" + path).c_str(), 1);
  CatalogSource refused = source("https://me:s3cret@example.com/catalog.git");
  look(refused);
  ::setenv("PATH", path.c_str(), 1);
  std::ifstream stream(calls);
  const std::string called{std::istreambuf_iterator<char>(stream), {}};
  EXPECT_NE(called.find("https://example.com/catalog.git"), std::string::npos) << called;
  EXPECT_EQ(called.find("s3cret"), std::string::npos);
  EXPECT_FALSE(refused.catalog());
  EXPECT_NE(refused.state().why.find("no access with ***"), std::string::npos) << refused.state().why;
  EXPECT_FALSE(fs::exists(folder_ / "cache/credentials")) << "it stays no longer than it is needed";
}

}  // namespace
}  // namespace skidpad::catalog
