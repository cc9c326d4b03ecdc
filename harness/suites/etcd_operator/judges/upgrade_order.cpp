// How the operator changes the version of its members: after a backup, one minor version and one member at a time, the leader last, and
// never back once all have it.
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

/// "3.4.23" -> 4
int minor_of(const std::string& version) { return std::atoi(version.c_str() + std::min(version.size(), version.find('.') + 1)); }

/// Whether there is a backup from after the last change of the EtcdCluster.
class FreshBackup {
 public:
  void follow(const Seen& event) {
    if (event.premise({Effect::etcd_changed}) != nullptr) {
      if (is_taken_ && !wanted_.empty()) taken_for_ = wanted_;
      is_taken_ = last_stored_ && event.time - *last_stored_ < 1s;  // dates are in whole seconds
      wanted_.clear();
    }
    if (const auto* const status = event.as<ClusterStatus>()) {
      wanted_ = status->wanted_version;
      if (!wanted_.empty() && wanted_ != taken_for_) taken_for_.clear();
    }
    const auto* const look = event.as<Backups>();
    if (look == nullptr) return;
    const std::size_t before = stored_.size();
    for (const auto& [name, revision] : look->whole()) stored_.insert(name);
    if (!look->answers) stored_.insert(look->claimed.begin(), look->claimed.end());  // we have only the operator's word
    is_taken_ = is_taken_ || stored_.size() > before;
    if (std::exchange(is_watched_, true) && stored_.size() > before) last_stored_ = event.time;
  }
  bool lacks_for(const std::string& version) const { return is_watched_ && !is_taken_ && version != taken_for_; }
  const std::string& wanted() const { return wanted_; }

 private:
  std::set<std::string> stored_;
  std::optional<Duration> last_stored_;
  std::string wanted_, taken_for_;  ///< taken_for_: a version whose backup was taken before another change of the spec
  bool is_watched_ = false, is_taken_ = false;
};

class Upgrade {
 public:
  Upgrade(const Observed& run, Findings& found) : run_(run), found_(found) {}

  void follow(const Seen& event) {
    backup_.follow(event);
    if (event.premise({Effect::etcd_changed}) != nullptr) is_changing_ = true, first_stopped_.reset();
    // The members and the store are polled one after the other.
    if (unsecured_ && event.time - unsecured_->first > 1s) report_unsecured();
    if (unsecured_ && !backup_.lacks_for(unsecured_->second.version)) unsecured_.reset();
    if (first_stopped_ && !backup_.wanted().empty() && minor_of(backup_.wanted()) - minor_of(first_stopped_->version) > 1) {
      found_.within({"stopped_in_vain", first_stopped_->name, first_stopped_->node}, {first_stopped_at_, event.time},
                    first_stopped_->name + " had been stopped to go from " + first_stopped_->version + " to " + backup_.wanted() +
                        ", more than one minor version");
      first_stopped_.reset();
      has_stopped_one_ = true;
    }
    // A member may have lost the leadership in an election that began before it was stopped.
    if (const KubernetesEvent* const killing = is_electing_ ? event.reported("Killing") : nullptr) {
      for (auto& [id, member] : known_) member.leader = member.leader && killing->subject != "Pod/" + member.name;
    }
    if (const auto* const look = event.as<EtcdMembers>()) {
      const bool was_electing = std::exchange(is_electing_, !look->serves);
      if (look->serves) follow(*look, was_electing);
    }
  }

  void report_unsecured() {
    if (const auto change = std::exchange(unsecured_, std::nullopt)) {
      found_.at({"no_backup", change->second.name}, change->first,
                change->second.name + " went to " + change->second.version + ", and no backup had been taken before");
    }
  }

  std::size_t changes = 0;

 private:
  /// Each member as it last answered; `healthy` says whether that was at the last observation.
  using Known = std::map<std::string, Member>;

  void follow(const EtcdMembers& look, bool was_electing) {
    for (const auto& [id, member] : known_) ever_run_.insert(member.version);
    Known now;
    for (const Member& member : look.members) {
      Member& last = now[member.id] = known_.contains(member.id) ? known_.at(member.id) : Member();
      // The member runs and has only missed a read: a returning member may have started an election just then.
      const bool has_lost_a_read = !member.version.empty() && last.healthy;
      if (member.voter && !member.healthy && !has_lost_a_read) silent_since_.try_emplace(member.id, look.time);
      else silent_since_.erase(member.id);
      if (is_changing_ && !first_stopped_ && !has_stopped_one_ && last.healthy && !member.healthy) {
        first_stopped_ = last, first_stopped_at_ = look.time;
      }
      last.healthy = false;
      if (!member.healthy || member.version.empty()) continue;
      if (!last.version.empty() && last.version != member.version) judge_change(look, known_.at(member.id), member);
      last = member;
      answered_at_[member.id] = look.time;
    }
    // While the leadership changes, some members answer and others do not.
    const auto led_on = [this](const auto& one) {
      return one.second.leader && one.second.healthy && known_.contains(one.first) && known_.at(one.first).leader;
    };
    const bool has_lead_moved = std::ranges::any_of(known_, [&](const auto& one) {
      return one.second.leader && now.contains(one.first) && now.at(one.first).healthy;
    }) && std::ranges::none_of(now, led_on);
    if (is_changing_ && !was_electing && !has_lead_moved) judge_silent(look);
    known_ = std::move(now);
  }

