/// @file waiver.hpp
/// A named waiver is the only way to excuse a violation. It says which impairment explains the violation, for which subjects, and for how
/// long.
#pragma once

#include "harness/check/guarantee_type.hpp"
#include "harness/check/judged_run.hpp"

namespace skidpad::check {

/// A length of time in terms of the run's timers. All terms are added.
struct Span {
  std::chrono::seconds fixed{};
  int polls = 0;         ///< healer_poll_interval
  int leases = 0;        ///< leader_lease_duration
  int graces = 0;        ///< node_monitor_grace_period
  int elections = 0;     ///< etcd_election_timeout
  int restarts = 0;      ///< kubelet_backoff_max
  int replacements = 0;  ///< healer_unhealthy_after
  int joins = 0;         ///< healer_never_joined_after
  bool backoff = false;  ///< rest_after_errors() for as long as the impairment lasted

  Duration under(const history::Timers& timers, Duration lasted = {}) const;
  /// As a scenario would write it: "2x healer_poll_interval + 5s". "" for no time at all.
  std::string text() const;
};

enum class Scope {
  cluster,  ///< any subject
  subject   ///< the nodes that the impairment names and what runs on them, or the clients that it names
};

struct Waiver {
  struct Covered {
    const GuaranteeType* guarantee;
    std::string_view rule;  ///< "": each of its rules
  };

  std::string_view name;        ///< snake_case
  std::string_view because;     ///< one sentence
  std::vector<Covered> covers;  ///< empty: any guarantee's violations of the kind "lasted too long"
  const ImpairmentKind* impairment = nullptr;
  Scope scope = Scope::cluster;
  Span before{};                  ///< the window begins this long before the impairment
  Span after{};                   ///< and ends this long after it
  std::optional<Span> longest{};  ///< the most that it excuses of one violation, even inside the window
  bool leaves_doubt = false;      ///< the impairment may or may not explain the violation: the guarantee is unknown

  bool applies_to(const GuaranteeType& guarantee, const Violation& violation) const;
  Interval window(const Impairment& one, const history::Timers& timers) const;
};

/// The waivers of all suites. Defined in harness/suites/registry.cpp.
std::span<const Waiver> waivers();

struct Excuse {
  Waived waived;
  bool leaves_doubt = false;
  bool lasts_to_the_end = false;  ///< one of its impairments lasts to the end of the run
};

/// None if the waivers together do not excuse the violation.
std::optional<Excuse> excuse(const Violation& violation, const GuaranteeType& guarantee, const JudgedRun& run,
                             std::span<const Waiver> table);

/// When a violation of the guarantee might have been excused whatever its subject, and however long it lasted.
std::vector<Interval> waived_times(const GuaranteeType& guarantee, const JudgedRun& run, std::span<const Waiver> table);

}  // namespace skidpad::check
