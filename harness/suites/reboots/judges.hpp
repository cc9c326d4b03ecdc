/// @file judges.hpp
/// The guarantees of the reboot coordinator. Each is defined with its judge in judges/.
#pragma once

#include "harness/check/waiver.hpp"
#include "harness/history/reboot_patience.hpp"
#include "harness/suites/reboots/events.hpp"

namespace skidpad::suites::reboots {

using namespace check;

namespace guarantee {
extern const GuaranteeType reboots_coordinated, drained_before_reboot, reboots_complete;
}

std::vector<Waiver> waivers();

/// How often the watcher lists the machines.
inline Duration watch_interval(const history::Timers& timers) {
  return std::max<Duration>(timers.healer_poll_interval / 10, std::chrono::milliseconds(100));
}

struct Reboot {
  std::string node;
  Interval time;  ///< until the node is back or deleted, or the run ends
};

/// The power losses that no fault caused, in order.
std::vector<Reboot> reboots_of(const JudgedRun& run);
/// Whether the Node got an Event with this reason in that time.
bool has_event(const Observed& run, const std::string& node, std::string_view reason, Interval time);

/// What was last recorded of the subject by then.
template <class T>
T state_at(const Observed& run, const std::string& subject, Duration time) {
  T state;
  for (const T* const one : run.all<T>()) {
    if (one->subject == subject && one->time <= time) state = *one;
  }
  return state;
}

}  // namespace skidpad::suites::reboots
