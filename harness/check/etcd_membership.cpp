#include "harness/check/etcd_membership.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/etcd_events.hpp"
#include "harness/check/etcd_looks.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/history/etcd_patience.hpp"

namespace skidpad::check {
namespace {

using history::Effect;
using history::Event;
using runtime::bool_at;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;
namespace kind = history::event_kind;

/// A voter whose disk a fault took.
struct Emptied {
  Duration at{};
  bool is_unseen = false;  ///< nobody served then, or since
  bool was_away = false;   ///< at the last look
};

/// A learner that runs gets no vote while a voter is unwell.
bool awaits_voter(const SeenMembers& members, const std::string& id) {
  const auto learner = members.find(id);
  if (learner == members.end() || learner->second.voter || !learner->second.runs) return false;
  return std::ranges::any_of(members, [](const auto& other) { return other.second.voter && !other.second.healthy; });
}

/// Two looks in a row, and what was seen before them.
class StepJudge {
 public:
  /// @param look      as old as an operator's sight may be.
  /// @param patience  from our first look at a silent member to its removal, at least.
  /// @param late      from then to its removal, at most, while there is a quorum, the operator sees it and is not paused.
  /// @param sees_steps  whether we look between a hand-over and what follows it.
  StepJudge(Duration look, Duration patience, Duration late, bool sees_steps, const history::RunRecord& record)
      : look_(look), patience_(patience), late_(late), sees_steps_(sees_steps), faults_(history::fault_intervals(record.events)), absences_(operator_absences(record)), doubtful_(times_of(record, makes_answers_doubtful)) {
    for (const Event& event : record.events) {
      if (text_at(event.fields, {"reason"}) == "MemberPromoted") promotions_.push_back(text_at(event.fields, {"message"}));
      if (event.subject.starts_with("Node/") && event.fields.contains("zone")) workers_by_zone_[text_at(event.fields, {"zone"})].insert(event.subject.substr(std::string_view("Node/").size()));
    }
  }

  void look(const Event& event) {
    const SeenMembers now = members_of(event);
    const std::string cluster_id = text_at(event.fields, {"cluster_id"});
    judge_outage(event, now, cluster_id);
    judge_hosts(event, now);
    judge_zones(event, now);
    judge_choice(event, now);
    judge_alarm(event);
    judge_names(event, now);
    for (const auto& [id, member] : now) {
      homes_[id] = member.node;
      // etcd gives no vote to a learner that lags behind; that one answers at the very next moment need not be seen.
      const auto known = before_.find(id);
      const bool is_promoted = known != before_.end() && !known->second.voter;
      if (member.voter && (member.healthy || before_.empty() || is_promoted)) established_.insert(id);
    }
    judge_joining(event, now);
    judge_emptied(event, now);
    judge_forgotten(event);
    if (before_.empty()) attended_since_ = event.time;
    if (!before_.empty() && cluster_id == cluster_id_) judge_change(event, now);
    for (const auto& [id, member] : now) {
      if (member.healthy || !member.voter) unhealthy_since_.erase(id);
      else unhealthy_since_.try_emplace(id, event.time);
      if (member.healthy || awaits_voter(before_, id)) useless_since_.erase(id);
      if (!member.healthy) useless_since_.try_emplace(id, event.time);
    }
    cluster_id_ = cluster_id;
    before_ = now;
  }
  void silence(const Event& event) {
    judge_alarm(event);  // without a quorum nobody can see one, or take it back
    judge_forgotten(event);
    if (!before_.empty()) {
      const auto leader = std::find_if(before_.begin(), before_.end(), [&](const auto& one) { return one.second.leader && one.second.healthy && !emptied_.contains(one.first); });
      leader_before_ = before_.size() == 1 || leader == before_.end() ? std::nullopt : std::optional(*leader);
      silent_since_ = event.time;
    }
    before_.clear();
  }
  void status(const Event& event) {
    if (idle_) attended_since_ = event.time;
    idle_ = bool_at(event.fields, {"paused"}) || !bool_at(event.fields, {"available"});
  }
  void node(const Event& event) {
    const std::string name = event.subject.substr(event.subject.find('/') + 1);
    if (bool_at(event.fields, {"healthy"})) down_since_.erase(name);
    else down_since_.try_emplace(name, event.time);
  }
  void end(const Event& event) {
    judge_alarm(event);
    judge_forgotten(event);
  }
  void resized() { resized_ = true; }
  void disks_lost(const Event& fault) {
    for (const Json& target : list_at(fault.fields, {"targets"})) {
      for (const auto& [id, node] : homes_) {
        const bool learns = before_.contains(id) && !before_.at(id).voter;  // it has promised nothing, and may begin again
        if (target == node && !learns) emptied_.try_emplace(id, Emptied{.at = fault.time, .is_unseen = before_.empty()});
      }
    }
  }

