#include "controllers/common/health/rules.hpp"

#include <algorithm>

namespace skidpad::controllers::health {

std::string_view to_text(Vote vote) {
  constexpr std::string_view names[] = {"init", "up", "down"};
  return names[static_cast<std::size_t>(vote)];
}

Vote aggregate(std::span<const Vote> votes) {
  if (std::ranges::count(votes, Vote::up) > 0) return Vote::up;
  return !votes.empty() && std::ranges::count(votes, Vote::down) == std::ssize(votes) ? Vote::down : Vote::init;
}

std::int64_t quorum_of(const Spec& spec, std::int64_t scale) {
  return spec.strategy == Strategy::recreate_on_quorum ? spec.quorum.value_or(scale / 2 + 1) : 0;
}

}  // namespace skidpad::controllers::health
