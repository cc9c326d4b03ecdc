// A cluster is rebuilt only when so many voters have lost their data that no quorum can come back, from a backup only when all have, and
// never empty.
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

/// Follows the members, and which of them have lost their data since they last answered.
class Restarts {
 public:
  void follow(const Seen& event) {
    if (const Premise* const loss = event.premise(history::data_lost)) {
      for (const std::string& node : loss->nodes) lose(node, event.time);
    }
    if (const RemediationStep* const start = event.remediation("started")) lose(start->subject, event.time);  // its machine is deleted
    has_unseen_voter_ = has_unseen_voter_ || event.reported("MemberPromoted") != nullptr;
    if (const auto* const recovery = event.as<EtcdRecovery>(); recovery != nullptr && served_ != nullptr) follow(*recovery);
    if (const auto* const look = event.as<EtcdMembers>()) follow(*look);
  }

  std::vector<Restart> all;

 private:
  void lose(const std::string& node, Duration now) {
    for (const Member& member : served_ == nullptr ? std::vector<Member>() : served_->members) {
      if (member.node == node) lost_[member.id] = now;
    }
  }

  void begin(Duration now, std::string how) {
    const auto lost =
        std::ranges::count_if(served_->members, [this](const Member& member) { return member.voter && lost_.contains(member.id); });
    const bool has_learner =
        std::ranges::any_of(served_->members, [this](const Member& member) { return !member.voter && !lost_.contains(member.id); });
    all.push_back({now, std::move(how), served_->voter_count(), lost, has_learner || has_unseen_voter_});
  }

  void follow(const EtcdRecovery& recovery) {
    // A recovery that starts over ends with another member, and no status reports the abandoned cluster.
    if (is_seen_ && !recovery.member.empty() && std::ranges::count(begun_with_->members, recovery.member, &Member::name) == 0) {
      is_seen_ = false;
    }
    if (!is_seen_) begin(recovery.time, "the operator rebuilt the cluster");
    is_told_ = !std::exchange(is_seen_, false);
    if (recovery.from_backup) all.back().backup_named = recovery.time;
  }

  void follow(const EtcdMembers& now) {
    const bool was_silent = std::exchange(is_silent_, !now.serves);
    if (!now.serves) return;
    if (served_ != nullptr) {
      // If less than a quorum of the earlier voters is left, the others cannot have been removed by a vote. The survivor may no longer be
      // alone: the cluster can grow between two observations.
      const auto kept =
          std::ranges::count_if(served_->members, [&now](const Member& member) { return member.voter && now.find(member.id) != nullptr; });
      const bool has_lost_one =
          std::ranges::any_of(served_->members, [this](const Member& member) { return member.voter && lost_.contains(member.id); });
      const bool is_another = !served_->cluster_id.empty() && now.cluster_id != served_->cluster_id;
      if (is_another || (was_silent && (served_->voter_count() > 2 || has_lost_one) && kept < quorum_of(served_->voter_count()))) {
        is_seen_ = !std::exchange(is_told_, false);
        if (is_seen_) {
          begin(now.time, is_another ? "the cluster ID changed" : "one voter is left of " + std::to_string(served_->voter_count()));
        }
        begun_with_ = &now;
      }
    }
    // If a member answers right after it lost its data, the request was sent before the loss.
    std::erase_if(lost_, [&now](const auto& loss) {
      return now.find(loss.first) == nullptr || (now.find(loss.first)->healthy && now.time - loss.second >= 2s);
    });
    has_unseen_voter_ = false;
    served_ = &now;
  }

  const EtcdMembers *served_ = nullptr, *begun_with_ = nullptr;
  std::map<std::string, Duration> lost_;  ///< by member ID
  bool is_silent_ = false, has_unseen_voter_ = false;
  bool is_told_ = false, is_seen_ = false;  ///< the current recovery was reported in the status; was seen in the members
};

Findings judge_restarts(const Observed& run) {
  Findings found;
  const std::vector<Restart> all = restarts_of(run);
  for (const Restart& one : all) {
    if (one.voters - one.lost >= quorum_of(one.voters)) {
      found.at({"needless", "etcd"}, one.time,
               one.how + ", though only " + std::to_string(one.lost) + " of " + std::to_string(one.voters) + " voters had lost their data");
    } else if (one.backup_named && one.lost < one.voters) {
      found.at({"needless", "etcd"}, one.time, "a backup was restored, though not every voter had lost its data");
    }
    const bool is_backup_named = std::ranges::any_of(all, [&one](const Restart& other) { return other.backup_named >= one.time; });
    if (one.voters > 0 && one.lost == one.voters && !one.may_have_unseen_voter && !is_backup_named) {
      found.missed({"empty", "etcd"}, {one.time, one.time},
                   "at " + describe(one.time) + ": the cluster was started empty after all its voters had lost their data");
    }
  }
  return held_by_members(run, found,
                         all.empty() ? "the cluster was never rebuilt" : counted(all.size(), "recovery") + ", all of them necessary");
}

}  // namespace

std::vector<Restart> restarts_of(const Observed& run) {
  Restarts restarts;
  for (const Seen& event : run.events) restarts.follow(event);
  return std::move(restarts.all);
}

const GuaranteeType guarantee::no_needless_recovery{
    .name = "no_needless_recovery",
    .claim = "The etcd operator rebuilt its cluster only when too many members had lost their data",
    .when = "the etcd operator runs",
    .details = "Compares `etcd_members` and `etcd_recovery` with the faults that destroyed data.",
    .judge = judge_restarts};

}  // namespace skidpad::suites::etcd_operator
