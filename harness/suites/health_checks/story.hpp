/// @file story.hpp
/// The events of health checks by check, member and host, and what the judges have in common.
#pragma once

#include "harness/check/tolerances.hpp"
#include "harness/suites/health_checks/judges.hpp"
#include "harness/suites/health_checks/times.hpp"

namespace skidpad::suites::health_checks {

/// From a reporter's verdict to the status (behaviour H3).
inline constexpr Duration report_time = 4s;
/// After `replacements_unlimited` replacements, only one is allowed per storm interval, until `storms_remembered` intervals pass without
/// any (behaviour H12).
inline constexpr std::int64_t replacements_unlimited = 5, storms_remembered = 10;

/// What the harness' own probes prove. Between two different results nothing is known.
struct Probed {
  Series<ProbeAnswer> answers;
  Times up, down;
  Times hanging;  ///< part of `down`: each probe took its whole timeout
  Times silent;   ///< part of `down`: there was not even an error
};

struct HostStory : Probed {
  Series<HostSeen> seen;
};

struct MemberStory : Probed {
  std::string subject;
  Series<MemberSeen> seen;
  Series<MemberStatus> status;

  Times in_state(std::string_view state) const;
  Charge charge(std::string_view rule, Duration time) const { return {rule, subject, seen.at(time).node}; }
  /// "web-0 of shop/web"
  std::string title() const { return member_of(subject) + " of " + check_of(subject); }
};

struct Replacement {
  const MemberStory* member;
  std::string instance;
  Interval decided;         ///< an agent's Event is only accurate to the second
  std::int64_t number = 0;  ///< 0 if the agents decided
  bool deletes_pod = false;
  Duration closed = no_end;  ///< when the status stopped listing it as open
  Duration ended = no_end;   ///< when the instance terminated, if the replacement was still open

  bool was_carried_out() const { return ended != no_end; }
};

/// A time in which a check's settings stayed the same, apart from its scale.
struct SpecTerm {
  const CheckSeen& spec;
  Times time;
};

struct CheckStory {
  std::string key;
  Series<CheckSeen> spec;
  Series<CheckStatus> status;
  std::vector<const AuditLineSeen*> audit;
  std::map<std::string, MemberStory> members;  ///< by name
  std::vector<Replacement> replacements;       ///< in order

  std::vector<SpecTerm> terms() const;
  /// When reporters that respect their thresholds could consider the member down.
  Times may_count_as_down(const MemberStory& member) const;
  /// The largest number of members, except those left out, that a careful controller could have considered healthy.
  std::int64_t healthy_besides(const std::function<bool(const MemberStory&)>& is_left_out, Interval time, bool by_status) const;
};

class Story {
 public:
  explicit Story(const Observed& run);
  Story(const Story&) = delete;

  const Observed& run;
  CheckerSettings settings;
  std::map<std::string, CheckStory> checks;
  std::map<std::string, HostStory> hosts;

  const HostStory& host(const std::string& name) const;
  /// The checks that select the same pod or node, its own among them.
  std::vector<const CheckStory*> checks_with(const MemberStory& member) const;
  std::size_t replacement_count() const;

  /// A violation for each of the times that is longer than allowed.
  void limit(Findings& found, const Charge& charge, const Times& times, Duration allowed, const std::string& evidence) const;
  void limit(Findings& found, std::string_view rule, const MemberStory& member, const Times& times, Duration allowed,
             const std::string& what) const;
  /// Left out if the run has no HealthCheck, and unknown if it lacks the evidence.
  Findings conclude(Findings& found, std::string reason) const;
};

/// How long a reporter may take to find a member down, or up, and to say so.
Duration time_to_find_down(const CheckSeen& spec, bool hangs);
Duration time_to_find_up(const CheckSeen& spec);

}  // namespace skidpad::suites::health_checks
