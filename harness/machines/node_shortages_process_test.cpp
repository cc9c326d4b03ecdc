// What programs on a node can be short of, on machines with a real sshd: felt, seen, and taken back without a trace.
#include <gtest/gtest.h>

#include "harness/machines/node_machines_testing.hpp"
#include "harness/machines/node_shortages.hpp"
#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::machines {
namespace {

using namespace std::chrono_literals;
using testing::TestMachines;

class NodeShortagesTest : public ::testing::Test {
 protected:
  void SetUp() override {
    const std::string reason = testing::why_no_machines();
    if (!reason.empty()) GTEST_SKIP() << reason;
    machines_ = std::make_unique<TestMachines>(2);
    // The machine sees this host's files: what is written there must be its own. A node that is a container has it mounted, too.
    machines_->on(1,
                  "printf '10.77.0.12 registry.lab\\n127.0.0.1 localhost' >/run/hosts; mount --bind /run/hosts /etc/hosts; ip route add "
                  "default via 10.77.0.1");
    runtime::RealRuntimeOptions quiet;
    quiet.log_level = runtime::LogLevel::error;
    runtime_ = std::make_unique<runtime::RealRuntime>(quiet);
  }
  /// The machine's only network is this test's own.
  NodeBackend& start(bool with_nft = true) {
    before_ = traces();
    if (!with_nft) machines_->on(1, "mount --bind /dev/null /usr/sbin/nft");
    NodeBackendOptions options;
    options.run_id = "test-1";
    options.state_directory = machines_->directory() + "/state";
    options.contact_lost_after = 30s;
    backend_ = make_node_backend(*runtime_, machines_->inventory(), options);
    const Result<void> prepared = done(backend_->prepare());
    EXPECT_TRUE(prepared) << prepared.error().message;
    return *backend_;
  }
  std::string traces() const {
    return machines_->traces(1) + machines_->on(1, "cat /etc/hosts; echo; ip route; pgrep -f '[s]kidpad-strain'");
  }
  void end() {
    const Result<void> taken = done(backend_->take_back());
    EXPECT_TRUE(taken) << taken.error().message;
    EXPECT_EQ(traces(), before_);
    backend_.reset();
  }
  template <class T>
  T done(Task<T> task) {
    return runtime_->run_until_complete(std::move(task));
  }
  ObservedShortage look(const Shortage& shortage) {
    const auto seen = done(backend_->look_at_shortage("node-1", shortage));
    EXPECT_TRUE(seen) << seen.error().message;
    return seen ? seen.value() : ObservedShortage();
  }

