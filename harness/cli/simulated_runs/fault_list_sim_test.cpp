#include "harness/cli/fault_list.hpp"

#include <gtest/gtest.h>

#include <sstream>

#include "harness/driver/sim/sim_driver.hpp"
#include "harness/fault/fault_type.hpp"

namespace skidpad::cli {
namespace {

const FaultSupport& cell(const std::vector<FaultSupport>& cells, const std::string& fault, const std::string& driver) {
  for (const FaultSupport& one : cells) {
    if (one.fault == fault && one.driver == driver) return one;
  }
  throw std::runtime_error(fault + " on " + driver + " is not listed");
}

TEST(ListFaults, SaysForEachFaultWhichDriverCanAndWhyAnotherCannot) {
  const std::vector<FaultSupport> cells = fault_support();
  EXPECT_EQ(cells.size(), fault::fault_types().size() * 4);
  for (const FaultSupport& one : cells) EXPECT_EQ(one.reasons.empty(), one.support == Support::yes) << one.fault << " on " << one.driver;
  EXPECT_EQ(cell(cells, "kill_process", "remote").support, Support::yes);
  EXPECT_EQ(cell(cells, "clock_jump", "process").support, Support::no);
  EXPECT_EQ(cell(cells, "clock_jump", "kind").support, Support::no);
  EXPECT_EQ(cell(cells, "clock_jump", "remote").support, Support::depends);
  EXPECT_EQ(cell(cells, "power_off", "kind").support, Support::yes);
  EXPECT_EQ(cell(cells, "destroy_machine", "remote").support, Support::depends);
  EXPECT_EQ(cell(cells, "reinstall_machine", "remote").support, Support::depends);
  EXPECT_EQ(cell(cells, "disk_full", "remote").support, Support::depends);
  EXPECT_EQ(cell(cells, "slow_disk", "remote").support, Support::no);
  std::ostringstream printed;
  EXPECT_EQ(list_faults(printed), 0);
  EXPECT_NE(printed.str().find("the inventory says how (`machines`) (remote)"), std::string::npos) << printed.str();
}

// What the list calls impossible is what a run refuses, and the other way round.
TEST(ListFaults, AgreesWithTheDriver) {
  driver::sim::SimDriver driver{driver::sim::SimDriverOptions()};
  for (const fault::FaultType& type : fault::fault_types()) {
    const bool refused = type.needs && !driver.lacks(*type.needs).empty();
    EXPECT_EQ(cell(fault_support(), std::string(type.word), "sim").support == Support::no, refused) << type.word;
  }
}

}  // namespace
}  // namespace skidpad::cli
