/// @file matrix.hpp
/// The matrix file of a night: releases x topologies x scenarios x drivers x profiles x seeds, and what is left out.
/// Limits: it knows nothing about the scenarios' contents; night_plan.hpp reads them and builds the cells.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "harness/runtime/json.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {
struct KeyReference;
}

namespace skidpad::night {

inline constexpr std::string_view own_topology = "own";

/// The cluster that scenarios get instead of their own. An absent field keeps the scenario's value, if the type allows it.
struct MatrixTopology {
  std::string type = std::string(own_topology);  ///< "own": exactly the scenario's
  std::optional<std::string> name;               ///< in reports; the type when absent
  std::optional<std::uint32_t> etcd;
  std::optional<std::uint32_t> control_plane;
  std::optional<std::uint32_t> workers;
  std::optional<std::uint32_t> zones;
  friend bool operator==(const MatrixTopology&, const MatrixTopology&) = default;

  std::string title() const { return name.value_or(type); }
};

/// Excludes the cells that match it in every key that it sets.
struct Exclusion {
  std::vector<std::string> releases;
  std::vector<std::string> topologies;  ///< by title
  std::vector<std::string> scenarios;   ///< as Matrix::scenarios spells them
  std::vector<scenario::DriverName> drivers;
  std::vector<scenario::ProfileName> profiles;
  std::vector<std::uint32_t> seeds;
  std::optional<std::string> reason;
  friend bool operator==(const Exclusion&, const Exclusion&) = default;
};

/// Command lines for /bin/sh, in which {release} stands for a release.
struct ClusterCommands {
  std::string create, remove;
  std::optional<std::string> upgrade, rollback;
  std::optional<language::TimeSpan> timeout;  ///< of `create` and `delete`
  friend bool operator==(const ClusterCommands&, const ClusterCommands&) = default;
};

struct Matrix {
  std::vector<std::string> releases;               ///< empty: the scenario's own, or the default
  std::vector<MatrixTopology> topologies;          ///< empty: the scenario's own
  std::vector<std::string> scenarios;              ///< as `skidpad run` takes them; paths are relative to the matrix file's folder
  std::optional<bool> controller_tests;            ///< whether `conformance` includes the controller tests
  std::vector<scenario::DriverName> drivers;       ///< empty: sim
  std::vector<scenario::ProfileName> profiles;     ///< empty: the scenario's own, or the driver's
  std::vector<std::uint32_t> seeds;                ///< empty: 1
  std::vector<Exclusion> exclude;
  std::uint32_t retries = 0;                       ///< of a run that did not pass
  bool stop_early = true;                          ///< no further seeds once one has failed
  std::optional<std::string> assets;               ///< as --assets
  std::optional<std::string> inventory;            ///< as --inventory
  std::vector<std::string> allow_clusters;         ///< as --allow-cluster
  std::optional<std::string> workload_image;       ///< as --workload-image
  std::optional<ClusterCommands> cluster;          ///< in place of `inventory`
  friend bool operator==(const Matrix&, const Matrix&) = default;
};

/// Parses the text of a matrix file. Throws scenario::ScenarioError, "FILE:LINE:COLUMN: field: what is wrong; expected ...".
/// The rules of scenario files apply. In addition, a single value may stand for a list of one, and seeds may be ranges such as 1-20.
Matrix parse_matrix(std::string_view text, std::string_view file);

/// For the reference.
std::vector<scenario::KeyReference> matrix_keys();

/// For night.json, with the effective values of absent keys.
Json to_json(const Matrix& matrix);

}  // namespace skidpad::night
