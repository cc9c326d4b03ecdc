// With recreateOnQuorum, members are replaced one at a time, and only while enough others are healthy (H8, H9, H10, H14).
#include "harness/suites/health_checks/story.hpp"

namespace skidpad::suites::health_checks {
namespace {

/// @param check  any check that selects the member
void check_others(const CheckStory& check, const Replacement& replacement, Findings& found) {
  const MemberStory& member = *replacement.member;
  const Interval time = replacement.decided;
  const std::int64_t needed = std::min(check.spec.at(time.begin - watch_jitter).needed(), check.spec.at(time.end + watch_jitter).needed());
  if (needed == 0 || check.members.at(member_of(member.subject)).seen.at(time.begin - watch_jitter).uid.empty()) return;
  const Interval* const failure = member.down.around(time.begin - watch_jitter);
  const auto has_failed_with_it = [&](const MemberStory& other) {
    return member_of(other.subject) == member_of(member.subject) || (failure != nullptr && other.down.covers({failure->begin, time.end}));
  };
  const std::int64_t healthy =
      check.healthy_besides(has_failed_with_it, time, replacement.number != 0 && check.key == check_of(member.subject));
  if (healthy < needed) {
    found.within(member.charge("below_quorum", time.begin), time,
                 member.title() + " was recreated with " + counted(static_cast<std::size_t>(healthy), "healthy member") +
                     " beside it; the quorum of " + check.key + " is " + std::to_string(needed));
  }
}

/// The earlier replacement blocks the later one until its new instance is up, or has used up its time to initialize.
void check_turn(const CheckStory& check, const Replacement& earlier, const Replacement& later, Findings& found) {
  const MemberStory& first = *earlier.member;
  const Duration time = later.decided.end;
  const CheckSeen& spec = check.spec.at(time);
  if (spec.needed() == 0 || &first == later.member || time - earlier.decided.begin >= spec.initializing - watch_jitter) return;
  const bool are_ordered = earlier.number != 0 && later.number != 0;
  const bool has_come_up =
      are_ordered ? first.in_state("healthy").touches({earlier.ended, time}) : !first.down.covers({earlier.decided.begin, time});
  if (!has_come_up && !first.seen.at(time + watch_jitter).uid.empty()) {
    found.at(later.member->charge("at_once", time), time,
             later.member->title() + " was recreated before " + member_of(first.subject) + " was healthy again");
  }
}

Findings judge_health_quorum(const Observed& run) {
  const Story story(run);
  Findings found;
  bool has_quorum = false;
  for (const auto& [key, check] : story.checks) {
    has_quorum = has_quorum || std::ranges::any_of(check.spec.changes, [](const CheckSeen* spec) { return spec->needed() > 0; });
    const Replacement* earlier = nullptr;
    for (const Replacement& replacement : check.replacements) {
      if (!replacement.was_carried_out()) continue;
      for (const CheckStory* const concerned : story.checks_with(*replacement.member)) check_others(*concerned, replacement, found);
      if (earlier != nullptr) check_turn(check, *earlier, replacement, found);
      earlier = &replacement;
    }
  }
  return has_quorum ? story.conclude(found, counted(story.replacement_count(), "replacement") + ", none against a quorum")
                    : found.left_out();
}

}  // namespace

const GuaranteeType guarantee::health_quorum_kept{
    .name = "health_quorum_kept",
    .claim = "Members were recreated one at a time, and only while a quorum of the others was healthy",
    .when = "a HealthCheck has the strategy `recreateOnQuorum`",
    .details =
        "The quorum is the spec's, or more than half of the scale that the harness counts. Whatever its state says, a member is not "
        "healthy if the harness' probes have failed for longer than one check takes, "
        "or for as long as those of the replaced member. Every check that selects the member must have its quorum.",
    .requestable = true,
    .judge = judge_health_quorum};

}  // namespace skidpad::suites::health_checks
