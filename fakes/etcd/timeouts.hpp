/// @file timeouts.hpp
/// For trials of those who look after a cluster: a member can be told to let their changes time out, as a real one does when its disk or
/// its leader is slow. Promise: it forgets this by itself, some seconds after it was told last. Reads and writes of keys are never
/// affected.
#pragma once

#include "harness/runtime/call_dice.hpp"
#include "harness/runtime/http/http_server.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::fakes::etcd {

class Timeouts {
 public:
  /// PUT with {"numerator": 1, "denominator": 4, "seed": 7} tells the chance of a timeout; with "each_once": true every different call
  /// times out once instead.
  static constexpr std::string_view path = "/debug/timeouts";

  enum class Fate {
    answered,
    undone,     ///< it times out, and has no effect
    unanswered  ///< it times out, and takes effect
  };

  explicit Timeouts(runtime::Runtime& runtime) : runtime_(runtime) {}
  /// False if it is no such order.
  bool take(const runtime::HttpRequest& order);
  /// Of one call to that path.
  Fate draw(std::string_view call);

 private:
  runtime::Runtime& runtime_;
  runtime::Ratio chance_;
  bool is_each_once_ = false;
  runtime::CallDice dice_;
  runtime::Instant until_{};
};

}  // namespace skidpad::fakes::etcd
