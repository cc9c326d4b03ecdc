/// @file kinds.hpp
/// The kinds of disturbance. Each is one file of this folder, and one line here.
#pragma once

#include <functional>
#include <memory>

#include "harness/scenario/own/trial.hpp"

/// In the order of the reference.
#define SKIDPAD_DISTURBANCES(KIND) \
  KIND(killed)                     \
  KIND(fails)                      \
  KIND(conflict)                   \
  KIND(unanswered)                 \
  KIND(frozen)                     \
  KIND(old_view)                   \
  KIND(unseen)                     \
  KIND(late_view)                  \
  KIND(down)                       \
  KIND(node_restarts)              \
  KIND(etcd_restarts)

namespace skidpad::operators {

class Disturber;
struct DisturberScene;
struct CallPoints;

/// The order of trials. Those from `extra` on are extra trials.
enum class TrialRank {
  first,
  likely,
  usual,
  last,
  extra,
  repeated,
  costly
};
using AddTrial = std::function<void(TrialRank, scenario::Disturbance)>;

namespace disturbances {

using Key = scenario::DisturbanceType::Key;

struct Kind : scenario::DisturbanceType {
  std::unique_ptr<Disturber> (*make)(const DisturberScene&);
  /// Adds this kind's trials, based on what undisturbed runs did. Null for the kinds whose trials depend on each other: trial_list.cpp
  /// ranks those together.
  void (*plan)(const CallPoints&, const AddTrial&) = nullptr;
};

inline const Kind& kind_of(scenario::DisturbanceKind how) { return static_cast<const Kind&>(*how.type); }

#define SKIDPAD_DECLARE(name) extern const scenario::DisturbanceKind name;
SKIDPAD_DISTURBANCES(SKIDPAD_DECLARE)
#undef SKIDPAD_DECLARE

}  // namespace disturbances
}  // namespace skidpad::operators
