/// @file side_by_side.hpp
/// Runs steps concurrently, each of which can fail.
/// Promise: a step that fails does not stop the others. If one step is cancelled, the whole call is cancelled.
#pragma once

#include <optional>
#include <vector>

#include "harness/runtime/result.hpp"
#include "harness/runtime/task_group.hpp"

namespace skidpad::runtime {

/// Ends when all steps have ended. @return  the first error in the order of `steps`
inline Task<Result<void>> side_by_side(std::vector<Task<Result<void>>> steps) {
  if (steps.size() == 1) co_return co_await steps.front();
  std::vector<std::optional<Result<void>>> results(steps.size());
  const auto run = [](Task<Result<void>> step, std::optional<Result<void>>& result) -> Task<void> { result.emplace(co_await step); };
  TaskGroup running(co_await CurrentStop());
  for (std::size_t i = 0; i < steps.size(); ++i) running.spawn("step " + std::to_string(i), run(std::move(steps[i]), results[i]));
  co_await running.join();
  if (std::ranges::any_of(results, [](const auto& result) { return !result.has_value(); })) throw Cancelled();
  for (std::optional<Result<void>>& result : results) {
    if (!result.value()) co_return std::move(result.value());
  }
  co_return success();
}

}  // namespace skidpad::runtime
