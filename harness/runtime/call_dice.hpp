/// @file call_dice.hpp
/// Chance for faults that hit some calls and spare others.
/// Promise: what the n-th call of a kind draws depends on the seed alone, and not on when it comes or which other calls came before. So a schedule still
/// fails when faults around this one are left out.
#pragma once

#include <map>
#include <string>

#include "harness/runtime/random.hpp"

namespace skidpad::runtime {

class CallDice {
 public:
  explicit CallDice(std::uint32_t seed = 0) : seed_(seed) {}
  std::uint32_t seed() const { return seed_; }
  /// @param kind  one of few, such as "delete nodes": without names that differ from run to run
  Random& of(const std::string& kind) { return dice_.try_emplace(kind, Random(seed_).split(kind)).first->second; }
  bool hits(const std::string& kind, double share) {
    constexpr std::uint64_t parts = 1'000'000;
    return static_cast<double>(of(kind).below(parts)) < share * parts;
  }

 private:
  std::uint32_t seed_;
  std::map<std::string, Random> dice_;
};

}  // namespace skidpad::runtime
