/// @file object_applier.hpp
/// Applies the user's objects as `kubectl apply --server-side --validate=strict` does.
/// Promise: on an existing cluster it changes nothing that was there before the run, and what it creates is removed afterwards.
#pragma once

#include <set>

#include "harness/scenario/objects/kinds.hpp"
#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario {

enum class ApplyMode {
  real,
  dry_run
};

class ObjectApplier {
 public:
  explicit ObjectApplier(RunContext& run) : run_(run), kinds_(*run.admin) {}

  /// By its apiVersion and kind; see is_bad_kind().
  Task<runtime::Result<client::ResourceType>> type_of(Json object);
  /// An object without a namespace goes to the workload's namespace. A Namespace that existed before the run is used as it is.
  /// @return  what the API stores; already_exists for any other object that existed before the run
  Task<runtime::Result<Json>> apply(Json object, ApplyMode mode = ApplyMode::real);
  /// Notes many objects for removal in one call, which apply() would do one by one. Each has its namespace.
  Task<runtime::Result<void>> announce(std::vector<const Json*> objects);

 private:
  Task<runtime::Result<Json>> foreign_version_of(const client::ResourceType& type, const Json& object);
  Task<runtime::Result<void>> refuse_foreign_claims(const Json& object);
  Task<runtime::Result<Json>> send(const client::ResourceType& type, const Json& object, ApplyMode mode);

  RunContext& run_;
  KindResolver kinds_;
  std::map<std::string, client::ResourceType> types_;  ///< by apiVersion and kind
  std::set<std::string> announced_;                    ///< paths
};

/// Sets this namespace on a namespaced object that has none, and removes the namespace from a cluster-scoped object.
void place_in_namespace(Json& object, client::Scope scope, const std::string& namespace_name);

/// The API's own message, without the request.
std::string answer_in(const runtime::Error& error);

}  // namespace skidpad::scenario
