/// @file scale_rule.hpp
/// The next size of a service under a scale policy (behaviour P4). Pure.
/// Promise: the result lies between minimum and maximum. Within them it grows by one increment at most, and only while every instance is
/// healthy.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace skidpad::controllers {

inline constexpr std::int64_t scale_limit = 10'000;

struct ScaleRule {
  std::int64_t min = 1;
  std::int64_t max = 1;
  std::int64_t increment = 1;
  friend bool operator==(const ScaleRule&, const ScaleRule&) = default;

  /// What is wrong with it, beginning with the field's name; "" if nothing is.
  std::string problem() const;
};

struct ScaleFacts {
  std::int64_t size = 0;
  std::int64_t healthy = 0;
  std::optional<std::int64_t> room{};  ///< how many more instances have an eligible host; none: unknown
};

enum class ScaleReason {
  below_minimum,
  above_maximum,
  at_maximum,
  waiting_for_health,
  no_eligible_host,
  growing
};
/// As the reason of a condition: "NoEligibleHost".
std::string_view reason_text(ScaleReason reason);

struct ScaleStep {
  std::int64_t size = 0;
  ScaleReason reason = ScaleReason::at_maximum;
  friend bool operator==(const ScaleStep&, const ScaleStep&) = default;
};

/// The rule's problem() must be "". The minimum applies regardless of health and eligible hosts.
ScaleStep next_scale(const ScaleRule& rule, const ScaleFacts& facts);

}  // namespace skidpad::controllers
