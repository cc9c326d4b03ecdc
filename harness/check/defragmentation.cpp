#include "harness/check/defragmentation.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "harness/check/calm.hpp"
#include "harness/check/describe.hpp"
#include "harness/check/etcd_events.hpp"
#include "harness/check/guarantee_type.hpp"
#include "harness/history/etcd_patience.hpp"

namespace skidpad::check {

using runtime::bool_at;
using runtime::text_at;

namespace {

/// The operator gives up after some failures in a row, so a success has to end the row.
std::vector<std::string> failures_added_up(const history::RunRecord& record) {
  const std::vector<Disturbance> absences = operator_absences(record);
  std::int64_t failures = 0;
  std::optional<Duration> succeeded;  ///< and the count has not fallen since
  for (const history::Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    if (event.kind == etcd_status_event) {
      const std::int64_t before = std::exchange(failures, runtime::integer_at(event.fields, {"defragment_failures"}));
      if (failures < before) succeeded.reset();
      if (succeeded && failures > before && !overlaps(absences, *succeeded - time_to_look(record), event.time))
        return {"at " + describe(event.time) + ": " + std::to_string(failures) + " defragmentations are said to have failed in a row, and one succeeded at " + describe(*succeeded)};
    }
    if (failures > 0 && event.kind == history::event_kind::kubernetes_event && text_at(event.fields, {"reason"}) == "Defragmented") succeeded = event.time;
  }
  return {};
}

/// A member answers nobody meanwhile, so a sole one is left alone. "" if it was.
std::string sole_member_blocked(const history::RunRecord& record) {
  std::vector<Disturbance> in_company;
  std::string cluster;
  for (const history::Event& event : record.events) {
    if (event.kind != etcd_members_event || !bool_at(event.fields, {"serves"})) continue;
    cluster = "EtcdCluster/" + event.subject;
    const bool is_alone = runtime::list_at(event.fields, {"members"}).size() == 1, was_alone = in_company.empty() || in_company.back().end != Duration::max();
    if (!is_alone && was_alone) in_company.push_back({event.time, Duration::max()});
    if (is_alone && !was_alone) in_company.back().end = event.time;
  }
  const std::vector<Disturbance> excuses = both(std::move(in_company), operator_absences(record));
  const Duration look = time_to_look(record);
  for (const history::Event& event : record.events) {
    if (history::is_cleanup(event)) break;
    const bool is_told = event.kind == history::event_kind::kubernetes_event && event.subject == cluster && text_at(event.fields, {"reason"}) == "Defragmented";
    if (is_told && !overlaps(excuses, event.time - look, event.time + look)) return "at " + describe(event.time) + ": the only member was defragmented, and nobody served meanwhile";
  }
  return "";
}

}  // namespace

ConductResult check_defragmented(const history::RunRecord& record) {
  constexpr Duration look_time_max = std::chrono::milliseconds(1500);  // and the operator notes whole seconds
  const Duration pause = history::etcd_defragment_pause(record.header.timers);
  struct Member {
    std::string name;
    bool leader = false;
    Duration seen{};
  };
  std::map<std::string, Member> fragmented;      ///< by ID, as last seen
  Duration since{};                              ///< when the first of them was
  std::optional<Duration> last;                  ///< when one was made small again, at the earliest
  bool all_answered = true;                      ///< at the look before; one waits for who is silent, and comes late
  std::string leader;                            ///< its ID
  Duration new_leader_until{};                   ///< the operator may have chosen it by a look from before its election
  std::size_t count = 0;
  const std::vector<Disturbance> disturbed = disturbances(record);
  // After a fault another may have been elected between two looks.
  const auto is_calm = [&](Duration now) { return longest_calm(disturbed, now - time_to_look(record), now) >= time_to_look(record); };
  const auto timeouts = times_of(record, [](const history::FaultInterval& fault) { return fault.effects.has(history::Effect::steps_unsure); });
  const auto troubles = times_of(record, [](const history::FaultInterval& fault) { return !fragments_etcd(fault); });
  const auto slow_looks = times_of(record, [](const history::FaultInterval& fault) { return makes_answers_doubtful(fault) || fault.effects.has(history::Effect::node_silent); });  // we ask nodes without a member, too
  const auto refills = times_of(record, fragments_etcd);  // its keys fill the holes of the last time, for a moment
  ConductResult result;
  result.evidence = failures_added_up(record);
  const auto at = [](const history::Event& event) { return "at " + describe(event.time) + ": "; };
  for (const history::Event& event : record.events) {
    if (history::is_cleanup(event)) {
      const Duration calm = longest_calm(disturbed, since, event.time);
      const bool may_have_failed = overlaps(timeouts, since, event.time);  // then the operator waits ever longer
      if (!fragmented.empty() && !may_have_failed && calm > (count + fragmented.size()) * pause + time_to_look(record)) result.evidence.push_back(at(event) + fragmented.begin()->second.name + " is mostly holes since " + describe(since));
      break;
    }
    const bool has_failed = event.kind == history::event_kind::kubernetes_event && text_at(event.fields, {"reason"}) == "DefragmentationFailed";
    if (has_failed && !overlaps(troubles, Duration::zero(), event.time)) result.evidence.push_back(at(event) + "a defragmentation failed, and nothing had disturbed the cluster");
    if (event.kind != etcd_members_event) continue;
    all_answered = all_answered && bool_at(event.fields, {"serves"});
    if (!bool_at(event.fields, {"serves"})) continue;
    const Json& members = runtime::list_at(event.fields, {"members"});
    const bool all_answer = std::all_of(members.begin(), members.end(), [](const Json& one) { return bool_at(one, {"healthy"}); });
    std::erase_if(fragmented, [&](const auto& known) { return std::none_of(members.begin(), members.end(), [&](const Json& one) { return text_at(one, {"id"}) == known.first; }); });
    for (const Json& one : members) {
      const std::string id = text_at(one, {"id"}), name = text_at(one, {"name"});
      const auto known = fragmented.find(id);
      if (bool_at(one, {"leader"}) && id != leader && !std::exchange(leader, id).empty()) new_leader_until = event.time + heard_late_max;
      if (members.size() == 1) {
        fragmented.erase(id);  // it is left alone
      } else if (bool_at(one, {"fragmented"})) {
        if (fragmented.empty()) since = event.time;
        fragmented[id] = Member{name, bool_at(one, {"leader"}), event.time};
      } else if (known != fragmented.end() && overlaps(refills, event.time - look_time_max, event.time)) {
        fragmented.erase(known);
      } else if (known != fragmented.end() && bool_at(one, {"healthy"})) {
        if (last && event.time - *last + look_time_max < pause) result.evidence.push_back(at(event) + name + " was defragmented " + describe(event.time - *last) + " after another");
        if (known->second.leader && fragmented.size() > 1 && ((bool_at(one, {"leader"}) && event.time >= new_leader_until) || is_calm(event.time))) result.evidence.push_back(at(event) + name + " was defragmented while it led, and there were followers to do");
        last = all_answer && all_answered && !overlaps(slow_looks, event.time - look_time_max, event.time) ? event.time : known->second.seen;
        fragmented.erase(known);
        ++count;
      }
    }
    all_answered = all_answer;
  }
  const std::string blocked = sole_member_blocked(record);
  if (!blocked.empty()) result.evidence.push_back(blocked);
  const bool any = count > 0 || !fragmented.empty() || !blocked.empty();
  result.verdict = !any ? Verdict::not_applicable : result.evidence.empty() ? Verdict::pass : Verdict::fail;
  result.reason = !any ? "no database was ever mostly holes" : result.evidence.empty() ? counted(count, "member") + " defragmented, one after the other" : result.evidence.front();
  return result;
}

const GuaranteeType guarantee::etcd_defragmented{
    .name = "etcd_defragmented",
    .claim = "Databases that were mostly holes were defragmented one after the other, the leader's last",
    .judge = [](const JudgedRun& run) { return by_absence(check_defragmented(run.record)); }};

}  // namespace skidpad::check
