// While every voter answers and the cluster is not paused, the operator does soon what it can: it promotes a learner that has started,
// replaces a member whose data the majority does not share, and goes on with an upgrade.
#include "harness/runtime/version.hpp"
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

/// By etcd's upgrade guides: the same minor version or the next one, 3.6 from 3.5.32 on, and 3.7 from 3.6.11 on.
bool can_follow(const std::string& running, const std::string& wanted) {
  const auto from = runtime::parse_version(running), to = runtime::parse_version(wanted);
  if (!from || !to || from.value().major != to.value().major || runtime::compare(to.value(), from.value()) <= 0) return false;
  const bool is_too_old = (from.value().minor == 5 && from.value().patch < 32) || (from.value().minor == 6 && from.value().patch < 11);
  return to.value().minor == from.value().minor || (to.value().minor == from.value().minor + 1 && !is_too_old);
}

void judge_promotions(const Observed& run, Findings& found) {
  constexpr std::size_t learners_min = 3;  // one or two may have had much to catch up
  const Duration half_a_poll = run.timers.healer_poll_interval / 2;
  std::vector<Interval> waits;
  std::map<std::string, Duration> started;  ///< by ID
  for (const EtcdMembers* const look : run.all<EtcdMembers>()) {
    for (const Member& member : look->members) {
      if (!member.voter && !member.version.empty()) {
        started.try_emplace(member.id, look->time);
      } else if (const auto learner = member.voter ? started.extract(member.id) : decltype(started)::node_type()) {
        waits.push_back({learner.mapped(), look->time});
      }
    }
  }
  for (const Interval wait : waits) {
    found.lasted({"promotion", "learner"}, wait, run.look + run.timers.leader_lease_duration + 1min,
                 "a running learner waited for its promotion");
  }
  std::ranges::sort(waits, {}, &Interval::length);
  if (waits.size() < learners_min || half_a_poll <= 4s) return;  // our poll and the operator's take that long
  const Interval median = waits[(waits.size() - 1) / 2];
  found.lasted({"promotion", "learners"}, median, half_a_poll,
               "most running learners waited " + describe(median.length()) + " or longer for their promotion");
}

Findings judge_prompt(const Observed& run) {
  Findings found;
  const Duration patience = run.look + run.timers.leader_lease_duration;
  LastingConditions corrupt(found, "corrupt_kept", patience), outdated(found, "upgrade", patience + 1min);  // an upgrade waits for a backup
  /// By member ID, because a later member on the same node has the data of the majority.
  std::map<std::string, Duration> accused_until;
  const EtcdMembers* look = nullptr;
  const ClusterStatus none{};
  const ClusterStatus* status = &none;
  for (const Seen& event : run.events) {
    look = event.as<EtcdMembers>() != nullptr ? event.as<EtcdMembers>() : look;
    status = event.as<ClusterStatus>() != nullptr ? event.as<ClusterStatus>() : status;
    if (look == nullptr) continue;
    std::vector<std::string> accused, upgradable;
    for (const Member& member : look->members) {
      if (const Premise* const alarm = event.premise({Effect::member_accused});
          alarm != nullptr && member.voter && alarm->is_on(member.node)) {
        accused_until[member.id] = alarm->time.end;
      }
      if (accused_until.contains(member.id) && event.time < accused_until.at(member.id)) accused.push_back(member.name);
      if (member.voter && member.version != status->wanted_version && can_follow(member.version, status->wanted_version)) {
        upgradable.push_back(member.name);
      }
    }
    const bool is_free = !status->paused && look->serving_count() == look->voter_count();
    corrupt.set("etcd", event.time,
                is_free && !accused.empty() && 2 * std::ssize(accused) < look->voter_count()
                    ? accused.front() + " has different data from the majority, and is still a member"
                    : "");
    // With two voters, a restart would lose the quorum.
    outdated.set("etcd", event.time,
                 is_free && !upgradable.empty() && accused.empty() && look->voter_count() >= 3
                     ? listed(upgradable) + " could be upgraded to " + status->wanted_version + ", and none was"
                     : "");
  }
  corrupt.end(run.end);
  outdated.end(run.end);
  judge_promotions(run, found);
  return look == nullptr ? held_by_members(run, found, "") : found.held("no step was overdue");
}

}  // namespace

const GuaranteeType guarantee::etcd_prompt{
    .name = "etcd_prompt",
    .claim = "The etcd operator promoted learners, replaced corrupt members and continued upgrades without delay",
    .when = "the etcd operator runs",
    .details = "Reads `etcd_members` and `etcd_status`.",
    .judge = judge_prompt};

}  // namespace skidpad::suites::etcd_operator
