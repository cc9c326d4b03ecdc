/// @file policy.hpp
/// What a template has to show before it is published, as its owner wrote it down.
/// Promise: a file gives either a whole policy or one UsageError, "FILE:LINE:COLUMN: field: what is wrong; expected ...".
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

/// Where something stands in the file, for mistakes that show only beside the scenarios.
struct Place {
  scenario::Position position;
  std::string field;                        ///< "exceptions[0].driver"
};

struct WantedScenario {
  /// A name, a suite or a path (scenario/named_scenarios.hpp), as are all words for scenarios here.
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
  WallTime until;                           ///< the first moment at which it no longer holds
  std::string until_text;                   ///< as it was written
  Place scenario_place, guarantee_place, driver_place, release_place;
};

/// Answers to a template's questions; the others have their defaults.
struct AnswerSet {
  std::string name;                         ///< "": the policy names no sets
  std::map<std::string, std::string> answers;
  Place place;
  std::map<std::string, Place> places;      ///< of each answer
};

/// The key, which an exception names as if it were a guarantee.
inline constexpr std::string_view recovery_word = "recovery_max";
inline constexpr std::size_t run_count_max = 100'000;
inline constexpr std::size_t answer_set_count_max = 100;

/// In the place of a release: the one that the template is about, so that one policy does for all versions.
inline constexpr std::string_view own_release = "template";

struct Policy {
  std::string file;
  std::string sha256;                       ///< of the file's bytes
  std::vector<WantedScenario> scenarios;
  std::optional<bool> controller_tests;     ///< whether `conformance` includes them
  std::vector<std::string> drivers;
  std::vector<std::string> topologies;      ///< each to be shown by one of the scenarios; empty: whatever they have
  std::vector<std::string> releases;        ///< of Kubernetes, or own_release; empty: the template's own
  std::vector<std::uint64_t> seeds{1};
  std::string profile;                      ///< of timers; "": the scenario's or the driver's own
  /// Components that must be the release's own on driver process; empty: skidpad's may stand for them.
  std::vector<std::string> binaries;
  std::vector<std::string> guarantees;      ///< each to be judged, and held, on every driver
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
