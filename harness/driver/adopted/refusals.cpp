#include "harness/driver/adopted/refusals.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include "harness/runtime/joined.hpp"

namespace skidpad::driver::adopted {
namespace {

using machines::Inventory;
using machines::InventoryNode;

/// Matches whole words only: "eks-prod-1" and "Production", but not "product-tests".
bool looks_like_production(const std::string& name) {
  constexpr std::array<std::string_view, 5> words{"prod", "production", "prd", "live", "customer"};
  std::string word;
  for (std::size_t i = 0; i <= name.size(); ++i) {
    const auto c = static_cast<unsigned char>(i < name.size() ? name[i] : ' ');
    if (std::isalpha(c) != 0) {
      word += static_cast<char>(std::tolower(c));
      continue;
    }
    if (std::find(words.begin(), words.end(), word) != words.end()) return true;
    word.clear();
  }
  return false;
}

bool is_in(const std::vector<std::string>& texts, const std::string& text) {
  return std::find(texts.begin(), texts.end(), text) != texts.end();
}

std::vector<std::string> roles_of(const NodeFacts& node) {
  std::vector<std::string> roles;
  if (node.control_plane) roles.emplace_back("control_plane");
  if (node.etcd) roles.emplace_back("etcd");
  if (node.worker || roles.empty()) roles.emplace_back("worker");
  return roles;
}

constexpr char discover_again[] = "; `skidpad discover` writes the inventory anew";

std::string refuse_node(const InventoryNode& node, const NodeFacts* there) {
  const std::string who = "the inventory's node " + node.name;
  if (!node.is_node) return there == nullptr ? "" : who + " has `is_node: false`, and the cluster has a Node of that name";
  if (there == nullptr) return who + " is not in the cluster" + discover_again;
  if (there->address != node.address) {
    return who + " has the address " + node.address + " there, and " + (there->address.empty() ? "none" : there->address) +
           " in the cluster" + discover_again;
  }
  std::vector<std::string> roles = node.roles, seen = roles_of(*there);
  std::sort(roles.begin(), roles.end());
  std::sort(seen.begin(), seen.end());
  if (roles != seen) {
    return who + " is " + runtime::joined(node.roles, ", ") + " there, and " + runtime::joined(seen, ", ") + " in the cluster" +
           discover_again;
  }
  return "";
}

}  // namespace

std::string refuse_by_name(const Inventory& inventory, const std::vector<std::string>& allowed) {
  if (!is_in(allowed, inventory.cluster)) {
    const std::string given = allowed.empty() ? "" : ", not " + runtime::joined(allowed, ", ");
    return "the inventory is of the cluster " + inventory.cluster + given +
           ", and a run breaks nodes; --allow-cluster=" + inventory.cluster + " says that it may";
  }
  for (const std::string& name : {inventory.cluster, inventory.context}) {
    if (looks_like_production(name) && !is_in(allowed, name)) {
      return "the context " + name + " looks like production; --allow-cluster=" + name + " as well says that it is to be broken";
    }
  }
  return "";
}

std::string refuse_context(const std::string& context, const std::string& cluster, const std::vector<std::string>& allowed) {
  if (!is_in(allowed, cluster) && !is_in(allowed, context)) {
    return "the context " + context + " leads to the cluster " + cluster + ", and a run disrupts it; --allow-cluster=" + cluster +
           " says that it may";
  }
  for (const std::string& name : {cluster, context}) {
    if (looks_like_production(name) && !is_in(allowed, name)) {
      return name + " looks like production; --allow-cluster=" + name + " as well says that it is to be broken";
    }
  }
  return "";
}

std::string refuse_by_facts(const Inventory& inventory, const ClusterFacts& facts) {
  if (facts.nodes.empty()) return "the cluster has no nodes";
  if (inventory.uid != facts.uid) {
    return "the kubeconfig leads to another cluster than the inventory was made of: its uid is " + facts.uid + ", not " + inventory.uid;
  }
  for (const InventoryNode& node : inventory.nodes) {
    const auto there = std::find_if(facts.nodes.begin(), facts.nodes.end(), [&](const NodeFacts& one) { return one.name == node.name; });
    if (std::string why = refuse_node(node, there == facts.nodes.end() ? nullptr : &*there); !why.empty()) return why;
  }
  for (const NodeFacts& node : facts.nodes) {
    const bool known =
        std::any_of(inventory.nodes.begin(), inventory.nodes.end(), [&](const InventoryNode& one) { return one.name == node.name; });
    if (!known) return "the cluster's node " + node.name + " is not in the inventory" + discover_again;
  }
  return "";
}

}  // namespace skidpad::driver::adopted
