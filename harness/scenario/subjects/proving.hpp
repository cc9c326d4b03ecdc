/// @file proving.hpp
/// The proving period: after the recovery, the run continues for long enough to see any earlier failure happen again.
/// Promise: a source that has failed twice with no fault in between must stay healthy for three times as long as it did between those
/// failures.
#pragma once

#include "harness/scenario/subjects/subject_board.hpp"

namespace skidpad::scenario {

/// How long a user's program must keep running after it starts.
inline constexpr Duration started_program_proven_after = std::chrono::seconds(20);

class Proving {
 public:
  Proving(RunContext& run, const FaultReach& reach, const SubjectBoard& board) : run_(run), reach_(reach), board_(board) {}

  /// @param source  a subject, "probe NAME" or "controller NAME"
  /// @param well_for  how long it had been healthy, if no fault explains this failure
  void failed(const std::string& source, std::string why, Duration well_for = {});
  /// The same, with the time since it last failed.
  void failed_again(const std::string& source, std::string why);
  /// A pod of the subject has become Ready.
  void started(const std::string& source, bool is_users_program);
  /// A probe has succeeded.
  void answered(const std::string& source) { sources_[source].answered_at = run_.now(); }
  /// A node or a pod has changed, which may explain the next failed request.
  void cluster_changed() { cluster_changed_ = run_.now(); }

  /// Ends when everything has been healthy for long enough, or when something fails after `due`.
  Task<void> prove(Instant due);
  /// A run that gives up on one source may end between two failures of another source. Records those other sources.
  void record_unproven();

 private:
  struct Source {
    Duration since{}, needed{};
    std::optional<Duration> failed_at, answered_at;
    std::string why;
    bool is_news = false, is_given_up = false;
  };
  bool is_unwell(const std::string& source) const;

  RunContext& run_;
  const FaultReach& reach_;
  const SubjectBoard& board_;
  std::map<std::string, Source> sources_;
  Duration cluster_changed_{};
};

}  // namespace skidpad::scenario
