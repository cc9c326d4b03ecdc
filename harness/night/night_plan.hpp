/// @file night_plan.hpp
/// From a matrix file to the cells that a night wants, each with what it takes to run it.
/// Promise: everything that can be refused is refused here, before anything is run or written.
#pragma once

#include <filesystem>

#include "harness/night/cell.hpp"
#include "harness/night/matrix.hpp"
#include "harness/scenario/named_scenarios.hpp"

namespace skidpad::night {

using WantedScenario = scenario::NamedScenario;

/// A scenario on another cluster than its own.
struct Variant {
  std::string misfit;              ///< why it says nothing of that cluster; "" if it does
  bool is_own = true;              ///< exactly as the file has it
  scenario::Scenario scenario;
};

struct WantedCell {
  Cell cell;
  std::size_t scenario = 0;        ///< of NightPlan::scenarios
  std::size_t topology = 0;        ///< of Matrix::topologies
};

/// That clusters take from the night's templates where the matrix names none; "" for none.
struct TemplateReleases {
  std::string tested;
  std::string upgraded_from;
};

struct NightPlan {
  std::string name;                ///< the matrix file's, without its ending
  std::string file;
  Matrix matrix;
  std::vector<WantedScenario> scenarios;
  std::vector<std::vector<Variant>> variants;  ///< by scenario and topology
  std::vector<WantedCell> cells;   ///< one seed after the other, so that the whole matrix is seen early
  std::size_t excluded = 0;
  TemplateReleases template_releases;
  std::string note_on_profile;     ///< for the user, if the matrix leaves open what `conformance` means

  /// Why a cell needs no run; "" if it does.
  std::string misfit_of(const WantedCell& cell) const;
  /// Whether its scenario has the user's command change the cluster's release.
  bool upgrades_cluster(const WantedCell& cell) const;
  /// The next of the matrix; "" for the last.
  std::string release_after(const std::string& release) const;
  /// "FILE:LINE:COLUMN: FIELD: WHAT"
  std::string mistake_at(const std::string& field, const std::string& what) const;
  const Variant& variant_of(const WantedCell& cell) const { return variants[cell.scenario][cell.topology]; }
};

/// Throws UsageError.
NightPlan read_night_plan(const std::filesystem::path& file, const std::filesystem::path& scenario_folder,
                          TemplateReleases template_releases = {});
/// Returns the cells of the other shards.
std::vector<Cell> keep_shard(NightPlan& plan, Shard shard);

/// The scenario with this cluster in the place of its own.
Variant variant_on(const scenario::Scenario& scenario, const MatrixTopology& topology);

/// What a night is told apart by: the matrix as read, and the bytes of its scenarios.
Json identity_of(const NightPlan& plan);

}  // namespace skidpad::night
