/// @file node_network.hpp
/// The links between adopted nodes: the fault on each link, and what it did to the link's packets.
/// Promise: changes take effect on all nodes at about the same time, or on none; counters only grow. A cut that lets a probe through is an
/// error.
#pragma once

#include "harness/machines/node_links.hpp"
#include "harness/machines/node_state.hpp"

namespace skidpad::machines {

class NodeNetwork {
 public:
  /// @param nodes  must outlive it
  NodeNetwork(const NodeStates& nodes, const NodeBackendOptions& options) : nodes_(nodes), options_(options) {}

  /// Uses the tools that the nodes have. If a node lacks one, fails before anything is changed.
  Task<Result<void>> change(std::vector<LinkChange> changes);
  /// Changes no link: collects from the nodes what the change needs, and starts their guardians.
  Task<Result<void>> prepare(std::vector<LinkChange> changes);
  /// The changes that heal every link.
  std::vector<LinkChange> healing() const;
  Task<Result<std::vector<LinkStatus>>> links();
  /// The node is switched off, and its rules are gone.
  void forget(const std::string& node);
  /// Heals the links of a node that was deleted, since another node may get its addresses.
  Task<void> remove(std::string node);

 private:
  using Rules = std::map<LinkName, LinkRule>;
  /// One node's share of a change: what it drops, or what it delays.
  struct Part {
    std::string node;
    bool sends = false;
    friend auto operator<=>(const Part&, const Part&) = default;
  };
  struct Change {
    Rules after;
    std::set<Part> parts = {};  ///< the parts that differ from the current state
  };
  Result<void> check(const LinkChange& change) const;
  Result<Change> outcome_of(const std::vector<LinkChange>& changes) const;
  static Rules share_of(const Part& part, const Rules& rules);
  Task<Result<void>> get_ready(Change wanted);
  Task<Result<void>> get_part_ready(Part part, Rules rules);
  Task<Result<std::vector<IncomingLink>>> incoming_links(NodeState& node, Rules rules);
  Task<Result<void>> add_counters(Part part, std::map<LinkName, LinkCounters>& counted);
  Task<Result<void>> bring_about(Part part, Rules rules);
  Task<void> refresh_addresses(Rules rules);
  std::vector<std::string> addresses_of(const NodeState& node, const LinkRule& rule) const;
  Task<Result<void>> check_cuts(NodeState& node, Rules rules);
  std::set<std::string> balancer_of(const NodeState& node, const Rules& rules) const;
  std::set<std::string> balancer_addresses(const NodeState& node) const;
  BalancerLink link_to_balancer(const NodeState& node, const Rules& rules) const;
  Task<Result<void>> drop(NodeState& node, Rules rules, BalancerLink outgoing);
  Task<Result<void>> send(NodeState& node, Rules rules);
  void count(const Part& part, std::string_view printed, std::map<LinkName, LinkCounters>& counted) const;

  const NodeStates& nodes_;
  const NodeBackendOptions& options_;
  runtime::Mutex changing_;
  Rules rules_;                                             ///< healthy links are not listed
  std::map<std::string, std::vector<LinkName>> delayed_;    ///< by sender, in the order of its queues
  std::map<std::string, BalancerLink> outgoing_;             ///< by sender; only those in force
  std::optional<Rules> ready_for_;                          ///< the rules that get_ready() last prepared
  std::map<std::string, std::vector<IncomingLink>> incoming_;  ///< by receiver, for that change
  std::map<LinkName, LinkCounters> counted_;                ///< counts of rules that have been removed
};

}  // namespace skidpad::machines
