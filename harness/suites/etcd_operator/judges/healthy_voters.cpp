// A voter that answered a linearizable read at the last observation is not removed, unless there are more voters than wanted.
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

/// The smallest desired size around `time`. We may observe a new size only after the operator has acted on it, or its action only after the
/// next size.
std::int64_t least_size_wanted(const std::vector<const EtcdMembers*>& looks, Duration time) {
  std::optional<std::int64_t> least;
  for (const EtcdMembers* const look : looks) {
    if (look->time <= time + heard_late_max && look->wanted) {
      least = look->time < time - heard_late_max ? *look->wanted : std::min(*look->wanted, least.value_or(*look->wanted));
    }
  }
  return least.value_or(0);
}

Findings judge_removals(const Observed& run) {
  Findings found;
  const std::vector<const EtcdMembers*> looks = run.all<EtcdMembers>();
  std::size_t removed = 0;
  const EtcdMembers* before = nullptr;
  bool was_silent = false;
  for (const EtcdMembers* const look : looks) {
    if (before != nullptr && look->serves) {
      for (const Member& voter : before->members) {
        if (!voter.voter || (look->find(voter.id) != nullptr && look->find(voter.id)->voter)) continue;
        ++removed;
        if (voter.healthy && !was_silent && before->voter_count() <= least_size_wanted(looks, look->time)) {
          found.at({"removed", voter.name, voter.node}, look->time,
                   voter.name + " on " + voter.node + " was healthy and is no longer a member");
        }
      }
    }
    was_silent = !look->serves;
    if (look->serves) before = look;
  }
  return held_by_members(run, found, counted(removed, "voter") + " removed, none of them healthy");
}

}  // namespace

const GuaranteeType guarantee::no_healthy_voter_removed{.name = "no_healthy_voter_removed",
                                                        .claim = "The etcd operator removed no healthy voting member",
                                                        .details = "Reads `etcd_members`.",
                                                        .judged = Judged::when_asked,
                                                        .judge = judge_removals};

}  // namespace skidpad::suites::etcd_operator
