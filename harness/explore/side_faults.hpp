/// @file side_faults.hpp
/// What else may break while a cluster repairs itself, and what its administrator may request meanwhile.
/// Promise: every side fault fits the scenario's controllers, and ends by itself. None destroys an etcd member's data, or takes down a
/// cluster's last API server.
#pragma once

#include "harness/fault/fault_types.hpp"
#include "harness/runtime/random.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

namespace types = fault::types;
using runtime::Duration;
using TimerValue = std::function<Duration(language::Timer)>;

/// The maximum duration of a side fault.
enum class Length {
  of_its_own,  ///< the fault takes no time, or is over at once
  brief,       ///< a few leader elections, because everything depends on the target
  long_one     ///< 20 minutes with stock timers, long enough for a controller's timeouts to expire
};

/// A kind of side fault that may be drawn.
struct SideFault {
  fault::Kind kind;
  std::string_view target;
  std::string process = "";
  Length length = Length::brief;
  std::string_view key = "", value = "";  ///< a setting that is not drawn
};

/// Draws a fault without a start time. The controllers under test are hit most often.
/// @param swarm  selects half of all kinds to draw from, so that some runs have many faults of few kinds
scenario::Fault draw_side_fault(const scenario::Scenario& scenario, const TimerValue& timer_value, std::uint64_t swarm,
                                runtime::Random& random);

/// For about as long as a repair takes, a controller under test is frozen or kept down on all nodes, its calls are disturbed, or the
/// machine provider refuses changes. None if no such controller runs.
std::optional<scenario::Fault> draw_hindrance(const scenario::Scenario& scenario, const TimerValue& timer_value, runtime::Random& random);

/// An optional fault with default settings. If other faults have removed its target, the run continues without it.
scenario::Fault optional_fault(std::string_view kind, std::string_view target, std::string_view process = "");
inline scenario::Fault optional_fault(fault::Kind kind, std::string_view target, std::string_view process = "") {
  return optional_fault(kind().word, target, process);
}

/// Whether the scenario can lose a control-plane node for a while, in addition to its own faults.
bool may_lose_control_plane_node(const scenario::Scenario& scenario);

/// The provider supports one fault at a time: ending a second one would also end the first.
bool has_provider_trouble(const scenario::Scenario& scenario);
/// Whether any controller calls the machine provider.
bool uses_provider(const scenario::Scenario& scenario);
/// Adds each way in which a worker can stop responding for a while.
void add_silent_worker(std::vector<SideFault>& all);

/// The controllers under test that elect a leader, as a fault's `process` names them.
std::vector<std::string> controllers_of(const scenario::Scenario& scenario);
/// The time after which the controller may give up, if the administrator has set one.
std::optional<language::TimeSpan> progress_deadline_of(const scenario::Scenario& scenario, const std::string& controller);

/// Whether a worker is lost, or its Node is deleted and never registered again, while the administrator may forbid replacing it. Such a
/// cluster is right never to recover.
bool strands_worker(const scenario::Scenario& scenario);

/// Draws a value for each required key. False if only the scenario's author can know one.
bool fill(std::span<const language::Key> keys, language::Settings& settings, runtime::Random& random);

/// From `low` to `high`, each order of magnitude as likely as the next: most waits are short, and some are very long.
Duration long_tailed(runtime::Random& random, Duration low, Duration high);
language::TimeSpan rounded(Duration duration);

}  // namespace skidpad::explore