  std::vector<std::string> evidence;
  std::size_t changes = 0;

 private:
  void fail(const Event& event, const std::string& what) { evidence.push_back("at " + describe(event.time) + ": " + what); }

  /// The first look after nobody served.
  void judge_outage(const Event& event, const SeenMembers& now, const std::string& cluster_id) {
    if (!silent_since_) return;
    const Duration lasted = event.time - *silent_since_;
    silent_since_.reset();
    if (lasted > look_time_max) back_since_ = event.time;
    // A leader that dies is still a member when the next one has been elected.
    const bool is_removed = sees_steps_ && cluster_id == cluster_id_ && leader_before_ && !now.contains(leader_before_->first);
    if (is_removed && lasted < election_time_max) fail(event, leader_before_->second.name + " was removed while it led, and nobody served for a moment");
  }

  void judge_hosts(const Event& event, const SeenMembers& now) {
    std::map<std::string, std::string> on;
    for (const auto& [id, member] : now) {
      const auto [other, alone] = on.try_emplace(member.node, member.name);
      if (!alone && !member.node.empty()) fail(event, "members " + other->second + " and " + member.name + " are both on " + member.node);
    }
  }

  /// One that no fault has silenced lately: the operator avoids a host for ten minutes on which a member has not come up.
  bool has_fit_host(const std::string& zone, Duration now) const {
    const auto workers = workers_by_zone_.find(zone);
    const auto is_fit = [&](const std::string& worker) {
      return std::none_of(faults_.begin(), faults_.end(), [&](const history::FaultInterval& fault) {
        return fault.effects.has(Effect::node_silent) && fault.is_on(worker) && fault.injected <= now && fault.healed.value_or(now) + std::chrono::minutes(10) >= now;
      });
    };
    return workers == workers_by_zone_.end() || std::any_of(workers->second.begin(), workers->second.end(), is_fit);
  }

  /// Of one too many the operator cannot know which zone will be needed; so only those that come are judged.
  void judge_zones(const Event& event, const SeenMembers& now) {
    std::map<std::string, std::size_t> crowds;
    for (const Json& one : list_at(event.fields, {"members"})) ++crowds[text_at(one, {"zone"})];
    const auto zones = static_cast<std::size_t>(integer_at(event.fields, {"zones"}));
    if (zones < 2) return;
    std::size_t least = crowds.size() < zones && workers_by_zone_.empty() ? 0 : now.size();
    for (const auto& [zone, workers] : workers_by_zone_) crowds.try_emplace(zone, 0);
    for (const auto& [zone, crowd] : crowds) {
      if (has_fit_host(zone, event.time)) least = std::min(least, crowd);
    }
    for (const Json& one : list_at(event.fields, {"members"})) {
      const std::string zone = text_at(one, {"zone"});
      if (!homes_.contains(text_at(one, {"id"})) && crowds[zone] > least + 1) fail(event, "a member was added in " + zone + ", where there are " + std::to_string(crowds[zone]) + ", and another zone has " + std::to_string(least));
    }
  }

  void judge_choice(const Event& event, const SeenMembers& now) {
    for (const auto& [id, member] : now) {
      const auto down = down_since_.find(member.node);
      if (!homes_.contains(id) && down != down_since_.end() && event.time - down->second > look_time_max) fail(event, "a member was added on " + member.node + ", which was not Ready since " + describe(down->second));
    }
  }

  /// Nobody can write as long as one is raised.
  void judge_alarm(const Event& event) {
    const bool raised = bool_at(event.fields, {"alarm_of_nobody"});
    if (!raised && alarm_since_ && longest_calm(absences_, *alarm_since_, event.time) > look_time_max) fail(event, "an alarm of a member that was removed was raised since " + describe(*alarm_since_));
    if (!raised) alarm_since_.reset();
    else if (!alarm_since_) alarm_since_ = event.time;
  }

  void judge_names(const Event& event, const SeenMembers& now) {
    for (const auto& [id, member] : now) {
      if (member.name.empty()) continue;
      const auto known = ids_.try_emplace(member.name, id).first;
      if (known->second != id) fail(event, "the name " + member.name + " of member " + known->second + " was given again, to " + id);
      known->second = id;
    }
  }

