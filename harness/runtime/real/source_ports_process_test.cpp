// The kernel's own connection tracking, with rules like kube-proxy's, in a network namespace of the test.
#include <gtest/gtest.h>
#include <sched.h>
#include <unistd.h>

#include "harness/runtime/real/host_command.hpp"
#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::runtime {
namespace {

class SourcePorts : public ::testing::Test {
 protected:
  static constexpr std::uint16_t service = 80, lost_pod = 81, live_pod = 82;

  void SetUp() override {
    if (::access("/usr/sbin/nft", X_OK) != 0 || ::unshare(CLONE_NEWNET) != 0) GTEST_SKIP() << "needs root and nftables";
    shell("ip link set lo up; echo 0 >/proc/sys/net/ipv4/tcp_max_tw_buckets");
    shell(
        "nft 'add table node; add chain node services { type nat hook output priority -100; }; add chain node lost { type filter hook "
        "input priority 0; }'");
    shell("nft add rule node lost tcp dport " + std::to_string(lost_pod) + " drop");
  }

  static void shell(const std::string& script) {
    const HostCommandEnd end = run_host_command({.words = {"sh", "-ec", "PATH=$PATH:/usr/sbin; " + script}}).value();
    EXPECT_EQ(end.code, 0) << end.error_output;
  }
  /// New ones each time: this thread remembers the attempts of earlier tests.
  static void allow_ports(int count) {
    static int first = 40000;
    shell("echo " + std::to_string(first) + " " + std::to_string(first + count - 1) + " >/proc/sys/net/ipv4/ip_local_port_range");
    first += count;
  }
  static void route_service_to(std::uint16_t pod) {
    shell("nft 'flush chain node services; add rule node services tcp dport " + std::to_string(service) +
          " dnat to 127.0.0.1:" + std::to_string(pod) + "'");
  }

  std::unique_ptr<Listener> listen_at(std::uint16_t port) {
    ListenOptions options;
    options.at = {"127.0.0.1", port};
    return runtime_.network().listen(options).value();
  }
  bool connects(std::uint16_t port, Duration timeout) {
    ConnectOptions options;
    options.to = {"127.0.0.1", port};
    options.timeout = timeout;
    return runtime_.run_until_complete(runtime_.network().connect(options)).has_value();
  }

  RealRuntime runtime_{RealRuntimeOptions()};
};

TEST_F(SourcePorts, NoConnectionGoesToAPodThatTheServiceHasDropped) {
  allow_ports(64);
  route_service_to(lost_pod);
  for (int i = 0; i < 8; ++i) ASSERT_FALSE(connects(service, 10ms));

  const auto listener = listen_at(live_pod);
  route_service_to(live_pod);
  for (int i = 0; i < 200; ++i) {
    ASSERT_TRUE(connects(service, 10s)) << "connection " << i;
    ASSERT_TRUE(runtime_.run_until_complete(listener->accept()).has_value());
  }
}

TEST_F(SourcePorts, AnUnansweredPortIsTakenIfThereIsNoOther) {
  allow_ports(2);
  for (int i = 0; i < 4; ++i) ASSERT_FALSE(connects(lost_pod, 10ms));

  const auto listener = listen_at(lost_pod);
  shell("nft flush chain node lost");
  EXPECT_TRUE(connects(lost_pod, 10s));
}

}  // namespace
}  // namespace skidpad::runtime
