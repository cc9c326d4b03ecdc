/// @file call_dice.hpp
/// Random choices for faults that hit only some calls.
/// Promise: the draw for the n-th call of a kind depends only on the seed, not on when the call comes or which other calls came before. So
/// a schedule still fails when the faults around this one are left out.
#pragma once

#include <map>
#include <set>
#include <string>

#include "harness/runtime/random.hpp"

namespace skidpad::runtime {

class CallDice {
 public:
  explicit CallDice(std::uint32_t seed = 0) : seed_(seed) {}
  std::uint32_t seed() const { return seed_; }
  /// @param kind  one of a small set, such as "delete nodes"; it must not contain names that differ from run to run
  Random& of(const std::string& kind) { return dice_.try_emplace(kind, Random(seed_).split(kind)).first->second; }
  bool hits(const std::string& kind, double share) {
    constexpr std::uint64_t parts = 1'000'000;
    return static_cast<double>(of(kind).below(parts)) < share * parts;
  }
  /// Not random: hits every call that differs from all earlier calls. Calls that differ only in numbers, such as times, revisions and
  /// checksums, count as the same.
  /// @param content  what distinguishes the call from others of its kind
  /// @param takes_effect  whether the call takes effect despite the hit. If not, the next call of its kind counts as its retry and goes
  /// through, whatever it sends.
  bool hits_once(const std::string& kind, const std::string& content, bool takes_effect = false) {
    Calls& calls = calls_[kind];
    const bool is_new = calls.contents.insert(std::hash<std::string>()(without_numbers(content))).second;
    calls.was_last_hit = is_new && (takes_effect || !calls.was_last_hit);
    return calls.was_last_hit;
  }
  /// The last call went through after all, so the next call of its kind is not a retry.
  void spare_last(const std::string& kind) { calls_[kind].was_last_hit = false; }

 private:
  static std::string without_numbers(const std::string& content) {
    constexpr std::size_t checksum_length_min = 16;
    std::string rest;
    for (std::size_t begin = 0; begin < content.size();) {
      const std::size_t end = std::min(content.find_first_not_of("0123456789abcdef", begin), content.size());
      if (end - begin < checksum_length_min) rest.append(content, begin, end - begin);
      if (end < content.size()) rest += content[end];
      begin = end + 1;
    }
    std::erase_if(rest, [](char letter) { return letter >= '0' && letter <= '9'; });
    return rest;
  }

  struct Calls {
    std::set<std::size_t> contents;
    bool was_last_hit = false;
  };
  std::uint32_t seed_;
  std::map<std::string, Random> dice_;
  std::map<std::string, Calls> calls_;
};

}  // namespace skidpad::runtime
