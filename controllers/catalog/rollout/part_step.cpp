// Moves one part to another version, batch by batch.
#include <algorithm>

#include "controllers/catalog/rollout/held_workload.hpp"
#include "controllers/catalog/rollout/step.hpp"

namespace skidpad::controllers::catalog {
namespace {

bool is_deployment(const ObservedPart& observation) { return runtime::text_at(observation.workload, {"kind"}) == "Deployment"; }

/// A rollback uses the pace of the upgrade that it reverts. Whatever a template says, etcd keeps its quorum and the control plane keeps one
/// instance.
Batches pace_of(const RolloutInput& in, const Part& part, const ObservedPart& observation) {
  Batches batches = in.direction == Direction::back ? in.other.part(part.name).batches : part.batches;
  const bool is_control_plane = part.is_component && part.name != "kubelet" && part.name != "kube-proxy";
  if (is_control_plane) batches.size = std::min(batches.size, std::max<std::size_t>(observation.instances.size(), 2) - 1);
  if (part.goes_one_by_one()) batches.size = 1;
  if (is_deployment(observation)) batches.size = std::min(batches.size, std::max<std::size_t>(observation.wanted, 1));
  return batches;
}

/// Instances that are down are replaced first, which costs nothing. Instances on lost nodes cannot be replaced, but count towards the batch
/// size.
std::set<std::string> nodes_of_next_batch(const ObservedPart& observation, std::size_t size) {
  std::vector<PartInstance> old = observation.instances;
  std::erase_if(old, [](const PartInstance& instance) { return instance.is_new; });
  std::ranges::stable_sort(
      old, {}, [](const PartInstance& instance) { return std::tuple(instance.is_ready, instance.is_lost, instance.trouble.empty()); });
  old.resize(std::min(old.size(), size));
  std::set<std::string> nodes;
  for (const PartInstance& instance : old) {
    if (!instance.is_lost) nodes.insert(instance.node);
  }
  return nodes;
}

Outcome update_workload(const ObservedPart& observation, Json wanted) {
  if (wanted == observation.workload) return {};
  const std::string kind = runtime::text_at(wanted, {"kind"});
  return {.waits_for = kind + "/" + client::name_of(wanted) + " is being updated",
          .objects = {{ObjectWrite::Verb::update, kind, std::move(wanted)}}};
}

FlagWrite flags_on(const std::string& node, const RolloutInput& in, const Part& part) {
  return {node, part.name, part.gate_on(in.cluster.find("Node", node)).flags};
}

/// The outcome stays open until the batch's new instances exist.
Outcome replace_batch(const RolloutInput& in, const Part& part, const ObservedPart& observation, const Batches& batches,
                      const Batch& batch) {
  if (!observation.workload.is_null()) {
    if (Outcome held = update_workload(observation, held_workload(observation.workload, part, batches, batch)); held.is_open()) return held;
    if (!is_observed(observation.workload)) return await_health(observation);  // a pod created now would still use the old template
  }
  Outcome outcome;
  if (is_deployment(observation) && observation.new_count() < std::min(observation.wanted, batch.passed + batches.size)) {
    outcome.waits_for = "its new pods are being created";
  }
  for (const std::string& node : batch.nodes) {
    const auto instance = std::ranges::find(observation.instances, node, &PartInstance::node);
    const bool is_there = instance != observation.instances.end();
    if (is_there ? instance->is_new : !observation.workload.is_null() || in.cluster.find("Node", node).is_null()) continue;
    outcome.waits_for = "the instance on " + node + " is being replaced";
    outcome.is_held = is_there && instance->is_lost;
    if (observation.workload.is_null()) outcome.flags.push_back(flags_on(node, in, part));
    else outcome.objects.push_back({ObjectWrite::Verb::remove, "Pod", in.cluster.find("Pod", instance->name)});
  }
  return outcome;
}

std::string crash_in_batch(const ObservedPart& observation) {
  const auto crashing = std::ranges::find_if(
      observation.instances, [](const PartInstance& instance) { return instance.is_new && instance.keeps_crashing && !instance.is_lost; });
  return crashing == observation.instances.end() ? "" : crashing->name + " " + crashing->trouble;
}

/// The outcome stays open until the last batch is healthy.
Outcome roll_batches(const RolloutInput& in, const Part& part, const ObservedPart& observation, Batch& batch) {
  const Batches batches = pace_of(in, part, observation);
  const bool has_more = observation.has_old() && (!is_deployment(observation) || observation.new_count() < observation.wanted);
  if (batch.number == 0 && !has_more) return {};
  if (batch.number > 0) {
    if (Outcome replaced = replace_batch(in, part, observation, batches, batch); replaced.is_open()) return replaced;
  }
  if (Outcome health = await_health(observation); health.is_open()) {
    if (batch.number > 0) health.failure = crash_in_batch(observation);
    health.may_be_left = !has_more;
    return health;
  }
  const runtime::Duration rest = has_more ? std::max(batches.interval, in.settle_time) : in.settle_time;
  if (batch.number > 0 && in.resting_for < rest) {
    return {.waits_for = "batch " + std::to_string(batch.number) + " has to stay healthy for " + runtime::format_go_duration(rest),
            .is_resting = true};
  }
  if (!has_more) return {};
  const std::set<std::string> nodes = is_deployment(observation) ? std::set<std::string>() : nodes_of_next_batch(observation, batches.size);
  if (const auto lost = std::ranges::find(observation.instances, true, &PartInstance::is_lost);
      nodes.empty() && lost != observation.instances.end()) {
    return {.waits_for = lost->name + " " + lost->trouble, .is_held = true};
  }
  batch = {batch.number + 1, nodes, observation.new_count()};
  return {.waits_for = "batch " + std::to_string(batch.number) + " begins"};
}

}  // namespace

Outcome roll_part(const RolloutInput& in, const Part& part, Batch& batch) {
  if (Outcome checks = put_checks_on_trial(in, part); checks.is_open()) return checks;
  const ObservedPart observation = observation_of(part, in.cluster);
  if (!part.workload().is_null() && !is_of_a_template(observation.workload)) return write_object(in.cluster, part.workload());
  Outcome outcome = roll_batches(in, part, observation, batch);
  if (in.direction != Direction::back || !observation.workload.is_null()) return outcome;
  // A mirror pod lags behind its file, which the upgrade may have changed a moment ago.
  for (const PartInstance& instance : observation.instances) {
    if (instance.is_new && !instance.is_lost) outcome.flags.push_back(flags_on(instance.node, in, part));
  }
  return outcome;
}

Outcome scale_part(const RolloutInput& in, const Part& part) {
  if (Outcome pruned = prune_objects(in, part, "ScalePolicy"); pruned.is_open()) return pruned;
  const ObservedPart observation = observation_of(part, in.cluster);
  if (!observation.workload.is_null() && (part.is_component || is_of_a_template(observation.workload))) {
    if (Outcome released = update_workload(observation, released_workload(observation.workload, part)); released.is_open()) return released;
  }
  const Json& policy = part.object("ScalePolicy");
  if (!policy.is_null() && runtime::find(in.cluster.find(policy), {"spec"}) != policy.at("spec")) return write_object(in.cluster, policy);
  Outcome health = await_health(observation);
  if (!health.is_open() && !observation.workload.is_null() &&
      (observation.has_old() || observation.instances.size() > observation.wanted)) {
    health.waits_for = "its old pods are being removed";
  }
  health.may_be_left = true;
  return health;
}

Outcome keep_part(const RolloutInput& in, const Part& part) {
  for (const char* kind : {"Deployment", "DaemonSet"}) {
    if (Outcome pruned = prune_objects(in, part, kind); pruned.is_open()) return pruned;
  }
  return enforce_checks(in, part);
}

}  // namespace skidpad::controllers::catalog
