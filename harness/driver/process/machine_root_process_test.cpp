// What the programs of a machine can do to the host. Each test is harmless even if the machine were not confined: it writes only to
// directories of its own, and otherwise looks at mounts, capabilities and permissions.
#include <gtest/gtest.h>
#include <linux/capability.h>

#include <filesystem>

#include "harness/driver/process/host_features.hpp"
#include "harness/driver/process/process_backend.hpp"
#include "harness/driver/process/process_test_helpers.hpp"
#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::driver::process::test {
namespace {

namespace fs = std::filesystem;

class MachineRoot : public testing::Test {
 protected:
  void SetUp() override {
    const HostFeatures features = detect();
    if (!is_root() || features.best_isolation() != Isolation::namespaces || !features.has(HostFeature::overlayfs)) {
      GTEST_SKIP() << "needs root, namespaces and overlayfs";
    }
    ProcessBackendOptions options{
        .run = "test-" + std::to_string(::getpid()), .state_directory = host_directory_in("/var/tmp"), .address_prefix = "10.240"};
    options.visible_paths = {visible_.path()};
    options.watched_paths = {watched_.path()};
    options.real_kubelet = "/bin/bash";
    options.environment = {{"PATH", "/usr/bin:/bin"}};
    backend_ = std::make_unique<ProcessBackend>(runtime_, &links_, std::move(options));
  }
  ~MachineRoot() override {
    backend_.reset();
    for (const std::string& directory : on_host_) fs::remove_all(directory);
  }

  /// A new directory of the host, with the file `old`.
  std::string host_directory_in(const std::string& parent) {
    std::string path = parent + "/skidpad-test-XXXXXX";
    EXPECT_NE(::mkdtemp(path.data()), nullptr);
    EXPECT_TRUE(write_text(path + "/old", "host\n"));
    return on_host_.emplace_back(path);
  }

  static Machine machine_with(const std::string& name, const std::string& script) {
    const std::string shell = name == "with-real-kubelet" ? "/bin/bash" : "/bin/sh";
    Machine machine;
    machine.spec.name = name;
    machine.spec.address = "10.240.1.1";
    machine.spec.units = {
        {.name = "script", .argv = {shell, "-c", "(" + script + ") >printing 2>&1; mv printing printed; exec sleep 100"}}};
    return machine;
  }

