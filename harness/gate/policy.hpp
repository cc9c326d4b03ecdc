/// @file policy.hpp
/// What a template has to show before it is published, as written down by its maintainer.
/// Promise: reading a file gives either a complete policy or one UsageError, "FILE:LINE:COLUMN: field: what is wrong; expected ...".
/// docs/how-to/gate.md describes the keys.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/runtime/time.hpp"
#include "harness/scenario/document.hpp"

namespace skidpad::gate {

using runtime::Duration;
using runtime::WallTime;

/// A position in the policy file, for mistakes that are found only when the policy is compared with the scenarios.
struct Place {
  scenario::Position position;
  std::string field;                        ///< "exceptions[0].driver"
};

struct WantedScenario {
  /// A name, a suite or a path (scenario/named_scenarios.hpp), like every reference to a scenario in a policy.
  std::string name;
  std::string sha256;                       ///< of its file; "": whatever is installed
  Place place;
};

struct RecoveryLimit {
  std::string scenario;                     ///< "": all
  Duration limit{};
  Place place;
};

/// A guarantee that need not hold in some runs, for now.
struct Exception {
  std::string scenario;
  std::string guarantee;                    ///< or recovery_max
  std::string driver;                       ///< "": any
  std::string release;                      ///< "": any
  std::string reason;
  std::string owner;                        ///< whom to ask
  WallTime until;                           ///< the first moment at which the exception no longer applies
  std::string until_text;                   ///< as it was written
  Place scenario_place, guarantee_place, driver_place, release_place;
};

/// Answers to some of a template's questions; the other questions keep their defaults.
struct AnswerSet {
  std::string name;                         ///< "": the policy names no sets
  std::map<std::string, std::string> answers;
  Place place;
  std::map<std::string, Place> places;      ///< of each answer
};

/// The policy key for the recovery limit. An exception names it as if it were a guarantee.
inline constexpr std::string_view recovery_word = "recovery_max";
inline constexpr std::size_t run_count_max = 100'000;
inline constexpr std::size_t answer_set_count_max = 100;

/// Written in place of a release, it means the template's own release, so that one policy works for all versions.
inline constexpr std::string_view own_release = "template";

struct Policy {
  std::string file;
  std::string sha256;                       ///< of the file's bytes
  std::vector<WantedScenario> scenarios;
  std::optional<bool> controller_tests;     ///< whether `conformance` includes the controller tests
  std::vector<std::string> drivers;
  std::vector<std::string> topologies;      ///< each must be covered by one of the scenarios; empty: any topology
  std::vector<std::string> releases;        ///< of Kubernetes, or own_release; empty: the template's own
  std::vector<std::uint64_t> seeds{1};
  std::string profile;                      ///< of timers; "": the scenario's or the driver's own
  /// Components that must be the release's real binaries on the process driver; empty: skidpad's own may stand in for them.
  std::vector<std::string> binaries;
  std::vector<std::string> guarantees;      ///< each must be judged, and must hold, on every driver
  std::vector<RecoveryLimit> recovery_max;
  std::optional<Duration> run_age_max;
  Duration valid_for = std::chrono::hours(24 * 90);
  std::vector<std::string> run_keys;        ///< PEM; runs must be signed with one of them; empty: need not be signed
  std::vector<Exception> exceptions;
  std::vector<AnswerSet> answers{AnswerSet()};
  bool upgrades = false;                    ///< from each version that upgrade_from allows, and back
  std::vector<std::string> survives_loss_of;  ///< kube-apiserver, etcd
  std::optional<Place> redundancy;          ///< set if it is required
  std::vector<Place> topology_places, guarantee_places;
  Place controller_tests_place, profile_place, upgrades_place, survival_place;
};

/// "FILE:LINE:COLUMN: field: what"
std::string mistake_at(const Policy& policy, const Place& place, const std::string& what);

/// Throws UsageError.
Policy read_policy(const std::string& file);
Policy parse_policy(std::string_view bytes, const std::string& file);

}  // namespace skidpad::gate