  void judge_joining(const Event& event, const SeenMembers& now) {
    std::vector<std::string> joining;
    for (const auto& [id, member] : now) {
      if (!member.voter || !established_.contains(id)) joining.push_back(member.name.empty() ? id : member.name);
    }
    if (joining.size() > 1) fail(event, listed(joining) + " were joining at once");
    // A new wish of its owner, or a call that failed, makes an operator look again at once: a learner may get its vote between two of our looks.
    const bool is_hurried = std::any_of(faults_.begin(), faults_.end(), [&](const history::FaultInterval& fault) {
      const bool hurries = fault.effects.has_any({Effect::etcd_changed, Effect::steps_unsure}) || fault.process == "etcd_operator";
      return hurries && overlaps({time_of(fault)}, event.time - heard_late_max, event.time);
    });
    // etcd promotes only a learner, and only one that has caught up.
    const auto was_promoted = [this](const std::string& name) { return std::ranges::any_of(promotions_, [&name](const std::string& told) { return told.starts_with("Member " + name + " "); }); };
    for (const auto& [id, member] : now) {
      // A member tells its name when it starts, and a learner cannot be promoted before.
      if (member.voter && (member.name.empty() || member.unlearned) && hasty_voters_.insert(id).second && (member.name.empty() || !(is_hurried || was_promoted(member.name))))
        fail(event, (member.name.empty() ? id : member.name) + " on " + member.node + " was given a vote before it had learned anything");
    }
  }

  /// What a member acknowledged is gone with its disk: it may come back only as a new one.
  void judge_emptied(const Event& event, const SeenMembers& now) {
    for (auto& [id, emptied] : emptied_) {
      const auto member = now.find(id);
      const bool votes = member != now.end() && member->second.voter && member->second.healthy;
      // In a silent cluster it is away already; but the look that ends the silence may have asked it before the fault.
      const bool was_away = emptied.was_away || (std::exchange(emptied.is_unseen, false) && event.time - emptied.at > heard_late_max);
      if (votes && was_away) fail(event, member->second.name + " votes again as itself, and its disk had been lost");
      emptied.was_away = !votes;
    }
  }

  /// A member that is no use is taken out, or the cluster bears one loss less for good.
  void judge_forgotten(const Event& event) {
    if (before_.empty() || idle_) return;
    // An operator that takes over lets a member be silent for as long as the defragmentation may take that the one before had begun.
    const Duration late = late_ + (std::any_of(faults_.begin(), faults_.end(), fragments_etcd) ? std::chrono::seconds(70) : Duration::zero());
    for (const auto& [id, member] : before_) {
      const auto since = useless_since_.find(id);
      if (since == useless_since_.end() || awaits_voter(before_, id) || longest_silence(member.node, std::max(since->second, attended_since_), event.time) <= late || !forgotten_.insert(id).second) continue;
      fail(event, (member.name.empty() ? id : member.name) + " has not answered since " + describe(since->second) + ", and was a member still");
    }
  }

  void judge_change(const Event& event, const SeenMembers& now) {
    const std::size_t voters = voter_count(now), voters_before = voter_count(before_);
    changes += voters != voters_before;
    if (voters > voters_before) {
      for (const auto& [id, since] : unhealthy_since_) {
        const auto still = now.find(id);
        if (still == now.end() || still->second.healthy || longest_calm(doubtful_, since, event.time) <= look_) continue;
        fail(event, "a voter was added while " + still->second.name + " was unhealthy since " + describe(since));
      }
    }
    std::size_t stay_healthy = 0;
    std::string removed;
    for (const auto& [id, member] : before_) {
      if (!member.voter) continue;
      // One that lost its disk is taken out at once: that it no longer led then was between two looks.
      const bool led = sees_steps_ && member.leader && member.healthy && !emptied_.contains(id) && !was_held_up(event, faults_, {Effect::node_silent}, heard_late_max);
      if (!now.contains(id) && led && before_.size() > 1) fail(event, member.name + " was removed while it led, and there were followers");
      const auto since = unhealthy_since_.find(id);
      // Where one is too many a dead one may go sooner.
      const bool hasty = !resized_ && !now.contains(id) && !member.healthy && !emptied_.contains(id) && since != unhealthy_since_.end() && event.time - std::max(back_since_, std::min(since->second, hit_since(member.node, event.time))) < patience_;
      if (hasty) fail(event, member.name + " was given up after " + describe(event.time - since->second) + " without an answer");
      const auto still = now.find(id);
      if (still == now.end()) removed = member.name;
      else if (member.healthy || still->second.healthy) ++stay_healthy;  // the removal was between the two looks
    }
    stay_healthy += static_cast<std::size_t>(std::ranges::count_if(now, [this](const auto& one) { return one.second.voter && one.second.healthy && !before_.contains(one.first); }));  // they may have come after it
    if (!removed.empty() && stay_healthy < quorum_of(voters))
      fail(event, removed + " was removed where only " + std::to_string(stay_healthy) + " of the " + std::to_string(voters) + " voters that stay were healthy");
  }

