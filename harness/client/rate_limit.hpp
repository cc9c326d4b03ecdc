/// @file rate_limit.hpp
/// A token bucket: allows an initial burst, then one request per interval. Pure.
#pragma once

#include <algorithm>
#include <cstdint>

#include "harness/runtime/time.hpp"

namespace skidpad::client {

class RateLimit {
 public:
  /// No limit.
  RateLimit() = default;
  RateLimit(runtime::Duration interval, std::int64_t burst) : interval_(interval), lead_(interval * std::max<std::int64_t>(burst - 1, 0)) {}

  /// Reserves the next token, and returns the time until it is available.
  runtime::Duration take(runtime::Instant now) {
    full_at_ = std::max(full_at_, now);
    const runtime::Duration wait = full_at_ - now - lead_;
    full_at_ += interval_;
    return std::max(wait, runtime::Duration::zero());
  }

 private:
  runtime::Duration interval_{};
  runtime::Duration lead_{};
  runtime::Instant full_at_{};  ///< when the bucket is full again
};

}  // namespace skidpad::client
