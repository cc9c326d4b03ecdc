#include "harness/driver/adopted/node_changes.hpp"

#include <algorithm>

#include "harness/cluster/kubernetes_releases.hpp"

namespace skidpad::driver::adopted {
namespace {

bool mentions(const std::string& line, std::string_view text) { return line.find(text) != std::string::npos; }

bool may_be_of_a_fault(const std::string& line) {
  return mentions(line, "skidpad") || mentions(line, "SKIDPAD") || mentions(line, " netem ") || mentions(line, "route: ") ||
         line.starts_with("processes") || line.starts_with("containers") || line.starts_with("clock");
}

/// A rewritten manifest shows as two differences: one checksum removed and one added.
bool is_of_rewritten_manifest(const std::string& line, const std::vector<std::string>& differences) {
  return std::ranges::any_of(cluster::built_components, [&](std::string_view component) {
    const auto is_its = [path = " /etc/kubernetes/manifests/" + std::string(component) + ".yaml "](const std::string& one) {
      return mentions(one, path);
    };
    return is_its(line) && std::ranges::count_if(differences, is_its) == 2;
  });
}

}  // namespace

NodeChanges changes_on_node(const machines::NodeSnapshot* before, const machines::NodeSnapshot& after, Upgrader upgrader,
                            const machines::Distribution& distribution) {
  const std::vector<std::string> differences = machines::differences(before == nullptr ? machines::NodeSnapshot() : *before, after);
  NodeChanges changes;
  for (const std::string& line : differences) {
    if (before == nullptr && !may_be_of_a_fault(line)) continue;
    if (upgrader == Upgrader::owner && mentions(line, " " + distribution.configuration + "/")) {
      changes["kubernetes_files"].push_back(line);
    } else if (upgrader == Upgrader::version_operator && is_of_rewritten_manifest(line, differences)) {
      changes["rewritten_manifests"].push_back(line);
    } else {
      changes[unexpected_changes].push_back(line);
    }
  }
  return changes;
}

std::map<std::string, std::string> successors(const std::vector<cluster::NodePlan>& before, std::vector<NodeFacts> now) {
  std::vector<const cluster::NodePlan*> gone;
  for (const cluster::NodePlan& old : before) {
    if (std::erase_if(now, [&old](const NodeFacts& node) { return node.name == old.name; }) == 0 && old.is_node) gone.push_back(&old);
  }
  std::map<std::string, std::string> found;
  for (const cluster::NodePlan* old : gone) {
    const auto next = std::ranges::find_if(
        now, [old](const NodeFacts& node) { return node.ready && node.control_plane == old->control_plane && node.worker == old->worker; });
    if (next == now.end()) continue;
    found[old->name] = next->name;
    now.erase(next);
  }
  return found;
}

std::vector<std::string> left_by_replacements(const SettingsOfNodes& before, const SettingsOfNodes& after,
                                              const std::set<std::string>& deleted_machines) {
  std::vector<std::string> left;
  for (const auto& [name, settings] : after) {
    const std::string subject = "Node " + name + ": ";
    if (deleted_machines.contains(name)) {
      left.push_back(subject + "its machine is gone");
    } else if (!before.contains(name)) {
      for (const std::string& change : cluster::changed_settings({}, settings)) {
        if (change == "+ cordon" || (change.starts_with("+ taint ") && mentions(change, "skidpad"))) left.push_back(subject + change);
      }
    }
  }
  return left;
}

}  // namespace skidpad::driver::adopted
