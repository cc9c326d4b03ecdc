/// @file choice.hpp
/// Chooses which of a rule's matching calls are hit, and counts them. Pure.
/// Promise: the same seed and the same calls give the same hits.
#pragma once

#include <functional>
#include <map>

#include "harness/calls/call.hpp"
#include "harness/runtime/call_dice.hpp"
#include "harness/runtime/time.hpp"

namespace skidpad::calls {

class Choice {
 public:
  /// Every different call is drawn once.
  struct EachOnce {
    std::function<std::string(const Call&)> content;  ///< what distinguishes calls with the same action
    bool takes_effect = false;                        ///< a call takes effect although it is hit; see CallDice::hits_once()
    bool reads_again = false;                         ///< reads are drawn again after each different write
  };
  /// Calls are first drawn. The first `skip` drawn calls are skipped, and the next `times` are hit.
  struct Options {
    double share = 1;
    std::uint32_t seed = 0;
    std::optional<EachOnce> each_once;  ///< in place of a share
    std::int64_t skip = 0;
    std::int64_t times = 0;  ///< 0: all remaining calls
  };
  /// The counts since the previous tally.
  struct Tally {
    std::int64_t drawn = 0;
    std::map<std::string, std::int64_t> hit;  ///< by Call::action()
  };

  Choice() = default;
  explicit Choice(Options options) : options_(std::move(options)), dice_(options_.seed) {}

  /// Whether the call is hit.
  /// @param is_named  the rule's patterns match the call. Other calls are never hit, but show how the caller proceeds
  bool takes(const Call& call, bool is_named, runtime::Instant now);
  /// Counts a call as drawn. @return  whether it is hit
  bool count(const Call& call);
  /// Whether the next call that is drawn is hit.
  bool takes_next() const { return drawn() >= options_.skip && (options_.times == 0 || drawn() < options_.skip + options_.times); }
  std::int64_t drawn() const { return counted_ + untold_.drawn; }
  bool is_each_once() const { return options_.each_once.has_value(); }
  /// Continues counting from a number that was reached elsewhere, such as the total of all servers.
  Tally settle(std::int64_t drawn_before);

 private:
  bool takes_once(const Call& call, bool is_named, runtime::Instant now);

  Options options_;
  runtime::CallDice dice_;
  runtime::CallDice steps_, reads_;  ///< writes that have gone through, and reads since the last different one
  std::string missed_read_;          ///< the last read that was hit; until it retries, the caller runs without the answer
  runtime::Instant spared_until_{};
  std::int64_t counted_ = 0;
  Tally untold_;
};

}  // namespace skidpad::calls
