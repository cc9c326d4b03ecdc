#include "controllers/catalog/rollout/rollout.hpp"

#include <algorithm>

namespace skidpad::controllers::catalog {
namespace {

struct RolloutStep {
  std::string verb;
  std::string part = {};
  std::string name() const { return part.empty() ? verb : verb + " " + part; }
};

/// Planes come first, so that later steps find all machines. The release step also sets its components' flags, so it precedes their steps
/// in both directions.
std::vector<RolloutStep> steps_of(const RolloutInput& in) {
  const bool is_back = in.direction == Direction::back;
  std::vector<std::string> parts;
  for (const Layout* layout : {is_back ? &in.other : &in.goal, is_back ? &in.goal : &in.other}) {
    for (const Part& part : layout->parts) {
      if (std::ranges::count(parts, part.name) == 0) parts.push_back(part.name);
    }
  }
  if (is_back) std::ranges::reverse(parts);
  std::vector<RolloutStep> steps;
  if (in.direction == Direction::forward) steps = {{"validate"}, {"planes"}, {"place"}, {"release"}};
  for (const std::string& part : parts) {
    steps.insert(steps.end(), {{"roll", part}, {"scale", part}, {"keep", part}});
    if (is_back && part == "etcd") steps.push_back({"release"});
  }
  if (is_back) steps.insert(steps.end(), {{"planes"}, {"place"}});
  if (in.direction != Direction::staying) steps.push_back({"verify"});
  return steps;
}

/// Rejects a version that is known not to work, such as one with a flag that the release refuses, or with a check of a port that a
/// component does not serve.
Outcome validate_goal(const Layout& goal) {
  if (goal.blueprint.flaws.empty()) return {};
  return {.waits_for = "it is invalid", .failure = to_text(goal.blueprint.flaws.front().problem)};
}

/// A later step may have harmed a part that was done, or one that did not change.
Outcome verify_parts(const RolloutInput& in) {
  for (const Part& part : in.goal.parts) {
    Outcome health = await_health(observation_of(part, in.cluster));
    if (health.is_open()) return {.waits_for = part.service + ": " + health.waits_for, .is_held = health.is_held, .may_be_left = true};
  }
  return {};
}

bool has_stray_instances(const Part& part, const ObservedCluster& cluster) {
  return part.is_component &&
         std::ranges::any_of(observation_of(part, cluster).instances, [](const PartInstance& instance) { return !instance.is_new; });
}

bool needs_change(const RolloutInput& in, const Part& part) {
  const auto is_missing = [&in](const Json& manifest) { return in.cluster.find(manifest).is_null(); };
  if (in.direction == Direction::forward &&
      (part.objects != in.other.part(part.name).objects || std::ranges::any_of(part.objects, is_missing))) {
    return true;
  }
  return has_stray_instances(part, in.cluster);
}

Outcome take_part_step(const RolloutInput& in, const RolloutStep& step, RolloutProgress& progress) {
  const Part part = in.goal.part(step.part), other = in.other.part(step.part);
  if (step.verb == "roll" && needs_change(in, part)) progress.touched.insert(part.name);
  if (!progress.touched.contains(part.name)) return {};
  Outcome outcome;
  if (step.verb == "roll") outcome = roll_part(in, part, progress.batch);
  if (step.verb == "scale") outcome = scale_part(in, part);
  if (step.verb == "keep") outcome = keep_part(in, part);
  outcome.patience = std::max(part.gates.front().patience, other.batches.interval);
  for (std::string* text : {&outcome.waits_for, &outcome.failure}) {
    if (!text->empty()) *text = (part.objects.empty() && !part.is_component ? other : part).service + ": " + *text;
  }
  return outcome;
}

Outcome take_step(const RolloutInput& in, const RolloutStep& step, RolloutProgress& progress) {
  if (step.verb == "validate") return validate_goal(in.goal);
  if (step.verb == "planes") return move_planes(in, progress);
  if (step.verb == "place") return place_components(in);
  if (step.verb == "release") return take_release(in, progress);
  if (step.verb == "verify") return verify_parts(in);
  return take_part_step(in, step, progress);
}

/// Reports a stall, and fails an upgrade if the version may be the cause. A rollback has no version to fall back to, so it moves on from a
/// step that only waits for health.
void judge_stall(const RolloutInput& in, RolloutDecision& decision) {
  Outcome& outcome = decision.outcome;
  const runtime::Duration allowed = in.deadline + outcome.patience;
  if (outcome.failure.empty() && !outcome.is_resting && (outcome.is_held ? in.held_for : in.stuck_for) >= allowed) {
    outcome.failure = outcome.waits_for + "; no progress for " + runtime::format_go_duration(allowed);
  }
  if (outcome.failure.empty()) return;
  const bool was_reported = !decision.progress.stall.empty();
  if (!was_reported) decision.progress.stall = outcome.failure;
  if (in.direction == Direction::forward && !outcome.is_held) return;
  outcome.failure.clear();
  if (was_reported && outcome.may_be_left && !outcome.is_held) outcome.waits_for.clear();
}

}  // namespace

RolloutDecision decide_rollout(const RolloutInput& in, RolloutProgress progress) {
  const std::vector<RolloutStep> steps = steps_of(in);
  RolloutDecision decision{.progress = progress};
  if (progress.step == rollout_done) return decision;
  auto step = std::ranges::find(steps, progress.step, &RolloutStep::name);
  for (step = step == steps.end() ? steps.begin() : step; step != steps.end(); ++step) {
    decision.progress.step = step->name();
    const std::vector<FlagWrite> flags = std::move(decision.outcome.flags);
    decision.outcome = take_step(in, *step, decision.progress);
    decision.outcome.flags.insert(decision.outcome.flags.end(), flags.begin(), flags.end());
    const bool is_timed = decision.progress.step == progress.step && decision.progress.batch == progress.batch;
    if (!is_timed) decision.progress.stall.clear();
    if (decision.outcome.is_open() && (is_timed || !decision.outcome.failure.empty())) judge_stall(in, decision);
    if (decision.outcome.is_open()) return decision;
    decision.progress.batch = {};
  }
  decision.progress.step = rollout_done;
  decision.progress.stall.clear();
  return decision;
}

}  // namespace skidpad::controllers::catalog
