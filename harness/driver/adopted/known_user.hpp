/// @file known_user.hpp
/// An API server that has just started briefly refuses valid users, because it has not yet loaded their permissions.
#pragma once

#include "harness/runtime/clock.hpp"
#include "harness/runtime/result.hpp"
#include "harness/runtime/task.hpp"

namespace skidpad::driver::adopted {

inline constexpr int refusals_max = 30;  ///< one a second

/// Retries while the answer is "forbidden". A user who is still refused after that really lacks the permission.
/// @param ask  returns a Task<Result<...>>
template <class Ask>
auto once_known(runtime::Clock& clock, Ask ask) -> decltype(ask()) {
  for (int refusals = 0;; ++refusals) {
    auto answer = co_await ask();
    if (answer || answer.error().code != runtime::ErrorCode::forbidden || refusals == refusals_max) co_return answer;
    co_await clock.sleep_for(std::chrono::seconds(1));
  }
}

}  // namespace skidpad::driver::adopted
