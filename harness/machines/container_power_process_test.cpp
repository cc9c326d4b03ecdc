#include "harness/machines/container_power.hpp"

#include "harness/machines/local_containers.hpp"
#include "harness/machines/node_command.hpp"
#include "harness/machines/nodes_fixture_testing.hpp"

namespace skidpad::machines {
namespace {

/// Each address is a file that names its container, and each container a file with its labels. Docker assigns the lowest free address, and
/// Podman a new one. Docker pins addresses only if the file `subnet` exists.
constexpr const char* engine_model = R"SH(words=$* free=$(seq 9 30)
case $0 in *podman) free=$(seq 20 30) ;; esac
for last; do :; done
address_of() { grep -lsx "$1" [0-9]*; }
take() { for address in $free; do (set -C && echo "$1" >"$address") 2>/dev/null && return; done; return 1; }
case $words in
  exec*)
    container=$4
    [ -n "$(address_of "$4")" ] || { echo "Error response from daemon: Container $4 is not running" >&2; exit 1; }
    shift 4
    exec "../enter-$container" "$@" ;;
  -v) echo "${0##*/} version 1" ;;
  "container inspect"*)
    [ -e "$last" ] || exit 1
    own=$(address_of "$last")
    case $4 in
      *Running*) [ -n "$own" ] && echo true || echo false ;;
      *IPAMConfig*) sed -n 's/.*--ip=\([^ ]*\).*/\1/p' "$last" ;;
      *--ip6*) echo "10.77.0.$own kind --ip=10.77.0.$own --ip6=$(cat no-ipv6 2>/dev/null || echo "fd77::$own")" ;;
      *IPAddress*) echo "10.77.0.$own" ;;
      *NetworkMode*) echo kind image lab ;;
      *keeps-address*) sed -n 's/.*keeps-address=\([^ ]*\).*/\1/p' "$last" ;;
      *) grep -q disconnected "$last" || echo kind ;;
    esac ;;
  "network disconnect"*) echo disconnected >"$last" ;;
  "network connect"*) [ -e subnet ] && sed -i "s/disconnected/$words/" "$last" ;;
  kill*) rm "$(address_of "$2")" ;;
  run*) echo "$words" >"holder-$$" && take "holder-$$" && echo "holder-$$" ;;
  ps*) grep -ls "${5#label=}" holder-*; exit 0 ;;
  rm*) shift 3; for container; do rm "$container" $(address_of "$container") && echo "$container"; done ;;
  start*) pinned=$(sed -n 's/.*--ip=10.77.0.\([0-9]*\).*/\1/p' "$2"); free=${pinned:-$free}; take "$2" ;;
esac)SH";

/// The nodes have the addresses 11 and 12. 9 and 10 are free.
class ContainerPower : public testing::NodesFixture<2> {
 protected:
  std::string in_engine(const std::string& command) const {
    return testing::shell("cd " + machines_->directory() + "/engine && " + command);
  }
  void use_engine(const std::string& name) {
    testing::shell("cd " + machines_->directory() + " && rm -rf engine && mkdir engine");
    const std::string engine = write_program(name, "cd " + machines_->directory() + "/engine\n" + engine_model);
    int machine = 0;
    for (InventoryNode& node : inventory_) {
      write_program("enter-" + node.name, "exec " + shell_line(machines_->entering(++machine)) + " \"$@\"");
      node.access = ContainerAccess{engine, node.name};
    }
    in_engine("touch node-1 node-2; echo node-1 >11; echo node-2 >12");
  }
  bool step(ContainerStep step) {
    return testing::shell(shell_line(container_command(step, std::get<ContainerAccess>(inventory_[0].access), "10.77.0.11")) +
                          " >/dev/null 2>&1; echo $?") == "0";
  }
  /// At once, the last first.
  void switch_all(bool on) {
    const auto switch_one = [](NodeBackend& nodes, std::string name, bool to_on) -> Task<void> {
      Machine machine;
      machine.spec.name = name;
      Task<Result<void>> switching = to_on ? nodes.power_on(machine) : nodes.power_off(name);
      const Result<void> switched = co_await switching;
      EXPECT_TRUE(switched) << switched.error().message;
    };
    runtime::TaskGroup all(runtime_.stop());
    for (const char* name : {"node-2", "node-1"}) all.spawn(name, switch_one(*backend_, name, on));
    runtime_.run_until_complete(all.join());
  }
  std::string addresses() const { return in_engine("grep -sH . [0-9]*"); }
};

