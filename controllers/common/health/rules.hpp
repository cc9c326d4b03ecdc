/// @file rules.hpp
/// The decision rules of the health checker, which the agents also use while the API is down. All are pure.
#pragma once

#include <span>

#include "controllers/common/health/health_check.hpp"

namespace skidpad::controllers::health {

/// What one reporter says of one container. `init`: it has reached neither threshold yet.
enum class Vote {
  init,
  up,
  down
};
std::string_view to_text(Vote vote);

/// Up if any reporter says so, and down if all do. Otherwise, and without reporters, `init`: the state stays as it is (H4).
Vote aggregate(std::span<const Vote> votes);

/// How many other members must be healthy for one to be replaced: 0 unless the strategy is recreateOnQuorum (H8).
std::int64_t quorum_of(const Spec& spec, std::int64_t scale);

/// After this many replacements in one service, each further one waits for the storm interval (H12).
inline constexpr std::int64_t replacements_before_storm = 5;
/// After this many storm intervals without a replacement, the count starts again.
inline constexpr std::int64_t storm_intervals_remembered = 10;

}  // namespace skidpad::controllers::health
