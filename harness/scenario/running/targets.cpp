#include "harness/scenario/running/targets.hpp"

namespace skidpad::scenario {

bool plays(const cluster::NodePlan& node, Role role) {
  return role == Role::worker ? node.worker : role == Role::control_plane ? node.control_plane : node.etcd;
}

namespace {

using cluster::ClusterPlan;
using cluster::NodePlan;
using runtime::Error;
using runtime::ErrorCode;

std::vector<std::string> names_of(const ClusterPlan& plan, const std::function<bool(const NodePlan&)>& wanted) {
  std::vector<std::string> names;
  for (const NodePlan& node : plan.nodes) {
    if (wanted(node)) names.push_back(node.name);
  }
  return names;
}

std::vector<std::string> in_role(const ClusterPlan& plan, Role role) {
  return names_of(plan, [role](const NodePlan& node) { return plays(node, role); });
}

std::vector<std::string> there(std::vector<std::string> names, const Situation& situation) {
  std::erase_if(names, [&situation](const std::string& name) { return situation.gone.contains(name); });
  return names;
}

std::vector<std::string> draw(std::vector<std::string> names, std::size_t count, runtime::Random& random) {
  random.shuffle(names);
  names.resize(std::min(count, names.size()));
  return names;
}

std::vector<std::string> known(const std::string& name) {
  if (name.empty()) return {};
  return {name};
}

/// The worker that came in place of a planned one, which has that one's name and something more; itself where there is none.
std::string in_place_of(const std::string& planned, const Situation& situation) {
  if (!situation.gone.contains(planned)) return planned;
  std::string latest = planned;
  for (const auto* workers : {&situation.new_workers, &situation.replacements}) {
    for (const fault::TargetMachine& worker : *workers) {
      if (worker.name.starts_with(planned + "-")) latest = worker.name;
    }
  }
  return latest;
}

std::vector<std::string> chosen(const Target& target, const ClusterPlan& plan, const Situation& situation, runtime::Random& random) {
  const std::vector<std::string> members = in_role(plan, Role::etcd);
  switch (target.choice) {
    case Target::Choice::one: return draw(there(in_role(plan, target.role), situation), target.count, random);
    case Target::Choice::all: return there(in_role(plan, target.role), situation);
    case Target::Choice::indexed: {
      const auto all = in_role(plan, target.role);
      return target.index < all.size() ? known(in_place_of(all[target.index], situation)) : std::vector<std::string>();
    }
    case Target::Choice::any_node: return draw(there(names_of(plan, [](const NodePlan&) { return true; }), situation), 1, random);
    case Target::Choice::all_nodes: return there(names_of(plan, [](const NodePlan&) { return true; }), situation);
    case Target::Choice::etcd_leader: return known(situation.etcd_leader.value_or(""));
    case Target::Choice::etcd_follower: {
      auto followers = members;
      std::erase(followers, situation.etcd_leader.value_or(""));
      return draw(std::move(followers), 1, random);
    }
    case Target::Choice::etcd_minority: return draw(members, (members.size() - 1) / 2, random);
    case Target::Choice::etcd_majority: return draw(members, (members.size() - 1) / 2 + 1, random);
    case Target::Choice::lease_holder: return known(situation.lease_holder(std::string(target.lease)));
    case Target::Choice::worker_with_workload: {
      std::vector<std::string> both;
      for (const std::string& worker : in_role(plan, Role::worker)) {
        const auto& busy = situation.nodes_with_workload;
        if (std::find(busy.begin(), busy.end(), worker) != busy.end()) both.push_back(worker);
      }
      return draw(std::move(both), 1, random);
    }
    case Target::Choice::new_worker: return known(situation.new_workers.empty() ? "" : situation.new_workers.back().name);
    case Target::Choice::managed_etcd_leader: return known(situation.managed_etcd_leader.value_or(""));
    case Target::Choice::managed_etcd_follower: {
      auto followers = situation.managed_etcd;
      std::erase(followers, situation.managed_etcd_leader.value_or(""));
      return draw(std::move(followers), 1, random);
    }
    case Target::Choice::managed_etcd_minority: return draw(situation.managed_etcd, (situation.managed_etcd.size() - 1) / 2, random);
    case Target::Choice::managed_etcd_majority: return draw(situation.managed_etcd, (situation.managed_etcd.size() - 1) / 2 + 1, random);
    case Target::Choice::managed_etcd_all: return situation.managed_etcd;
    case Target::Choice::selected:
    case Target::Choice::none: break;  // see selectors/aimer.hpp
    case Target::Choice::own_leader: break;
    case Target::Choice::same_as: {
      const auto found = situation.earlier.find(target.fault);
      std::vector<std::string> same = found == situation.earlier.end() ? std::vector<std::string>() : found->second;
      for (std::string& name : same) name = in_place_of(name, situation);
      return same;
    }
  }
  return {};
}

}  // namespace

namespace {

/// After many losses the cluster has other workers than it began with.
std::vector<std::string> chosen_replacement(const Target& target, const Situation& situation, runtime::Random& random) {
  const bool needs_workload = target.choice == Target::Choice::worker_with_workload;
  if (!needs_workload && (target.choice != Target::Choice::one || target.role != Role::worker)) return {};
  const auto& busy = situation.nodes_with_workload;
  std::vector<std::string> fitting;
  for (const fault::TargetMachine& worker : situation.replacements) {
    if (!needs_workload || std::find(busy.begin(), busy.end(), worker.name) != busy.end()) fitting.push_back(worker.name);
  }
  return draw(std::move(fitting), 1, random);
}

}  // namespace

runtime::Result<std::vector<fault::TargetMachine>> resolve_target(const Target& target, const ClusterPlan& plan, const Situation& situation,
                                                                  runtime::Random& random) {
  std::vector<std::string> names = chosen(target, plan, situation, random);
  if (names.empty()) names = chosen_replacement(target, situation, random);
  std::vector<fault::TargetMachine> machines;
  for (const NodePlan& node : plan.nodes) machines.push_back(fault::TargetMachine{node.name, node.address});
  machines.insert(machines.end(), situation.new_workers.begin(), situation.new_workers.end());
  // Of a cluster that was there, nobody but the plan knows the machines: its workers are among the replacements, too.
  std::copy_if(situation.replacements.begin(), situation.replacements.end(), std::back_inserter(machines), [&plan](const fault::TargetMachine& worker) {
    return std::none_of(plan.nodes.begin(), plan.nodes.end(), [&worker](const NodePlan& node) { return node.name == worker.name; });
  });
  std::erase_if(machines, [&names](const fault::TargetMachine& machine) { return std::find(names.begin(), names.end(), machine.name) == names.end(); });
  if (machines.empty()) return Error(ErrorCode::not_found, "no node is " + to_text(target) + " now");
  return machines;
}

}  // namespace skidpad::scenario
