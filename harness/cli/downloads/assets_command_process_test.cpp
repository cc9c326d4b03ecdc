// `skidpad assets get` against a mirror on loopback.
#include <gtest/gtest.h>

#include "harness/cli/asset_folders.hpp"
#include "harness/cli/command_testing.hpp"
#include "harness/cli/downloads/mirror_testing.hpp"
#include "harness/runtime/archive.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::cli::testing {
namespace {

class GetAssets : public ::testing::Test {
 protected:
  using Offsets = std::vector<std::size_t>;
  static constexpr std::size_t piece = 40'000;

  GetAssets() {
    for (const char* name : control_plane_programs) {
      files_[binaries_ + name] = program_;
      files_[binaries_ + name + ".sha256"] = sum_of(program_);
    }
    publish_etcd("v3.6.5", runtime::pack_archive({{"e/etcd", "#!/bin/sh\necho etcd Version: 3.6.5\n"},
                                                  {"e/etcdctl", "ctl"},
                                                  {"e/etcdutl", "utl"},
                                                  {"e/README.md", "text"},
                                                  {"../../escaped", "text"}}));
  }

  static std::string sum_of(const std::string& bytes) { return runtime::to_hex(runtime::sha256(bytes)); }
  void publish_etcd(const std::string& release, const std::string& archive) {
    const std::string folder = "/etcd-io/etcd/releases/download/" + release + "/",
                      name = "etcd-" + release + "-linux-" + host_architecture + ".tar.gz";
    files_[folder + name] = archive;
    files_[folder + "SHA256SUMS"] = sum_of("other") + "  etcd-darwin.zip\r\n" + sum_of(archive) + "  " + name + "\r\n";
  }
  Mirror::Reply serve(const std::string& path, std::size_t offset) const {
    return files_.contains(path) ? Mirror::part_of(files_.at(path), offset) : Mirror::reply(404);
  }
  static Mirror::Reply first_piece(const Mirror::Reply& reply) { return {reply.bytes.substr(0, reply.bytes.find("\r\n\r\n") + 4 + piece)}; }

  Command start(const Scratch& output, std::vector<std::string> arguments = {"v1.34.3"}) {
    arguments.insert(arguments.begin(), {skidpad, "assets", "get"});
    return {output, arguments, user_};
  }
  Outcome get(std::vector<std::string> arguments = {"v1.34.3"}) { return start(scratch_, std::move(arguments)).wait(); }
  void expect_installed(const Outcome& outcome) {
    EXPECT_EQ(outcome.code, 0) << outcome.error;
    EXPECT_TRUE(read_text(folder_ + "/kube-scheduler") == program_);
    EXPECT_EQ(std::distance(fs::directory_iterator(directory_), {}), 1);
  }
  void expect_failure(const Outcome& outcome, int code, const std::string& said) {
    EXPECT_EQ(outcome.code, code) << outcome.error;
    EXPECT_NE(outcome.error.find(said), std::string::npos) << outcome.error;
    EXPECT_FALSE(fs::exists(code == 64 ? directory_ : folder_));
  }