  /// The longest that one operator could see of it: a member that is slow, or comes back for a moment, may answer the operator and not us, and the next leader counts anew.
  Duration longest_silence(const std::string& node, Duration from, Duration to) const {
    std::vector<Disturbance> breaks;
    for (const history::FaultInterval& fault : faults_) {
      if (!fault.healed || !fault.is_on(node)) continue;
      breaks.push_back({makes_answers_doubtful(fault) ? fault.injected : *fault.healed, *fault.healed});
    }
    return longest_calm(both(std::move(breaks), absences_), from, to);
  }

  /// A member that loses packets may answer us and not its operator.
  Duration hit_since(const std::string& node, Duration now) const {
    Duration since = now;
    for (const history::FaultInterval& fault : faults_) {
      const bool lasts = fault.effects.has(Effect::member_hit) && fault.healed && fault.injected <= now && now <= *fault.healed + patience_;
      if (lasts && fault.is_on(node)) since = std::min(since, fault.injected);
    }
    return since;
  }

  static constexpr Duration look_time_max = std::chrono::seconds(25);  ///< with stock timers
  static constexpr Duration election_time_max = std::chrono::seconds(5);
  Duration look_;
  Duration patience_;
  Duration late_;
  bool sees_steps_;
  std::vector<history::FaultInterval> faults_;
  std::map<std::string, std::set<std::string>> workers_by_zone_;
  std::vector<Disturbance> absences_;                ///< of the operator
  std::vector<Disturbance> doubtful_;                ///< see makes_answers_doubtful()
  bool resized_ = false;
  bool idle_ = false;                                ///< its operator is paused, or sees no quorum
  Duration attended_since_{};                        ///< since then there is a quorum, and an operator that may act
  std::map<std::string, Duration> useless_since_;    ///< learners and silent voters, by ID
  std::set<std::string> forgotten_;                  ///< told already
  std::map<std::string, Duration> down_since_;       ///< nodes that are not Ready
  std::optional<Duration> alarm_since_;
  std::optional<Duration> silent_since_;
  std::optional<std::pair<std::string, SeenMember>> leader_before_;  ///< who led when the silence began
  Duration back_since_{};                            ///< an outage ended then in which everybody was silent: each gets its time anew
  SeenMembers before_;
  std::map<std::string, std::string> homes_;         ///< node by member ID, also while nobody answers
  std::string cluster_id_;
  std::map<std::string, std::string> ids_;           ///< by name
  std::map<std::string, Emptied> emptied_;           ///< by ID
  std::vector<std::string> promotions_;              ///< as the operator told them
  std::set<std::string> hasty_voters_;               ///< told already
  std::set<std::string> established_;                ///< voters that have once been healthy, or caught up as learners
  std::map<std::string, Duration> unhealthy_since_;  ///< of voters, by ID
};

}  // namespace

ConductResult check_membership_steps(const history::RunRecord& record) {
  // An operator's look may be as old as its longest question: half its period, and then the step is made.
  const Duration look = record.header.timers.healer_poll_interval / 2 + std::chrono::seconds(2);
  const Duration patience = history::etcd_member_patience(record.header.timers);
  StepJudge judge(look, patience - std::chrono::seconds(3), patience + 3 * record.header.timers.healer_poll_interval + std::chrono::seconds(10),  // we may see its silence later
                  steps_are_seen(record.header.timers), record);
  bool watched = false, served = false;
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) {
      judge.end(event);
      break;
    }
    if (event.kind == etcd_status_event) judge.status(event);
    if (event.kind == kind::object && event.subject.starts_with("Node/")) judge.node(event);
    const history::Effects effects = history::effects_of(event);
    if (effects.has_any(history::data_lost)) judge.disks_lost(event);
    if (effects.has(Effect::etcd_changed)) judge.resized();
    if (event.kind != etcd_members_event) continue;
    watched = true;
    if (!bool_at(event.fields, {"serves"})) {
      judge.silence(event);
      continue;
    }
    served = true;
    judge.look(event);
  }
  ConductResult result;
  result.evidence = std::move(judge.evidence);
  return concluded_of_members(std::move(result), watched, served, counted(judge.changes, "change") + " of the voters, one by one");
}

const GuaranteeType guarantee::etcd_changed_one_by_one{
    .name = "etcd_changed_one_by_one",
    .claim = "Members joined one at a time, each on a host of its own, and removals left a quorum",
    .judge = of_record<check_membership_steps>};

}  // namespace skidpad::check
