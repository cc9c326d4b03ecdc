// The whole way of a release, as docs/how-to/release.md has it: its commands are run as they stand.
#include <gtest/gtest.h>

#include "harness/cli/command_testing.hpp"
#include "harness/runtime/run_count_testing.hpp"

namespace skidpad::cli {
namespace {

using namespace testing;

/// What lies between "```sh" and "```", one after the other.
std::string commands_of(const std::string& page) {
  std::string commands;
  constexpr std::string_view begin = "\n```sh\n", end = "\n```\n";
  for (std::size_t at = 0; (at = page.find(begin, at)) != std::string::npos;) {
    at += begin.size();
    const std::size_t stop = page.find(end, at);
    commands += page.substr(at, stop - at) + "\n";
    at = stop;
  }
  return commands;
}

/// Our own components, as others' builds: each says that it is of its release.
void build(const Scratch& scratch, const std::string& release, const std::string& more = "") {
  fs::create_directories(scratch.path("builds/" + release));
  for (const char* component : {"kube-apiserver", "kube-controller-manager", "kube-scheduler"}) {
    const std::string file = "builds/" + release + "/" + component;
    scratch.write(file,
                  "#!/bin/sh\nSKIDPAD_RELEASE=" + release + " " + more + " exec " SKIDPAD_BINARY_DIR "/fakes/" + component + " \"$@\"\n");
    ::chmod(scratch.path(file).c_str(), 0755);
  }
}

TEST(WayOfARelease, GoesFromABuildToAClusterAndBackAsItsPageSays) {
  if (!runtime::run_count(false, true)) GTEST_SKIP() << "takes minutes; ./dev test --all runs it";
  if (::geteuid() != 0) GTEST_SKIP() << "needs root";
  const Scratch scratch;
  if (Command(scratch, {"kubectl", "wait", "--help"}).wait().out.find("jsonpath='{.status.") == std::string::npos) {
    GTEST_SKIP() << "needs a kubectl that can wait for a field, as the page says";
  }
  build(scratch, "v1.32.13");
  build(scratch, "v1.33.12");
  build(scratch, "v1.33.13", "SKIDPAD_FLAW=errors_later");
  const std::string script = scratch.write("way.sh", "set -eu\n" + commands_of(read_text(SKIDPAD_SOURCE_DIR "/docs/how-to/release.md")));
  CommandOptions options;
  options.directory = scratch.path();
  options.environment = {{"PATH", SKIDPAD_BINARY_DIR ":" + std::string(std::getenv("PATH"))}};
  Command way(scratch, {"bash", script}, options);
  const Outcome end = way.wait(20min);
  EXPECT_EQ(end.code, 0) << end.out << end.error;
  (void)run_skidpad(scratch, {"down", "--name=lab"});  // whatever went wrong
  std::size_t at = 0;
  for (const char* said : {"PASS  Kubernetes v1.33.12-1", "published  catalog/infra-templates/kubernetes/1", "the night failed",
                           "FAIL  Kubernetes v1.33.13-1", "stopped at the gate", "v1.33.12-1   Upgraded",
                           "withdrawn  catalog/infra-templates/kubernetes/1", "v1.32.13-1   Active", "cluster lab is down, nothing left"}) {
    at = end.out.find(said, at);
    ASSERT_NE(at, std::string::npos) << said << " is not said, or too early:\n" << end.out << end.error;
  }
}

void publish_version(const Scratch& scratch, const std::string& number, const std::string& version) {
  const std::string folder = "catalog/infra-templates/kubernetes/" + number;
  fs::create_directories(scratch.path(folder));
  scratch.write(folder + "/rancher-compose.yml", ".catalog:\n  name: Kubernetes\n  version: " + version + "\n");
  scratch.write(folder + "/docker-compose.yml", "version: '2'\n");
}

/// Waits until the cluster is offered a version.
Outcome wait_for_offer(const Scratch& scratch, const std::string& cluster, const std::string& version) {
  CommandOptions options;
  options.environment = {{"KUBECONFIG", scratch.path("state/" + cluster + "/kubeconfig")}};
  // Debian 12's kubectl cannot wait for a field.
  const std::string wait =
      "until [[ $(kubectl get clustertemplate cluster -o 'jsonpath={.status.offer}') == " + version + " ]]; do sleep 0.2; done";
  return Command(scratch, {"timeout", "100", "bash", "-c", wait}, options).wait(110s);
}

// The folder lies below /tmp, of which machines see only what they are shown.
TEST(UpWithACatalog, OffersTheClusterItsNewerVersions) {
  if (::geteuid() != 0) GTEST_SKIP() << "needs root";
  const Scratch scratch;
  publish_version(scratch, "0", "v1.32.13-1");
  publish_version(scratch, "1", "v1.33.12-1");
  scratch.write("catalog/infra-templates/kubernetes/config.yml", "name: Kubernetes\nversion: v1.32.13-1\n");
  const Outcome up = run_skidpad(
      scratch, {"up", "--name=offered", "--topology=standalone", "--workers=0", "--no-healer", "--catalog=" + scratch.path("catalog")});
  EXPECT_EQ(up.code, 0) << up.error;
  const Outcome offered = wait_for_offer(scratch, "offered", "v1.33.12-1");
  EXPECT_EQ(offered.code, 0) << offered.out << offered.error;
  publish_version(scratch, "2", "v1.33.77-1");  // of a release that nobody knew when the cluster was made
  const Outcome later = wait_for_offer(scratch, "offered", "v1.33.77-1");
  EXPECT_EQ(later.code, 0) << later.out << later.error;
  EXPECT_EQ(run_skidpad(scratch, {"down", "--name=offered"}).code, 0);
}

/// Goal: a cluster follows a catalog that its machines cannot reach. Method: a server on this machine alone, whose repository gets a
/// version meanwhile.
TEST(UpWithACatalog, FollowsARepository) {
  if (::geteuid() != 0) GTEST_SKIP() << "needs root";
  const Scratch scratch;
  const auto commit = [&scratch] {
    const std::string commands =
        "cd " + scratch.path("catalog") +
        " && git init --quiet && git add . && git -c user.name=a -c user.email=a@example.com commit --quiet --message=change";
    ASSERT_EQ(Command(scratch, {"bash", "-c", commands}).wait().code, 0);
  };
  publish_version(scratch, "0", "v1.32.13-1");
  scratch.write("catalog/infra-templates/kubernetes/config.yml", "name: Kubernetes\nversion: v1.32.13-1\n");
  commit();
  const Scratch of_server;  // commands of one place share the files of what they print
  const std::string port = std::to_string(20'000 + ::getpid() % 10'000), address = "git://127.0.0.1:" + port + "/catalog";
  Command server(of_server, {"git", "daemon", "--verbose", "--reuseaddr", "--export-all", "--base-path=" + scratch.path(),
                             "--listen=127.0.0.1", "--port=" + port});
  ASSERT_TRUE(server.wait_for_message("Ready to rumble", 20s)) << server.error();
  const Outcome up =
      run_skidpad(scratch, {"up", "--name=follows", "--topology=standalone", "--workers=0", "--no-healer", "--catalog=" + address});
  EXPECT_EQ(up.code, 0) << up.error;
  publish_version(scratch, "1", "v1.32.14-1");
  commit();
  const Outcome offered = wait_for_offer(scratch, "follows", "v1.32.14-1");
  EXPECT_EQ(offered.code, 0) << offered.out << offered.error;
  EXPECT_NE(run_skidpad(scratch, {"status", "--name=follows"}).out.find("catalog " + address + "\n"), std::string::npos);
  EXPECT_EQ(run_skidpad(scratch, {"down", "--name=follows"}).code, 0);
  server.signal(SIGTERM), server.wait(10s);
  EXPECT_EQ(traces_of(scratch.path()), std::vector<std::string>());
  const Outcome refused = run_skidpad(scratch, {"up", "--name=follows", "--catalog=git+file://" + scratch.path("nothing")});
  EXPECT_EQ(refused.code, 64);
  EXPECT_EQ(line_count(refused.error), 1U) << refused.error;
  EXPECT_FALSE(fs::exists(scratch.path("state/follows.catalog")));
}

}  // namespace
}  // namespace skidpad::cli
