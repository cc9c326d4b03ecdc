/// @file control_plane_watch.hpp
/// Looks at the control-plane machines from outside while a run goes on, and records what changes.
#pragma once

#include "harness/client/machines/machine_provider_client.hpp"
#include "harness/cluster/cluster_plan.hpp"
#include "harness/scenario/running/change_log.hpp"
#include "harness/suites/self_hosting/events.hpp"

namespace skidpad::scenario {

/// A machine without power serves no port.
runtime::Task<suites::self_hosting::ApiServers> api_server_ports(client::machines::MachineProviderClient& machines, std::string node);

runtime::Task<suites::self_hosting::OpenSecrets> open_secrets(client::machines::MachineProviderClient& machines, std::string node);

/// One event for each node at first and after each change, until stopped.
/// @param look  one of the above
template <class Look>
runtime::Task<void> watch_control_plane(runtime::Runtime& runtime, client::machines::MachineProviderClient& machines,
                                        const cluster::ClusterPlan& plan, ChangeLog log, runtime::Duration interval, Look look) {
  for (;;) {
    for (const cluster::NodePlan* node : plan.control_plane_nodes()) {
      auto seen = co_await look(machines, node->name);
      log.tell(node->name, std::move(seen));
    }
    co_await runtime.sleep_for(interval);
  }
}

}  // namespace skidpad::scenario
