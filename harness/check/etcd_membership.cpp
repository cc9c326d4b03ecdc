#include "harness/check/etcd_membership.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/etcd_events.hpp"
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

struct Member {
  std::string name;
  std::string node;
  bool voter = false;
  bool healthy = false;
  std::optional<Duration> lost;  ///< when a fault took its machine or its disk
  bool leader = false;
  bool unlearned = false;  ///< it voted from its first moment on
  bool runs = false;       ///< it tells its version, as a learner does too
};
using Members = std::map<std::string, Member>;  ///< by member ID

/// A voter whose disk a fault took.
struct Emptied {
  Duration at{};
  bool is_unseen = false;  ///< nobody served then, or since
  bool was_away = false;   ///< at the last look
};

Members members_of(const Event& look) {
  Members members;
  for (const Json& one : list_at(look.fields, {"members"})) {
    members[text_at(one, {"id"})] = Member{text_at(one, {"name"}), text_at(one, {"node"}), bool_at(one, {"voter"}), bool_at(one, {"healthy"}), std::nullopt, bool_at(one, {"leader"}), bool_at(one, {"unlearned"}), one.contains("version")};
  }
  return members;
}

/// A learner that runs gets no vote while a voter is unwell.
bool awaits_voter(const Members& members, const std::string& id) {
  const auto learner = members.find(id);
  if (learner == members.end() || learner->second.voter || !learner->second.runs) return false;
  return std::ranges::any_of(members, [](const auto& other) { return other.second.voter && !other.second.healthy; });
}

std::size_t voter_count(const Members& members) {
  return static_cast<std::size_t>(std::count_if(members.begin(), members.end(), [](const auto& member) { return member.second.voter; }));
}

std::size_t quorum_of(std::size_t voters) { return voters / 2 + 1; }

ConductResult concluded(ConductResult result, bool watched, bool served, std::string good) {
  if (!watched) {
    result.verdict = Verdict::not_applicable;
    result.reason = "no etcd operator's members were watched";
  } else if (!result.evidence.empty()) {
    result.verdict = Verdict::fail;
    result.reason = result.evidence.front();
  } else if (!served) {
    result.verdict = Verdict::unknown;
    result.reason = "no member ever answered";
  } else {
    result.verdict = Verdict::pass;
    result.reason = std::move(good);
  }
  return result;
}

/// The names of a member that fell silent by no fault, and of those that were silent already; none if there were none. An operator stops
/// a member for what it saw `sight_age` before: one that a fault has hit since then does not count.
std::vector<std::string> stopped_together(const Json& members, const std::map<std::string, Duration>& silent_since, const std::vector<history::FaultInterval>& faults, Duration sight_age) {
  const auto is_hit = [&](const Json& member, Duration from, Duration to) {
    return std::any_of(faults.begin(), faults.end(), [&](const history::FaultInterval& fault) {
      return fault.effects.has(Effect::member_hit) && !fault.effects.has(Effect::etcd_changed) && fault.is_on(text_at(member, {"node"})) && from < fault.injected && fault.injected <= to;
    });
  };
  for (const Json& last : members) {
    const auto stopped = silent_since.find(text_at(last, {"id"}));
    if (stopped == silent_since.end()) continue;
    std::vector<std::string> names;
    bool is_among_them = false;
    for (const Json& member : members) {
      const auto silent = silent_since.find(text_at(member, {"id"}));
      if (silent == silent_since.end() || silent->second > stopped->second || is_hit(member, stopped->second - sight_age, stopped->second)) continue;
      names.push_back(text_at(member, {"name"}));
      is_among_them |= silent == stopped;
    }
    if (is_among_them && names.size() > 1) return names;
  }
  return {};
}

/// A look waits for whoever has just fallen silent, and then tells of several steps at once.
bool was_held_up(const Event& look, const std::vector<history::FaultInterval>& faults, history::Effects by, Duration within) {
  return std::any_of(faults.begin(), faults.end(), [&](const history::FaultInterval& fault) { return fault.effects.has_any(by) && fault.injected <= look.time && look.time - fault.injected <= within; });
}

/// Of "3.4.23": 4.
int minor_of(const std::string& version) { return std::atoi(version.c_str() + std::min(version.size(), version.find('.') + 1)); }

