#include "controllers/version_operator/stopwatch.hpp"

#include <algorithm>
#include <utility>

namespace skidpad::controllers::version_operator {

using runtime::Duration;

Duration Stopwatch::read(std::optional<runtime::WallTime> date, runtime::Instant now, runtime::WallTime wall_now) {
  const auto looked = std::exchange(looked_, now);
  const bool is_new = std::exchange(date_, date) != date;
  if (!date) return Duration::zero();
  if (!looked) since_ = now - std::clamp<Duration>(wall_now - *date, Duration::zero(), unseen_max_);
  else if (is_new) since_ = now;
  else if (now - *looked > unseen_max_) since_ = now - unseen_max_;
  return now - since_;
}

}  // namespace skidpad::controllers::version_operator
