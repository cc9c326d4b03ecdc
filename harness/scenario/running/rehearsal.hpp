/// @file rehearsal.hpp
/// For --dry-run: goes through a scenario's faults on an existing cluster, in order and without their waits, with a driver that changes
/// nothing. The requests to the driver's backend show what a real run would do to the nodes.
/// Promise: the API is only read. What a fault would change there is described in words.
#pragma once

#include "harness/driver/driver.hpp"
#include "harness/scenario/planning/run_plan.hpp"

namespace skidpad::scenario {

/// @param tell  gets one line for each fault and its targets
runtime::Task<void> rehearse(driver::Driver& driver, RunPlan plan, std::function<void(const std::string&)> tell);

}  // namespace skidpad::scenario
