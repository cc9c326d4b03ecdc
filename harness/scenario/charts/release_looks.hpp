/// @file release_looks.hpp
/// Reads a release's objects before and after a Helm command. It changes nothing, and reveals no value of a Secret.
#pragma once

#include "harness/history/chart_events.hpp"
#include "harness/scenario/charts/loaded_chart.hpp"
#include "harness/scenario/install/object_applier.hpp"

namespace skidpad::scenario {

/// Whether the scenario names the guarantee in `expect.guarantees`.
bool asks_for(const RunContext& run, const char* guarantee);
history::ChartObject chart_object(const Manifest& manifest);
/// Helm installs the objects in `crds` once, and never changes or deletes them.
bool is_of_crds_folder(const Manifest& manifest);

/// All manifests here have their namespace.
class ReleaseLooks {
 public:
  ReleaseLooks(RunContext& run, ObjectApplier& applier) : run_(run), applier_(applier) {}

  /// The objects as the API has them now, instead of as the chart renders them. Objects that do not exist are left out.
  Task<runtime::Result<std::vector<Manifest>>> live(std::vector<Manifest> manifests);
  /// The claims that these objects define, mount or create from templates, each with the file of the object that uses it.
  Task<runtime::Result<std::vector<Manifest>>> claims_of(const std::vector<Manifest>& manifests);

  /// @param before,after  the live objects
  /// @param rendered  the rendered objects of `to`
  history::PasswordsCompared compare_values(const std::vector<Manifest>& before, const std::vector<Manifest>& after,
                                            const std::vector<Manifest>& rendered, const LoadedChart& from, const LoadedChart& to);
  /// @param first  the objects of the first version: what they mount must stay mounted
  Task<runtime::Result<history::ClaimsCompared>> compare_claims(const std::vector<Manifest>& before, const std::vector<Manifest>& first,
                                                                const std::vector<Manifest>& manifests);

  /// Call this before the installation. Objects that exist then do not belong to the release.
  Task<runtime::Result<void>> remember_others(std::string namespace_name);
  /// @param manifests  of all versions, with hooks
  Task<runtime::Result<history::ReleaseLeft>> leftovers(const std::vector<Manifest>& manifests, std::string release,
                                                        std::string namespace_name);

 private:
  /// Lists objects only where the run can distinguish the release's objects from others, so none on an existing cluster.
  Task<runtime::Result<std::vector<Json>>> everything_around(std::string namespace_name);

  RunContext& run_;
  ObjectApplier& applier_;
  std::set<std::string> others_;  ///< UIDs
};

}  // namespace skidpad::scenario
