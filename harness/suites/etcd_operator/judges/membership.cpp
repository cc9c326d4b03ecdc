// How the operator adds and removes members, judged from outside. Members join one at a time, as learners, each on a Ready host of its own,
// in the emptiest zone and under a new name. A member is removed only after its timeout, never while it leads, and never at the cost of the
// quorum. A useless member is removed.
#include "harness/client/message_codes.hpp"
#include "harness/history/etcd_patience.hpp"
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

constexpr Duration look_time_max = 25s;  ///< with stock timers
constexpr Duration election_time_max = 5s;

/// Where new members go.
class Hosts {
 public:
  Hosts(const Observed& run, Findings& found) : found_(found) {
    for (const Seen& event : run.events) {
      if (event.node() != nullptr && !event.node()->zone.empty()) workers_by_zone_[event.node()->zone].insert(event.node()->name());
    }
  }

  void follow(const ObjectSeen& node) {
    if (node.is_healthy()) {
      if (down_since_.erase(node.name()) > 0 && known_nodes_.contains(node.name())) back_since_[node.name()] = node.time;
      known_nodes_.insert(node.name());
    } else {
      down_since_.try_emplace(node.name(), node.time);
    }
  }

  void judge(const EtcdMembers& now) {
    std::map<std::string, std::string> on;
    for (const Member& member : now.members) {
      const auto [other, is_alone] = on.try_emplace(member.node, member.name);
      if (!is_alone && !member.node.empty()) {
        found_.at({"shared_host", member.name, member.node}, now.time,
                  "members " + other->second + " and " + member.name + " are both on " + member.node);
      }
      if (const auto known = member.name.empty() ? ids_.end() : ids_.try_emplace(member.name, member.id).first;
          known != ids_.end() && known->second != member.id) {
        found_.at({"name_again", member.name}, now.time,
                  "the name " + member.name + " of member " + std::exchange(known->second, member.id) + " was reused for " + member.id);
      }
      if (!members_.insert(member.id).second) continue;
      const auto down = down_since_.find(member.node);
      if (down != down_since_.end() && now.time - down->second > look_time_max) {
        found_.at({"unready_host", member.label(), member.node}, now.time,
                  "a member was added on " + member.node + ", which was not Ready since " + describe(down->second));
      }
      judge_zone(now, member);
    }
  }

 private:
  /// Only added members are judged. When it removes a surplus member, the operator cannot know which zone will be needed.
  void judge_zone(const EtcdMembers& now, const Member& added) {
    if (now.zones < 2) return;
    std::map<std::string, std::int64_t> crowds;
    for (const Member& member : now.members) ++crowds[member.zone];
    if (std::ssize(crowds) < now.zones && workers_by_zone_.empty()) crowds["another zone"];
    for (const auto& [zone, workers] : workers_by_zone_) crowds.try_emplace(zone, 0);
    for (const auto& [zone, crowd] : crowds) {
      if (crowds.at(added.zone) <= crowd + 1) continue;
      // The operator avoids a host for ten minutes on which a member has not come up.
      const auto is_fit = [&](const std::string& worker) {
        return !down_since_.contains(worker) && (!back_since_.contains(worker) || now.time - back_since_.at(worker) > 10min);
      };
      const auto hosts = workers_by_zone_.find(zone);
      if (hosts != workers_by_zone_.end() && std::ranges::none_of(hosts->second, is_fit)) continue;
      const std::string host = hosts == workers_by_zone_.end() ? "" : *std::ranges::find_if(hosts->second, is_fit);
      found_.at({"crowded_zone", zone, host}, now.time,
                "a member was added in " + added.zone + ", where there are " + std::to_string(crowds.at(added.zone)) +
                    ", and another zone has " + std::to_string(crowd));
    }
  }

  Findings& found_;
  std::map<std::string, std::set<std::string>> workers_by_zone_;
  std::map<std::string, Duration> down_since_, back_since_;  ///< by node
  std::set<std::string> known_nodes_, members_;
  std::map<std::string, std::string> ids_;  ///< by name
};

/// Two looks in a row, and what was seen before them.
class Steps {
 public:
  Steps(const Observed& run, Findings& found)
      : run_(run),
        found_(found),
        patience_(history::etcd_member_patience(run.timers)),
        useless_(found, "never_removed", patience_ + 3 * run.timers.healer_poll_interval + 10s),
        alarm_(found, "alarm_left", look_time_max) {}

