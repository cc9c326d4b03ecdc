// Real nodes as far as this backend can tell: machines with sshd, reached, broken and set right again.
#include <gtest/gtest.h>

#include <fstream>

#include "harness/machines/node_command.hpp"
#include "harness/machines/node_faults.hpp"
#include "harness/machines/node_facts.hpp"
#include "harness/machines/node_machines_testing.hpp"
#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::machines {
namespace {

using namespace std::chrono_literals;
using runtime::ErrorCode;
using runtime::RealRuntime;
using runtime::RealRuntimeOptions;
using testing::TestMachines;

RealRuntimeOptions quiet() {
  RealRuntimeOptions options;
  options.log_level = runtime::LogLevel::error;
  return options;
}

class NodeBackendTest : public ::testing::Test {
 protected:
  void SetUp() override {
    const std::string reason = testing::why_no_machines();
    if (!reason.empty()) GTEST_SKIP() << reason;
    machines_ = std::make_unique<TestMachines>(3);
    runtime_ = std::make_unique<RealRuntime>(quiet());
    for (int machine = 1; machine <= 3; ++machine) before_.push_back(machines_->traces(machine));
  }
  void TearDown() override {
    if (!backend_) return;
    // Each test ends as a run does, and leaves the machines as they were.
    const Result<void> taken = done(backend_->take_back());
    EXPECT_TRUE(taken) << taken.error().message;
    for (int machine = 1; machine <= 3; ++machine) EXPECT_EQ(machines_->traces(machine), before_[static_cast<std::size_t>(machine - 1)]);
    EXPECT_FALSE(std::filesystem::exists(options_.state_directory + "/nodes/test-1"));
    backend_.reset();
  }

  template <class T>
  T done(Task<T> task) {
    return runtime_->run_until_complete(std::move(task));
  }
  Task<bool> wait(Duration duration) {
    co_await runtime_->sleep_for(duration);
    co_return true;
  }
  /// The backend, ready to use.
  NodeBackend& start(std::vector<InventoryNode> inventory) {
    options_.run_id = "test-1";
    options_.state_directory = machines_->directory() + "/state";
    options_.contact_lost_after = 30s;  // no guardian acts only because this host is busy
    backend_ = make_node_backend(*runtime_, std::move(inventory), options_);
    const Result<void> prepared = done(backend_->prepare());
    EXPECT_TRUE(prepared) << prepared.error().message;
    return *backend_;
  }
  NodeBackend& start() { return start(machines_->inventory()); }
  /// What a node whose description is changed so makes of it.
  std::string refusal(const std::function<void(SshAccess&)>& change) {
    std::vector<InventoryNode> inventory = machines_->inventory();
    inventory.resize(1);
    change(std::get<SshAccess>(inventory[0].access));
    options_.run_id = "refused";
    options_.state_directory = machines_->directory() + "/state";
    const auto backend = make_node_backend(*runtime_, inventory, options_);
    const Result<void> prepared = done(backend->prepare());
    return prepared ? "" : prepared.error().message;
  }
  /// Whether TCP gets from one machine to the sshd of another.
  bool reaches(int from, int to) const {
    return !machines_->on(from, "ssh-keyscan -T 1 -t ed25519 10.77.0.1" + std::to_string(to) + " 2>/dev/null").empty();
  }
  static LinkChange cut(int from, int to, bool broken = true) {
    LinkChange change;
    change.link = {"node-" + std::to_string(from), "node-" + std::to_string(to)};
    change.rule.cut = broken;
    return change;
  }

