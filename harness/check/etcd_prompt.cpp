#include "harness/check/etcd_prompt.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/etcd_events.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::check {
namespace {

using history::Effect;
using history::Event;
using history::FaultInterval;
using runtime::bool_at;
using runtime::list_at;
using runtime::text_at;

/// How long each learner that had started waited for its vote in calm times.
std::vector<Duration> waits_for_votes(const history::RunRecord& record, const std::vector<Disturbance>& disturbed) {
  std::vector<Duration> waits;
  std::map<std::string, Duration> started;  ///< by ID
  for (const Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind != etcd_members_event) continue;
    for (const Json& member : list_at(event.fields, {"members"})) {
      const std::string id = text_at(member, {"id"});
      if (!bool_at(member, {"voter"})) {
        if (!text_at(member, {"version"}).empty()) started.try_emplace(id, event.time);
      } else if (const auto learner = started.extract(id); learner && longest_calm(disturbed, learner.mapped(), event.time) == event.time - learner.mapped()) {
        waits.push_back(event.time - learner.mapped());
      }
    }
  }
  std::sort(waits.begin(), waits.end());
  return waits;
}

/// By etcd's upgrade guides: the same minor version or the next one, and 3.6 from 3.5.26 on.
bool can_follow(const std::string& running, const std::string& wanted) {
  const auto from = runtime::parse_version(running), to = runtime::parse_version(wanted);
  if (!from || !to || from.value().major != to.value().major || runtime::compare(to.value(), from.value()) <= 0) return false;
  const bool is_too_old = from.value().minor == 5 && from.value().patch < 26;
  return to.value().minor == from.value().minor || (to.value().minor == from.value().minor + 1 && !is_too_old);
}

/// What the operator could do at the latest look, and since when.
class Chances {
 public:
  explicit Chances(const history::RunRecord& record)
      : patience_(time_to_look(record) + record.header.timers.leader_lease_duration), faults_(history::fault_intervals(record.events)), of_others_(faults_beyond_workers(record)), absences_(operator_absences(record)) {
    for (std::vector<FaultInterval>* faults : {&faults_, &of_others_}) std::erase_if(*faults, [](const FaultInterval& fault) { return fault.effects.has(Effect::member_accused); });
  }

  /// What it should have done by now; "" if there is nothing, or it was told before.
  std::string look(const Event& event) {
    std::string late = overdue(accused_, event.time, patience_, " has other data than the majority, and is a member still");
    if (late.empty()) late = overdue(outdated_, event.time, patience_ + backup_time_max, ", and none did");
    if (event.kind == etcd_status_event) {
      paused_ = bool_at(event.fields, {"paused"});
      wanted_ = text_at(event.fields, {"wanted_version"});
    }
    if (event.kind == etcd_members_event) members_ = list_at(event.fields, {"members"});
    if (history::effects_of(event).has(Effect::member_accused)) accusations_[event.subject] = voters_on(list_at(event.fields, {"targets"}));
    if (event.kind == history::event_kind::fault_healed) accusations_.erase(event.subject);
    const bool free = !paused_ && all_answer() && !is_hindered(event.time);
    note(accused_, event.time, free ? accused() : "");
    note(outdated_, event.time, free ? outdated() : "");
    return late;
  }

 private:
  static constexpr Duration backup_time_max = std::chrono::minutes(1);  ///< an upgrade waits for one

  struct Chance {
    std::string what;
    Duration since{};
    bool is_told = false;
  };

  static std::string overdue(Chance& chance, Duration now, Duration allowed, const char* why) {
    if (chance.what.empty() || chance.is_told || now - chance.since <= allowed) return "";
    chance.is_told = true;
    return "at " + describe(now) + ": since " + describe(chance.since) + " " + chance.what + why;
  }

  static void note(Chance& chance, Duration now, std::string what) {
    if (what != chance.what) chance = {std::move(what), now};
  }

  static bool lasts(const FaultInterval& fault, Duration now) { return fault.injected == now || (fault.injected < now && now < time_of(fault).end); }

