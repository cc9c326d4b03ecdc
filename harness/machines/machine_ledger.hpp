/// @file machine_ledger.hpp
/// The machines that runs have created and deleted in a cluster since its inventory was written: one file each, in the cluster's state
/// directory. Promise: the inventory's own file is never changed.
#pragma once

#include <map>

#include "harness/machines/inventory.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::machines {

class MachineLedger {
 public:
  MachineLedger(runtime::Disk& disk, const std::string& state_directory) : disk_(disk), directory_(state_directory + "/machines") {}

  /// @param node  in inventory format
  runtime::Result<void> note_joined(const std::string& name, const Json& node);
  runtime::Result<void> note_deleted(const std::string& name);
  /// The machine's file. It is not empty while the machine is noted as joined.
  std::string file_of(const std::string& name) const;

  /// The inventory's nodes as they are now.
  /// @param addresses  of the cluster's Nodes by name, if known: a ledger entry is dropped if the administrator has changed that node since
  std::vector<InventoryNode> updated(std::vector<InventoryNode> nodes,
                                     const std::optional<std::map<std::string, std::string>>& addresses = std::nullopt) const;

 private:
  runtime::Result<void> note(const std::string& name, const std::string& text);

  runtime::Disk& disk_;
  std::string directory_;
};

}  // namespace skidpad::machines
