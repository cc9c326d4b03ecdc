/// @file timeouts.hpp
/// For trials of controllers that manage an etcd cluster: a member can be told to let their changes time out, as a real one does when its
/// disk or its leader is slow.
/// Promise: the setting expires some seconds after it was last sent. Reads and writes of keys are never affected.
#pragma once

#include "harness/runtime/call_dice.hpp"
#include "harness/runtime/http/http_server.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::fakes::etcd {

class Timeouts {
 public:
  /// PUT with {"numerator": 1, "denominator": 4, "seed": 7} sets the chance of a timeout. With "each_once": true, every distinct call times
  /// out once instead.
  static constexpr std::string_view path = "/debug/timeouts";

  enum class Fate {
    answered,
    undone,  ///< it times out, and has no effect
    unanswered  ///< it times out, and takes effect
  };

  explicit Timeouts(runtime::Runtime& runtime) : runtime_(runtime) {}
  /// Applies such a PUT request. False if the request is not one.
  bool take(const runtime::HttpRequest& order);
  /// Decides the fate of one call to the given path.
  Fate draw(std::string_view call);

 private:
  runtime::Runtime& runtime_;
  runtime::Ratio chance_;
  bool is_each_once_ = false;
  runtime::CallDice dice_;
  runtime::Instant until_{};
};

}  // namespace skidpad::fakes::etcd