  Scratch scratch_;
  const std::string directory_ = scratch_.path("my cache/skidpad/assets"), folder_ = directory_ + "/v1.34.3",
                    partial_ = directory_ + "/.v1.34.3.partial/kube-scheduler.part";
  const std::string binaries_ = std::string("/release/v1.34.3/bin/linux/") + host_architecture + "/";
  const std::string program_ = "#!/bin/sh\necho Kubernetes v1.34.3\n" + std::string(100'000, '#');
  std::map<std::string, std::string> files_;
  Mirror::Handler scheduler_;  ///< if set, answers the requests for that binary
  Mirror mirror_{[this](const Mirror::Request& request) {
    return scheduler_ && request.target.ends_with("scheduler") ? scheduler_(request) : serve(request.target, request.offset);
  }};
  CommandOptions user_{
      .environment = {{"SKIDPAD_ASSETS_MIRROR", mirror_.url()}, {"XDG_CACHE_HOME", scratch_.path("my cache")}, {"no_proxy", "*"}}};
};

TEST_F(GetAssets, InstallsOnlyTheProgramsAndPrintsACommandThatUsesThem) {
  const Outcome first = get({"1.34.3"});
  expect_installed(first);
  const std::set<fs::path> installed(fs::directory_iterator(folder_), {});
  EXPECT_EQ(installed.size(), 7U);
  EXPECT_TRUE(installed.contains(folder_ + "/etcdutl"));
  const std::string next = first.out.substr(first.out.find('\n'));
  const Outcome plan = Command(scratch_, {"sh", "-c", next.substr(0, next.size() - 1) + " --dry-run"}).wait();
  EXPECT_NE(plan.out.find("etcd 3.6.5 (--assets) " + folder_), std::string::npos) << plan.out << plan.error;

  const Offsets before = mirror_.offsets();
  EXPECT_NE(get().out.find("already"), std::string::npos);
  EXPECT_EQ(mirror_.offsets(), before);
}

TEST_F(GetAssets, ReplacesOnlyWhatIsDamagedOrAskedFor) {
  expect_installed(get());
  fs::resize_file(folder_ + "/kube-scheduler", 50);
  fs::remove(folder_ + "/etcdutl");
  expect_installed(get());
  EXPECT_EQ(read_text(folder_ + "/etcdutl"), "utl");
  publish_etcd("v3.4.37", runtime::pack_archive({{"e/etcd", "older"}, {"e/etcdctl", "ctl"}}));
  expect_installed(get({"v1.34.3", "--etcd=3.4.37"}));
  expect_installed(get());
  EXPECT_EQ(read_text(folder_ + "/etcd"), "older");
  EXPECT_FALSE(fs::exists(folder_ + "/etcdutl"));
  EXPECT_EQ(mirror_.offsets("apiserver"), Offsets{0});
}

TEST_F(GetAssets, ResumesWhenConnectionsBreak) {
  scheduler_ = [this](const Mirror::Request& request) {
    return mirror_.offsets("scheduler").size() == 2 ? Mirror::reply(503, "busy") : first_piece(Mirror::part_of(program_, request.offset));
  };
  expect_installed(get());
  EXPECT_EQ(mirror_.offsets("scheduler"), (Offsets{0, piece, piece, 2 * piece}));
}

TEST_F(GetAssets, StartsOverIfTheServerIgnoresRangesButNotForEver) {
  scheduler_ = [this](const Mirror::Request&) { return first_piece(Mirror::reply(200, program_)); };
  expect_failure(get(), 1, "run the command again");
  scheduler_ = [this](const Mirror::Request&) { return Mirror::reply(200, program_); };
  expect_installed(get());
}

TEST_F(GetAssets, DiscardsAPartOfAnotherFile) {
  for (const std::size_t size : {piece, 5 * piece}) {
    fs::remove_all(directory_);
    fs::create_directories(fs::path(partial_).parent_path());
    std::ofstream(partial_) << std::string(size, 'x');
    expect_installed(get());
  }
}

TEST_F(GetAssets, KilledLeavesNoReleaseAndTheNextCallResumes) {
  const Mirror hanging([this](const Mirror::Request& request) {
    return request.target.ends_with("scheduler") ? Mirror::Reply{first_piece(serve(request.target, 0)).bytes, true}
                                                 : serve(request.target, 0);
  });
  const Scratch first_output, second_output;
  Command first = start(first_output, {"v1.34.3", "--mirror=" + hanging.url()});
  while (first.running() && read_text(partial_).size() < piece) std::this_thread::sleep_for(5ms);
  EXPECT_NE(run_skidpad(scratch_, {"list", "releases", "--assets=" + directory_}).error.find("holds no version"), std::string::npos);
  Command second = start(second_output);
  ASSERT_TRUE(second.wait_for_message("waiting for another download"));
  first.signal(SIGKILL);
  expect_installed(second.wait());
  EXPECT_EQ(mirror_.offsets("scheduler"), Offsets{piece});
  EXPECT_EQ(mirror_.offsets("apiserver"), Offsets{});
}

TEST_F(GetAssets, FollowsRedirectsAndKeepsThePasswordToItself) {
  const Mirror front([this](const Mirror::Request& request) {
    return request.head.find("Authorization: Basic") == std::string::npos
               ? Mirror::reply(401)
               : Mirror::reply(302, "moved", "Location: " + mirror_.url() + request.target + "\r\n");
  });
  const std::string flag = "--mirror=http://me:s3cret@" + front.host() + "/";
  expect_failure(get({"v1.34.99", flag}), 64, "error: " + front.url() + "/release/v1.34.99/");
  expect_installed(get({"v1.34.3", flag}));
}

TEST_F(GetAssets, UsesTheProxy) {
  const Mirror proxy([this](const Mirror::Request& request) { return serve(request.target.substr(mirror_.url().size()), request.offset); });
  user_.environment["http_proxy"] = proxy.url();
  user_.environment["no_proxy"] = user_.environment["NO_PROXY"] = "";
  expect_installed(get());
  EXPECT_EQ(mirror_.offsets(), Offsets{});
}

TEST_F(GetAssets, InstallsNothingFromABadMirror) {
  scheduler_ = [](const Mirror::Request&) { return Mirror::reply(200, "altered"); };
  expect_failure(get(), 1, "kube-scheduler: wrong checksum");
  scheduler_ = nullptr;
  publish_etcd("v3.6.5", runtime::pack_archive({{"../etcd", "outside"}}));
  expect_failure(get(), 1, "holds no file etcd");
  publish_etcd("v3.6.5", "text");
  expect_failure(get(), 1, "is not a tar archive");
  files_[binaries_ + "kube-apiserver.sha256"] = "<html>Please log in</html>";
  expect_failure(get(), 1, "holds no SHA-256 checksum");
  files_[binaries_ + "kube-apiserver.sha256"] = std::string(2 << 20, '0');
  expect_failure(get(), 1, "larger than 1 MiB");
}

TEST_F(GetAssets, RefusesBadInputAndChangesNothing) {
  for (const char* release : {"latest", "v1.34", "v1.34.3-/../x"}) expect_failure(get({release}), 64, "is not a version");
  for (const std::string& mirror : {mirror_.host(), mirror_.url() + "/a\nb"}) {
    expect_failure(get({"v1.34.3", "--mirror", mirror}), 64, "expected a URL");
  }
  expect_failure(get({"v1.34.3", "--etcd=3.6.99"}), 64, "v3.6.99/SHA256SUMS does not exist");
  expect_failure(get({"v1.34.3", "--out=" + scratch_.write("file", "")}), 64, "expected a directory");
  fs::create_directories(scratch_.path("own/v1.34.3"));
  const std::string own = scratch_.write("own/v1.34.3/kube-apiserver", "my build");
  expect_failure(get({"v1.34.3", "--out=" + scratch_.path("own")}), 64, "was not made by this command");
  EXPECT_EQ(read_text(own), "my build");
  user_.environment["PATH"] = scratch_.path();
  expect_failure(get(), 64, "install the package curl");
}

}  // namespace
}  // namespace skidpad::cli::testing
