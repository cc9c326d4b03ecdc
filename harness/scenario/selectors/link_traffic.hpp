/// @file link_traffic.hpp
/// Packets for the witness of a fault between pods that send none, such as stand-ins.
#pragma once

#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario {

/// Connects repeatedly from one node to the other's kubelet, through a node port, until `enough` is set. Then it deletes that Service.
/// Errors are left to the witness, which sees no packet. Only for a cluster that is deleted with the run.
Task<void> send_over_link(RunContext& run, fault::TargetMachine from, fault::TargetMachine to, std::shared_ptr<runtime::Event> enough);

}  // namespace skidpad::scenario
