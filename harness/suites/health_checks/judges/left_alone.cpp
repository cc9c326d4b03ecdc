// What must never be recreated: a container that works, one in recovery, and any under the strategy none (H4, H7, H11).
#include "harness/check/tolerances.hpp"
#include "harness/client/message_codes.hpp"
#include "harness/suites/health_checks/story.hpp"

namespace skidpad::suites::health_checks {
namespace {

void check_cause(const CheckStory& check, const Replacement& replacement, Findings& found) {
  const MemberStory& member = *replacement.member;
  const Interval lately{replacement.decided.begin - watch_jitter, replacement.decided.end};
  const auto accuse = [&](std::string_view rule, const std::string& why) {
    found.within(member.charge(rule, lately.begin), lately, member.title() + " was recreated " + why);
  };
  if (check.spec.where([](const CheckSeen& it) { return it.strategy == "none"; }).covers({lately.begin, lately.end + watch_jitter})) {
    accuse("strategy_none", "although the strategy is none");
  }
  if (member.seen.where(&MemberSeen::marked).covers({lately.begin, lately.end + watch_jitter}) ||
      (replacement.number != 0 && !member.status.at(lately.end).recovery.empty())) {
    accuse("in_recovery", "during its recovery");
  }
  if (replacement.number != 0 && !member.in_state("unhealthy").touches(lately)) {
    accuse("not_unhealthy", "although its state was " + member.status.at(lately.end).state);
  }
  if (!replacement.was_carried_out()) return;
  const Times failed = check.may_count_as_down(member);
  // Time in which the harness could not probe is no evidence of a failure.
  const Times probed = member.answers.where([](const ProbeAnswer& it) { return !it.result.empty(); });
  if (!probed.contains(lately.begin) &&
      !member.down.touches({lately.begin - time_to_find_down(check.spec.at(lately.end), true), lately.end})) {
    accuse("unexplained", "although skidpad could not probe its port " + std::to_string(check.spec.at(lately.end).port) +
                              ", and no fault explains a failure");
  } else if (!failed.touches(lately)) {
    accuse(replacement.deletes_pod || member.answers.at(lately.begin).only == "other_hosts" ? "reachable" : "working",
           "although it answered skidpad's own probes");
  }
}

/// Whether the health checker has an audit line from this time about removing the member, and the harness' probes do not speak against it.
bool has_audited_cause(const CheckStory& check, const std::string& name, Interval life) {
  const Times failed = check.may_count_as_down(check.members.at(name));
  const auto removal = client::message_code::audited(client::message_code::removing_verb, name);
  return std::ranges::any_of(check.audit, [&](const AuditLineSeen* seen) {
    const Interval date{seen->time - seen->age, seen->time - seen->age + 1s};
    return !seen->by_agent && removal.is_in(seen->line) && life.contains(date.begin) && failed.touches(date);
  });
}

/// The API shows a kill late if an API server or an etcd member was missing. The kill cannot have happened while the container still
/// answered.
Interval time_of_kill(const Observed& run, const MemberStory& member, Interval life) {
  std::map<std::string, Series<Level>> levels;
  for (const Level* const level : run.all<Level>()) levels[level->subject].changes.push_back(level);
  const auto is_short = [](const Level& it) { return it.healthy < it.wanted; };
  const Times behind = (levels["api"].where(is_short) | levels["etcd"].where(is_short)).prolonged(api_catching_up);
  if (!behind.contains(life.end)) return {life.end, life.end};
  const Times possible = Times({{std::max(life.begin, behind.around(life.end)->begin), life.end}}) - member.up;
  return {possible.empty() ? life.end : possible.begin()->begin, life.end};
}

void check_kills(const Story& story, const MemberStory& member, Findings& found) {
  for (const Duration time : member.seen.changes_of(&MemberSeen::killed)) {
    const std::string& killed = member.seen.at(time).killed;
    const auto accounts_for_it = [&](const CheckStory* check) {
      return std::ranges::any_of(check->replacements, [&](const Replacement& it) { return it.instance == killed && it.was_carried_out(); });
    };
    if (killed.empty() || member.seen.at(time - 1ns).instance != killed ||
        std::ranges::any_of(story.checks_with(member), accounts_for_it)) {
      continue;
    }
    const Interval life{member.seen.first(0s, [&killed](const MemberSeen& it) { return it.instance == killed; }), time};
    const bool is_audited = std::ranges::any_of(
        story.checks_with(member), [&](const CheckStory* check) { return has_audited_cause(*check, member_of(member.subject), life); });
    found.within(member.charge(is_audited ? "order_unseen" : "killed", time), time_of_kill(story.run, member, life),
                 member.title() + " was killed, and no replacement accounts for it");
  }
}

Findings judge_left_alone(const Observed& run) {
  const Story story(run);
  Findings found;
  for (const auto& [key, check] : story.checks) {
    for (const Replacement& replacement : check.replacements) check_cause(check, replacement, found);
    for (const auto& [name, member] : check.members) check_kills(story, member, found);
  }
  return story.conclude(found, counted(story.replacement_count(), "replacement") + ", none without cause");
}

}  // namespace

const GuaranteeType guarantee::healthy_left_alone{
    .name = "healthy_left_alone",
    .claim = "No container was recreated while it worked, while it was in recovery, or under the strategy none",
    .when = "there is a HealthCheck",
    .details =
        "Compares each replacement, also those that agents made while the API was away, with `health_probe`. A container that SIGKILL ends "
        "outside a replacement is a violation too, unless it has a liveness or startup probe. "
        "An outage of the API excuses that only if an audit line follows, and the container had not been answering.",
    .requestable = true,
    .judge = judge_left_alone};

}  // namespace skidpad::suites::health_checks
