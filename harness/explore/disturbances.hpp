/// @file disturbances.hpp
/// What else may break while a cluster repairs itself, and what its owner may come to want meanwhile.
/// Promise: all of it fits the scenario's controllers, and ends by itself. None costs etcd a member's data, or a cluster its last API
/// server.
#pragma once

#include "harness/fault/fault_types.hpp"
#include "harness/runtime/random.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

namespace types = fault::types;
using runtime::Duration;
using TimerValue = std::function<Duration(language::Timer)>;

/// How long it may last at the most.
enum class Length {
  of_its_own,  ///< the fault takes no time, or is over at once
  brief,       ///< a few elections: what everybody needs is away
  long_one     ///< 20 minutes with the timers of stock Kubernetes: a controller forgets nothing sooner than its patience ends
};

/// One that may be drawn.
struct Disturbance {
  fault::Kind kind;
  std::string_view target;
  std::string process = "";
  Length length = Length::brief;
  std::string_view key = "", value = "";  ///< a setting that is not drawn
};

/// Without a time to begin at. Controllers on trial are hit most often.
/// @param swarm  equal ones draw from the same half of all kinds, so that some runs have much of few kinds
scenario::Fault draw_disturbance(const scenario::Scenario& scenario, const TimerValue& timer_value, std::uint64_t swarm,
                                 runtime::Random& random);

/// A controller on trial is frozen or kept down everywhere, its calls meet trouble, or the machine provider refuses changes, for about as
/// long as a repair takes; none if no such controller runs.
std::optional<scenario::Fault> draw_hindrance(const scenario::Scenario& scenario, const TimerValue& timer_value, runtime::Random& random);

/// With the settings that need no value. Among other faults its target may be away, and then the run goes on without it.
scenario::Fault optional_fault(std::string_view kind, std::string_view target, std::string_view process = "");
inline scenario::Fault optional_fault(fault::Kind kind, std::string_view target, std::string_view process = "") {
  return optional_fault(kind().word, target, process);
}

/// For a while, beside its own faults.
bool may_lose_control_plane_node(const scenario::Scenario& scenario);

/// The provider has one trouble at a time: the end of a second would end the first, too.
bool has_provider_trouble(const scenario::Scenario& scenario);
/// A controller asks the machine provider for something.
bool uses_provider(const scenario::Scenario& scenario);
/// Workers that fall silent for a while, in each way.
void add_silent_worker(std::vector<Disturbance>& all);

/// Those on trial that elect a leader, as a fault's `process` names them.
std::vector<std::string> controllers_of(const scenario::Scenario& scenario);
/// After which the controller may give up, if its owner has set one.
std::optional<language::TimeSpan> progress_deadline_of(const scenario::Scenario& scenario, const std::string& controller);

/// A worker is lost, or its Node deleted and never registered again, and its owner may forbid to replace it: such a cluster is right never
/// to recover.
bool strands_worker(const scenario::Scenario& scenario);

/// A value for each key that has to be there; false where only the scenario's author can know one.
bool fill(std::span<const language::Key> keys, language::Settings& settings, runtime::Random& random);

/// From `low` to `high`, each order of magnitude as likely as the next: most waits are short, and some are very long.
Duration long_tailed(runtime::Random& random, Duration low, Duration high);
language::TimeSpan rounded(Duration duration);

}  // namespace skidpad::explore