  /// Boots the machine, and switches it off when the script has ended. @return  what that printed
  std::string printed_on(const std::string& name, const std::string& script, const std::function<void()>& meanwhile = [] {}) {
    const Machine machine = machine_with(name, script);
    const std::string file = backend_->root(name) + "/printed";
    fs::remove(file);
    if (const auto on = runtime_.run_until_complete(backend_->power_on(machine)); !on) return on.error().message;
    meanwhile();
    EXPECT_TRUE(eventually([&file] { return fs::exists(file); }, 60'000));
    EXPECT_TRUE(runtime_.run_until_complete(backend_->power_off(name)));
    const auto text = read_text(file);
    return text ? text.value() : text.error().message;
  }

  TemporaryDirectory visible_, watched_;
  std::vector<std::string> on_host_;
  runtime::RealRuntime runtime_;
  Switch links_{1};
  std::unique_ptr<ProcessBackend> backend_;
};

TEST_F(MachineRoot, KeepsWritesOnItsOwnDiskOverAPowerFailureUntilItIsReinstalled) {
  const std::vector<std::string> places{host_directory_in("/var/tmp"), host_directory_in("/var/lib"), host_directory_in("/tmp"),
                                        visible_.path()};
  std::string each = "for d in";
  for (const std::string& place : places) each += " " + place;
  const std::string read = each + "; do cat $d/new 2>/dev/null || echo none; done";
  EXPECT_EQ(printed_on("a", each + "; do mkdir -p $d && echo a >$d/new && echo a >>$d/old; done; cat " + places[0] + "/old"), "host\na\n");
  for (const std::string& place : places) EXPECT_FALSE(fs::exists(place + "/new")) << place;
  EXPECT_EQ(read_text(places[0] + "/old").value(), "host\n");
  EXPECT_EQ(printed_on("a", read), "a\na\na\na\n");
  EXPECT_EQ(printed_on("b", read + "; ls ../.."), "none\nnone\nnone\nnone\nb\n");
  EXPECT_TRUE(runtime_.run_until_complete(backend_->install(machine_with("a", ""), {})));
  EXPECT_EQ(printed_on("a", read), "none\nnone\nnone\nnone\n");
}

TEST_F(MachineRoot, StartsWithoutTheDataAndSocketsOfTheHostsServices) {
  std::string each = "for d in";
  for (const char* parent : {"/var/lib", "/run", "/tmp", "/dev/shm"}) each += " " + host_directory_in(parent);
  EXPECT_EQ(printed_on("a", each + "; do test -e $d; echo $?; done"), "1\n1\n1\n1\n");
}

TEST_F(MachineRoot, SeesWhatTheHostPutsIntoAWatchedDirectoryAndCannotWriteThere) {
  const std::string news = watched_.path() + "/news";
  const auto publish = [&] {
    EXPECT_TRUE(eventually([this] { return fs::exists(backend_->root("a") + "/looked"); }, 60'000));
    EXPECT_TRUE(write_text(news, ""));
  };
  EXPECT_EQ(printed_on("a", "until test -e " + news + "; do touch looked; sleep 0.01; done; test -w " + news + "; echo $?", publish),
            "1\n");
}

TEST_F(MachineRoot, IsTheHostsWhereARealKubeletHasToShareFilesWithItsRuntime) {
  const std::string shared = host_directory_in("/var/tmp"), hidden = host_directory_in("/tmp");
  EXPECT_EQ(printed_on("with-real-kubelet", "echo a >" + shared + "/new; test -e " + hidden + "; echo $?; tail -1 /etc/hosts"),
            "1\n10.240.1.1 with-real-kubelet\n");
  EXPECT_TRUE(fs::exists(shared + "/new"));
}

TEST_F(MachineRoot, HasNoDeviceOfTheHost) {
  EXPECT_EQ(printed_on("a", "find /dev -type b -o -type c | sort | xargs"),
            "/dev/full /dev/null /dev/pts/ptmx /dev/random /dev/tty /dev/urandom /dev/zero\n");
  EXPECT_EQ(printed_on("a", "mknod null c 1 3 2>/dev/null; echo $?; grep -v nodev /proc/self/mounts | cut -d' ' -f2 | xargs"),
            "1\n/dev /dev/pts\n");
}

TEST_F(MachineRoot, HasNoKernelSettingThatItCouldWrite) {
  const std::string outside_processes = "$(ls -d /proc/* | grep -v '/[0-9]*$') /sys";
  EXPECT_EQ(printed_on("a", "find " + outside_processes +
                                " -type f -perm /222 -writable 2>/dev/null | head; test -r /proc/sys/kernel/panic; echo $?"),
            "0\n");
}

/// Without these it can neither reboot the host, nor undo what the tests above show.
TEST_F(MachineRoot, LacksTheCapabilitiesThatReachTheHost) {
  std::istringstream sets(printed_on("a", "grep ^Cap /proc/self/status | cut -f2"));
  int count = 0;
  for (std::uint64_t set = 0; sets >> std::hex >> set; ++count) {
    for (const int capability :
         {CAP_SYS_BOOT, CAP_SYS_ADMIN, CAP_SYS_MODULE, CAP_SYS_RAWIO, CAP_SYS_TIME, CAP_MKNOD, CAP_DAC_READ_SEARCH, CAP_SYSLOG, CAP_BPF}) {
      EXPECT_EQ(set >> capability & 1, 0U) << capability;
    }
  }
  EXPECT_EQ(count, 5);
  for (const std::string space : {"pid", "ipc"}) {
    const std::string own = printed_on("a", "readlink /proc/self/ns/" + space);
    EXPECT_TRUE(own.starts_with(space + ":[")) << own;
    EXPECT_NE(own, fs::read_symlink("/proc/self/ns/" + space).string() + "\n");
  }
}

}  // namespace
}  // namespace skidpad::driver::process::test
