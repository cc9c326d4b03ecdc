#include "harness/machines/machine_ledger.hpp"

#include <algorithm>

#include "harness/machines/node_guardian.hpp"

namespace skidpad::machines {

std::string MachineLedger::file_of(const std::string& name) const { return directory_ + "/" + journal_name(name); }

Result<void> MachineLedger::note(const std::string& name, const std::string& text) {
  TRY(disk_.make_directories(directory_, 0700));
  return disk_.write(file_of(name), text);
}

Result<void> MachineLedger::note_joined(const std::string& name, const Json& node) { return note(name, node.dump()); }
Result<void> MachineLedger::note_deleted(const std::string& name) { return note(name, ""); }

std::vector<InventoryNode> MachineLedger::updated(std::vector<InventoryNode> nodes,
                                                  const std::optional<std::map<std::string, std::string>>& addresses) const {
  const auto is_in_cluster = [&](const InventoryNode& node) {
    return addresses && addresses->contains(node.name) && addresses->at(node.name) == node.address;
  };
  for (const InventoryNode& node : nodes) {
    if (is_in_cluster(node)) (void)disk_.remove(file_of(node.name));
  }
  std::erase_if(nodes, [&](const InventoryNode& node) { return disk_.read(file_of(node.name)).has_value(); });
  const auto files = disk_.list(directory_);
  if (!files) return nodes;
  for (const auto& file : files.value()) {
    const auto text = disk_.read(directory_ + "/" + file);
    const auto json = runtime::parse_json(text ? text.value() : "");
    auto node = inventory_node_from_json(json ? json.value() : Json());
    if (!node || (addresses && !is_in_cluster(node.value()))) continue;
    if (std::ranges::count(nodes, node.value().name, &InventoryNode::name) == 0) nodes.push_back(std::move(node.value()));
  }
  return nodes;
}

}  // namespace skidpad::machines
