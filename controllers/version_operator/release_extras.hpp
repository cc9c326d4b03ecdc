/// @file release_extras.hpp
/// What a release brings beside its images: a migration Job before the first component, and managed objects after the last. Pure.
/// Promise (behaviours U16, U17): a migration that has succeeded is marked before its Job is deleted, and then never runs again. Objects
/// that were there before an upgrade are pruned only after its success is in the status.
#pragma once

#include <set>

#include "controllers/common/managed_objects.hpp"
#include "controllers/version_operator/release.hpp"

namespace skidpad::controllers::version_operator {

/// On the Job and on its marker, a ConfigMap. The value is the version.
inline constexpr char migration_label[] = "skidpad.dev/migration";

struct ObservedExtras {
  ObservedExtras() {}
  bool knows_migrations = false;
  std::vector<Json> jobs;
  std::set<std::string> migrated;   ///< versions with a marker
  std::optional<Version> compared;  ///< the release whose list `objects` was compared with
  ManagedDifference objects;
  std::string trouble;  ///< why the last request failed
};

struct ExtrasStep {
  enum class Verb {
    nothing,
    wait,
    fail,
    start_job,
    mark,
    remove_job,
    apply,
    prune
  };
  ExtrasStep() {}
  ExtrasStep(Verb verb, std::string why, std::vector<Json> objects = {}) : verb(verb), why(std::move(why)), objects(std::move(objects)) {}
  Verb verb = Verb::nothing;
  std::string why;
  std::vector<Json> objects;
  Duration own_time{};  ///< how long it may take beyond the progress deadline
};

/// What is wrong with `objects` or `migration` of a release.json, beginning with the field; "" if nothing is.
std::string extras_problem(const Json& release);

/// `releases` must have the goal. The verb `nothing` means that the components may change.
ExtrasStep migration_step(const ObservedExtras& observation, const Releases& releases, const Upgrade& upgrade, Duration progress_deadline);

bool concerns_objects(const Releases& releases, const Upgrade& upgrade);
/// Call once all components run the goal. The verb `nothing` means that the upgrade or rollback is done.
ExtrasStep objects_step(const ObservedExtras& observation, const Releases& releases, const Upgrade& upgrade);

/// After a successful upgrade to that version.
ExtrasStep pruning_step(const ObservedExtras& observation, const Releases& releases, const Version& version);

/// Null if the release is not offered, or has no list.
const Json* objects_of(const Releases& releases, const Version& version);

}  // namespace skidpad::controllers::version_operator
