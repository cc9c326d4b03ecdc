/// @file release_looks.hpp
/// Reads what a release has before one of Helm's commands and after it. It changes nothing, and gives no value of a Secret away.
#pragma once

#include "harness/history/chart_events.hpp"
#include "harness/scenario/charts/loaded_chart.hpp"
#include "harness/scenario/install/object_applier.hpp"

namespace skidpad::scenario {

/// Whether the scenario names it in `expect.guarantees`.
bool asks_for(const RunContext& run, const char* guarantee);
history::ChartObject chart_object(const Manifest& manifest);
/// Helm installs those once, and never changes or deletes them.
bool is_of_crds_folder(const Manifest& manifest);

/// All manifests here have their namespace.
class ReleaseLooks {
 public:
  ReleaseLooks(RunContext& run, ObjectApplier& applier) : run_(run), applier_(applier) {}

  /// As the API has them now, in place of what the chart says. Those that do not exist are left out.
  Task<runtime::Result<std::vector<Manifest>>> live(std::vector<Manifest> manifests);
  /// The claims that these objects define, mount or make from templates, each with the file of its user.
  Task<runtime::Result<std::vector<Manifest>>> claims_of(const std::vector<Manifest>& manifests);

  /// @param before,after  live
  /// @param rendered  those of `to`
  history::PasswordsCompared compare_values(const std::vector<Manifest>& before, const std::vector<Manifest>& after,
                                            const std::vector<Manifest>& rendered, const LoadedChart& from, const LoadedChart& to);
  /// @param first  the objects of the first version: what they mount must stay mounted
  Task<runtime::Result<history::ClaimsCompared>> compare_claims(const std::vector<Manifest>& before, const std::vector<Manifest>& first,
                                                                const std::vector<Manifest>& manifests);

  /// Before the installation: what is there does not belong to the release.
  Task<runtime::Result<void>> remember_others(std::string namespace_name);
  /// @param manifests  of all versions, with hooks
  Task<runtime::Result<history::ReleaseLeft>> leftovers(const std::vector<Manifest>& manifests, std::string release,
                                                        std::string namespace_name);

 private:
  /// Where the run can tell the release's objects from those of others.
  Task<runtime::Result<std::vector<Json>>> everything_around(std::string namespace_name);

  RunContext& run_;
  ObjectApplier& applier_;
  std::set<std::string> others_;  ///< UIDs
};

}  // namespace skidpad::scenario
