#include "harness/machines/node_network.hpp"
#include "harness/machines/node_command.hpp"

#include "harness/machines/node_shaping.hpp"
#include "harness/runtime/side_by_side.hpp"

namespace skidpad::machines {

using runtime::Error;
using runtime::ErrorCode;
using runtime::success;

namespace {

constexpr Duration question_time = std::chrono::seconds(20);

bool drops(const LinkRule& rule) { return rule.cut || rule.loss.numerator > 0 || rule.bytes_per_second_max > 0; }
bool delays(const LinkRule& rule) { return rule.delay > Duration{} || rule.jitter > Duration{}; }

bool is_control_plane(const NodeState& node) {
  const std::vector<std::string>& roles = node.inventory.roles;
  return std::find(roles.begin(), roles.end(), "control_plane") != roles.end();
}

bool serves_api(const NodeState& node) { return is_control_plane(node) && !node.off && !node.gone; }

Error lacks(const std::string& node, NodeAbility ability, const std::string& reason) {
  return Error(ErrorCode::unsupported, "node " + node + ": " + std::string(name(ability)) + ": " + reason);
}

Result<void> check_can_drop(const NodeState& node, const LinkRule& rule) {
  for (const auto& [ability, is_needed] :
       {std::pair(NodeAbility::cut_links, drops(rule)), std::pair(NodeAbility::limit_links, rule.bytes_per_second_max > 0)}) {
    const std::string reason = lacking(node.facts, node.neighbours, ability);
    if (is_needed && !reason.empty()) return lacks(node.inventory.name, ability, reason);
  }
  return success();
}

void add(LinkCounters& sum, const LinkCounters& counted) {
  sum.frames += counted.frames;
  sum.forwarded += counted.forwarded;
  sum.dropped_by_cut += counted.dropped_by_cut;
  sum.lost += counted.lost;
  sum.delayed += counted.delayed;
  sum.limited += counted.limited;
  sum.overflowed += counted.overflowed;
  sum.bytes += counted.bytes;
}

/// Runs a script that only reads.
Task<Result<std::string>> ask(NodeState& node, std::string script) {
  auto printed = co_await node.access->run(words("/bin/sh", "-c", script), "", question_time);
  if (!printed) co_return printed.error();
  // These scripts fail only if the rules no longer exist.
  if (printed.value().exit_code != 0) {
    co_return Error(ErrorCode::conflict,
                    "node " + node.inventory.name +
                        ": its links' rules are gone: its guardian lost contact or its time was up, or it was started anew");
  }
  co_return std::move(printed.value().output);
}

}  // namespace

Result<void> NodeNetwork::check(const LinkChange& change) const {
  const auto& [from, to] = change.link;
  const LinkRule& rule = change.rule;
  for (const std::string& end : {from, to}) {
    if (end == provider_port_name) {
      return Error(ErrorCode::unsupported, "the links between nodes and the harness are what it reaches them by");
    }
    const auto node = nodes_.find(end);
    if (node == nodes_.end()) return Error(ErrorCode::not_found, "node " + end + ": the inventory has none of that name");
    if (node->second->off && !rule.healthy()) return Error(ErrorCode::conflict, "node " + end + " is off");
  }
  const NodeState& sender = *nodes_.at(from);
  const NodeState& receiver = *nodes_.at(to);
  if (rule.duplicate.numerator > 0 || rule.reorder.numerator > 0) {
    return lacks(from, NodeAbility::shape_links, "packets that are repeated or reordered are not counted by any node");
  }
  TRY(check_can_drop(receiver, rule));
  if (const std::string reason = lacking(sender.facts, sender.neighbours, NodeAbility::shape_links); delays(rule) && !reason.empty()) {
    return lacks(from, NodeAbility::shape_links, reason);
  }
  return success();
}

Task<Result<void>> NodeNetwork::prepare(std::vector<LinkChange> changes) {
  const runtime::Mutex::Held held = co_await changing_.lock();
  CO_TRY(const Change wanted, outcome_of(changes));
  co_return co_await get_ready(wanted);
}

Result<NodeNetwork::Change> NodeNetwork::outcome_of(const std::vector<LinkChange>& changes) const {
  Change wanted{.after = rules_};
  for (const LinkChange& change : changes) {
    TRY(check(change));
    const auto old = rules_.find(change.link);
    const LinkRule was = old == rules_.end() ? LinkRule() : old->second;
    if (was == change.rule) continue;
    if ((drops(was) || drops(change.rule)) && !nodes_.at(change.link.to)->off) wanted.parts.insert(Part{change.link.to, false});
    if ((delays(was) || delays(change.rule)) && !nodes_.at(change.link.from)->off) wanted.parts.insert(Part{change.link.from, true});
    wanted.after[change.link] = change.rule;
    if (change.rule.healthy()) wanted.after.erase(change.link);
  }
  for (const auto& [name, node] : nodes_) {
    if (node->off || node->gone) continue;
    const auto in_force = outgoing_.find(name);
    const BalancerLink link = link_to_balancer(*node, wanted.after);
    if (link == (in_force == outgoing_.end() ? BalancerLink() : in_force->second)) continue;
    TRY(check_can_drop(*node, link.rule));
    wanted.parts.insert(Part{name, false});
  }
  return wanted;
}

NodeNetwork::Rules NodeNetwork::share_of(const Part& part, const Rules& rules) {
  Rules share;
  for (const auto& [link, rule] : rules) {
    if (part.sends ? link.from == part.node && delays(rule) : link.to == part.node && drops(rule)) share.emplace(link, rule);
  }
  return share;
}

/// Afterwards one command on each node makes the change, so all nodes make it at nearly the same moment.
Task<Result<void>> NodeNetwork::get_ready(Change wanted) {
  ready_for_.reset();
  incoming_.clear();
  co_await refresh_addresses(wanted.after);
  std::vector<Task<Result<void>>> steps;
  for (const Part& part : wanted.parts) {
    Rules share = share_of(part, wanted.after);
    const bool only_heals = share.empty() && link_to_balancer(*nodes_.at(part.node), wanted.after).addresses.empty();
    if (!only_heals && !options_.dry_run) steps.push_back(get_part_ready(part, std::move(share)));
  }
  CO_TRY(co_await runtime::side_by_side(std::move(steps)));
  ready_for_ = std::move(wanted.after);
  co_return success();
}

Task<Result<void>> NodeNetwork::get_part_ready(Part part, Rules rules) {
  NodeState& node = *nodes_.at(part.node);
  CO_TRY(co_await node.guardian->arm());
  if (part.sends) co_return success();
  CO_TRY(std::vector<IncomingLink> links, co_await incoming_links(node, std::move(rules)));
  incoming_[part.node] = std::move(links);
  co_return success();
}

Task<Result<void>> NodeNetwork::change(std::vector<LinkChange> changes) {
  const runtime::Mutex::Held held = co_await changing_.lock();
  CO_TRY(Change wanted, outcome_of(changes));
  if (ready_for_ != wanted.after) {
    CO_TRY(co_await get_ready(wanted));
  }
  ready_for_.reset();
  const Rules before = rules_;
  Rules after = std::move(wanted.after);
  const std::set<Part> parts = std::move(wanted.parts);
  std::vector<Task<Result<void>>> steps;
  for (const Part& part : parts) steps.push_back(bring_about(part, after));
  Result<void> changed = co_await runtime::side_by_side(std::move(steps));
  incoming_.clear();
  if (changed) {  // only now, because the probes' commands would hold up the change on other nodes
    std::vector<Task<Result<void>>> checks;
    for (const Part& part : parts) checks.push_back(check_cuts(*nodes_.at(part.node), part.sends ? Rules() : share_of(part, after)));
    changed = co_await runtime::side_by_side(std::move(checks));
  }
  if (changed) {
    rules_ = std::move(after);
    co_return success();
  }
  // Restores the previous rules on all nodes. That includes the failed node, if possible: a failed change also removes its earlier rules.
  for (const Part& part : parts) (void)co_await bring_about(part, before);
  co_return changed;
}

Task<Result<void>> NodeNetwork::bring_about(Part part, Rules rules) {
  NodeState& node = *nodes_.at(part.node);
  const runtime::Mutex::Held held = co_await node.changing.lock();
  BalancerLink outgoing = link_to_balancer(node, rules);
  rules = share_of(part, rules);
  if (part.sends) co_return co_await send(node, std::move(rules));
  co_return co_await drop(node, std::move(rules), std::move(outgoing));
}

/// A node gains addresses while it runs, such as when its pod network starts. A node that does not answer keeps its known addresses.
Task<void> NodeNetwork::refresh_addresses(Rules rules) {
  std::set<std::string> ends;
  for (const auto& [link, rule] : rules) {
    if (drops(rule) && !rules_.contains(link)) ends.insert({link.from, link.to});
  }
  const auto refresh = [](NodeState& node) -> Task<void> {
    const auto printed = co_await ask(node, list_addresses_script);
    if (printed) node.facts.sources = parse_addresses(printed.value());
  };
  runtime::TaskGroup asking(co_await runtime::CurrentStop());
  for (const std::string& name : ends) asking.spawn("addresses of " + name, refresh(*nodes_.at(name)));
  co_await asking.join();
}

/// The addresses that identify the node. Leaves out those that other nodes have too, such as Docker's bridge, and the API's virtual IP,
/// which moves.
std::vector<std::string> NodeNetwork::addresses_of(const NodeState& node, const LinkRule& rule) const {
  std::vector<std::string> addresses{node.inventory.address};
  for (const NodeAddress& own : node.facts.sources) {
    if (own.tunneled && !rule.cut) continue;  // its packets would be lost twice
    const auto shares = [&](const auto& other) {
      if (other.second->gone) return false;
      const NodeFacts& facts = other.second->facts;
      if (own.added && facts.api_addresses.contains(own.address)) return true;
      return other.second.get() != &node &&
             std::any_of(facts.sources.begin(), facts.sources.end(), [&](const NodeAddress& one) { return one.address == own.address; });
    };
    const bool is_new = std::find(addresses.begin(), addresses.end(), own.address) == addresses.end();
    if (is_new && std::none_of(nodes_.begin(), nodes_.end(), shares)) addresses.push_back(own.address);
  }
  return addresses;
}

/// Counters show only what the rules caught. A probe also shows what arrives from an address that they do not know.
Task<Result<void>> NodeNetwork::check_cuts(NodeState& node, Rules rules) {
  std::erase_if(rules, [this](const auto& rule) { return !rule.second.cut || nodes_.at(rule.first.from)->off; });
  if (rules.empty() || options_.dry_run) co_return success();
  const std::string script = probe_links_script(node.inventory.address, addresses_of(node, rules.begin()->second));
  const auto probe = [](NodeState& sender, std::string sending) -> Task<void> { (void)co_await ask(sender, std::move(sending)); };
  std::string senders;
  runtime::TaskGroup probing(co_await runtime::CurrentStop());
  for (const auto& [link, rule] : rules) {
    senders += (senders.empty() ? "" : " or ") + link.from;
    probing.spawn("probe from " + link.from, probe(*nodes_.at(link.from), script));
  }
  co_await probing.join();
  CO_TRY(const std::string printed, co_await ask(node, list_links_script(node.facts.link_tool, options_.run_id)));
  if (!has_leaked(printed)) co_return success();
  co_return lacks(node.inventory.name, NodeAbility::cut_links,
                  "packets from " + senders + " still arrive, from an address that is translated or shared");
}

/// The addresses of the API's load balancer, unless they belong to a node.
std::set<std::string> NodeNetwork::balancer_addresses(const NodeState& node) const {
  std::set<std::string> addresses = node.facts.api_addresses;
  for (const auto& [name, other] : nodes_) {
    for (const std::string& own : addresses_of(*other, LinkRule{.cut = true})) addresses.erase(own);
  }
  return addresses;
}

/// If the links from all control-plane nodes to this node are faulty, it must not hear from them through the load balancer either.
std::set<std::string> NodeNetwork::balancer_of(const NodeState& node, const Rules& rules) const {
  for (const auto& [name, other] : nodes_) {
    if (serves_api(*other) && !rules.contains({name, node.inventory.name})) return {};
  }
  return balancer_addresses(node);
}

/// The other direction. Without it, requests on open connections, such as a heartbeat, would still reach the API.
BalancerLink NodeNetwork::link_to_balancer(const NodeState& node, const Rules& rules) const {
  BalancerLink link;
  for (const auto& [name, other] : nodes_) {
    if (!serves_api(*other)) continue;
    const auto rule = rules.find({node.inventory.name, name});
    if (rule == rules.end() || !drops(rule->second)) return {};
    // Cut only if all these links are cut.
    if (link.to.empty() || link.rule.cut) link = {.to = name, .addresses = {}, .rule = rule->second};
  }
  if (link.to.empty()) return {};
  link.rule.delay = link.rule.jitter = {};  // a delay is no reason to rewrite the firewall's rules
  link.addresses = balancer_addresses(node);
  if (!link.rule.cut) {  // the node that holds a virtual IP sees the sender, so packets would be lost twice
    for (const auto& [name, other] : nodes_) {
      for (const NodeAddress& held : other->facts.sources) link.addresses.erase(held.address);
    }
  }
  return link.addresses.empty() ? BalancerLink() : link;
}

Task<Result<std::vector<IncomingLink>>> NodeNetwork::incoming_links(NodeState& node, Rules rules) {
  std::vector<std::string> senders;
  std::vector<IncomingLink> links;
  std::set<std::string> balancer = balancer_of(node, rules);
  for (const auto& [link, rule] : rules) {
    const NodeState& sender = *nodes_.at(link.from);
    std::vector<std::string> addresses = addresses_of(sender, rule);
    senders.insert(senders.end(), addresses.begin(), addresses.end());
    if (is_control_plane(sender)) {
      addresses.insert(addresses.end(), balancer.begin(), balancer.end());
      balancer.clear();
    }
    links.push_back(IncomingLink{link.from, std::move(addresses), rule});
  }
  CO_TRY(const std::string printed_routes, co_await ask(node, list_routes_script(senders)));
  const auto routes = parse_routes(printed_routes);
  for (IncomingLink& link : links) {
    for (const std::string& address : std::vector(link.addresses)) {
      if (const auto behind = routes.find(address); behind != routes.end()) {
        link.addresses.insert(link.addresses.end(), behind->second.begin() + 1, behind->second.end());
      }
    }
  }
  co_return links;
}

Task<Result<void>> NodeNetwork::drop(NodeState& node, Rules rules, BalancerLink outgoing) {
  const Part part{node.inventory.name, false};
  if (rules.empty() && outgoing.addresses.empty()) {
    CO_TRY(const std::string printed, co_await node.guardian->undo(links_name));
    outgoing_.erase(part.node);
    count(part, printed, counted_);
    co_return success();
  }
  if (!incoming_.contains(part.node)) {
    CO_TRY(std::vector<IncomingLink> links, co_await incoming_links(node, rules));
    incoming_[part.node] = std::move(links);
  }
  NodeFault fault =
      links_fault(node.facts.link_tool, options_.run_id, incoming_.extract(part.node).mapped(), node.facts.ssh_connection, outgoing);
  CO_TRY(const std::string printed, co_await node.guardian->apply(std::move(fault)));
  if (outgoing.addresses.empty()) outgoing_.erase(part.node);
  else outgoing_[part.node] = std::move(outgoing);
  count(part, printed, counted_);
  co_return success();
}

Task<Result<void>> NodeNetwork::send(NodeState& node, Rules rules) {
  const Part part{node.inventory.name, true};
  std::string printed;
  std::vector<LinkName> order;
  if (rules.empty()) {
    CO_TRY(printed, co_await node.guardian->undo(shaping_name));
  } else {
    if (rules.size() > shaped_links_max) {
      co_return lacks(part.node, NodeAbility::shape_links, "at most " + std::to_string(shaped_links_max) + " at once");
    }
    std::vector<OutgoingLink> links;
    for (const auto& [link, rule] : rules) {
      links.push_back(OutgoingLink{link.to, nodes_.at(link.to)->inventory.address, rule});
      order.push_back(link);
    }
    NodeFault fault = shaping_fault(links);
    CO_TRY(printed, co_await node.guardian->apply(std::move(fault)));
  }
  count(part, printed, counted_);
  delayed_[part.node] = std::move(order);
  co_return success();
}

void NodeNetwork::count(const Part& part, std::string_view printed, std::map<LinkName, LinkCounters>& counted) const {
  if (!part.sends) {
    for (const auto& [other, counters] : parse_link_counters(printed)) {
      add(counted[other.starts_with(outgoing_mark) ? LinkName{part.node, other.substr(1)} : LinkName{other, part.node}], counters);
    }
    return;
  }
  const auto order = delayed_.find(part.node);
  const std::vector<std::uint64_t> packets = parse_shaped_packets(printed);
  for (std::size_t i = 0; order != delayed_.end() && i < std::min(packets.size(), order->second.size()); ++i) {
    counted[order->second[i]].delayed += packets[i];
  }
}

std::vector<LinkChange> NodeNetwork::healing() const {
  std::vector<LinkChange> changes;
  for (const auto& [link, rule] : rules_) changes.push_back(LinkChange{link, LinkRule()});
  return changes;
}

Task<Result<void>> NodeNetwork::add_counters(Part part, std::map<LinkName, LinkCounters>& counted) {
  NodeState& node = *nodes_.at(part.node);
  if (node.off || options_.dry_run) co_return success();
  const std::string script = part.sends ? list_shaping_script : list_links_script(node.facts.link_tool, options_.run_id);
  CO_TRY(const std::string printed, co_await ask(node, script));
  count(part, printed, counted);
  co_return success();
}

Task<Result<std::vector<LinkStatus>>> NodeNetwork::links() {
  std::map<LinkName, LinkCounters> counted = counted_;
  std::set<Part> parts;
  const Rules rules = rules_;
  for (const auto& [link, rule] : rules) {
    if (drops(rule)) parts.insert(Part{link.to, false});
    if (delays(rule)) parts.insert(Part{link.from, true});
  }
  for (const auto& [node, cut] : outgoing_) parts.insert(Part{node, false});
  std::vector<Task<Result<void>>> questions;
  for (const Part& part : parts) questions.push_back(add_counters(part, counted));
  CO_TRY(co_await runtime::side_by_side(std::move(questions)));
  std::map<LinkName, LinkStatus> all;
  for (const auto& [link, counters] : counted) all[link].counters = counters;
  for (const auto& [link, rule] : rules) all[link].rule = rule;
  std::vector<LinkStatus> statuses;
  for (auto& [link, status] : all) {
    status.link = link;
    statuses.push_back(std::move(status));
  }
  co_return statuses;
}

Task<void> NodeNetwork::remove(std::string node) {
  forget(node);
  std::vector<LinkChange> changes = healing();
  std::erase_if(changes, [&node](const LinkChange& one) { return one.link.from != node && one.link.to != node; });
  (void)co_await change(std::move(changes));  // what fails now is healed at the end of the run
}

void NodeNetwork::forget(const std::string& node) {
  std::erase_if(rules_, [&node](const auto& rule) {
    return (rule.first.to == node && drops(rule.second)) || (rule.first.from == node && delays(rule.second));
  });
  delayed_.erase(node);
  outgoing_.erase(node);
  ready_for_.reset();
}

}  // namespace skidpad::machines