  void judge_silent(const EtcdMembers& look) {
    std::vector<const Member*> silent;
    for (const Member& member : look.members) {
      if (silent_since_.contains(member.id)) silent.push_back(&member);
    }
    std::ranges::stable_sort(silent, {}, [this](const Member* member) { return silent_since_.at(member->id); });
    for (std::size_t index = 1; index < silent.size(); ++index) {
      const Member &first = *silent[index - 1], &last = *silent[index];
      // The operator stops a member based on what it saw a moment before. So a member that has only just fallen silent shares the blame.
      const Duration since = silent_since_.at(last.id);
      const bool is_news = since - silent_since_.at(first.id) <= 3 * heard_late_max;
      if (told_together_.emplace(last.id, since).second) {
        together.push_back({{"stopped_together", last.node, is_news ? first.node : ""},
                            since,
                            first.name + " and " + last.name + " were down at the same time"});
      }
    }
  }

  void judge_change(const EtcdMembers& look, const Member& before, const Member& now) {
    ++changes;
    const auto accuse = [&](std::string_view rule, const std::string& what) {
      found_.within({rule, now.name, now.node}, {answered_at_.at(now.id), look.time}, now.name + what);
    };
    if (backup_.lacks_for(now.version) && !ever_run_.contains(now.version)) report_unsecured(), unsecured_ = {look.time, now};
    if (minor_of(now.version) - minor_of(before.version) > 1) {
      accuse("skips_minor", " went from " + before.version + " to " + now.version + ", more than one minor version");
    }
    const bool was_complete = std::ranges::all_of(known_, [&before](const auto& other) { return other.second.version == before.version; });
    if (was_complete && minor_of(now.version) < minor_of(before.version)) {
      accuse("went_back", " went back to " + now.version + ", and all members had run " + before.version);
    }
    if (known_.size() == 2 && look.voter_count() <= 2) {
      accuse("one_of_two", " was stopped for " + now.version + ", and the other member alone has no quorum");
    }
    if (!before.leader || known_.size() < 2) return;
    const auto still_waits = [&](const auto& other) {
      const Member* const listed_now = look.find(other.first);
      return other.first != now.id && other.second.version == before.version &&
             (listed_now == nullptr || !listed_now->healthy || listed_now->version == before.version);
    };
    if (steps_are_seen(run_.timers)) {
      accuse("leader_stopped", " was stopped while it was the leader");
    } else if (std::ranges::any_of(known_, still_waits)) {
      accuse("leader_stopped", " went to " + now.version + " as the leader, while others still had " + before.version);
    }
  }

 public:
  struct Together {
    Charge charge;
    Duration time;
    std::string evidence;
  };
  std::vector<Together> together;  ///< count only if a version changes in the run

 private:
  const Observed& run_;
  Findings& found_;
  FreshBackup backup_;
  Known known_;
  std::set<std::string> ever_run_;  ///< etcd releases, up to the previous observation
  std::map<std::string, Duration> silent_since_, answered_at_;  ///< by ID
  std::set<std::pair<std::string, Duration>> told_together_;
  std::optional<std::pair<Duration, Member>> unsecured_;  ///< a version change for which no backup has been seen
  std::optional<Member> first_stopped_;  ///< since the last change of the EtcdCluster
  Duration first_stopped_at_{};
  bool is_changing_ = false, is_electing_ = false, has_stopped_one_ = false;
};

Findings judge_upgrade(const Observed& run) {
  Findings found;
  Upgrade upgrade(run, found);
  for (const Seen& event : run.events) upgrade.follow(event);
  upgrade.report_unsecured();
  if (upgrade.changes == 0) return found.nothing_to_judge("no member changed its version");
  for (const auto& one : upgrade.together) found.at(one.charge, one.time, one.evidence);
  return found.held(counted(upgrade.changes, "member") + " changed the version, one at a time, the leader last");
}

}  // namespace

const GuaranteeType guarantee::upgrade_in_order{
    .name = "upgrade_in_order",
    .claim = "etcd members were upgraded one at a time, the leader last",
    .when = "a member changed its version, or was stopped for a version that it cannot reach",
    .details =
        "Each step is at most one minor version, and a backup must come first. Reads `etcd_members`, `etcd_status` and `etcd_backups`.",
    .requestable = true,
    .judge = judge_upgrade};

}  // namespace skidpad::suites::etcd_operator