  /// A worker without a voter is of no use to the operator, and no reason to wait.
  bool is_hindered(Duration now) const {
    const auto hits_voter = [&](const FaultInterval& fault) {
      return lasts(fault, now) && std::any_of(fault.targets.begin(), fault.targets.end(), [&](const std::string& node) { return votes(node); });
    };
    return overlaps(absences_, now, now) || std::any_of(faults_.begin(), faults_.end(), hits_voter) || std::any_of(of_others_.begin(), of_others_.end(), [&](const FaultInterval& fault) { return lasts(fault, now); });
  }

  bool votes(const std::string& node) const {
    return std::any_of(members_.begin(), members_.end(), [&](const Json& member) { return bool_at(member, {"voter"}) && text_at(member, {"node"}) == node; });
  }
  bool all_answer() const {
    return std::all_of(members_.begin(), members_.end(), [](const Json& member) { return bool_at(member, {"healthy"}) || !bool_at(member, {"voter"}); });
  }
  std::ptrdiff_t voter_count() const {
    return std::count_if(members_.begin(), members_.end(), [](const Json& member) { return bool_at(member, {"voter"}); });
  }

  std::set<std::string> voters_on(const Json& nodes) const {
    std::set<std::string> ids;
    for (const Json& member : members_) {
      if (bool_at(member, {"voter"}) && std::find(nodes.begin(), nodes.end(), text_at(member, {"node"})) != nodes.end()) ids.insert(text_at(member, {"id"}));
    }
    return ids;
  }

  /// By name. Who comes to the same node later has the data of the majority.
  std::vector<std::string> accused_voters() const {
    std::vector<std::string> names;
    for (const Json& member : members_) {
      const std::string id = text_at(member, {"id"});
      if (std::any_of(accusations_.begin(), accusations_.end(), [&](const auto& accusation) { return accusation.second.contains(id); })) names.push_back(text_at(member, {"name"}));
    }
    return names;
  }

  /// One of the few whose data differs.
  std::string accused() const {
    const std::vector<std::string> names = accused_voters();
    return names.empty() || 2 * std::ssize(names) >= voter_count() ? "" : names.front();
  }

  /// The release that is wanted, with the members that could go to it. Two voters bear no restart.
  std::string outdated() const {
    std::vector<std::string> names;
    for (const Json& member : members_) {
      if (bool_at(member, {"voter"}) && can_follow(text_at(member, {"version"}), wanted_)) names.push_back(text_at(member, {"name"}));
    }
    return names.empty() || voter_count() < 3 || !accused_voters().empty() ? "" : listed(names) + " could go to " + wanted_;
  }

  Duration patience_;
  std::vector<FaultInterval> faults_;
  std::vector<FaultInterval> of_others_;  ///< of those, what touches more than workers
  std::vector<Disturbance> absences_;     ///< of the operator
  std::map<std::string, std::set<std::string>> accusations_;  ///< members by ID that etcd accuses, by fault
  std::string wanted_;
  bool paused_ = false;
  Json members_ = Json::array();
  Chance accused_, outdated_;
};

}  // namespace

ConductResult check_etcd_prompt(const history::RunRecord& record) {
  ConductResult result;
  Chances chances(record);
  bool watched = false;
  for (const Event& event : record.events) {
    watched |= event.kind == etcd_members_event;
    const std::string late = chances.look(event);
    if (!late.empty()) result.evidence.push_back(late);
    if (history::is_cleanup(event)) break;
  }
  if (!watched) return {Verdict::not_applicable, "no etcd operator's members were watched"};
  constexpr std::size_t learners_min = 3;                        // one or two may have had much to catch up
  constexpr Duration look_time_max = std::chrono::seconds(4);    // ours and its own
  const Duration half_a_beat = record.header.timers.healer_poll_interval / 2;
  const std::vector<Duration> waits = waits_for_votes(record, disturbances(record));
  if (waits.size() >= learners_min && half_a_beat > look_time_max && waits[(waits.size() - 1) / 2] > half_a_beat)
    result.evidence.push_back("most learners that had started waited " + describe(waits[(waits.size() - 1) / 2]) + " and longer for their vote");
  result.verdict = result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = result.evidence.empty() ? "nothing that could be done was left" : result.evidence.front();
  return result;
}

const GuaranteeType guarantee::etcd_prompt{
    .name = "etcd_prompt",
    .claim = "What nothing hindered the etcd operator did soon",
    .judge = of_record<check_etcd_prompt>};

}  // namespace skidpad::check
