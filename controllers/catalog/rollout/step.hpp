/// @file step.hpp
/// The steps of a rollout. Each is a pure function of one snapshot of the cluster, and says what to write and what it waits for.
/// Promise: a step may be repeated at any time, by any leader.
#pragma once

#include "controllers/catalog/rollout/progress.hpp"
#include "controllers/catalog/rollout/observation.hpp"

namespace skidpad::controllers::catalog {

enum class Direction {
  forward,
  back,
  staying  ///< no upgrade: a new machine has come with the flags of the first version
};

struct RolloutInput {
  const Layout& goal;
  const Layout& other;  ///< the version that the cluster leaves
  const ObservedCluster& cluster;
  Direction direction = Direction::forward;
  runtime::Duration deadline{};     ///< for a batch, in addition to its interval and the time to initialize
  runtime::Duration settle_time{};  ///< a batch must stay healthy for at least so long
  runtime::Duration stuck_for{};    ///< since the step or batch began, or was last held
  runtime::Duration held_for{};
  runtime::Duration resting_for{};  ///< since Outcome::is_resting began
};

struct ObjectWrite {
  enum class Verb {
    create,
    update,
    remove
  };
  Verb verb;
  std::string kind;
  Json object;  ///< with the resourceVersion and UID that were seen
};

struct FlagWrite {
  std::string node, component;
  std::vector<std::string> flags;
  friend auto operator<=>(const FlagWrite&, const FlagWrite&) = default;
};

/// Adds a static pod to a node, or removes it.
struct Placement {
  std::string node, component;
  std::string model;  ///< the node from which it is copied; "": remove it
};

struct Outcome {
  std::string waits_for;  ///< "": the step is done
  std::string failure;
  bool is_held = false;     ///< blocked by something unrelated to the version, so a stall is only reported
  bool is_resting = false;  ///< the batch is healthy, and its interval runs
  bool may_be_left = false;  ///< everything is changed, and only health is missing
  runtime::Duration patience{};  ///< extra time beyond the deadline
  std::vector<ObjectWrite> objects;
  std::vector<FlagWrite> flags;
  std::vector<Placement> placements;

  bool is_open() const { return !waits_for.empty(); }
};

// health_steps.cpp

/// Gives a part the goal's HealthChecks with the strategy `none`: they gate its batches, and a wrong one can kill nothing.
Outcome put_checks_on_trial(const RolloutInput& in, const Part& part);
/// Gives the part's HealthChecks their real strategies.
Outcome enforce_checks(const RolloutInput& in, const Part& part);
/// Waits until all new instances are there, Ready and healthy.
Outcome await_health(const ObservedPart& observation);

// object_steps.cpp

/// Decides by the object's label. No other object is changed or deleted.
bool is_of_a_template(const Json& object);
/// Creates an object, or replaces its spec.
Outcome write_object(const ObservedCluster& cluster, const Json& manifest);
/// Deletes the objects of that kind which the part has only in the other version.
Outcome prune_objects(const RolloutInput& in, const Part& part, std::string_view kind);

// part_step.cpp

/// Replaces a part's instances in batches (behaviours U12, H15).
Outcome roll_part(const RolloutInput& in, const Part& part, Batch& batch);
/// Sets the part's scale, and waits until all its instances are healthy.
Outcome scale_part(const RolloutInput& in, const Part& part);
/// Removes the part's objects that only the other version has, and lets the health checker replace its instances again.
Outcome keep_part(const RolloutInput& in, const Part& part);

// cluster_steps.cpp

/// Changes the planes through the ClusterTopology.
Outcome move_planes(const RolloutInput& in, RolloutProgress& progress);
/// Sets the scale of the controller-manager and the scheduler, and the node labels that the template's affinities require.
Outcome place_components(const RolloutInput& in);
/// Changes the Kubernetes release through the ClusterVersion.
Outcome take_release(const RolloutInput& in, RolloutProgress& progress);

}  // namespace skidpad::controllers::catalog