  void follow(const Seen& event) {
    if (const auto* const status = event.as<ClusterStatus>()) {
      is_idle_ = status->paused || !status->available;
      judge_useless(event.time);
    }
    if (const Premise* const loss = event.premise(history::data_lost)) follow_loss(*loss);
    const auto* const now = event.as<EtcdMembers>();
    if (now == nullptr) return;
    alarm_.set("alarm", now->time, now->alarm_of_nobody ? "the alarm of a removed member was still raised, and blocked writes" : "");
    if (now->serves) look(*now);
    else if (before_ != nullptr) last_served_ = std::exchange(before_, nullptr), silent_since_ = now->time;
    judge_useless(now->time);
  }
  void end() { useless_.end(run_.end), alarm_.end(run_.end); }

  std::size_t changes = 0;

 private:
  /// A voter whose disk was lost.
  struct Emptied {
    Duration at{};
    bool is_unseen = false;  ///< no member served at that time, or since
    bool was_away = false;  ///< at the last observation
  };

  void look(const EtcdMembers& now) {
    if (before_ == nullptr && last_served_ != nullptr) judge_outage(now);
    judge_joining(now);
    judge_emptied(now);
    if (before_ != nullptr && now.cluster_id == before_->cluster_id) judge_change(now);
    for (const Member& member : now.members) {
      homes_[member.id] = member.node;
      if (member.healthy || !member.voter) unhealthy_since_.erase(member.id);
      else unhealthy_since_.try_emplace(member.id, now.time);
    }
    if (before_ != nullptr && before_->wanted > now.wanted) shrunk_at_ = now.time;
    before_ = &now;
  }

  void follow_loss(const Premise& loss) {
    for (const auto& [id, node] : homes_) {
      // A learner has acknowledged nothing, so it may start again with an empty disk.
      const bool learns = before_ != nullptr && before_->find(id) != nullptr && !before_->find(id)->voter;
      if (loss.is_on(node) && !learns) emptied_.try_emplace(id, Emptied{.at = loss.time.begin, .is_unseen = before_ == nullptr});
    }
  }

  /// A leader that dies is still a member when the next one has been elected.
  void judge_outage(const EtcdMembers& now) {
    if (now.time - silent_since_ > look_time_max) back_since_ = now.time;
    if (!steps_are_seen(run_.timers) || now.cluster_id != last_served_->cluster_id || last_served_->members.size() < 2 ||
        now.time - silent_since_ >= election_time_max) {
      return;
    }
    for (const Member& member : last_served_->members) {
      if (member.leader && member.healthy && now.find(member.id) == nullptr) {
        found_.within({"leader_removed", member.name, member.node}, {silent_since_, now.time},
                      member.name + " was removed as the leader, which interrupted service");
      }
    }
  }

  void judge_joining(const EtcdMembers& now) {
    std::vector<std::string> joining;
    for (const Member& member : now.members) {
      // etcd does not promote a learner that lags behind. So a promoted member counts as established, even if it does not answer right
      // afterwards.
      const bool is_promoted = before_ != nullptr && before_->find(member.id) != nullptr && !before_->find(member.id)->voter;
      if (member.voter && (member.healthy || before_ == nullptr || is_promoted)) established_.insert(member.id);
      if (!member.voter || !established_.contains(member.id)) joining.push_back(member.label());
      // A member publishes its name when it starts, and etcd promotes only a learner that has caught up.
      const auto promotes_it = [&member](const KubernetesEvent* told) {
        return told->reason == "MemberPromoted" && client::message_code::about_member(member.name).is_in(told->message);
      };
      if (member.voter && (member.name.empty() || member.unlearned) && hasty_voters_.insert(member.id).second &&
          (member.name.empty() || std::ranges::none_of(run_.all<KubernetesEvent>(), promotes_it))) {
        found_.at({member.name.empty() ? "voter_unstarted" : "voter_unlearned", member.label(), member.node}, now.time,
                  member.label() + " on " + member.node + " became a voter without catching up as a learner");
      }
    }
    if (joining.size() > 1) found_.at({"joining_at_once", joining.back()}, now.time, listed(joining) + " were joining at once");
  }

  /// A member that loses its disk loses the writes that it acknowledged, so it may come back only as a new member.
  void judge_emptied(const EtcdMembers& now) {
    for (auto& [id, emptied] : emptied_) {
      const Member* const member = now.find(id);
      const bool votes = member != nullptr && member->serves();
      // In a cluster that does not serve, the member is already away. But the poll that ends the outage may have reached it before it lost
      // its disk.
      const bool was_away = emptied.was_away || (std::exchange(emptied.is_unseen, false) && now.time - emptied.at > heard_late_max);
      if (votes && was_away) {
        found_.at({"votes_again", member->name, member->node}, now.time,
                  member->name + " votes again under its old ID after losing its disk");
      }
      emptied.was_away = !votes;
    }
  }

