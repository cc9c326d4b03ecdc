#include <gtest/gtest.h>

#include "harness/machines/node_links.hpp"
#include "harness/machines/node_shaping.hpp"

namespace skidpad::machines {
namespace {

using namespace std::chrono_literals;

std::vector<IncomingLink> one_cut_one_lossy() {
  IncomingLink cut{"worker-1", {"10.0.0.5", "10.244.1.0/24"}, {}};
  cut.rule.cut = true;
  IncomingLink lossy{"worker-2", {"10.0.0.6"}, {}};
  lossy.rule.loss = {1, 20};
  return {cut, lossy};
}

TEST(NodeLinks, KeepOurOwnWayInOpenBeforeTheyDropAnything) {
  const NodeFault fault = links_fault(LinkTool::nft, "run-7", one_cut_one_lossy(), "10.0.0.5 50000 10.0.0.1 2222");
  EXPECT_NE(fault.action.find(R"SH(table inet skidpad_run_7 {
  chain incoming {
    type filter hook prerouting priority -300; policy accept;
    iif lo accept
    icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } accept
    ip saddr 10.0.0.5 tcp dport 2222 accept
    ip saddr 10.0.0.5 udp dport 9 drop
    ip saddr 10.0.0.5 counter comment "all worker-1"
    ip saddr 10.0.0.5 counter drop comment "cut worker-1"
    ip saddr 10.244.1.0/24 udp dport 9 drop
    ip saddr 10.244.1.0/24 counter comment "all worker-1"
    ip saddr 10.244.1.0/24 counter drop comment "cut worker-1"
    ip saddr 10.0.0.6 counter comment "all worker-2"
    ip saddr 10.0.0.6 numgen random mod 20 < 1 counter drop comment "lost worker-2"
    ip saddr 10.0.0.6 accept
    udp dport 9 counter comment "leaked -"
  }
})SH"),
            std::string::npos)
      << fault.action;
  const std::string tables = links_fault(LinkTool::iptables, "run-7", one_cut_one_lossy(), "10.0.0.5 50000 10.0.0.1 2222").action;
  EXPECT_LT(tables.find("-A SKIDPAD-run-7 -s 10.0.0.5 -p tcp --dport 2222 -j RETURN"), tables.find("-j DROP")) << tables;
  const std::string by_ipv6 = links_fault(LinkTool::nft, "run-7", one_cut_one_lossy(), "fe80::5%eth0 50000 fe80::1%eth0 22").action;
  EXPECT_LT(by_ipv6.find("ip6 saddr fe80::5 tcp dport 22 accept"), by_ipv6.find("drop")) << by_ipv6;
}

// The guardian tries again what fails: an nft that was busy must not pass for one that found nothing.
TEST(NodeLinks, AreNotTakenForGoneWhereTheToolFails) {
  const std::string undo = links_fault(LinkTool::nft, "run-7", one_cut_one_lossy(), "").undo;
  for (const bool works : {true, false}) {
    const std::string script = std::string("nft() { ") + (works ? "cat >/dev/null" : "return 1") + "; }\n" + undo;
    std::FILE* shell = ::popen("sh >/dev/null", "w");
    ASSERT_NE(shell, nullptr);
    std::fputs(script.c_str(), shell);
    EXPECT_EQ(::pclose(shell) == 0, works);
  }
}

TEST(NodeLinks, ReadTheCountersOfBothTools) {
  const auto nft = parse_link_counters(R"SH(table inet skidpad_run_7 {
	chain incoming {
		type filter hook prerouting priority raw; policy accept;
		ip saddr 10.0.0.5 tcp dport 22 accept
		ip saddr 10.0.0.5 counter packets 3 bytes 180 comment "all worker-1"
		ip saddr 10.0.0.5 counter packets 3 bytes 180 drop comment "cut worker-1"
		ip saddr 10.0.0.6 counter packets 10 bytes 1000 comment "all worker-2"
		ip saddr 10.0.0.6 numgen random mod 20 < 1 counter packets 1 bytes 100 drop comment "lost worker-2"
	}
})SH");
  const auto tables = parse_link_counters(R"SH(Chain SKIDPAD-run-7 (1 references)
    pkts      bytes target     prot opt in     out     source               destination
       0        0 RETURN     6    --  *      *       10.0.0.5             0.0.0.0/0            tcp dpt:22
       3      180            0    --  *      *       10.0.0.5             0.0.0.0/0            /* all worker-1 */
       3      180 DROP       0    --  *      *       10.0.0.5             0.0.0.0/0            /* cut worker-1 */
      10     1000            0    --  *      *       10.0.0.6             0.0.0.0/0            /* all worker-2 */
       1      100 DROP       0    --  *      *       10.0.0.6             0.0.0.0/0            /* lost worker-2 */ statistic mode random probability 0.05)SH");
  for (const auto& counters : {nft, tables}) {
    ASSERT_EQ(counters.size(), 2U);
    EXPECT_EQ(counters.at("worker-1").frames, 3U);
    EXPECT_EQ(counters.at("worker-1").dropped_by_cut, 3U);
    EXPECT_EQ(counters.at("worker-1").forwarded, 0U);
    EXPECT_EQ(counters.at("worker-2").lost, 1U);
    EXPECT_EQ(counters.at("worker-2").forwarded, 9U);
    EXPECT_EQ(counters.at("worker-2").bytes, 900U);
  }
}

TEST(NodeLinks, MeanThePodsBehindANodeButNeverTheWholeWorld) {
  const auto routes =
      parse_routes("via 10.0.0.5\ndefault dev eth0 proto static\n10.244.1.0/24 dev eth0\n0.0.0.0/1 dev eth0\nvia 10.0.0.6\n");
  EXPECT_EQ(routes.at("10.0.0.5"), (std::vector<std::string>{"10.0.0.5", "10.244.1.0/24"}));
  EXPECT_EQ(routes.at("10.0.0.6"), std::vector<std::string>{"10.0.0.6"});
}

TEST(NodeShaping, DelaysTheReceiverAloneAndCountsItsPackets) {
  OutgoingLink slow{"worker-1", "10.0.0.5", {}};
  slow.rule.delay = 20ms;
  slow.rule.jitter = 4ms;
  const NodeFault fault = shaping_fault({slow});
  EXPECT_NE(fault.action.find("shape 10.0.0.5 2 limit 100000 delay 22000us 2000us || exit 1"), std::string::npos) << fault.action;
  const std::string printed = R"SH(qdisc prio 5c1d: dev eth0 root refcnt 2 bands 16 priomap 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
 Sent 900 bytes 9 pkt (dropped 0, overlimits 0 requeues 0)
qdisc netem 8002: dev eth0 parent 5c1d:3 limit 100000 delay 1ms
 Sent 500 bytes 5 pkt (dropped 0, overlimits 0 requeues 0)
qdisc netem 8001: dev eth0 parent 5c1d:2 limit 100000 delay 22ms  2ms
 Sent 400 bytes 4 pkt (dropped 0, overlimits 0 requeues 0)
qdisc netem 1: dev eth1 root
 Sent 1 bytes 1 pkt (dropped 0, overlimits 0 requeues 0)
)SH";
  EXPECT_EQ(parse_shaped_packets(printed), (std::vector<std::uint64_t>{4, 5}));
}

}  // namespace
}  // namespace skidpad::machines
