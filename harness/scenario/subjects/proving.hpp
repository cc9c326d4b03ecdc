/// @file proving.hpp
/// The proving period: after the recovery, the run goes on for long enough to see again any trouble that it has already seen.
/// Promise: what has failed twice without a fault in between must stay well for three times as long as it did then.
#pragma once

#include "harness/scenario/subjects/subject_board.hpp"

namespace skidpad::scenario {

/// So long a program of the user's must run after a start.
inline constexpr Duration started_program_proven_after = std::chrono::seconds(20);

class Proving {
 public:
  Proving(RunContext& run, const FaultReach& reach, const SubjectBoard& board) : run_(run), reach_(reach), board_(board) {}

  /// @param source  a subject, "probe NAME" or "controller NAME"
  /// @param well_for  how long it had been well, if no fault explains that this has ended
  void failed(const std::string& source, std::string why, Duration well_for = {});
  /// The same, with the time since it last failed.
  void failed_again(const std::string& source, std::string why);
  /// A pod of the subject has become Ready.
  void started(const std::string& source, bool is_users_program);
  /// A probe has been answered well.
  void answered(const std::string& source) { sources_[source].answered_at = run_.now(); }
  /// A node or a pod has changed, which may explain the next failed request.
  void cluster_changed() { cluster_changed_ = run_.now(); }

  /// Ends when everything has been well for long enough, or when something fails after `due`.
  Task<void> prove(Instant due);
  /// A run that gives up on one source may end in a pause between two failures of another. Records those.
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
