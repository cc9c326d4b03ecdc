#include "harness/machines/node_power.hpp"

#include <gtest/gtest.h>

namespace skidpad::machines {
namespace {

using Words = std::vector<std::string>;

TEST(NodePower, IsSwitchedAsTheInventorySaysAndWithNoPasswordInTheCommand) {
  InventoryNode node;
  node.access = SshAccess();
  EXPECT_EQ(power_command(node, true, "skidpad"), Words());
  EXPECT_EQ(power_question(node, "skidpad"), Words());
  node.access = ContainerAccess{"podman", "lab-worker"};
  node.address = "10.0.0.9";
  const Words by_engine = power_command(node, false, "skidpad");
  EXPECT_EQ(Words(by_engine.end() - 3, by_engine.end()), (Words{"podman", "lab-worker", "10.0.0.9"}));
  IpmiAccess ipmi;
  ipmi.host = "bmc";
  ipmi.port = 6230;
  ipmi.user = "admin";
  ipmi.password_file = "/a b";
  node.controller = ipmi;
  EXPECT_EQ(power_command(node, true, "skidpad"),
            (Words{"ipmitool", "-I", "lanplus", "-H", "bmc", "-p", "6230", "-U", "admin", "-f", "/a b", "chassis", "power", "on"}));
  EXPECT_EQ(power_question(node, "skidpad").back(), "status");
  client::RedfishAccess redfish;
  redfish.url = "https://bmc";
  redfish.user = "admin";
  redfish.password_file = "/p";
  redfish.insecure = true;
  node.controller = redfish;
  EXPECT_EQ(power_command(node, false, "/bin/skidpad"),
            (Words{"/bin/skidpad", "power", "off", "--redfish=https://bmc", "--user=admin", "--password-file=/p", "--insecure"}));
  node.power_off = {"mine"};
  EXPECT_EQ(power_command(node, false, "skidpad"), Words{"mine"});
}

}  // namespace
}  // namespace skidpad::machines
