/// @file asking_again.hpp
/// Retries for the API calls of faults, since other faults may disturb the API at the same time.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

/// Whether the error may be temporary: there was no response, or the server cannot serve just now.
inline bool may_pass(const runtime::Error& error) {
  return runtime::effect_unknown(error.code) || error.code == runtime::ErrorCode::refused || error.code == runtime::ErrorCode::unavailable;
}

/// Calls `ask` until it succeeds or fails permanently, for at most a minute. `ask` must be idempotent.
template <typename Ask>
std::invoke_result_t<Ask> ask_until_answered(runtime::Runtime& runtime, const Ask& ask) {
  const runtime::Instant due = runtime.now() + std::chrono::minutes(1);
  for (;;) {
    auto answer = co_await ask();
    if (answer || !may_pass(answer.error()) || runtime.now() >= due) co_return answer;
    co_await runtime.sleep_for(std::chrono::milliseconds(50));
  }
}

}  // namespace skidpad::fault