TEST_F(ContainerPower, PinsBothAddressesAndStartsNoHolder) {
  for (const char* engine : {"docker", "podman"}) {
    use_engine(engine);
    in_engine("touch subnet");
    ASSERT_TRUE(step(ContainerStep::power_off));
    EXPECT_EQ(addresses(), "12:node-2");
    EXPECT_EQ(in_engine("cat node-1"), "network connect --ip=10.77.0.11 --ip6=fd77::11 kind node-1");
    for (int repeat = 0; repeat < 2; ++repeat) EXPECT_TRUE(step(ContainerStep::power_on));
    EXPECT_EQ(addresses(), "11:node-1\n12:node-2");
  }
}

TEST_F(ContainerPower, PinsANodeWhoseMissingAddressDocker29PrintsAsInvalid) {
  use_engine("docker");
  in_engine("touch subnet; echo 'invalid IP' >no-ipv6");
  const auto command = container_command(ContainerStep::power_off, std::get<ContainerAccess>(inventory_[0].access), "10.77.0.11");
  EXPECT_TRUE(says_address_is_pinned(testing::shell(shell_line(command)) + "\n"));
  EXPECT_EQ(in_engine("cat node-1"), "network connect --ip=10.77.0.11 kind node-1");
}

TEST_F(ContainerPower, ReconnectsANodeWhosePowerOffWasKilled) {
  use_engine("docker");
  in_engine("touch subnet; rm 11; echo disconnected >node-1");
  EXPECT_TRUE(step(ContainerStep::power_on));
  EXPECT_THAT(in_engine("cat 11 node-1"), ::testing::StartsWith("node-1\nnetwork connect --ip=10.77.0.11"));
}

TEST_F(ContainerPower, HoldsAddressesAboveFreeOnesWherePinsAreRefused) {
  use_engine("docker");
  in_engine("echo other >9");
  start();
  switch_all(false);
  EXPECT_EQ(in_engine("cat $(cat 11 12) | grep -c io.x-k8s.kind.cluster=lab"), "2");
  in_engine("rm 9");
  switch_all(true);
  EXPECT_EQ(addresses(), "11:node-1\n12:node-2");
}

TEST_F(ContainerPower, LeavesNoHolderForANodeThatCannotComeBack) {
  use_engine("docker");
  ASSERT_TRUE(step(ContainerStep::power_off));
  in_engine("rm $(cat 11); echo other >11");
  EXPECT_FALSE(step(ContainerStep::power_on));
  EXPECT_EQ(addresses(), "11:other\n12:node-2");

  use_engine("docker");
  ASSERT_TRUE(step(ContainerStep::power_off));
  in_engine("rm node-1");
  EXPECT_TRUE(step(ContainerStep::power_on));
  EXPECT_EQ(addresses(), "12:node-2");
}

TEST_F(ContainerPower, ReportsAndCleansForgottenHoldersButNotThoseOfOtherClusters) {
  use_engine("docker");
  const NodeSnapshot before = inspect();
  in_engine(
      "echo skidpad.keeps-address=node-1 >holder-a; echo skidpad.keeps-address >holder-b; echo skidpad.keeps-address=other >holder-c");
  EXPECT_THAT(differences(before, inspect()),
              ::testing::ElementsAre("containers: + holder-a, which holds an address", "containers: + holder-b, which holds an address"));
  EXPECT_EQ(done(clean_nodes(runtime_, inventory_, options_)).at(0).faults.size(), 2U);
  EXPECT_EQ(in_engine("ls holder-*"), "holder-c");
}

using LocalContainers = testing::NodesFixture<0>;

TEST_F(LocalContainers, AreNodesOnlyIfNameAndAddressAgree) {
  const std::string engine =
      write_program("docker", "echo '/lab-a a 10.1.0.1 10.0.0.1\nb 0123abcd 10.0.0.2\n/c c 10.0.0.9\n/database database 10.0.0.3'");
  const std::vector<InventoryNode> nodes{
      {.name = "a", .address = "10.0.0.1"}, {.name = "b", .address = "10.0.0.2"}, {.name = "c", .address = "10.0.0.3"}};
  const auto found = done(with_local_containers(runtime_, nodes, {engine + "-missing", engine}));
  EXPECT_EQ(std::get<ContainerAccess>(found.at(0).access).container, "lab-a");
  EXPECT_EQ(std::get<ContainerAccess>(found.at(1).access).engine, engine);
  EXPECT_TRUE(std::holds_alternative<SshAccess>(found.at(2).access));
}

}  // namespace
}  // namespace skidpad::machines
