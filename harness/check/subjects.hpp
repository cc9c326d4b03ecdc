/// @file subjects.hpp
/// The timeline of each subject of a run: when it was healthy, degraded, down or unobserved. Records of earlier releases have no subjects.
#pragma once

#include "harness/check/observed.hpp"
#include "harness/history/subject_events.hpp"

namespace skidpad::check {

/// "StatefulSet shop/db" for "StatefulSet/shop/db", and "StatefulSet db" in the namespace `default`.
std::string subject_title(const std::string& id);
bool is_workload_id(std::string_view id);

struct Subject {
  std::string id;
  std::vector<const history::SubjectSeen*> states;  ///< in order, and at least one
  std::vector<const history::ContainerEnded*> exits;
  std::set<std::string> probes;      ///< the probes that call it, or a Service in front of it
  std::vector<Interval> degraded;    ///< it lacked something; this includes `down`
  std::vector<Interval> down;        ///< nothing of it worked, although it had before
  std::vector<Interval> absent;  ///< like `down`, but also while it was deleted or scaled to zero
  std::vector<Interval> unobserved;  ///< it may have been down, but the run could not see that
  std::vector<Interval> uncertain;   ///< it may have been degraded, because a kubelet could not report

  const history::SubjectSeen& last() const { return *states.back(); }
  /// The state at that time. For a time before the first state, the first state.
  const history::SubjectSeen& at(Duration time) const;
  bool is_service() const { return id.starts_with("Service/"); }
  /// Whether it is a Service whose workloads asked for no pod when the run began.
  bool began_without_replicas() const {
    return states.front()->wanted == 0 && states.front()->ready == 0 && !states.front()->workloads.empty();
  }
  bool is_workload() const { return is_workload_id(id); }
  /// Whether a key of `downtime_max` or `gap_max` refers to this subject: Kind/name or Kind/namespace/name.
  bool is_called(const std::string& name) const;
  /// Whether the scenario limits its downtime, or that of one of its probes.
  bool has_limit(const history::Expectations& expected) const;
};

/// Sorts the intervals, and merges those that overlap.
std::vector<Interval> merged_within(Interval whole, std::vector<Interval> times);

/// By ID. They point into `run`.
using Subjects = std::map<std::string, Subject>;
Subjects subjects_of(const Observed& run);

}  // namespace skidpad::check
