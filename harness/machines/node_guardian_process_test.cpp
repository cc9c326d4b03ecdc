// What becomes of faults when nobody is left to take them back, or nobody can be reached.
#include <gtest/gtest.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <filesystem>

#include "harness/machines/node_machines_testing.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/runtime/run_count_testing.hpp"

namespace skidpad::machines {
namespace {

using namespace std::chrono_literals;
using runtime::RealRuntime;
using runtime::RealRuntimeOptions;
using testing::TestMachines;

constexpr int machine_count = 2;

NodeBackendOptions options_of(const TestMachines& machines, const std::string& run_id) {
  NodeBackendOptions options;
  options.run_id = run_id;
  options.state_directory = machines.directory() + "/state";
  options.contact_lost_after = 5s;
  return options;
}

std::vector<InventoryNode> inventory_of(const TestMachines& machines) {
  std::vector<InventoryNode> inventory = machines.inventory();
  for (int machine = 1; machine <= machine_count; ++machine) {
    inventory[static_cast<std::size_t>(machine - 1)].power_off = machines.power_off(machine);
    inventory[static_cast<std::size_t>(machine - 1)].power_on = machines.power_on(machine);
  }
  return inventory;
}

RealRuntimeOptions quiet(std::uint64_t seed) {
  RealRuntimeOptions options;
  options.log_level = runtime::LogLevel::error;
  options.seed = seed;
  return options;
}

/// Breaks whatever comes to its mind, until it is killed.
Task<void> rage(RealRuntime& runtime, NodeBackend& nodes, std::string run_id, bool with_power) {
  (void)co_await nodes.prepare();
  for (;;) {
    const std::string node = "node-" + std::to_string(1 + runtime.random().below(machine_count));
    const std::string other = node == "node-1" ? "node-2" : "node-1";
    const bool broken = runtime.random().below(3) != 0;
    switch (runtime.random().below(with_power ? 7 : 6)) {
      case 0: {
        LinkChange change;
        change.link = {other, node};
        change.rule.cut = broken;
        const std::vector<LinkChange> changes = {change};
        (void)co_await nodes.change_links(changes);
        break;
      }
      case 1: (void)co_await nodes.set_paused(node, broken); break;
      case 2: {
        DiskChange change;
        change.full = broken;
        (void)co_await nodes.change_disk(node, change);
        break;
      }
      case 3: {
        const MachineFile file{"/var/lib/etcd/" + run_id + "/manifest", std::string(runtime.random().below(100000), 'x'), 0600};
        (void)co_await nodes.write_file(node, file);
        break;
      }
      case 4: (void)co_await nodes.remove_file(node, "/var/lib/etcd/of-" + run_id); break;
      case 5: {
        const auto processes = co_await nodes.processes(node);
        if (!processes) break;
        for (const MachineProcess& process : processes.value()) {
          if (process.argv[0] == "sleep" && process.argv.back() == "4321") {
            (void)co_await nodes.signal_process(node, process.pid, process.start_time, broken ? 19 : 18);
          }
        }
        break;
      }
      case 6: {
        Machine machine;
        machine.spec.name = node;
        if (broken) (void)co_await nodes.power_off(node);
        else (void)co_await nodes.power_on(machine);
        break;
      }
    }
  }
}

/// A program of its own that does so; its process id.
pid_t start_raging(const TestMachines& machines, const std::string& run_id, std::uint64_t seed, bool with_power) {
  const pid_t child = ::fork();
  if (child != 0) return child;
  ::setsid();
  RealRuntime runtime(quiet(seed));
  const auto nodes = make_node_backend(runtime, inventory_of(machines), options_of(machines, run_id));
  runtime.run_until_complete(rage(runtime, *nodes, run_id, with_power));
  ::_exit(0);
}

void kill_at_once(pid_t child) {
  ::kill(child, SIGKILL);
  ::waitpid(child, nullptr, 0);
}

/// Waits until there is nothing left, and returns what is.
std::string left_after(const TestMachines& machines, int machine, const std::string& before, int seconds_max) {
  std::string now;
  for (int tries = 0; tries < seconds_max * 5; ++tries) {
    now = machines.traces(machine);
    if (now == before) return "";
    ::usleep(200'000);
  }
  return "before:\n" + before + "\nnow:\n" + now;
}

class NodeGuardianTest : public ::testing::Test {
 protected:
  void SetUp() override {
    const std::string reason = testing::why_no_machines();
    if (!reason.empty()) GTEST_SKIP() << reason;
    machines_ = std::make_unique<TestMachines>(machine_count);
  }
  void note_traces() {
    for (int machine = 1; machine <= machine_count; ++machine) before_[machine] = machines_->traces(machine);
  }
  void expect_nothing_left(int seconds_max) {
    for (int machine = 1; machine <= machine_count; ++machine) {
      EXPECT_EQ(left_after(*machines_, machine, before_[machine], seconds_max), "") << "node-" << machine;
    }
  }
  std::unique_ptr<TestMachines> machines_;
  std::map<int, std::string> before_;
};

/// Goal: nothing is left on any node however skidpad is killed. Method: several runs at once, each killed at a moment of its own.
TEST_F(NodeGuardianTest, TakesEverythingBackWhenTheHarnessIsKilled) {
  constexpr int at_once = 5;
  const int rounds = runtime::run_count(3, 40);
  for (int round = 0; round < rounds; ++round) {
    std::vector<pid_t> children;
    for (int machine = 1; machine <= machine_count; ++machine) {
      machines_->on(machine, "setsid sleep 4321 >/dev/null 2>&1 &");
      for (int run = 0; run < at_once; ++run) machines_->on(machine, "echo x >/var/lib/etcd/of-run-" + std::to_string(run));
    }
    note_traces();
    for (int run = 0; run < at_once; ++run) {
      children.push_back(start_raging(*machines_, "run-" + std::to_string(run), static_cast<std::uint64_t>(round * at_once + run), false));
    }
    runtime::Random random(static_cast<std::uint64_t>(round));
    for (const pid_t child : children) {
      ::usleep(static_cast<useconds_t>(random.below(1'000'000)));
      kill_at_once(child);
    }
    // What was under way to a node when its sender died still arrives there.
    ::sleep(3);
    expect_nothing_left(30);
    for (int machine = 1; machine <= machine_count; ++machine) machines_->on(machine, "pkill -9 -f 'sleep 4321'");
    if (HasFailure()) break;
  }
}

TEST_F(NodeGuardianTest, SwitchesOnAndCleansANodeThatWasOffWhenTheHarnessWasKilled) {
  note_traces();
  RealRuntime runtime(quiet(1));
  const pid_t child = ::fork();
  if (child == 0) {
    RealRuntime own(quiet(2));
    const auto nodes = make_node_backend(own, inventory_of(*machines_), options_of(*machines_, "run-off"));
    const MachineFile file{"/var/lib/etcd/manifest", "x", 0600};
    if (!own.run_until_complete(nodes->prepare()) || !own.run_until_complete(nodes->write_file("node-1", file)) ||
        !own.run_until_complete(nodes->power_off("node-1"))) {
      ::_exit(1);
    }
    ::kill(::getpid(), SIGKILL);
  }
  int status = 0;
  ::waitpid(child, &status, 0);
  ASSERT_TRUE(WIFSIGNALED(status));
  EXPECT_EQ(machines_->on(1, "pidof sshd; ls /var/lib/etcd"), "manifest");
  expect_nothing_left(30);
}

TEST_F(NodeGuardianTest, HoldsTheUndoWhileANodeCannotBeReached) {
  note_traces();
  RealRuntime runtime(quiet(1));
  const auto nodes = make_node_backend(runtime, inventory_of(*machines_), options_of(*machines_, "run-cut"));
  ASSERT_TRUE(runtime.run_until_complete(nodes->prepare()));
  ASSERT_TRUE(runtime.run_until_complete(nodes->write_file("node-1", MachineFile{"/var/lib/etcd/manifest", "x", 0600})));
  ASSERT_TRUE(runtime.run_until_complete(nodes->set_paused("node-2", true)));
  // Cut off while everything is taken back; the cable comes back later.
  machines_->plug(1, false);
  const pid_t mender = ::fork();
  if (mender == 0) {
    ::sleep(8);
    machines_->plug(1, true);
    ::_exit(0);
  }
  const Result<void> taken = runtime.run_until_complete(nodes->take_back());
  EXPECT_TRUE(taken) << taken.error().message;
  ::waitpid(mender, nullptr, 0);
  expect_nothing_left(1);
}

TEST_F(NodeGuardianTest, TakesEverythingBackWhenTheTimeIsUp) {
  note_traces();
  RealRuntime runtime(quiet(1));
  NodeBackendOptions options = options_of(*machines_, "run-late");
  options.guardian_deadline = 3s;
  const auto nodes = make_node_backend(runtime, inventory_of(*machines_), options);
  ASSERT_TRUE(runtime.run_until_complete(nodes->prepare()));
  ASSERT_TRUE(runtime.run_until_complete(nodes->write_file("node-1", MachineFile{"/var/lib/etcd/manifest", "x", 0600})));
  const auto wait = [](RealRuntime& clock) -> Task<void> { co_await clock.sleep_for(6s); };
  runtime.run_until_complete(wait(runtime));  // with signs of life all the time
  expect_nothing_left(1);
  const Result<void> late = runtime.run_until_complete(nodes->set_paused("node-1", true));
  ASSERT_FALSE(late);
  EXPECT_THAT(late.error().message, ::testing::HasSubstr("time for faults is up"));
  EXPECT_TRUE(runtime.run_until_complete(nodes->take_back()));
}

TEST_F(NodeGuardianTest, CleanTakesBackWhatAKilledRunLeftAndLeavesOthersAlone) {
  RealRuntime runtime(quiet(1));
  NodeBackendOptions options = options_of(*machines_, "run-alive");
  options.contact_lost_after = 600s;
  const auto nodes = make_node_backend(runtime, inventory_of(*machines_), options);
  ASSERT_TRUE(runtime.run_until_complete(nodes->prepare()));
  note_traces();
  const auto before = runtime.run_until_complete(inspect_node(runtime, inventory_of(*machines_)[0], options));
  ASSERT_TRUE(before) << before.error().message;
  const pid_t child = ::fork();
  if (child == 0) {
    RealRuntime own(quiet(2));
    NodeBackendOptions dead = options;
    dead.run_id = "run-dead";
    dead.contact_lost_after = 20s;
    const auto killed = make_node_backend(own, inventory_of(*machines_), dead);
    LinkChange change;
    change.link = {"node-2", "node-1"};
    change.rule.cut = true;
    if (!own.run_until_complete(killed->prepare()) || !own.run_until_complete(killed->change_links({change}))) ::_exit(1);
    if (!own.run_until_complete(killed->write_file("node-1", MachineFile{"/var/lib/etcd/manifest", "x", 0600}))) ::_exit(1);
    ::kill(::getpid(), SIGKILL);
  }
  ::waitpid(child, nullptr, 0);
  const auto broken = runtime.run_until_complete(inspect_node(runtime, inventory_of(*machines_)[0], options));
  ASSERT_TRUE(broken);
  EXPECT_THAT(differences(before.value(), broken.value()), ::testing::Contains("rules: + table inet skidpad_run_dead"));
  EXPECT_THAT(differences(before.value(), broken.value()), ::testing::Contains("processes: + a guardian of skidpad"));

  ASSERT_TRUE(runtime.run_until_complete(nodes->set_paused("node-2", true)));
  const std::vector<CleanedRun> cleaned = runtime.run_until_complete(clean_nodes(runtime, inventory_of(*machines_), options));
  ASSERT_EQ(cleaned.size(), 2U);
  EXPECT_EQ(cleaned[0].node, "node-1");
  EXPECT_EQ(cleaned[0].run_id, "run-dead");
  EXPECT_EQ(cleaned[0].problem, "");
  EXPECT_EQ(cleaned[0].faults, (std::vector<std::string>{"links from node-2", "the file /var/lib/etcd/manifest"}));
  EXPECT_EQ(cleaned[1].node, "node-2");
  EXPECT_TRUE(cleaned[1].alive);
  const auto after = runtime.run_until_complete(inspect_node(runtime, inventory_of(*machines_)[0], options));
  ASSERT_TRUE(after);
  EXPECT_EQ(differences(before.value(), after.value()), std::vector<std::string>());
  ASSERT_TRUE(runtime.run_until_complete(nodes->take_back()));
  expect_nothing_left(1);
  EXPECT_TRUE(std::filesystem::is_empty(options.state_directory + "/nodes"));
}

}  // namespace
}  // namespace skidpad::machines
