// Databases that are mostly free pages are defragmented: one after the other with a pause, the leader's last, and never that of a sole
// member.
#include "harness/check/tolerances.hpp"
#include "harness/history/etcd_patience.hpp"
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

/// Judges the operator's reports. It gives up after some consecutive failures, so a success has to reset the count.
void judge_reports(const Observed& run, Findings& found) {
  std::int64_t failures = 0;
  std::optional<Duration> succeeded;  ///< time of a success after which the count has not fallen
  Periods in_company;
  std::string cluster;
  for (const EtcdMembers* const look : run.all<EtcdMembers>()) {
    if (look->serves) in_company.set(look->time, look->members.size() > 1), cluster = "EtcdCluster/" + look->subject;
  }
  for (const Seen& event : run.events) {
    if (const auto* const status = event.as<ClusterStatus>()) {
      const std::int64_t before = std::exchange(failures, status->defragment_failures);
      if (failures < before) succeeded.reset();
      if (succeeded && failures > before) {
        found.within({"failures_kept", "etcd"}, {*succeeded - run.look, event.time},
                     std::to_string(failures) + " consecutive defragmentations are reported as failed, but one succeeded at " +
                         describe(*succeeded));
      }
    }
    if (event.reported("DefragmentationFailed") != nullptr) {
      found.within({"failed", "etcd"}, {event.time - 1min - run.look, event.time}, "a defragmentation failed");
    }
    const KubernetesEvent* const success = event.reported("Defragmented");
    if (success != nullptr && failures > 0) succeeded = event.time;
    // A member serves no requests while it is defragmented.
    if (success != nullptr && success->subject == cluster &&
        !touches_any(in_company.until(run.end), {event.time - run.look, event.time + run.look})) {
      found.at({"sole_member", "etcd"}, event.time, "the only member was defragmented, which interrupted service");
    }
  }
}

Findings judge_defragmented(const Observed& run) {
  Findings found;
  const Duration pause = history::etcd_defragment_pause(run.timers);
  struct Fragmented {
    Member member;
    Duration seen{};
  };
  std::map<std::string, Fragmented> fragmented;  ///< by ID, as last seen
  Duration since{};                              ///< when the first of them was seen fragmented
  std::optional<Duration> last;                  ///< the earliest possible time of the last defragmentation
  bool have_all_answered = true;                 ///< in the previous poll; a poll that waits for a silent member is late
  std::string leader;                            ///< the leader's ID
  Duration new_leader_until{};                   ///< until then, the operator may act on a check from before the election
  std::size_t count = 0;
  for (const EtcdMembers* const look : run.all<EtcdMembers>()) {
    const bool is_timely =
        std::exchange(have_all_answered, look->serves && std::ranges::all_of(look->members, &Member::healthy)) && have_all_answered;
    if (!look->serves) continue;
    std::erase_if(fragmented, [look](const auto& known) { return look->find(known.first) == nullptr || look->members.size() == 1; });
    for (const Member& member : look->members.size() > 1 ? look->members : std::vector<Member>()) {
      if (member.leader && member.id != leader && !std::exchange(leader, member.id).empty()) new_leader_until = look->time + heard_late_max;
      const auto known = fragmented.find(member.id);
      if (member.fragmented) {
        if (fragmented.empty()) since = look->time;
        fragmented[member.id] = {member, look->time};
      } else if (known != fragmented.end() && member.healthy) {
        if (last && look->time - *last + defragmentation_poll < pause) {
          found.within({"no_pause", member.name}, {*last - defragmentation_poll, look->time},
                       member.name + " was defragmented " + describe(look->time - *last) + " after another");
        }
        const bool leads_on = member.leader && look->time >= new_leader_until;
        if (known->second.member.leader && fragmented.size() > 1) {
          found.at({leads_on ? "leader_first" : "former_leader_first", member.name}, look->time,
                   member.name + " was defragmented as the leader, before the followers");
        }
        last = is_timely ? look->time : known->second.seen;
        fragmented.erase(known);
        ++count;
      }
    }
  }
  if (!fragmented.empty()) {
    found.lasted({"never", fragmented.begin()->second.member.name}, {since, run.end},
                 static_cast<int>(count + fragmented.size()) * pause + run.look,
                 fragmented.begin()->second.member.name + " was mostly free pages");
  }
  judge_reports(run, found);
  return count == 0 ? found.nothing_to_judge("no member was seen to be defragmented")
                    : found.held(counted(count, "member") + " defragmented, one after the other");
}

}  // namespace

const GuaranteeType guarantee::etcd_defragmented{
    .name = "etcd_defragmented",
    .claim = "Fragmented databases were defragmented one at a time, the leader's last",
    .when = "a database was mostly free space",
    .details = "A sole member must not be defragmented. No attempt may fail, and a success must reset the failure count in the status.",
    .judge = judge_defragmented};

}  // namespace skidpad::suites::etcd_operator