/// Two steps of an operator are a tenth of its beat apart; where we look more often we see who led when it was stopped or taken out.
bool steps_are_seen(const history::Timers& timers) { return timers.healer_poll_interval / 10 > std::chrono::milliseconds(500); }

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
    const Members now = members_of(event);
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
  void judge_outage(const Event& event, const Members& now, const std::string& cluster_id) {
    if (!silent_since_) return;
    const Duration lasted = event.time - *silent_since_;
    silent_since_.reset();
    if (lasted > look_time_max) back_since_ = event.time;
    // A leader that dies is still a member when the next one has been elected.
    const bool is_removed = sees_steps_ && cluster_id == cluster_id_ && leader_before_ && !now.contains(leader_before_->first);
    if (is_removed && lasted < election_time_max) fail(event, leader_before_->second.name + " was removed while it led, and nobody served for a moment");
  }

  void judge_hosts(const Event& event, const Members& now) {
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
  void judge_zones(const Event& event, const Members& now) {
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

  void judge_choice(const Event& event, const Members& now) {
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

  void judge_names(const Event& event, const Members& now) {
    for (const auto& [id, member] : now) {
      if (member.name.empty()) continue;
      const auto known = ids_.try_emplace(member.name, id).first;
      if (known->second != id) fail(event, "the name " + member.name + " of member " + known->second + " was given again, to " + id);
      known->second = id;
    }
  }

  void judge_joining(const Event& event, const Members& now) {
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
  void judge_emptied(const Event& event, const Members& now) {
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

  void judge_change(const Event& event, const Members& now) {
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
  std::optional<std::pair<std::string, Member>> leader_before_;  ///< who led when the silence began
  Duration back_since_{};                            ///< an outage ended then in which everybody was silent: each gets its time anew
  Members before_;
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
  return concluded(std::move(result), watched, served, counted(judge.changes, "change") + " of the voters, one by one");
}

ConductResult check_whole_in_time(const history::RunRecord& record) {
  const Duration allowed = std::chrono::minutes(1) + history::etcd_member_patience(record.header.timers) + time_to_look(record);
  const std::vector<Disturbance> disturbed = disturbances(record);
  const auto workers = record.header.topology.find("workers");
  std::set<std::string> lost;               ///< nodes that no fault gives back
  for (const history::FaultInterval& fault : history::fault_intervals(record.events)) {
    const bool for_good = fault.effects.has_any({Effect::machine_gone, Effect::node_deleted}) || (fault.effects.has(Effect::power_lost) && !fault.healed);
    if (for_good) lost.insert(fault.targets.begin(), fault.targets.end());
  }
  std::optional<Duration> wanting_since;
  std::optional<Duration> begun;            ///< when the first member ran, until one serves
  bool watched = false, served = false, idle = false;
  ConductResult result;
  const auto judge = [&](Duration now) {
    const Duration waited = wanting_since ? longest_calm(disturbed, *wanting_since, now) : Duration::zero();
    if (waited > allowed) result.evidence.push_back("at " + describe(now) + ": for " + describe(waited) + " it had fewer members than wanted");
  };
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) {
      judge(event.time);
      const bool is_calm = disturbed.size() == 1;  // by the silence alone
      if (begun && is_calm && event.time - *begun > allowed) result.evidence.push_back("for " + describe(event.time - *begun) + " members ran, and the cluster never served");
      break;
    }
    if (event.kind == etcd_status_event) idle = bool_at(event.fields, {"paused"});
    if (idle) wanting_since.reset();
    if (event.kind == etcd_pods_event && !served && !begun) {
      const Json& pods = list_at(event.fields, {"pods"});
      if (std::any_of(pods.begin(), pods.end(), [](const Json& pod) { return text_at(pod, {"phase"}) == "Running"; })) begun = event.time;
    }
    if (event.kind != etcd_members_event) continue;
    watched = true;
    served |= bool_at(event.fields, {"serves"});
    if (served) begun.reset();
    std::size_t healthy = 0;
    for (const Json& member : list_at(event.fields, {"members"})) healthy += bool_at(member, {"voter"}) && bool_at(member, {"healthy"});
    const auto wanted = static_cast<std::size_t>(integer_at(event.fields, {"wanted"}));
    const bool possible = workers == record.header.topology.end() || wanted + lost.size() <= std::strtoul(workers->second.c_str(), nullptr, 10);
    const bool wanting = healthy < wanted && possible && !idle;
    if (!wanting) judge(event.time);
    if (wanting) wanting_since = wanting_since.value_or(event.time);
    else wanting_since.reset();
  }
  return concluded(std::move(result), watched, true, "it had all its members, or got them soon");
}

ConductResult check_no_needless_recovery(const history::RunRecord& record) {
  constexpr Duration look_time_max = std::chrono::seconds(2);
  ConductResult result;
  Members members;                   ///< as last seen serving
  std::string cluster_id;
  bool watched = false, served = false, silent = false, asked = false;
  bool told = false, seen = false;   ///< the recovery under way: by the operator's status, by the members
  std::size_t recoveries = 0;
  bool has_unseen_voter = false;     ///< one got its vote since our last look
  bool data_left = false;            ///< when it was begun again, unasked, some voter still had its data
  std::string from_nothing;          ///< when it was begun again though all data was gone; until a backup is named
  const auto begun_again = [&](const Event& event, const std::string& what) {
    ++recoveries;
    const std::size_t voters = voter_count(members);
    const auto lost = static_cast<std::size_t>(std::count_if(members.begin(), members.end(), [](const auto& one) { return one.second.voter && one.second.lost.has_value(); }));
    data_left = !asked && lost < voters;
    // A learner may have got its vote since our last look.
    const bool has_learner = std::any_of(members.begin(), members.end(), [](const auto& one) { return !one.second.voter && !one.second.lost; });
    if (!asked && voters > 0 && lost == voters && !has_learner && !has_unseen_voter) from_nothing = describe(event.time);
    if (asked || voters - lost < quorum_of(voters)) return;
    result.evidence.push_back("at " + describe(event.time) + ": " + what + ", though only " + std::to_string(lost) + " of " + std::to_string(voters) + " voters had lost their data");
  };
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind == kind::fault_injected) {
      const history::Effects effects = history::effects_of(event);
      asked |= effects.has(Effect::restore_asked);
      for (const Json& target : list_at(event.fields, {"targets"})) {
        for (auto& [id, member] : members) {
          if (effects.has_any(history::data_lost) && target == member.node) member.lost = event.time;
        }
      }
    } else if (event.kind == kind::kubernetes_event) {
      has_unseen_voter |= text_at(event.fields, {"reason"}) == "MemberPromoted";
    } else if (event.kind == kind::remediation && text_at(event.fields, {"state"}) == "started") {
      for (auto& [id, member] : members) {
        if (member.node == event.subject) member.lost = event.time;  // the node healer deletes its machine
      }
    } else if (event.kind == etcd_recovery_event) {
      if (!seen) begun_again(event, "the operator began the cluster again");
      told = !seen;
      seen = false;
      if (bool_at(event.fields, {"fromBackup"})) from_nothing.clear();
      if (bool_at(event.fields, {"fromBackup"}) && data_left) result.evidence.push_back("at " + describe(event.time) + ": a backup was restored, though not every voter had lost its data");
    } else if (event.kind == etcd_members_event) {
      watched = true;
      if (!bool_at(event.fields, {"serves"})) {
        silent = true;
        continue;
      }
      served = true;
      Members now = members_of(event);
      const std::string id = text_at(event.fields, {"cluster_id"});
      const std::size_t before = voter_count(members);
      const bool another = !cluster_id.empty() && id != cluster_id;
      // Without a quorum of those before nobody can have voted them out. The survivor need not be alone any more: it grows within a look.
      const auto kept = static_cast<std::size_t>(std::count_if(members.begin(), members.end(), [&](const auto& one) { return one.second.voter && now.contains(one.first); }));
      const bool has_lost_one = std::any_of(members.begin(), members.end(), [](const auto& one) { return one.second.voter && one.second.lost; });
      const bool shrunk = silent && (before > 2 || has_lost_one) && kept < quorum_of(before);
      if (another || shrunk) {
        if (!told) begun_again(event, another ? "the cluster ID changed" : "one voter is left of " + std::to_string(before));
        seen = !told;
        told = false;
      }
      for (auto& [member_id, member] : now) {
        const auto known = members.find(member_id);
        // Who answers right after the fault was asked before it.
        if (known != members.end() && known->second.lost && (!member.healthy || event.time - *known->second.lost < look_time_max)) member.lost = known->second.lost;
      }
      cluster_id = id;
      silent = has_unseen_voter = false;
      members = std::move(now);
    }
  }
  if (!from_nothing.empty()) result.evidence.push_back("at " + from_nothing + ": the cluster was begun empty after all its voters had lost their data");
  return concluded(std::move(result), watched, served, recoveries == 0 ? "the cluster was never begun again" : counted(recoveries, "recovery") + ", none without need");
}

ConductResult check_upgrade_in_order(const history::RunRecord& record) {
  struct Known {
    std::string version;
    bool led = false;   ///< when it last answered
    bool answered = false;
    std::string pod;
  };
  std::map<std::string, Known> known;  ///< by member ID
  ConductResult result;
  std::size_t changes = 0;
  bool changing = false;
  std::set<std::string> ever_run;            ///< releases, until the look before
  bool backups = false, backed_up = false;  ///< whether there are any, and a new one since the change was asked for
  std::set<std::string> stored;
  std::optional<Duration> last_stored;
  constexpr Duration seen_late_max = std::chrono::seconds(1);  ///< members and store are looked at in turn
  std::optional<std::pair<Duration, std::string>> unsecured;   ///< when the first member changed without a backup that we had seen
  bool disturbed = false;    ///< by more than its owner's changes
  bool electing = false;     ///< nobody served at the last look: now some may answer sooner than others
  std::string wanted;        ///< the version, since the last change
  std::string stopped, had;  ///< the first member that ceased to answer since then, and its version
  std::string misled;        ///< one was stopped for a version that it cannot go to
  const std::vector<history::FaultInterval> faults = history::fault_intervals(record.events);
  const std::vector<Disturbance> absences = operator_absences(record);
  const auto may_be_unheard = [&](const Json& member, Duration now) {
    const auto spoils = [&](const auto& fault) { return makes_answers_doubtful(fault) && fault.is_on(text_at(member, {"node"})) && overlaps({time_of(fault)}, now - heard_late_max, now); };
    return std::any_of(faults.begin(), faults.end(), spoils);
  };
  std::map<std::string, Duration> silent_since;  ///< by ID
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (history::effects_of(event).has(Effect::etcd_changed)) {
      changing = true;
      backed_up = last_stored && event.time - *last_stored < std::chrono::seconds(1);  // dates are in whole seconds
      wanted.clear();
      stopped.clear();
    } else if (event.kind == kind::fault_injected) {
      disturbed = true;
    }
    if (event.kind == etcd_status_event) wanted = text_at(event.fields, {"wanted_version"});
    if (!wanted.empty() && !stopped.empty() && minor_of(wanted) - minor_of(had) > 1) {
      misled = "at " + describe(event.time) + ": " + stopped + " had been stopped to go from " + had + " to " + wanted + ", more than one minor version";
      stopped.clear();
    }
    if (event.kind == etcd_backups_event) {
      const bool was_watched = std::exchange(backups, true);
      const std::size_t stored_before = stored.size();
      for (const Json& object : list_at(event.fields, {"objects"})) backed_up |= bool_at(object, {"whole"}) && stored.insert(text_at(object, {"name"})).second;
      // While the store does not answer us, we have only the operator's word.
      for (const Json& name : list_at(event.fields, {"claimed"})) backed_up |= !bool_at(event.fields, {"answers"}, true) && stored.insert(name.get<std::string>()).second;
      if (was_watched && stored.size() > stored_before) last_stored = event.time;
      if (backed_up && unsecured && event.time - unsecured->first <= seen_late_max) unsecured.reset();
    }
    // An election that had begun before a member was stopped may have taken its lead.
    if (electing && text_at(event.fields, {"reason"}) == "Killing") {
      for (auto& [id, member] : known) member.led &= event.subject != member.pod;
    }
    if (event.kind != etcd_members_event) continue;
    const bool was_electing = std::exchange(electing, !bool_at(event.fields, {"serves"}));
    if (electing) continue;
    const std::string at = "at " + describe(event.time) + ": ";
    std::map<std::string, Known> now;
    std::set<std::string> changed;  ///< since the last look, which may be long ago
    for (const auto& [id, member] : known) ever_run.insert(member.version);
    for (const Json& one : list_at(event.fields, {"members"})) {
      const auto before = known.find(text_at(one, {"id"}));
      if (before != known.end() && bool_at(one, {"healthy"}) && text_at(one, {"version"}) != before->second.version) changed.insert(before->first);
    }
    for (const Json& one : list_at(event.fields, {"members"})) {
      const std::string id = text_at(one, {"id"}), version = text_at(one, {"version"});
      const auto before = known.find(id);
      now[id] = before == known.end() ? Known() : before->second;
      const bool has_lost_a_read = !version.empty() && now[id].answered;  // it runs; a member that comes back may have made it vote just then
      const bool is_silent = bool_at(one, {"voter"}) && !bool_at(one, {"healthy"}) && !has_lost_a_read;
      if (is_silent && !may_be_unheard(one, event.time)) silent_since.try_emplace(id, event.time);
      else silent_since.erase(id);
      if (changing && !disturbed && stopped.empty() && now[id].answered && !bool_at(one, {"healthy"})) {
        stopped = text_at(one, {"name"});
        had = now[id].version;
      }
      now[id].answered = false;
      if (!bool_at(one, {"healthy"}) || version.empty()) continue;
      if (before != known.end() && !before->second.version.empty() && before->second.version != version) {
        ++changes;
        if (backups && !backed_up && !ever_run.contains(version)) unsecured = {event.time, at + text_at(one, {"name"}) + " went to " + version + ", and no backup had been taken before"};
        if (minor_of(version) - minor_of(before->second.version) > 1) result.evidence.push_back(at + text_at(one, {"name"}) + " went from " + before->second.version + " to " + version + ", more than one minor version");
        const bool was_complete = std::all_of(known.begin(), known.end(), [&](const auto& other) { return other.second.version == before->second.version; });
        if (was_complete && minor_of(version) < minor_of(before->second.version)) result.evidence.push_back(at + text_at(one, {"name"}) + " went back to " + version + ", and all members had run " + before->second.version);
        const auto has_hit_it = [&](const auto& fault) { return !fault.effects.has(Effect::etcd_changed) && fault.is_on(text_at(one, {"node"})); };
        const Json& members = list_at(event.fields, {"members"});
        const bool has_third_voter = std::count_if(members.begin(), members.end(), [](const Json& member) { return bool_at(member, {"voter"}); }) > 2;  // it may have come first
        if (known.size() == 2 && !has_third_voter && std::none_of(faults.begin(), faults.end(), has_hit_it)) result.evidence.push_back(at + text_at(one, {"name"}) + " was stopped for " + version + ", and the other member alone is no quorum");
        const bool led = before->second.led && !disturbed;  // after a fault another may have been elected between two looks
        if (steps_are_seen(record.header.timers) && led && known.size() > 1) result.evidence.push_back(at + text_at(one, {"name"}) + " was stopped while it led");
        for (const auto& [other, of_other] : known) {
          if (!changed.contains(other) && led && of_other.version == before->second.version)
            result.evidence.push_back(at + text_at(one, {"name"}) + " went to " + version + " as the leader, while others still had " + of_other.version);
        }
      }
      now[id] = Known{version, bool_at(one, {"leader"}), true, "Pod/" + text_at(one, {"name"})};
    }
    const Duration sight_age = overlaps(absences, event.time - heard_late_max, event.time) || was_held_up(event, faults, {Effect::node_silent, Effect::process_frozen}, 2 * heard_late_max) ? 3 * heard_late_max : heard_late_max;  // calls that fail are repeated
    const std::vector<std::string> silent = stopped_together(list_at(event.fields, {"members"}), silent_since, faults, sight_age);
    // While the lead changes hands some answer, and others not.
    const auto led_on = [&](const auto& one) { return one.second.led && one.second.answered && known.contains(one.first) && known.at(one.first).led; };
    const bool lead_moved = std::any_of(known.begin(), known.end(), [&](const auto& one) { return one.second.led && now.contains(one.first) && now.at(one.first).answered; }) && std::none_of(now.begin(), now.end(), led_on);
    if (changing && !was_electing && !lead_moved && !silent.empty()) result.evidence.push_back(at + listed(silent) + " did not answer at once");
    known = std::move(now);
  }
  if (unsecured) result.evidence.insert(result.evidence.begin(), std::move(unsecured->second));
  if (changes == 0) result.evidence.clear();  // members were silent for other reasons
  if (!misled.empty()) result.evidence.push_back(std::move(misled));
  if (changes == 0 && result.evidence.empty()) {
    result.verdict = Verdict::not_applicable;
    result.reason = "no member changed its version";
    return result;
  }
  return concluded(std::move(result), true, true, counted(changes, "member") + " changed the version, one at a time, the leader last");
}

const GuaranteeType guarantee::etcd_changed_one_by_one{
    .name = "etcd_changed_one_by_one",
    .claim = "Members joined one at a time, each on a host of its own, and removals left a quorum",
    .judge = of_record<check_membership_steps>};

const GuaranteeType guarantee::no_needless_recovery{
    .name = "no_needless_recovery",
    .claim = "etcd was begun again only where too many members had lost their data",
    .judge = of_record<check_no_needless_recovery>};

const GuaranteeType guarantee::upgrade_in_order{
    .name = "upgrade_in_order",
    .claim = "Members changed their version one at a time, the leader last",
    .meaning = "upgrade order and version skew respected, one at a time",
    .judge = of_record<check_upgrade_in_order>};

const GuaranteeType guarantee::etcd_whole_in_time{
    .name = "etcd_whole_in_time",
    .claim = "The etcd operator's cluster had all its members within a minute wherever it could",
    .judge = of_record<check_whole_in_time>};

}  // namespace skidpad::check
