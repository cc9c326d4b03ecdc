/// @file night_plan.hpp
/// Turns a matrix file into the cells of a night, each with what is needed to run it.
/// Promise: everything that can be refused is refused here, before anything is run or written.
#pragma once

#include <filesystem>

#include "harness/night/cell.hpp"
#include "harness/night/matrix.hpp"
#include "harness/scenario/named_scenarios.hpp"

namespace skidpad::night {

using WantedScenario = scenario::NamedScenario;

/// A scenario adapted to a cluster other than its own.
struct Variant {
  std::string misfit;              ///< why the scenario does not apply to that cluster; "" if it does
  bool is_own = true;              ///< exactly as the file has it
  scenario::Scenario scenario;
};

struct WantedCell {
  Cell cell;
  std::size_t scenario = 0;        ///< index into NightPlan::scenarios
  std::size_t topology = 0;        ///< index into Matrix::topologies
};

/// The releases that clusters take from the night's templates if the matrix names none; "" for none.
struct TemplateReleases {
  std::string tested;
  std::string upgraded_from;
};

struct NightPlan {
  std::string name;                ///< the matrix file's name, without its extension
  std::string file;
  Matrix matrix;
  std::vector<WantedScenario> scenarios;
  std::vector<std::vector<Variant>> variants;  ///< by scenario and topology
  std::vector<WantedCell> cells;   ///< ordered by seed, so that the whole matrix is covered early
  std::size_t excluded = 0;
  TemplateReleases template_releases;
  std::string note_on_profile;     ///< for the user, if the matrix leaves open what `conformance` means

  /// Why a cell needs no run; "" if it needs one.
  std::string misfit_of(const WantedCell& cell) const;
  /// Whether the cell's scenario changes the cluster's release with the user's command.
  bool upgrades_cluster(const WantedCell& cell) const;
  /// The next release in the matrix; "" after the last.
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

/// The scenario with this cluster instead of its own.
Variant variant_on(const scenario::Scenario& scenario, const MatrixTopology& topology);

/// What identifies a night: the matrix as read, and the bytes of its scenarios.
Json identity_of(const NightPlan& plan);

}  // namespace skidpad::night
