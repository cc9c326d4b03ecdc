/// @file rule.hpp
/// A rule says whose calls get which effect, and when. Each fault at calls, mishap and disturbance of a trial becomes a rule.
#pragma once

#include <set>

#include "harness/calls/choice.hpp"
#include "harness/calls/effect.hpp"
#include "harness/calls/pattern.hpp"
#include "harness/runtime/sync.hpp"

namespace skidpad::calls {

/// Which calls a rule counts.
enum class Counted {
  spared,     ///< calls that no earlier rule hits
  all,        ///< all calls; if two rules take the same call, the later one hits it
  successes,  ///< calls that succeed, or would have. Only a host that can try a call knows that; see Interceptor::awaiting()
};

struct Rule {
  std::string id;  ///< rules are evaluated by id, then in the order in which they were added
  Effect effect = Effect::none;
  std::function<bool(const Call&)> concerns;    ///< selects calls by caller or by type; null: all
  std::function<bool(const Call&)> is_witness;  ///< such calls are hit for certain, and not counted; may be null
  std::vector<Pattern> patterns;                ///< empty: all calls that it concerns
  std::string sets;                             ///< only successes that change this field count; "": all
  Choice choice;
  Counted counted = Counted::spared;
  std::int64_t revision = 0;      ///< the revision that late lists show
  bool repeats_once_hit = false;  ///< see repeats_until, and Interceptor::hit()

  bool is_armed = true;                               ///< it counts calls
  runtime::Instant until = runtime::Instant::max();   ///< the rule ends at this time
  runtime::Instant repeats_until{};                   ///< until then it hits every call that its patterns match, armed or not
  runtime::Event over;                                ///< set when it is removed
  std::multiset<std::string> held, about_to_be_held;  ///< addresses of callers; the latter while their call is being served
  std::map<std::string, int> releases;                ///< how often the calls of an address were released

  bool is_about(const Call& call) const { return !concerns || concerns(call); }
  bool names(const Call& call) const {
    return patterns.empty() || std::ranges::any_of(patterns, [&call](const Pattern& pattern) { return pattern.matches(call); });
  }
};

}  // namespace skidpad::calls
