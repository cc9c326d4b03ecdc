/// @file varier.hpp
/// Variations of a scenario, drawn at random: the same trouble again, or again and again, after a calm, another one or another wish while a
/// repair is under way, half of it, longer. Promise: a variation is a sensible scenario. For the simulator only its faults, deadline and
/// expectations differ from those of base(), so that both begin with the same cluster. Equal seeds give equal variations. Not varied: what
/// is lost together with a snapshot, and what happens while a cluster is made.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/explore/hard_days.hpp"
#include "harness/explore/rounds.hpp"
#include "harness/runtime/random.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

using runtime::Duration;
using scenario::Fault;
using scenario::Scenario;

struct Variation {
  Scenario scenario;
  std::vector<std::string> changes;  ///< for people: "again after 12m"
  /// Triggers that a run of it came to, with the number of faults before: a further fault may wait there.
  std::map<std::string, std::size_t> moments;
  std::vector<std::string> last_steps;  ///< that controllers took in such a run, after its last fault
  std::uint64_t swarm = 0;  ///< tells which kinds of disturbance it may have; drawn with its first change
};

class Varier {
 public:
  /// @param timer_value   of the timers that the runs are made with
  /// @param is_simulated  then nobody waits for a slow machine
  /// @param older_etcd    see draw_storm()
  Varier(Scenario scenario, std::function<Duration(language::Timer)> timer_value, bool is_simulated = true, std::string older_etcd = "");

  /// The scenario without what it expects of its own faults alone, such as a number of replaced nodes.
  const Variation& base() const { return base_; }
  /// With one more change; as it was where nothing fits.
  Variation vary(const Variation& from, runtime::Random& random) const;
  /// base() with such a day in each of its rounds; none where that does not fit.
  /// @param last_steps  of a run of the scenario, for a day of absences
  std::optional<Variation> on(Day day, runtime::Random& random, std::vector<std::string> last_steps = {}) const;
  /// base() with one more fault, which has its moment and its `latest`; none where that does not fit.
  std::optional<Variation> with_blow(const Fault& fault) const;
  /// Several that have the beginning in common, up to the last recovery that they wait for: a trial of all has to come there only once.
  /// After it each is left alone for no less than the one before. `from` is the last; where it waits for no recovery its faults come again,
  /// or, where they cannot, it is alone.
  std::vector<Variation> with_other_ends(Variation from, std::size_t count, runtime::Random& random) const;

 private:
  struct Occasion {
    std::string text;
    Duration wait{};  ///< at the most
    std::optional<std::size_t> made_before;  ///< faults, if it is a moment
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
  std::string hard_day(Variation& variation, runtime::Random& random) const;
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
  void add_round(Scenario& scenario, std::vector<Fault> round, Duration calm) const;
  bool is_sensible(const Scenario& scenario) const;
  Duration moment_wait_max() const { return std::min(deadline_, 12 * timer_value_(language::Timer::node_monitor_grace_period)); }
  Duration resolved(const language::TimeSpan& span) const { return language::resolve(span, timer_value_); }

  std::function<Duration(language::Timer)> timer_value_;
  bool is_simulated_;
  std::string older_etcd_;
  Variation base_;
  Duration deadline_{};  ///< of the scenario as it was given
  std::vector<Fault> round_;  ///< its faults
};

}  // namespace skidpad::explore
