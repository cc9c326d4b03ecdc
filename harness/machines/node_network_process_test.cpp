// Partitions of nodes that have more than one way to each other.
#include "harness/machines/nodes_fixture_testing.hpp"

namespace skidpad::machines {
namespace {

class NodePartition : public testing::NodesFixture<3> {
 protected:
  std::string cut_second_from_first() { return error_of(backend_->change_links({LinkChange{{"node-2", "node-1"}, {.cut = true}}})); }
  /// Whether the receiver's kernel counts a datagram for a closed port.
  bool arrives(int from, int to, const std::string& address) const {
    const std::string count = "grep ^Udp: /proc/net/snmp; grep Udp6NoPorts /proc/net/snmp6";
    const std::string before = machines_->on(to, count);
    EXPECT_EQ(machines_->on(from, "bash -c 'echo >/dev/udp/" + address + "/7000'"), "");
    return machines_->on(to, count) != before;
  }
};

class NodePartitionByTool : public NodePartition, public ::testing::WithParamInterface<std::string> {
 protected:
  /// The addresses come after the first look at the nodes. Both have Docker's bridge.
  void start_with_addresses() {
    if (GetParam() == "iptables") machines_->on(1, "mount --bind /dev/null /usr/sbin/nft");
    start();
    for (const int machine : {1, 2, 3}) {
      const std::string add =
          "; ip addr add fd77::$n/64 dev eth0 nodad; ip addr add 10.78.0.$n/24 dev eth0; ip addr add 172.17.0.1/32 dev lo";
      ASSERT_EQ(machines_->on(machine, "n=" + std::to_string(machine) + add), "");
    }
  }
};
INSTANTIATE_TEST_SUITE_P(Tools, NodePartitionByTool, ::testing::Values("nft", "iptables"));

TEST_P(NodePartitionByTool, CutsEveryAddressOfBothFamiliesOneWay) {
  if (!std::filesystem::exists("/proc/net/snmp6")) GTEST_SKIP() << "the kernel has no IPv6";
  start_with_addresses();
  machines_->on(1, "ip -6 route add fd44:2::/64 via fd77::2");
  ASSERT_EQ(cut_second_from_first(), "");
  EXPECT_EQ(done(backend_->links()).value().size(), 1U);
  for (const char* address : {"10.77.0.11", "10.78.0.1", "fd77::1"}) EXPECT_FALSE(arrives(2, 1, address)) << address;
  EXPECT_TRUE(arrives(1, 2, "fd77::2"));
  EXPECT_TRUE(arrives(3, 1, "fd77::1"));
  const std::string list = "nft list ruleset; iptables -t mangle -S; ip6tables -t mangle -S";
  const std::string rules = machines_->on(1, list);
  EXPECT_THAT(rules, ::testing::HasSubstr("fd44:2::/64"));
  EXPECT_THAT(rules, ::testing::Not(::testing::HasSubstr("172.17.0.1")));
  ASSERT_EQ(error_of(backend_->heal_all_links()), "");
  EXPECT_TRUE(arrives(2, 1, "fd77::1"));

  // The sender now hides behind an address that it does not have.
  ASSERT_EQ(
      machines_->on(
          2, "nft 'table ip6 disguise { chain out { type filter hook output priority 0; meta l4proto udp ip6 saddr set fd77::99; }; }'"),
      "");
  EXPECT_THAT(cut_second_from_first(), ::testing::HasSubstr("packets from node-2 still arrive"));
  EXPECT_EQ(machines_->on(1, "{ " + list + "; } 2>&1 | grep -i skidpad"), "");
}

TEST_P(NodePartitionByTool, CutsOnePodFromItsPeersAndLeavesItsNodeAlone) {
  start_with_addresses();
  const std::string make_pod = R"SH(unshare -n sleep 600 </dev/null >/dev/null 2>&1 &
    until [ "$(readlink /proc/$!/ns/net)" != "$(readlink /proc/self/ns/net)" ]; do sleep 0.05; done
    echo $! >/run/pod.pid; ip link add pod type veth peer name eth0 netns $!; ip addr add 10.79.0.1/24 dev pod; ip addr add 10.79.0.3/24 dev pod
    ip link set pod up; nsenter -t $! -n sh -c 'ip addr add 10.79.0.2/24 dev eth0; ip link set eth0 up')SH";
  ASSERT_EQ(machines_->on(1, make_pod), "");
  const auto reaches = [this](const std::string& address) {
    const std::string count = "grep ^Udp: /proc/net/snmp", before = machines_->on(1, count);
    machines_->on(1, "nsenter -t $(cat /run/pod.pid) -n bash -c 'echo >/dev/udp/" + address + "/7000'");
    return machines_->on(1, count) != before;
  };
  using client::machines::PodTroubleStep;
  const client::machines::PodTrouble trouble{
      .id = "cut", .packets = {.address = "10.79.0.2", .peers = {"10.79.0.1"}}, .rule = {.cut = true}};
  const auto take = [&](PodTroubleStep step) { return done(backend_->trouble_pod("node-1", {step, trouble})); };
  ASSERT_TRUE(reaches("10.79.0.1"));
  ASSERT_TRUE(take(PodTroubleStep::begin));
  EXPECT_TRUE(take(PodTroubleStep::look).value().felt);
  EXPECT_FALSE(reaches("10.79.0.1"));
  EXPECT_TRUE(reaches("10.79.0.3"));
  EXPECT_TRUE(arrives(2, 1, "10.77.0.11"));
  ASSERT_TRUE(take(PodTroubleStep::end));
  EXPECT_TRUE(reaches("10.79.0.1"));
}

// The third machine is the load balancer. The file is that of k3s's pkg/agent/loadbalancer.
TEST_F(NodePartition, CutsAnAgentOffFromItsRegistrationAddress) {
  machines_->on(1, R"SH(mkdir -p /var/lib/rancher/rke2/agent/etc && cat >/var/lib/rancher/rke2/agent/etc/rke2-agent-load-balancer.json <<END
{
  "ServerURL": "https://10.77.0.13:9345",
  "ServerAddresses": [
    "10.77.0.12:9345"
  ]
}
END)SH");
  inventory_.pop_back();
  inventory_[1].roles = {"control_plane"};
  start();
  ASSERT_TRUE(arrives(3, 1, "10.77.0.11"));
  ASSERT_EQ(cut_second_from_first(), "");
  EXPECT_FALSE(arrives(3, 1, "10.77.0.11"));
}

// The third machine is the load balancer, behind which the control plane sees no worker's address.
TEST_P(NodePartitionByTool, DropsWhatAWorkerSendsToTheLoadBalancer) {
  machines_->on(1, R"SH(mkdir -p /var/lib/rancher/rke2/agent/etc &&
echo '  "ServerURL": "https://10.77.0.13:9345",' >/var/lib/rancher/rke2/agent/etc/rke2-agent-load-balancer.json)SH");
  if (GetParam() == "iptables") machines_->on(1, "mount --bind /dev/null /usr/sbin/nft");
  inventory_.pop_back();
  inventory_[1].roles = {"control_plane"};
  start();
  const auto reaches_balancer = [this] {
    const std::string count = "grep ^Udp: /proc/net/snmp", before = machines_->on(3, count);
    machines_->on(1, "bash -c 'echo >/dev/udp/10.77.0.13/7000'");
    return machines_->on(3, count) != before;
  };
  ASSERT_EQ(cut_second_from_first(), "");
  EXPECT_TRUE(reaches_balancer()) << "only the other direction is cut";
  ASSERT_EQ(error_of(backend_->heal_all_links()), "");

  const LinkName outwards{"node-1", "node-2"};
  ASSERT_EQ(error_of(backend_->change_links({LinkChange{outwards, {.cut = true}}})), "");
  EXPECT_FALSE(reaches_balancer());
  const std::vector<LinkStatus> links = done(backend_->links()).value();
  const auto counted = std::ranges::find(links, outwards, &LinkStatus::link);
  ASSERT_NE(counted, links.end());
  EXPECT_GE(counted->counters.dropped_by_cut, 1U);
  EXPECT_TRUE(arrives(3, 1, "10.77.0.11"));

  ASSERT_EQ(error_of(backend_->change_links({LinkChange{outwards, {.loss = {1, 2}}}})), "");
  machines_->on(1, "bash -c 'for _ in {1..100}; do echo >/dev/udp/10.77.0.13/7000; done 2>/dev/null; true'");
  const std::vector<LinkStatus> lossy = done(backend_->links()).value();
  const LinkCounters counters = std::ranges::find(lossy, outwards, &LinkStatus::link)->counters;
  EXPECT_GT(counters.lost, 10U);
  EXPECT_GT(counters.forwarded, 10U);

  ASSERT_EQ(error_of(backend_->heal_all_links()), "");
  EXPECT_TRUE(reaches_balancer());
  EXPECT_EQ(machines_->on(1, "{ nft list ruleset; iptables -t mangle -S; } 2>&1 | grep -i skidpad"), "");
}

TEST_F(NodePartition, IsRefusedWhereEbpfMayBypassTheFirewall) {
  machines_->on(1, "ip link add cilium_host type veth peer name cilium_net");
  machines_->on(2, "ip link add cilium_host type veth peer name cilium_vxlan");
  const bool has_filter =
      machines_->on(3, "tc qdisc add dev eth0 clsact && tc filter add dev eth0 ingress bpf bytecode '1,6 0 0 0,'").empty();
  const NodeBackend& nodes = start();
  EXPECT_THAT(cut_second_from_first(), ::testing::HasSubstr("Cilium may take the packets of pods past the firewall"));
  EXPECT_EQ(nodes.lacks("node-2", NodeAbility::cut_links), "");
  EXPECT_NE(nodes.lacks("node-2", NodeAbility::silence_names), "");
  EXPECT_EQ(nodes.lacks("node-3", NodeAbility::lose_frames).starts_with("an eBPF program on eth0"), has_filter);
}

}  // namespace
}  // namespace skidpad::machines
