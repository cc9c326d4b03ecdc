/// @file in_force.hpp
/// The combined effect of all currently active faults of a run. Each fault records its share here, and applies the total to the cluster.
#pragma once

#include <set>
#include <variant>

#include "harness/client/machines/machine.hpp"
#include "harness/cluster/node_settings.hpp"
#include "harness/fault/link_rules.hpp"
#include "harness/fault/overlaps.hpp"

namespace skidpad::fault {

struct InForce {
  LinkRules links;
  runtime::Mutex changing_links;
  Overlaps<std::monostate> states;  ///< see SharedStates
  Overlaps<runtime::Duration> clock_offsets, sync_delays, write_delays;
  Overlaps<client::machines::ProviderTrouble> provider;
  Overlaps<cluster::SettingValue> node_settings;  ///< see NodeEdit
  std::map<std::string, std::map<std::string, cluster::SettingValue>> node_settings_before;  ///< by Node and setting
  std::set<std::string> machines_to_move;  ///< they get another address when their power is back
};

}  // namespace skidpad::fault
