// etcd's bootstrap member leaves only when all other members are started voters, and after it has handed over its leadership. Writes
// continue meanwhile.
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {
namespace {

constexpr Duration outage_max = 10s;

/// Returns the longest time without an acknowledged write.
Duration judge_writes(const Observed& run, Duration until, Findings& found) {
  std::vector<Duration> times;
  for (const history::Operation& write : run.operations) {
    if (write.workload == EtcdHandover::workload && write.operation == "put" && write.outcome == history::Outcome::ok && write.returned &&
        *write.returned <= until) {
      times.push_back(*write.returned);
    }
  }
  if (!times.empty()) times.push_back(until);
  Duration longest{};
  for (std::size_t index = 1; index < times.size(); ++index) {
    const Interval outage{times[index - 1], times[index]};
    longest = std::max(longest, outage.length());
    found.lasted({"no_write", "etcd"}, outage, outage_max, "no write was acknowledged for " + describe(outage.length()));
  }
  return longest;
}

Findings judge_handover(const Observed& run) {
  Findings found;
  const std::vector<const EtcdHandover*> looks = run.all<EtcdHandover>();
  if (looks.empty()) return found.cannot_tell("etcd's members were not watched");
  const std::int64_t wanted = run.topology("etcd").value_or(1);
  const auto has_first = [](const EtcdHandover& look) {
    return std::ranges::count(look.members, EtcdHandover::first_member, &EtcdHandover::Member::name) > 0;
  };
  const auto successors = [](const EtcdHandover& look) {
    return std::ranges::count_if(
        look.members, [](const auto& member) { return member.name != EtcdHandover::first_member && member.voter && member.started; });
  };
  const auto last = std::ranges::adjacent_find(
      looks, [&](const EtcdHandover* before, const EtcdHandover* now) { return has_first(*before) && !has_first(*now); });
  if (last == looks.end()) {
    found.missed({"never_left", "etcd"}, {run.end, run.end}, "the first member never left");
    return found.cannot_tell("the first member never left");
  }
  const EtcdHandover &before = **last, &now = **std::next(last);
  if (now.led_by_first) found.at({"left_leading", "etcd"}, now.time, "the first member was removed without transferring its leadership");
  // The last successor may have been promoted since the previous observation.
  if (std::max(successors(before), successors(now)) < wanted) {
    found.at({"left_early", "etcd"}, now.time,
             "the first member was gone, and before that only " + std::to_string(successors(before)) + " of " + std::to_string(wanted) +
                 " others voted");
  }
  const Duration until = std::clamp(run.phase("faults").value_or(run.end), std::min(now.time + 2 * outage_max, run.end), run.end);
  const Duration outage = judge_writes(run, until, found);
  if (outage == Duration::zero()) return found.cannot_tell("no write was acknowledged meanwhile");
  return found.held("the first member left " + describe(now.time) + " after the start, when " +
                    counted(static_cast<std::size_t>(successors(before)), "other") + " voted; longest time without a write " +
                    describe(outage));
}

}  // namespace

const GuaranteeType guarantee::etcd_handed_over{
    .name = "etcd_handed_over",
    .claim = "The bootstrap etcd member left only after the members in pods had taken over, and writes continued",
    .details = "Reads `etcd_handover` and the writes of the workload `handover`.",
    .judged = Judged::when_asked,
    .needs = Requirement::etcd_in_pods,
    .extent = Extent::outcome,
    .judge = judge_handover};

}  // namespace skidpad::suites::self_hosting
