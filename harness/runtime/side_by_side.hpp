/// @file side_by_side.hpp
/// Runs steps that can fail at the same time.
/// Promise: a step that fails stops no other.
#pragma once

#include <vector>

#include "harness/runtime/result.hpp"
#include "harness/runtime/task_group.hpp"

namespace skidpad::runtime {

/// Ends when all steps have. @return  the first error in the order of `steps`
inline Task<Result<void>> side_by_side(std::vector<Task<Result<void>>> steps) {
  if (steps.size() == 1) co_return co_await steps.front();
  std::vector<Result<void>> results(steps.size(), success());
  const auto run = [](Task<Result<void>> step, Result<void>& result) -> Task<void> { result = co_await step; };
  TaskGroup running(co_await CurrentStop());
  for (std::size_t i = 0; i < steps.size(); ++i) running.spawn("step " + std::to_string(i), run(std::move(steps[i]), results[i]));
  co_await running.join();
  for (Result<void>& result : results) {
    if (!result) co_return std::move(result);
  }
  co_return success();
}

}  // namespace skidpad::runtime
