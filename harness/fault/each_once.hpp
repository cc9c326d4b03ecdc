/// @file each_once.hpp
/// The key that makes a fault hit each distinct call once instead of at random. A single run then takes a controller through every error
/// path of its work.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

inline Key each_once_key() {
  return {"each_once", Need::optional,
          "true: instead of using `chance`, each distinct call fails once and succeeds when retried. API calls differ by verb, resource, "
          "selector and body, ignoring numbers, checksums and Secret data; all pass for 50 ms after an injected error. Use it on one "
          "service at a time",
          language::FlagRule{}};
}

inline std::optional<Objection> has_chance_and_each_once(const Circumstances& it) {
  const Ratio chance = it.settings.share("chance").value_or(Ratio{1, 1});
  if (!it.settings.flag("each_once") || chance.numerator == chance.denominator) return std::nullopt;
  return Objection{"chance", "contradicts `each_once`; expected only one of them"};
}

}  // namespace skidpad::fault
