/// @file child_runs.hpp
/// Several runs of this program, a few at a time, each a process of its own.
/// Promise: none outlives this process, however it ends; a stop signal is passed on to those that run, and no further one begins.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace skidpad::runtime {

struct ChildRun {
  std::vector<std::string> arguments;  ///< the program first
  std::string output;                  ///< file for what it prints
  std::function<int()> work = {};      ///< in place of a program: a copy of this process does it, and ends with what it returns
};

/// Told of each that ended, in that order: its index, and its exit code (128 and the signal's number for one that was killed).
using ChildEnded = std::function<void(std::size_t index, int code)>;

/// @return  false if a stop signal came between
bool run_children(const std::vector<ChildRun>& runs, std::size_t at_once, const ChildEnded& ended);

/// The same for runs that depend on how others ended.
/// @param next       the next one to begin, counted from 0; none: nothing more, unless one that runs brings it about
/// @param meanwhile  called some fifty times a second; may be empty
bool run_children(const std::function<std::optional<ChildRun>()>& next, std::size_t at_once, const ChildEnded& ended,
                  const std::function<void()>& meanwhile);

enum class ChildrenGoOn {
  wait,
  ask_again,  ///< `next` may have another run by now
  stop        ///< those that run get SIGTERM
};
/// The same for a caller that begins and ends runs by the clock.
bool run_paced_children(const std::function<std::optional<ChildRun>()>& next, std::size_t at_once, const ChildEnded& ended,
                        const std::function<ChildrenGoOn()>& meanwhile);

/// The last error that a run without a result printed into its output; "" if there is none.
std::string last_error(const std::string& output);

/// How many runs that need a processor each this machine takes at once.
std::size_t processor_count();

}  // namespace skidpad::runtime
