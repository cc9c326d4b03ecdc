/// @file call_record.hpp
/// The calls of each of the user's controllers, and whether that record is complete.
#pragma once

#include "harness/check/observed.hpp"
#include "harness/history/conduct_events.hpp"

namespace skidpad::check {

/// The window in which similar calls are counted.
inline constexpr Duration hot_loop_window = std::chrono::seconds(10);

using history::ControllerCall;

struct CallRecord {
  std::string name;
  history::ConductAsked asked;
  history::CallsBegan began;
  std::vector<const ControllerCall*> calls;  ///< in the order in which they were sent
  Duration end{};
  std::string gap;  ///< why the record cannot prove that nothing went wrong; "" if it can
};

/// By name. They point into `run`.
std::vector<CallRecord> call_records(const Observed& run);

/// Whether a list of the scenario names the call's resource. "databases" includes "databases/status".
bool is_exempt(const ControllerCall& call, const std::vector<std::string>& resources);

/// The limits that the scenario has changed, such as "rests_for 5 s".
std::vector<std::string> adjustments(const history::ConductAsked& asked);

enum class Rest {
  reached,
  missed,
  undecided
};
/// Whether the controller has stopped changing objects.
/// @param idle  from the recovery until now
Rest rest_of(const CallRecord& controller, Interval idle);

}  // namespace skidpad::check
