#include <gtest/gtest.h>

#include "harness/machines/node_facts.hpp"

namespace skidpad::machines {
namespace {

using runtime::ErrorCode;

TEST(NodeFacts, ShowSharedKernelsAndDisksThoughContainersHaveTheirOwnBootIds) {
  for (const bool containers : {true, false}) {
    const std::string rest = std::string(containers ? "container\n" : "") + "disk 47 ab /var/lib/etcd\nend\n";
    const NodeFacts a = parse_facts("boot 1\n" + rest).value(), b = parse_facts("boot 2\n" + rest).value();
    const Neighbours found = neighbours_of(a, {{"a", &a}, {"b", &b}}, "3", {});
    EXPECT_EQ(found.on_kernel, containers ? "the host of its container" : "");
    EXPECT_EQ(found.on_disk, containers ? "b" : "");
    EXPECT_EQ(neighbours_of(a, {{"a", &a}}, "3", {"id ab"}).on_disk, containers ? "this host" : "");
  }
}

TEST(NodeFacts, GiveTheReasonForEachThingThatIsMissing) {
  const auto facts = parse_facts(R"SH(boot 1234
uid 0
ssh 10.0.0.1 5 10.0.0.2 22
address 127.0.0.1
address 10.0.0.2
program head
trouble nft: there is no such program
trouble iptables: Permission denied (you must be root)
netem the kernel has no netem: Error: Specified qdisc kind is unknown.
disk 44 0 /var/lib/etcd
capabilities 0000000000000000
ahead 17
end
)SH");
  ASSERT_TRUE(facts);
  const NodeFacts& node = facts.value();
  EXPECT_EQ(lacking(node, {}, NodeAbility::pause), "");
  EXPECT_EQ(lacking(node, {}, NodeAbility::cut_links), "nft: there is no such program; iptables: Permission denied (you must be root)");
  EXPECT_EQ(lacking(node, {}, NodeAbility::shape_links), "the kernel has no netem: Error: Specified qdisc kind is unknown.");
  EXPECT_EQ(lacking(node, {}, NodeAbility::fill_disk), "there is no program fallocate");
  EXPECT_EQ(lacking(node, {"", "worker-2"}, NodeAbility::fill_disk), "its disk at /var/lib/etcd is also that of worker-2");
  EXPECT_EQ(lacking(node, {}, NodeAbility::set_clock), "root may not set the clock there");
  EXPECT_EQ(lacking(node, {"this host", ""}, NodeAbility::set_clock), "it shares its clock with this host");
  EXPECT_EQ(lacking(node, {}, NodeAbility::stop_units), "it does not run systemd");
}

TEST(NodeFacts, AreWholeOrNotBelieved) {
  EXPECT_FALSE(parse_facts("boot 1234\nuid 0\n"));
  EXPECT_FALSE(parse_facts("Welcome to the switch\n> end\n"));
}

TEST(NodeProcesses, AreReadWhateverTheirNamesAndArgumentsAre) {
  using namespace std::string_literals;
  const std::string stat = " 0 0 0 -1 4194560 1 2 3 4 5 6 7 8 20 0 1 0 ";
  const auto processes = parse_processes(
      "==> /proc/1/stat <==\n1 (init) S 0 0 0" + stat.substr(4) +
      "11 0\n\n==> /proc/1/cmdline <==\n/sbin/init\0\n==> /proc/x/stat <==\n\0\0"s +
      "\n==> /proc/2/stat <==\n2 (kthreadd) S 0 0 0 0 -1 2129984 1 2 3 4 5 6 7 8 20 0 1 0 12 0\n\n==> /proc/2/cmdline <==\n" +
      "\n==> /proc/7/stat <==\n7 (a) T (b) Z 1 0 0 0 -1 4194560 1 2 3 4 5 6 7 8 20 0 1 0 13 0\n\n==> /proc/7/cmdline <==\n" +
      "\n==> /proc/7/cgroup <==\n0::/kubepods/pod1/" + std::string(64, 'a') + "\n");
  ASSERT_EQ(processes.size(), 2U);
  EXPECT_EQ(processes[0].argv, (std::vector<std::string>{"/sbin/init", "\n==> /proc/x/stat <==\n", ""}));
  EXPECT_EQ(processes[1].argv, std::vector<std::string>{"a) T (b"});
  EXPECT_EQ(processes[1].state, "zombie");
  EXPECT_EQ(processes[1].start_time, 13U);
  EXPECT_EQ(processes[1].container, std::string(64, 'a'));
}

TEST(NodeAccess, TellsOneReasonAndWhetherTheCommandMayHaveRun) {
  SshAccess access;
  access.host = "10.0.0.5";
  access.port = 2222;
  access.known_hosts_file = "/home/me/my hosts";
  const auto changed =
      ssh_failure(access, "@@@@\n@ WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED! @\n...\nHost key verification failed.\n");
  EXPECT_EQ(changed.first, ErrorCode::unauthorized);
  EXPECT_NE(changed.second.find("ssh-keygen -f '/home/me/my hosts' -R '[10.0.0.5]:2222'"), std::string::npos) << changed.second;
  EXPECT_EQ(ssh_failure(access, "ssh: connect to host 10.0.0.5 port 2222: No route to host\r\n").first, ErrorCode::refused);
  EXPECT_EQ(ssh_failure(access, "client_loop: send disconnect: Broken pipe\r\n").first, ErrorCode::connection_lost);
  EXPECT_EQ(ssh_failure(access, "").first, ErrorCode::connection_lost);
}

}  // namespace
}  // namespace skidpad::machines
