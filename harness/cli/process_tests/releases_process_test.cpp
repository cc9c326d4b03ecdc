// Releases that a user names on the command line: pairs that are allowed, and everything that is refused before a cluster is touched.
#include <gtest/gtest.h>

#include "harness/cli/assets.hpp"
#include "harness/cli/downloads/checksums.hpp"
#include "harness/cli/command_testing.hpp"

namespace skidpad::cli {
namespace {

using namespace testing;

/// Folders of programs that only say which version they are.
class ReleaseFolders {
 public:
  ReleaseFolders() {
    for (const char* version : {"v1.32.13", "v1.33.12", "1.34.9"}) {
      for (const char* name : {"kube-apiserver", "kube-controller-manager", "kube-scheduler"}) {
        put(std::string(version) + "/" + name, version);
      }
    }
    put("v1.35.0/kube-apiserver", "v1.35.0");
  }
  void put(const std::string& file, std::string version) const {
    if (!version.starts_with('v')) version = "v" + version;
    fs::create_directories(fs::path(scratch.path("dir/" + file)).parent_path());
    scratch.write("dir/" + file, "#!/bin/sh\necho Kubernetes " + version + "\n");
    ::chmod(scratch.path("dir/" + file).c_str(), 0755);
  }
  std::string assets() const { return "--assets=" + scratch.path("dir"); }
  Scratch scratch;
};

TEST(ListReleases, SaysWhichPairsAreAllowedAndWhatIsNotWhole) {
  const ReleaseFolders folders;
  const Outcome listed = run_skidpad(folders.scratch, {"list", "releases", folders.assets()});
  EXPECT_EQ(listed.code, 64) << "a release that is not whole";
  EXPECT_EQ(line_count(listed.error), 1U) << listed.error;
  EXPECT_NE(listed.error.find("v1.35.0/kube-controller-manager: No such file"), std::string::npos) << listed.error;
  EXPECT_NE(listed.out.find("v1.32.13     v1.33.12     allowed"), std::string::npos) << listed.out;
  EXPECT_NE(listed.out.find("v1.32.13     v1.34.9      no: it skips v1.33"), std::string::npos) << listed.out;
  EXPECT_EQ(line_count(listed.out), 7U) << listed.out;
  const auto json = Json::parse(run_skidpad(folders.scratch, {"list", "releases", "--json", folders.assets()}).out);
  EXPECT_EQ(json.at(0), Json::parse(R"({"name": "v1.32.13", "upgrades_to": ["v1.33.12"]})"));
}

TEST(ListReleases, NamesWhatWasAlteredWhereverItsChecksumIs) {
  const ReleaseFolders folders;
  fs::remove_all(folders.scratch.path("dir/v1.35.0"));
  const std::string folder = "dir/v1.33.12/", program = folders.scratch.path(folder + "kube-scheduler");
  const std::string right = sha256_of_file(program), wrong(64, 'a');
  std::string shouted = right;
  for (char& c : shouted) c = static_cast<char>(std::toupper(c));
  const struct {
    const char* file;
    std::string text;
    const char* said;  ///< "" = it is well
  } cases[] = {
      {"kube-scheduler.sha256", right, ""},
      {"kube-scheduler.sha256", right + "  kube-scheduler\n", ""},
      {"kube-scheduler.sha256", "\xef\xbb\xbf" + shouted + " *kube-scheduler\r\n", ""},
      {"kube-scheduler.sha256", wrong, "kube-scheduler was altered"},
      {"kube-scheduler.sha256", "see the web site\n", "kube-scheduler.sha256 holds no checksum"},
      {"SHA256SUMS", right + "  ./kube-scheduler\n" + wrong + "  kubectl\n", ""},
      {"SHA256SUMS", wrong + "  bin/linux/arm64/kube-scheduler\n" + right + "  bin/linux/amd64/kube-scheduler\n", ""},
      {"SHA256SUMS", "SHA256 (kube-scheduler) = " + right + "\n", ""},
      {"SHA256SUMS", wrong + "  kubernetes-server-linux-amd64.tar.gz\n", ""},
      {"SHA256SUMS", right + "  kube-apiserver\n" + wrong + "  kube-scheduler\n", "kube-scheduler was altered"},
  };
  for (const auto& each : cases) {
    folders.scratch.write(folder + each.file, each.text);
    const Outcome listed = run_skidpad(folders.scratch, {"list", "releases", folders.assets()});
    const bool is_well = std::string(each.said).empty();
    const std::string text = std::string(each.file) + ": " + each.text + listed.error;
    EXPECT_EQ(listed.code, is_well ? 0 : 64) << text;
    EXPECT_EQ(line_count(listed.error), is_well ? 0U : 1U) << text;
    EXPECT_NE(listed.error.find(each.said), std::string::npos) << text;
    fs::remove(folders.scratch.path(folder + each.file));
  }
}

TEST(RunUpgrade, RefusesAReleaseToBeginWithThatIsNotWhole) {
  const ReleaseFolders folders;
  const std::vector<std::string> run = {
      "run", "upgrade", "--driver=process", "--from=v1.32.13", "--to=v1.33.12", folders.assets(), "--out=" + folders.scratch.path("out")};
  const auto refused = [&](const std::string& said) {
    const Outcome outcome = run_skidpad(folders.scratch, run);
    EXPECT_EQ(outcome.code, 64) << outcome.error;
    EXPECT_EQ(line_count(outcome.error), 1U) << outcome.error;
    EXPECT_NE(outcome.error.find(said), std::string::npos) << outcome.error;
    EXPECT_FALSE(fs::exists(folders.scratch.path("out")));
  };
  folders.scratch.write("dir/v1.32.13/SHA256SUMS", std::string(64, '0') + "  kube-apiserver\n");
  refused("v1.32.13/kube-apiserver was altered");
  fs::remove(folders.scratch.path("dir/v1.32.13/SHA256SUMS"));
  fs::remove(folders.scratch.path("dir/v1.32.13/kube-apiserver"));
  refused("v1.32.13/kube-apiserver: No such file");
  folders.put("v1.32.13/kube-apiserver", "v1.32.13");
  folders.scratch.write("dir/v1.32.13/kube-scheduler", "#!/bin/sh\necho etcd Version: 3.5.33\n");
  refused("v1.32.13/kube-scheduler answered --version with");
}

TEST(RunUpgrade, RefusesWhatIsNoReleaseToGoToInOneLine) {
  const ReleaseFolders folders;
  folders.put("v1.33.13/kube-apiserver", "v1.33.12");  // another one than its folder says
  folders.put("v1.33.14/kube-apiserver", "v1.33.14");
  folders.scratch.write("dir/v1.33.14/kube-apiserver.sha256", std::string(64, '0') + "  kube-apiserver\n");
  folders.put("v1.33.14/kube-controller-manager", "v1.33.14");
  folders.put("v1.33.14/kube-scheduler", "v1.33.14");
  const struct {
    const char* to;
    const char* said;
  } cases[] = {
      {"--to=soon", "\"soon\" is no version"},
      {"--to=v1.34.9", "it skips v1.33"},
      {"--to=v1.32.13", "it is the same release"},
      {"--to=v1.36.0", "v1.36.0 is not in"},
      {"--to=v1.35.0", "v1.35.0/kube-controller-manager: No such file"},
      {"--to=v1.33.13", "v1.33.13/kube-apiserver says that it is v1.33.12"},
      {"--to=v1.33.14", "v1.33.14/kube-apiserver was altered"},
  };
  for (const auto& each : cases) {
    const Outcome refused = run_skidpad(folders.scratch, {"run", "upgrade", "--driver=process", "--from=v1.32.13", each.to,
                                                          folders.assets(), "--out=" + folders.scratch.path("out")});
    EXPECT_EQ(refused.code, 64) << each.to;
    EXPECT_NE(refused.error.find(each.said), std::string::npos) << each.to << ": " << refused.error;
    EXPECT_EQ(line_count(refused.error), 1U) << refused.error;
    EXPECT_FALSE(fs::exists(folders.scratch.path("out"))) << each.to;
  }
  const Outcome planned = run_skidpad(
      folders.scratch, {"run", "upgrade", "--driver=process", "--from=v1.32.13", "--to=v1.33.12", folders.assets(), "--dry-run"});
  EXPECT_EQ(planned.code, 0) << planned.error;
  EXPECT_EQ(planned.out.find("not run"), std::string::npos) << planned.out;
}

TEST(Upgrade, OfAClusterThatIsNotThereIsRefused) {
  const Scratch scratch;
  EXPECT_EQ(run_skidpad(scratch, {"upgrade", "--to=v1.33.12"}).code, 64);
  EXPECT_EQ(run_skidpad(scratch, {"upgrade", "--to=soon"}).code, 64);
  EXPECT_EQ(run_skidpad(scratch, {"upgrade"}).code, 64);
}

}  // namespace
}  // namespace skidpad::cli
