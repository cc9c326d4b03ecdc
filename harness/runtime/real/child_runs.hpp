/// @file child_runs.hpp
/// Executes several runs of this program, a few at a time, each in its own process.
/// Promise: no child outlives this process, however it ends. A stop signal is forwarded to the running children, and no further one starts.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace skidpad::runtime {

struct ChildRun {
  std::vector<std::string> arguments;  ///< the program first
  std::string output;  ///< the file for its output
  std::function<int()> work = {};  ///< instead of a program: a fork calls this and exits with its result
};

/// Called for each child in the order in which they end, with its index and exit code (128 plus the signal's number if it was killed).
using ChildEnded = std::function<void(std::size_t index, int code)>;

/// @return  false if a stop signal arrived meanwhile
bool run_children(const std::vector<ChildRun>& runs, std::size_t at_once, const ChildEnded& ended);

/// The same for runs that depend on how others ended.
/// @param next  returns the next run to start; runs are indexed from 0. None means no more, unless a running child leads to another.
/// @param meanwhile  called about fifty times a second; may be empty
bool run_children(const std::function<std::optional<ChildRun>()>& next, std::size_t at_once, const ChildEnded& ended,
                  const std::function<void()>& meanwhile);

enum class ChildrenGoOn {
  wait,
  ask_again,  ///< `next` may have another run by now
  stop  ///< the running children get SIGTERM
};
/// The same for a caller that begins and ends runs by the clock.
bool run_paced_children(const std::function<std::optional<ChildRun>()>& next, std::size_t at_once, const ChildEnded& ended,
                        const std::function<ChildrenGoOn()>& meanwhile);

/// The last error that a run without a result printed into its output; "" if there is none.
std::string last_error(const std::string& output);

/// How many runs this machine can execute at once if each needs a processor.
std::size_t processor_count();

}  // namespace skidpad::runtime
