#include "controllers/common/scale_rule.hpp"

#include <algorithm>

namespace skidpad::controllers {

std::string ScaleRule::problem() const {
  for (const auto& [field, value] : {std::pair("min", min), std::pair("max", max), std::pair("increment", increment)}) {
    if (value < 1 || value > scale_limit) {
      return std::string(field) + ": is " + std::to_string(value) + "; expected 1 to " + std::to_string(scale_limit);
    }
  }
  return max < min ? "max: is " + std::to_string(max) + "; expected at least min, which is " + std::to_string(min) : "";
}

std::string_view reason_text(ScaleReason reason) {
  switch (reason) {
    case ScaleReason::below_minimum: return "BelowMinimum";
    case ScaleReason::above_maximum: return "AboveMaximum";
    case ScaleReason::at_maximum: return "AtMaximum";
    case ScaleReason::waiting_for_health: return "WaitingForHealth";
    case ScaleReason::no_eligible_host: return "NoEligibleHost";
    case ScaleReason::growing: return "Growing";
  }
  return "?";
}

ScaleStep next_scale(const ScaleRule& rule, const ScaleFacts& facts) {
  if (facts.size < rule.min) return {rule.min, ScaleReason::below_minimum};
  if (facts.size > rule.max) return {rule.max, ScaleReason::above_maximum};
  if (facts.healthy < facts.size) return {facts.size, ScaleReason::waiting_for_health};
  if (facts.size == rule.max) return {facts.size, ScaleReason::at_maximum};
  const std::int64_t more = std::min({rule.increment, rule.max - facts.size, facts.room.value_or(scale_limit)});
  if (more <= 0) return {facts.size, ScaleReason::no_eligible_host};
  return {facts.size + more, ScaleReason::growing};
}

}  // namespace skidpad::controllers