  std::unique_ptr<TestMachines> machines_;
  std::unique_ptr<RealRuntime> runtime_;
  std::unique_ptr<NodeBackend> backend_;
  NodeBackendOptions options_;
  std::vector<std::string> before_;
};

TEST_F(NodeBackendTest, SaysWhatANodeLacksBeforeAnythingIsDone) {
  const NodeBackend& nodes = start();
  EXPECT_EQ(nodes.lacks("node-1", NodeAbility::cut_links), "");
  EXPECT_EQ(nodes.lacks("node-1", NodeAbility::pause), "");
  EXPECT_EQ(nodes.lacks("node-1", NodeAbility::fill_disk), "");
  EXPECT_EQ(nodes.lacks("node-1", NodeAbility::set_clock), "it shares its clock with this host");
  EXPECT_EQ(nodes.lacks("node-1", NodeAbility::stop_units), "it does not run systemd");
  EXPECT_EQ(nodes.lacks("node-1", NodeAbility::switch_power),
            "the inventory does not say how; expected redfish, ipmi, or power_off and power_on");
  const Result<void> clock = done(backend_->set_clock("node-1", 1h));
  ASSERT_FALSE(clock);
  EXPECT_EQ(clock.error().code, ErrorCode::unsupported);
}

TEST_F(NodeBackendTest, RefusesANodeThatItCannotUseWithTheReason) {
  EXPECT_THAT(refusal([](SshAccess& access) { access.port = 23; }),
              ::testing::HasSubstr("node node-1: ssh does not reach root@10.77.0.11 (port 23): "));
  const std::string wrong_key = machines_->directory() + "/wrong", no_key = machines_->directory() + "/none";
  testing::shell("cd " + machines_->directory() +
                 " && ssh-keygen -q -t ed25519 -N '' -f other && echo \"10.77.0.11 $(cut -d' ' -f1,2 other.pub)\" > wrong && touch none");
  EXPECT_THAT(refusal([&](SshAccess& access) { access.known_hosts_file = wrong_key; }),
              ::testing::HasSubstr("the host key of 10.77.0.11 has changed"));
  EXPECT_THAT(refusal([&](SshAccess& access) { access.known_hosts_file = no_key; }),
              ::testing::HasSubstr("the host key of 10.77.0.11 is not known"));
  EXPECT_THAT(refusal([&](SshAccess& access) { access.identity_file = machines_->directory() + "/other"; }),
              ::testing::HasSubstr("accepts none of the keys"));
  // Another user, and a sudo that wants to talk.
  machines_->on(
      1,
      "sed 's/^root:/admin:/; s/:0:0:/:1000:1000:/' /etc/passwd | head -1 >/run/passwd; cat /etc/passwd >>/run/passwd; mount --bind "
      "/run/passwd /etc/passwd; "
      "printf '#!/bin/sh\\necho sudo: a password is required >&2\\nexit 1\\n' >/usr/local/bin/sudo; chmod 755 /usr/local/bin/sudo");
  EXPECT_THAT(refusal([](SshAccess& access) { access.user = "admin"; }), ::testing::HasSubstr("sudo asks admin for a password there"));
  for (int machine = 1; machine <= 3; ++machine) EXPECT_EQ(machines_->on(machine, "ls /run/skidpad /var/lib/skidpad 2>/dev/null"), "");
}

TEST_F(NodeBackendTest, RefusesAnotherMachineThanTheInventorySays) {
  std::vector<InventoryNode> inventory = machines_->inventory();
  std::swap(inventory[0].address, inventory[1].address);
  options_.run_id = "swapped";
  options_.state_directory = machines_->directory() + "/state";
  const auto backend = make_node_backend(*runtime_, inventory, options_);
  const Result<void> prepared = done(backend->prepare());
  ASSERT_FALSE(prepared);
  EXPECT_THAT(
      prepared.error().message,
      ::testing::HasSubstr("the inventory gives it the address 10.77.0.12, but the machine that answers has 127.0.0.1, 10.77.0.11"));
}

TEST_F(NodeBackendTest, PutsFilesBackAsTheyWere) {
  NodeBackend& nodes = start();
  machines_->on(1,
                "mkdir /var/lib/it\\'s; echo old >/var/lib/it\\'s/a; chmod 640 /var/lib/it\\'s/a; chown 5:6 /var/lib/it\\'s/a; echo other "
                ">/var/lib/b");
  before_[0] = machines_->traces(1);
  std::string bytes;
  for (int byte = 0; byte < 512; ++byte) bytes += static_cast<char>(byte);
  for (const std::string& content : {bytes, std::string("$(id) `id`\n\n")}) {
    const Result<void> written = done(nodes.write_file("node-1", MachineFile{"/var/lib/it's/a", content, 0600}));
    ASSERT_TRUE(written) << written.error().message;
    const Result<std::string> read = done(nodes.read_file("node-1", "/var/lib/it's/a"));
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(read.value(), content);
  }
  EXPECT_EQ(machines_->on(1, "stat -c '%a %u' /var/lib/it\\'s/a"), "600 5");
  ASSERT_TRUE(done(nodes.write_file("node-1", MachineFile{"/var/lib/new/deep/c d", "x", 0644})));
  ASSERT_TRUE(done(nodes.remove_file("node-1", "/var/lib/b")));
  EXPECT_EQ(done(nodes.read_file("node-1", "/var/lib/b")).error().code, ErrorCode::not_found);
  const auto listed = done(nodes.list_files("node-1", "/var/lib/new"));
  ASSERT_TRUE(listed);
  ASSERT_EQ(listed.value().size(), 1U);
  EXPECT_EQ(listed.value()[0].path, "/var/lib/new/deep/c d");
  EXPECT_EQ(listed.value()[0].mode, 0644U);
  const Result<void> taken = done(nodes.take_back());
  ASSERT_TRUE(taken) << taken.error().message;
  EXPECT_EQ(machines_->on(1, "cat /var/lib/it\\'s/a /var/lib/b; stat -c '%a %u %g' /var/lib/it\\'s/a"), "old\nother\n640 5 6");
}

TEST_F(NodeBackendTest, LeavesFilesAloneThatOthersChangedSince) {
  NodeBackend& nodes = start();
  machines_->on(1, "echo old >/var/lib/a; echo old >/var/lib/b");
  before_[0] = machines_->traces(1);
  ASSERT_TRUE(done(nodes.write_file("node-1", MachineFile{"/var/lib/a", "ours", 0644})));
  ASSERT_TRUE(done(nodes.remove_file("node-1", "/var/lib/b")));
  machines_->on(1, "echo theirs >/var/lib/a; echo theirs >/var/lib/b");
  ASSERT_TRUE(done(nodes.take_back()));
  EXPECT_EQ(machines_->on(1, "cat /var/lib/a /var/lib/b"), "theirs\ntheirs");
  before_[0] = machines_->traces(1);
}

TEST_F(NodeBackendTest, CutsOneWayOfALinkAndCountsWhatItDropped) {
  for (const bool with_nft : {true, false}) {
    if (!with_nft) machines_->on(1, "mount --bind /dev/null /usr/sbin/nft");
    NodeBackend& nodes = start();
    ASSERT_TRUE(reaches(2, 1));
    const Result<void> done_cut = done(nodes.change_links({cut(2, 1)}));
    ASSERT_TRUE(done_cut) << done_cut.error().message;
    EXPECT_FALSE(reaches(2, 1));
    EXPECT_TRUE(reaches(3, 1));
    const auto links = done(nodes.links());
    ASSERT_TRUE(links);
    ASSERT_EQ(links.value().size(), 1U);
    EXPECT_EQ(links.value()[0].link.from, "node-2");
    EXPECT_GT(links.value()[0].counters.dropped_by_cut, 0U);
    EXPECT_EQ(links.value()[0].counters.dropped_by_cut, links.value()[0].counters.frames);
    ASSERT_TRUE(done(nodes.change_links({cut(2, 1, false), cut(3, 1)})));
    EXPECT_TRUE(reaches(2, 1));
    EXPECT_FALSE(reaches(3, 1));
    ASSERT_TRUE(done(nodes.heal_all_links()));
    EXPECT_TRUE(reaches(3, 1));
    const auto after = done(nodes.links());
    ASSERT_EQ(after.value().size(), 2U);
    EXPECT_GE(after.value()[0].counters.dropped_by_cut, links.value()[0].counters.dropped_by_cut)
        << "healing does not reset what was counted";
    EXPECT_TRUE(after.value()[0].rule.healthy());
    ASSERT_TRUE(done(nodes.take_back()));
    if (!with_nft) machines_->on(1, "umount /usr/sbin/nft; nft delete table ip mangle");  // an empty one, which iptables makes for itself
  }
}

/// Three machines, of which one is no node: it stands for what the worker's kubelet asks.
TEST_F(NodeBackendTest, CutsTheApisLoadBalancerOffWithTheWholeControlPlane) {
  machines_->on(2,
                "mkdir /run/etc && cp -a /etc/. /run/etc && mount --bind /run/etc /etc && mkdir -p /etc/kubernetes && echo '    server: "
                "https://10.77.0.13:6443' >/etc/kubernetes/kubelet.conf");
  std::vector<InventoryNode> inventory = machines_->inventory();
  inventory.pop_back();
  inventory[0].roles = {"control_plane"};
  inventory[1].roles = {"worker"};
  NodeBackend& nodes = start(inventory);
  ASSERT_TRUE(reaches(3, 2));
  ASSERT_TRUE(done(nodes.change_links({cut(1, 2), cut(2, 1)})));
  EXPECT_FALSE(reaches(3, 2));
  EXPECT_TRUE(reaches(3, 1)) << "others still reach the control plane by it";
  ASSERT_TRUE(done(nodes.heal_all_links()));
  EXPECT_TRUE(reaches(3, 2));
  machines_->on(2, "umount /etc; rm -r /run/etc");
}

TEST_F(NodeBackendTest, LosesAShareOfTheFrames) {
  NodeBackend& nodes = start();
  LinkChange change = cut(2, 1, false);
  change.rule.loss = {1, 4};
  ASSERT_TRUE(done(nodes.change_links({change})));
  machines_->on(2, "setsid sh -c 'while :; do ssh-keyscan -T 1 10.77.0.11; done' >/dev/null 2>&1 &");
  LinkCounters counters;
  // Signs of life go on while we wait in the loop of events, not while a test blocks it.
  for (int look = 0; look < 100 && (counters.lost == 0 || counters.forwarded <= counters.lost); ++look) {
    const auto links = done(nodes.links());
    ASSERT_TRUE(links) << links.error().message;
    counters = links.value().at(0).counters;
    done(wait(200ms));
  }
  machines_->on(2, "pkill -9 -f 'while :[;] do ssh-keyscan'");
  EXPECT_GT(counters.lost, 0U);
  EXPECT_GT(counters.forwarded, counters.lost);
}

TEST_F(NodeBackendTest, ChangesAllLinksOrNone) {
  NodeBackend& nodes = start();
  // The second receiver cannot do it any more.
  machines_->on(2, "mount --bind /bin/false /usr/sbin/nft");
  const Result<void> done_cut = done(nodes.change_links({cut(3, 1), cut(3, 2)}));
  ASSERT_FALSE(done_cut);
  EXPECT_THAT(done_cut.error().message, ::testing::HasSubstr("node-2"));
  EXPECT_TRUE(reaches(3, 1));
  machines_->on(2, "umount /usr/sbin/nft");
}

TEST_F(NodeBackendTest, PausesAllButWhatKeepsTheNodeWithinReach) {
  NodeBackend& nodes = start();
  machines_->on(1, "setsid sleep 4321 >/dev/null 2>&1 & setsid tail -f /dev/null >/dev/null 2>&1 &");
  const auto state_of = [&](const std::string& program) {
    const auto processes = done(nodes.processes("node-1"));
    EXPECT_TRUE(processes);
    for (const MachineProcess& process : processes.value()) {
      if (process.argv[0] == program) return process.state;
    }
    return std::string("none");
  };
  machines_->on(1, "timeout 10 sh -c 'until pidof tail; do sleep 0.05; done'; kill -STOP $(pidof tail)");  // by somebody else
  EXPECT_EQ(state_of("sleep"), "running");
  ASSERT_TRUE(done(nodes.set_paused("node-1", true)));
  EXPECT_EQ(state_of("sleep"), "stopped");
  ASSERT_TRUE(done(nodes.set_paused("node-1", false)));
  EXPECT_EQ(state_of("sleep"), "running");
  EXPECT_EQ(state_of("tail"), "stopped") << "it was so before";
  machines_->on(1, "kill -9 $(pidof tail); pkill -9 -f 'sleep 4321'");
}

TEST_F(NodeBackendTest, SendsSignalsToTheProcessThatIsMeant) {
  NodeBackend& nodes = start();
  machines_->on(1, "setsid tail -f '/dev/null' '' 'a b' >/dev/null 2>&1 &");
  const auto find = [&]() -> std::optional<MachineProcess> {
    const auto listed = done(nodes.processes("node-1"));
    for (const MachineProcess& process : listed.value()) {
      if (process.argv[0] == "tail" && process.state != "zombie") return process;
    }
    return std::nullopt;
  };
  const auto tail = find();
  ASSERT_TRUE(tail);
  EXPECT_EQ(tail->argv, (std::vector<std::string>{"tail", "-f", "/dev/null", "", "a b"}));
  const Result<void> other = done(nodes.signal_process("node-1", tail->pid, tail->start_time + 1, 9));
  ASSERT_FALSE(other);
  EXPECT_EQ(other.error().code, ErrorCode::not_found);
  ASSERT_TRUE(done(nodes.signal_process("node-1", tail->pid, tail->start_time, 19)));
  EXPECT_EQ(find()->state, "stopped");
  ASSERT_TRUE(done(nodes.signal_process("node-1", tail->pid, tail->start_time, 18)));
  EXPECT_EQ(find()->state, "running");
  ASSERT_TRUE(done(nodes.signal_process("node-1", tail->pid, tail->start_time, 9)));
  EXPECT_FALSE(find());
}

TEST_F(NodeBackendTest, FillsTheDiskToTheLastBlock) {
  NodeBackend& nodes = start();
  DiskChange full;
  full.full = true;
  const Result<void> filled = done(nodes.change_disk("node-1", full));
  ASSERT_TRUE(filled) << filled.error().message;
  EXPECT_THAT(machines_->on(1, "cp /etc/passwd /var/lib/etcd/wal"), ::testing::HasSubstr("No space left on device"));
  full.full = false;
  ASSERT_TRUE(done(nodes.change_disk("node-1", full)));
  EXPECT_EQ(machines_->on(1, "cp /etc/passwd /var/lib/etcd/wal && rm /var/lib/etcd/wal"), "");
}

TEST_F(NodeBackendTest, SetsAClockThroughTheTimeSinceBootAndBack) {
  // Machines share this host's clock and may not set it: their `date` writes down what it is told.
  machines_->on(1, "printf '#!/bin/sh\\n[ \"$1\" = -s ] && echo $2 >>/run/dates\\n' >/usr/local/sbin/date; chmod 755 /usr/local/sbin/date");
  NodeClock clock;
  clock.boot_id = machines_->on(1, "cat /proc/sys/kernel/random/boot_id");
  const std::string printed = machines_->on(1, Distribution().with_variables(facts_script));
  const Result<NodeFacts> facts = parse_facts(printed + "\n");
  ASSERT_TRUE(facts) << printed;
  EXPECT_FALSE(facts.value().may_set_clock);
  clock.ahead_centiseconds =
      static_cast<std::int64_t>(::time(nullptr)) * 100 - std::stoll(machines_->on(1, "cut -d. -f1 /proc/uptime")) * 100;
  const std::string in_path = "PATH=/usr/local/sbin:$PATH; export PATH\n";
  machines_->on(1, in_path + clock_fault(clock, -1h).action);
  machines_->on(1, in_path + clock_fault(clock, -1h).undo);
  clock.boot_id = "another";
  machines_->on(1, in_path + clock_fault(clock, -1h).undo);
  std::istringstream dates(machines_->on(1, "cut -c2- /run/dates"));
  double wrong = 0, right = 0, none = 0;
  dates >> wrong >> right;
  const auto now = static_cast<double>(::time(nullptr));
  EXPECT_NEAR(wrong, now - 3600, 5);
  EXPECT_NEAR(right, now, 5);
  EXPECT_FALSE(dates >> none) << "a machine that was started since has its own time";
  machines_->on(1, "rm /run/dates /usr/local/sbin/date");
}

TEST_F(NodeBackendTest, ShowsEverythingAndChangesNothingInADryRun) {
  std::string shown;
  options_.show = [&shown](const std::string& node, const std::string& command) { shown += node + ": " + command + "\n"; };
  options_.dry_run = true;
  NodeBackend& nodes = start();
  EXPECT_EQ(shown, "") << "looking changes nothing";
  DiskChange full;
  full.full = true;
  EXPECT_TRUE(done(nodes.change_links({cut(2, 1)})));
  EXPECT_TRUE(done(nodes.change_disk("node-2", full)));
  EXPECT_TRUE(done(nodes.write_file("node-3", MachineFile{"/etc/hostname", "x", 0644})));
  EXPECT_TRUE(done(nodes.signal_process("node-3", 1, 0, 9)));
  EXPECT_TRUE(done(nodes.set_paused("node-3", true)));
  EXPECT_THAT(shown, ::testing::HasSubstr("node-1: # links from node-2"));
  EXPECT_THAT(shown, ::testing::HasSubstr("ip saddr 10.77.0.12 counter drop"));
  EXPECT_THAT(shown, ::testing::HasSubstr("fallocate"));
  EXPECT_TRUE(reaches(2, 1));
  for (int machine = 1; machine <= 3; ++machine) EXPECT_EQ(machines_->traces(machine), before_[static_cast<std::size_t>(machine - 1)]);
}

TEST_F(NodeBackendTest, RefusesANodeThatHasNoRoomForAnUndo) {
  machines_->on(1, "mkdir /run/skidpad && mount -t tmpfs -o size=4k tmpfs /run/skidpad");
  options_.run_id = "refused";
  options_.state_directory = machines_->directory() + "/state";
  const auto refused = make_node_backend(*runtime_, machines_->inventory(), options_);
  const Result<void> prepared = done(refused->prepare());
  ASSERT_FALSE(prepared);
  EXPECT_THAT(prepared.error().message, ::testing::StartsWith("node node-1: its disk is full at /run/skidpad"));
  machines_->on(1, "umount /run/skidpad && rmdir /run/skidpad");
}

TEST_F(NodeBackendTest, ReachesContainersByTheirEngine) {
  // An engine that knows one container, and says what docker says.
  const std::string engine = machines_->directory() + "/docker";
  std::ofstream(engine) << "#!/bin/sh\nshift 3\ncontainer=$1\nshift\n[ \"$container\" = kind-worker ] || { echo \"Error response from "
                           "daemon: No such container: $container\" >&2; exit 1; }\nexec "
                        << shell_line(machines_->entering(1)) << " \"$@\"\n";
  testing::shell("chmod 755 " + engine);
  std::vector<InventoryNode> inventory = machines_->inventory();
  inventory.resize(1);
  inventory[0].access = ContainerAccess{engine, "another"};
  options_.run_id = "refused";
  options_.state_directory = machines_->directory() + "/state";
  const auto wrong = make_node_backend(*runtime_, inventory, options_);
  EXPECT_EQ(done(wrong->prepare()).error().message, "node node-1: " + engine + " container another: there is none of that name");

  inventory[0].access = ContainerAccess{engine, "kind-worker"};
  NodeBackend& nodes = start(inventory);
  const MachineFile file{"/var/lib/it's $HOME", "\n'\"\\n", 0600};
  ASSERT_TRUE(done(nodes.write_file("node-1", file)));
  // Who comes by the engine has no parent on the node, and must not be stopped either.
  ASSERT_TRUE(done(nodes.set_paused("node-1", true)));
  const Result<std::string> read = done(nodes.read_file("node-1", file.path));
  ASSERT_TRUE(read) << read.error().message;
  EXPECT_EQ(read.value(), file.content);
}

TEST_F(NodeBackendTest, SwitchesPowerByTheUsersCommands) {
  std::vector<InventoryNode> inventory = machines_->inventory();
  inventory[0].power_off = machines_->power_off(1);
  inventory[0].power_on = machines_->power_on(1);
  NodeBackend& nodes = start(inventory);
  ASSERT_TRUE(done(nodes.write_file("node-1", MachineFile{"/var/lib/a", "x", 0644})));
  machines_->on(1, "setsid tail -f /dev/null >/dev/null 2>&1 &");
  const auto listed = done(nodes.processes("node-1"));
  const auto frozen =
      std::find_if(listed.value().begin(), listed.value().end(), [](const MachineProcess& process) { return process.argv[0] == "tail"; });
  ASSERT_NE(frozen, listed.value().end());
  ASSERT_TRUE(done(nodes.signal_process("node-1", frozen->pid, frozen->start_time, 19)));
  const Result<void> off = done(nodes.power_off("node-1"));
  ASSERT_TRUE(off) << off.error().message;
  EXPECT_FALSE(nodes.alive("node-1"));
  EXPECT_EQ(done(nodes.read_file("node-1", "/x")).error().message, "node node-1 is off");
  EXPECT_EQ(done(nodes.signal_process("node-1", frozen->pid, frozen->start_time, 18)).error().code, ErrorCode::not_found)
      << "a frozen process ends with the power";
  EXPECT_TRUE(done(nodes.set_paused("node-1", false))) << "so does a pause";
  Machine machine;
  machine.spec.name = "node-1";
  const Result<void> on = done(nodes.power_on(machine));
  ASSERT_TRUE(on) << on.error().message;
  EXPECT_TRUE(nodes.alive("node-1"));
  EXPECT_EQ(machines_->on(1, "cat /var/lib/a; ls /run/skidpad/test-1/guardian.pid"), "x/run/skidpad/test-1/guardian.pid")
      << "what outlives a restart is guarded again";
}

}  // namespace
}  // namespace skidpad::machines
