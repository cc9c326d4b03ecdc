/// @file judges.hpp
/// The guarantees of the etcd operator. Each is defined with its judge in judges/.
#pragma once

#include "harness/check/waiver.hpp"
#include "harness/client/message_codes.hpp"
#include "harness/suites/etcd_operator/events.hpp"

namespace skidpad::suites::etcd_operator {

using namespace check;
using namespace std::chrono_literals;
using Member = EtcdMembers::Member;

namespace guarantee {
extern const GuaranteeType no_healthy_voter_removed, etcd_changed_one_by_one, no_needless_recovery, etcd_status_truthful, etcd_status_exact,
    recovery_grace_kept, old_cluster_ended, left_alone_without_quorum, left_alone_while_paused, upgrade_in_order, backups_kept,
    backups_on_time, backups_current, etcd_revisions_rise, restores_finish, etcd_whole_in_time, etcd_prompt, added_etcd_serves,
    single_backup_taken, etcd_defragmented, etcd_old_data_kept, etcd_members_cleared, etcd_changes_told, etcd_metrics_exact,
    etcd_keeps_serving;
}

std::vector<Waiver> waivers();

inline std::int64_t quorum_of(std::int64_t voters) { return voters / 2 + 1; }

/// Whether the operator reports that a recovery has come to this step, such as "Restore".
inline bool is_recovery_step(const Seen& event, const std::string& step) {
  return event.reported("RecoveryStep") != nullptr &&
         client::message_code::recovery_step(step).is_in(event.reported("RecoveryStep")->message);
}

/// Whether the harness can see which member was the leader when it was stopped or removed. For that it must poll more often than the
/// operator takes steps, which are a tenth of its poll interval apart.
inline bool steps_are_seen(const history::Timers& timers) { return timers.healer_poll_interval / 10 > 500ms; }

/// When no member served.
inline std::vector<Interval> silences_of(const Observed& run) {
  Periods silent;
  for (const EtcdMembers* const look : run.all<EtcdMembers>()) silent.set(look->time, !look->serves);
  return silent.until(run.end);
}

/// Not applicable if no members were watched, and unknown if none ever answered.
inline Findings held_by_members(const Observed& run, Findings& found, std::string reason) {
  const std::vector<const EtcdMembers*> looks = run.all<EtcdMembers>();
  if (looks.empty()) return found.nothing_to_judge("no cluster of the etcd operator was watched");
  return std::ranges::any_of(looks, &EtcdMembers::serves) ? found.held(std::move(reason)) : found.cannot_tell("no member ever answered");
}

/// A recovery as the members and the status show it, with the number of voters that had lost their data by then.
struct Restart {
  Duration time{};
  std::string how;  ///< human-readable
  std::int64_t voters = 0, lost = 0;
  bool may_have_unseen_voter = false;  ///< a learner may have been promoted since the last observation
  std::optional<Duration> backup_named;  ///< when the status said that it was from a backup
};
std::vector<Restart> restarts_of(const Observed& run);

}  // namespace skidpad::suites::etcd_operator
