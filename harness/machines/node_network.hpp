/// @file node_network.hpp
/// The links between adopted nodes: what is wrong with each, and what that did to its packets.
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

  /// By what the nodes have: one that lacks something is an error before anything is done.
  Task<Result<void>> change(std::vector<LinkChange> changes);
  /// Changes no link: asks the nodes what that change needs to know, and starts their guardians.
  Task<Result<void>> prepare(std::vector<LinkChange> changes);
  /// What heals every link.
  std::vector<LinkChange> healing() const;
  Task<Result<std::vector<LinkStatus>>> links();
  /// The node is switched off, and its rules are gone.
  void forget(const std::string& node);
  /// Heals the links of a node that was deleted: its addresses may go to another.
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
    std::set<Part> parts = {};  ///< that differ from now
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
  Rules rules_;                                             ///< healthy ones are not in it
  std::map<std::string, std::vector<LinkName>> delayed_;    ///< by sender, in the order of its queues
  std::map<std::string, BalancerLink> outgoing_;             ///< by sender; only those in force
  std::optional<Rules> ready_for_;                          ///< what get_ready() last did its work for
  std::map<std::string, std::vector<IncomingLink>> incoming_;  ///< by receiver, for that change
  std::map<LinkName, LinkCounters> counted_;                ///< by rules that are gone
};

}  // namespace skidpad::machines
