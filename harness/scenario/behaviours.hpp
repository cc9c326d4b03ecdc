/// @file behaviours.hpp
/// The behaviours that make up the conformance profile: what a scenario's `behaviours` may name.
/// Limits: a definition says what is wanted of a cluster; only the scenarios that name it show that it holds.
#pragma once

#include <span>
#include <string_view>

namespace skidpad::scenario {

struct Behaviour {
  std::string_view id;      ///< "N1"
  std::string_view title;   ///< "Node detector"
  std::string_view definition;
  std::string_view other_evidence = "";  ///< tests and benchmarks that show what no scenario can
};

/// The behaviours whose identifiers begin with one letter.
struct BehaviourArea {
  char letter;
  std::string_view title;
};

/// Every row once, area by area.
std::span<const Behaviour> behaviours();
std::span<const BehaviourArea> behaviour_areas();

}  // namespace skidpad::scenario