  std::unique_ptr<TestMachines> machines_;
  std::unique_ptr<runtime::RealRuntime> runtime_;
  std::unique_ptr<NodeBackend> backend_;
  std::string before_;
};

TEST_F(NodeShortagesTest, SilencesNameServersWithBothTools) {
  const Shortage names{.of = Supply::names};
  for (const bool with_nft : {true, false}) {
    NodeBackend& nodes = start(with_nft);
    EXPECT_FALSE(look(names).felt);
    const Result<void> begun = done(nodes.begin_shortage("node-1", names));
    ASSERT_TRUE(begun) << begun.error().message;
    const ObservedShortage seen = look(names);
    EXPECT_TRUE(seen.felt) << seen.evidence;
    ASSERT_TRUE(done(nodes.end_shortage("node-1", Supply::names)));
    EXPECT_FALSE(look(names).felt);
    ASSERT_TRUE(done(nodes.begin_shortage("node-1", names)));
    if (!with_nft) {
      ASSERT_TRUE(done(nodes.take_back()));
      machines_->on(1, "umount /usr/sbin/nft; nft delete table ip mangle");  // an empty one, which iptables makes for itself
    }
    end();
  }
}

TEST_F(NodeShortagesTest, PutsARegistryOutOfReachAndTheFileOfHostsBackToTheByte) {
  for (const char* host : {"registry.lab", "10.77.0.12", "registry.example"}) {
    const Shortage registry{.of = Supply::registry, .registry = host};
    NodeBackend& nodes = start();
    const Result<void> begun = done(nodes.begin_shortage("node-1", registry));
    ASSERT_TRUE(begun) << host << ": " << begun.error().message;
    const ObservedShortage seen = look(registry);
    EXPECT_TRUE(seen.felt) << seen.evidence;
    if (host != std::string_view("registry.example")) {
      EXPECT_EQ(machines_->on(1, "ssh-keyscan -T 1 -t ed25519 10.77.0.12 2>/dev/null"), "") << host;
    }
    end();
    EXPECT_NE(machines_->on(1, "ssh-keyscan -T 1 -t ed25519 10.77.0.12 2>/dev/null"), "") << host;
  }
  NodeBackend& nodes = start();
  const Result<void> ours = done(nodes.begin_shortage("node-1", Shortage{.of = Supply::registry, .registry = "10.77.0.1"}));
  ASSERT_FALSE(ours);
  EXPECT_NE(ours.error().message.find("10.77.0.1 is where skidpad runs"), std::string::npos) << ours.error().message;
  end();
}

// The machines of this test share processors and memory with this host, which the backend refuses: the scripts alone are tried, with
// little.
TEST_F(NodeShortagesTest, TakesProcessorsAndMemoryAndGivesThemBack) {
  NodeBackend& nodes = start();
  EXPECT_EQ(nodes.lacks("node-1", NodeAbility::take_memory), "it shares its memory with this host");
  EXPECT_EQ(nodes.lacks("node-1", NodeAbility::take_processors), "it shares its processors with this host");
  end();
  machines_->on(1, "mkdir -p /run/skidpad/test-1");
  const auto used = static_cast<std::uint64_t>(
      std::stoi(machines_->on(1, "awk '/MemTotal/{t=$2} /MemAvailable/{a=$2} END{print int((t-a)*100/t)}' /proc/meminfo")));
  const Shortage memory{.of = Supply::memory, .share = {used + 3, 100}};
  const Shortage processors{.of = Supply::processors, .share = {1, 100}};
  for (const Shortage& shortage : {memory, processors}) {
    const NodeFault fault = shortage_fault(shortage, NodeFacts(), "test-1");
    EXPECT_EQ(machines_->on(1, fault.action), "");
    EXPECT_NE(machines_->on(1, "pgrep -f '[s]kidpad-strain'"), "");
    ObservedShortage seen;
    for (int tries = 0; tries < 20 && !seen.felt; ++tries) {
      seen = parse_observed_shortage(machines_->on(1, "sleep 0.2; " + shortage_look_script(shortage, NodeFacts(), "test-1")));
    }
    EXPECT_TRUE(seen.felt) << seen.evidence;
    EXPECT_EQ(machines_->on(1, fault.undo), "");
    // One that ends gives its memory back first; afterwards nobody there waits for it.
    EXPECT_EQ(
        machines_->on(1, "sleep 1; pgrep -f '[s]kidpad-strain'; grep -l '^State:.[^Z]' $(grep -l '^Name:.tail$' /proc/[0-9]*/status)"), "");
    EXPECT_EQ(machines_->on(1, fault.undo), "") << "again does no harm";
  }
  const NodeFault all = shortage_fault({.of = Supply::memory, .share = {1, 100}}, NodeFacts(), "test-1");
  EXPECT_EQ(machines_->on(1, all.action), "more than that is in use already");
}

TEST_F(NodeShortagesTest, LimitsWhatALinkCarriesWithBothTools) {
  for (const bool with_nft : {true, false}) {
    NodeBackend& nodes = start(with_nft);
    LinkChange slow;
    slow.link = {"node-2", "node-1"};
    slow.rule.bytes_per_second_max = 10'000;
    const Result<void> limited = done(nodes.change_links({slow}));
    ASSERT_TRUE(limited) << limited.error().message;
    // 420 kB at once, where 10 kB a second pass.
    machines_->on(2, "bash -c 'text=$(printf %01400d 0); for i in $(seq 300); do echo \"$text\" >/dev/udp/10.77.0.11/9; done'");
    const auto links = done(nodes.links());
    ASSERT_TRUE(links) << links.error().message;
    const LinkCounters counters = links.value().at(0).counters;
    EXPECT_GE(counters.limited, 300U);
    EXPECT_GT(counters.overflowed, 150U);
    EXPECT_LT(counters.overflowed, counters.frames);
    ASSERT_TRUE(done(nodes.heal_all_links()));
    if (!with_nft) {
      ASSERT_TRUE(done(nodes.take_back()));
      machines_->on(1, "umount /usr/sbin/nft; nft delete table ip mangle");
    }
    end();
  }
}

}  // namespace
}  // namespace skidpad::machines
