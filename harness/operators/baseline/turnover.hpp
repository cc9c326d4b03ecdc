/// @file turnover.hpp
/// The creations and deletions of a run that count when it is compared with others.
#pragma once

#include "harness/check/observed.hpp"
#include "harness/history/object_states.hpp"
#include "harness/operators/baseline/learned.hpp"

namespace skidpad::operators {

using runtime::Duration;

struct Lifetimes {
  std::vector<const history::ObjectLife*> lives;  ///< in order
  bool are_replicas = true;                       ///< pods that Kubernetes created and removed for their owner

  std::int64_t until(std::int64_t step) const {
    return std::ranges::count_if(lives, [step](const history::ObjectLife* life) { return life->step <= step; });
  }
};

/// Keyed by "created OBJECT" and "deleted OBJECT". An object counts as deleted when it is marked for deletion.
/// Objects created for an owner that is already gone are left out: any controller with a cache creates those, and the garbage collector
/// removes them.
std::map<std::string, Lifetimes> turnover_of(const check::Observed& run, const Learned& learned);

/// The interval of a timer that explains these creations or deletions: they recur within a step, and do not stop before it ends.
std::optional<Duration> period_of(const Lifetimes& turns, const check::Observed& run);

}  // namespace skidpad::operators
