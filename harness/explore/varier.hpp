/// @file varier.hpp
/// Random variations of a scenario: the same faults again, once or many times, after an idle period; another fault or request during a
/// repair; a milder fault; a longer one.
/// Promise: a variation is a valid scenario. For the simulator, only its faults, deadline and expectations differ from those of base(), so
/// both begin with the same cluster. Equal seeds give equal variations.
/// Not varied: what is lost together with a snapshot, and what happens while a cluster is created.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/explore/fault_profiles.hpp"
#include "harness/explore/waves.hpp"
#include "harness/runtime/random.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

using runtime::Duration;
using scenario::Fault;
using scenario::Scenario;

struct Variation {
  Scenario scenario;
  std::vector<std::string> changes;  ///< human-readable: "again after 12m"
  /// The triggers that a run of this variation reached, each with the number of faults before it. A further fault may wait for one.
  std::map<std::string, std::size_t> moments;
  std::vector<std::string> last_steps;  ///< the controllers' steps in that run, after its last fault
  std::uint64_t swarm = 0;  ///< selects the kinds of side fault that it may have; drawn with its first change
};

class Varier {
 public:
  /// @param timer_value   resolves the timers that the runs use
  /// @param is_simulated  if true, deadlines need no margin for a slow machine
  /// @param older_etcd    see draw_storm()
  Varier(Scenario scenario, std::function<Duration(language::Timer)> timer_value, bool is_simulated = true, std::string older_etcd = "");

  /// The scenario without the expectations that hold only for its own faults, such as a number of replaced nodes.
  const Variation& base() const { return base_; }
  /// Returns `from` with one more change, or unchanged if no change fits.
  Variation vary(const Variation& from, runtime::Random& random) const;
  /// base() with this fault profile in each wave of faults; none if it does not fit.
  /// @param last_steps  from a run of the scenario; used for FaultProfile::absences
  std::optional<Variation> on(FaultProfile fault_profile, runtime::Random& random, std::vector<std::string> last_steps = {}) const;
  /// base() with one more fault, which must have its trigger and its `latest`; none if it does not fit.
  std::optional<Variation> with_step_fault(const Fault& fault) const;
  /// Returns variations that are identical up to the last recovery that they wait for, so that one experiment can run the shared part only
  /// once. They are sorted by their idle time after that recovery, and `from` comes last. If `from` waits for no recovery, its faults are
  /// repeated. If they cannot be repeated, only `from` is returned.
  std::vector<Variation> with_other_ends(Variation from, std::size_t count, runtime::Random& random) const;

 private:
  struct Occasion {
    std::string text;
    Duration wait{};  ///< the maximum
    std::optional<std::size_t> made_before;  ///< for a trigger: the number of faults before it
  };
  using Change = std::string (Varier::*)(Variation& variation, runtime::Random& random) const;
  std::optional<Variation> changed(Variation variation, Change change, runtime::Random& random) const;
  std::optional<Variation> with_other_end(const Variation& from, runtime::Random& random) const;
  std::string again(Variation& variation, runtime::Random& random) const;
  std::string again_much_later(Variation& variation, runtime::Random& random) const;
  std::string with_a_past(Variation& variation, runtime::Random& random) const;
  std::string again_in_a_minute(Variation& variation, runtime::Random& random) const;
  std::string again_after(Duration calm, Variation& variation, runtime::Random& random) const;
  std::string again_within(Duration calm_max, Variation& variation, runtime::Random& random) const;
  std::string wear_out(Variation& variation, runtime::Random& random) const;
  std::string disturb(Variation& variation, runtime::Random& random) const;
  std::string hinder(Variation& variation, runtime::Random& random) const;
  std::string add_fault_profile(Variation& variation, runtime::Random& random) const;
  Duration longest_fault(const Scenario& scenario) const;
  bool insert_before(std::size_t first, std::vector<Fault> faults, Scenario& scenario) const;
  Occasion draw_occasion(Fault& fault, const Variation& variation, Duration wait_max, runtime::Random& random) const;
  std::string disturb_by(Fault fault, Variation& variation, runtime::Random& random) const;
  std::string absences(Variation& variation, runtime::Random& random) const;
  std::string come_and_go(Variation& variation, runtime::Random& random) const;
  std::string leave_one_behind(Variation& variation, runtime::Random& random) const;
  std::string delete_lost_node(Variation& variation, runtime::Random& random) const;
  std::string storm(Variation& variation, runtime::Random& random) const;
  std::string change_mind(Variation& variation, runtime::Random& random) const;
  std::string soften(Variation& variation, runtime::Random& random) const;
  std::string stretch(Variation& variation, runtime::Random& random) const;
  void add_wave(Scenario& scenario, std::vector<Fault> wave, Duration calm) const;
  bool is_sensible(const Scenario& scenario) const;
  Duration moment_wait_max() const { return std::min(deadline_, 12 * timer_value_(language::Timer::node_monitor_grace_period)); }
  Duration resolved(const language::TimeSpan& span) const { return language::resolve(span, timer_value_); }

  std::function<Duration(language::Timer)> timer_value_;
  bool is_simulated_;
  std::string older_etcd_;
  Variation base_;
  Duration deadline_{};  ///< the deadline of the scenario as it was given
  std::vector<Fault> wave_;  ///< that scenario's faults
};

}  // namespace skidpad::explore