  /// A useless member must be removed, or the cluster permanently tolerates one failure fewer. This applies only while there is a quorum
  /// and the operator may act.
  void judge_useless(Duration now) {
    const auto is_unwell_voter = [](const Member& member) { return member.voter && !member.healthy; };
    for (const auto& [id, node] : homes_) {
      const Member* const member = before_ == nullptr || is_idle_ ? nullptr : before_->find(id);
      // A running learner is not promoted while a voter is unhealthy.
      const bool is_useless = member != nullptr && !member->healthy &&
                              (member->voter || member->version.empty() || std::ranges::none_of(before_->members, is_unwell_voter));
      useless_.keep(id, now, is_useless ? member->label() + " did not respond, and was still a member" : "", node);
    }
  }

  void judge_change(const EtcdMembers& now) {
    changes += now.voter_count() != before_->voter_count();
    // When the operator takes a step, its view may be as old as its slowest request: half its poll interval.
    for (const auto& [id, since] : now.voter_count() > before_->voter_count() ? unhealthy_since_ : std::map<std::string, Duration>()) {
      const Member* const still = now.find(id);
      if (still != nullptr && !still->healthy && now.time - since > run_.timers.healer_poll_interval / 2 + 2s) {
        found_.within({"added_beside_unhealthy", still->name, still->node}, {since, now.time},
                      "a voter was added while " + still->name + " was unhealthy since " + describe(since));
      }
    }
    // The removal happened between the two observations, so count the members that were healthy at either.
    const auto stays_healthy = [this](const Member& member) {
      const Member* const was = before_->find(member.id);
      return was == nullptr ? member.serves() : was->voter && (was->healthy || member.healthy);
    };
    const std::int64_t healthy = std::ranges::count_if(now.members, stays_healthy);
    for (const Member& member : before_->members) {
      if (!member.voter || now.find(member.id) != nullptr) continue;
      if (steps_are_seen(run_.timers) && member.leader && member.healthy && before_->members.size() > 1) {
        found_.at({"leader_removed", member.name, member.node}, now.time, member.name + " was removed as the leader, before the followers");
      }
      // If there is a surplus voter, a dead one may be removed sooner. We may notice its silence later than the operator.
      const bool is_one_too_many = before_->voter_count() > std::min(before_->wanted, now.wanted).value_or(before_->voter_count()) ||
                                   now.time - shrunk_at_ <= run_.look;
      const auto since = unhealthy_since_.find(member.id);
      if (!is_one_too_many && since != unhealthy_since_.end() &&
          now.time - std::max(back_since_, since->second) < patience_ - heard_late_max) {
        found_.at({"given_up_early", member.name, member.node}, now.time,
                  member.name + " was removed after only " + describe(now.time - since->second) + " without an answer");
      }
      if (healthy < quorum_of(now.voter_count())) {
        found_.at({"no_quorum_left", member.name}, now.time,
                  member.name + " was removed where only " + std::to_string(healthy) + " of the " + std::to_string(now.voter_count()) +
                      " voters that stay were healthy");
      }
    }
  }

  const Observed& run_;
  Findings& found_;
  Duration patience_;
  LastingConditions useless_, alarm_;
  const EtcdMembers* before_ = nullptr;  ///< null while no member serves
  const EtcdMembers* last_served_ = nullptr;
  bool is_idle_ = false;  ///< the operator is paused, or sees no quorum
  Duration silent_since_{}, shrunk_at_ = -1h;
  Duration back_since_{};  ///< end of an outage of all members; each member's timeout restarts then
  std::map<std::string, std::string> homes_;  ///< node by member ID, also while no member answers
  std::map<std::string, Emptied> emptied_;  ///< by ID
  std::set<std::string> hasty_voters_;  ///< judged already
  std::set<std::string> established_;  ///< voters that have once been healthy, or caught up as learners
  std::map<std::string, Duration> unhealthy_since_;  ///< of voters, by ID
};

Findings judge_membership(const Observed& run) {
  Findings found;
  if (run.last<EtcdMembers>() == nullptr) return held_by_members(run, found, "");
  Hosts hosts(run, found);
  Steps steps(run, found);
  for (const Seen& event : run.events) {
    if (const ObjectSeen* const node = event.node()) hosts.follow(*node);
    if (const auto* const look = event.as<EtcdMembers>()) hosts.judge(*look);
    steps.follow(event);
  }
  steps.end();
  return held_by_members(run, found, counted(steps.changes, "change") + " of the voters, one by one");
}

}  // namespace

const GuaranteeType guarantee::etcd_changed_one_by_one{
    .name = "etcd_changed_one_by_one",
    .claim = "Members joined one at a time, each on its own host, and every removal left a quorum",
    .when = "the etcd operator runs",
    .details =
        "Also checks zones, reused names, NotReady hosts, persistent alarms, promotions of members that had not caught up, and how long "
        "unresponsive members are tolerated (`etcd_members`).",
    .judge = judge_membership};

}  // namespace skidpad::suites::etcd_operator
