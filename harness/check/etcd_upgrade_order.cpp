#include "harness/check/etcd_upgrade_order.hpp"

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

namespace skidpad::check {
namespace {

using history::Effect;
using history::Event;
using runtime::bool_at;
using runtime::list_at;
using runtime::text_at;
namespace kind = history::event_kind;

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

/// Of "3.4.23": 4.
int minor_of(const std::string& version) { return std::atoi(version.c_str() + std::min(version.size(), version.find('.') + 1)); }

}  // namespace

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
  std::string backed_up_for;                ///< a version that had its backup before its owner changed something else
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
      if (backed_up && !wanted.empty()) backed_up_for = wanted;
      backed_up = last_stored && event.time - *last_stored < std::chrono::seconds(1);  // dates are in whole seconds
      wanted.clear();
      stopped.clear();
    } else if (event.kind == kind::fault_injected) {
      disturbed = true;
    }
    if (event.kind == etcd_status_event) {
      wanted = text_at(event.fields, {"wanted_version"});
      if (!wanted.empty() && wanted != backed_up_for) backed_up_for.clear();
    }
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
        if (backups && !backed_up && version != backed_up_for && !ever_run.contains(version)) unsecured = {event.time, at + text_at(one, {"name"}) + " went to " + version + ", and no backup had been taken before"};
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
  return concluded_of_members(std::move(result), true, true, counted(changes, "member") + " changed the version, one at a time, the leader last");
}

const GuaranteeType guarantee::upgrade_in_order{
    .name = "upgrade_in_order",
    .claim = "Members changed their version one at a time, the leader last",
    .meaning = "upgrade order and version skew respected, one at a time",
    .judge = of_record<check_upgrade_in_order>};

}  // namespace skidpad::check
