// An unhealthy container is replaced as soon as nothing speaks against it, and keeps its name and address (H6, H8, H9, H14).
#include "harness/suites/health_checks/story.hpp"

namespace skidpad::suites::health_checks {
namespace {

constexpr Duration replacement_time = 3s;

/// When the check surely has no objection: it is accepted, its quorum is up, and it has no other replacement to wait for.
Times without_objection(const CheckStory& check) {
  std::vector<Times> healthy;
  for (const auto& [name, member] : check.members) {
    healthy.push_back(member.in_state("healthy") & member.up & member.seen.where(&MemberSeen::running));
  }
  Times free;
  std::map<std::int64_t, Times> enough;
  const Times idle = check.status.where([](const CheckStatus& it) { return it.refusal.empty() && !it.replacement; });
  for (const Interval time :
       idle.split_at(check.status.changes_of(&CheckStatus::requested)).split_at(check.spec.changes_of(&CheckSeen::time))) {
    const std::int64_t needed = check.spec.at(time.begin).needed(check.status.at(time.begin).requested);
    if (!enough.contains(needed)) enough[needed] = at_least(needed, healthy);
    free = free | (enough[needed] & Times({time}));
  }
  return free | ~check.spec.where([](const CheckSeen& it) { return !it.uid.empty(); });
}

/// When the limit on storms may hold a replacement back.
Times backing_off(const Story& story, const std::vector<const CheckStory*>& checks) {
  std::map<Duration, Duration> spans;
  for (const CheckStory* const check : checks) {
    for (const Replacement& it : check->replacements) spans[it.decided.begin] = it.closed;
  }
  std::vector<Interval> parts;
  std::int64_t count = 0;
  Duration last{};
  for (const auto& [begin, end] : spans) {
    count = begin - last > storms_remembered * story.settings.storm + watch_jitter ? 1 : count + 1;
    last = end;
    if (count >= replacements_unlimited) parts.push_back({begin, end + story.settings.storm});
  }
  return Times(std::move(parts));
}

Times while_node_is_ready(const Observed& run, const std::string& node) {
  Series<history::ObjectSeen> seen;
  std::ranges::copy_if(run.all<history::ObjectSeen>(), std::back_inserter(seen.changes),
                       [subject = "Node/" + node](const history::ObjectSeen* it) { return it->subject == subject; });
  return seen.where([](const history::ObjectSeen& it) { return it.ready == "True"; });
}

/// When the member can be replaced: in place by its host's agent, or else as a new pod. A Ready Node may have lost only its agent.
Times replaceable(const Story& story, const CheckStory& check, const MemberStory& member) {
  Times found;
  for (const Duration time : member.seen.changes_of(&MemberSeen::node)) {
    const MemberSeen& seen = member.seen.at(time);
    const HostStory& host = story.host(seen.node);
    const Times there = member.seen.where([&seen](const MemberSeen& it) { return it.node == seen.node && it.running; }) &
                        host.seen.where(&HostSeen::exists);
    const Times lost = check.status.where([&seen](const CheckStatus& it) { return it.hosts.contains(seen.node); });
    if (!seen.never_restarts) found = found | ((there & host.up) - lost - host.hanging.prolonged(3 * story.settings.ping));
    if (seen.movable) {
      found = found | ((seen.never_restarts ? there : (there & lost) - while_node_is_ready(story.run, seen.node)) -
                       check.spec.where(&CheckSeen::retain_ip));
    }
  }
  return found;
}

void check_begun(const Story& story, const CheckStory& check, const MemberStory& member, const std::map<std::string, Times>& free,
                 Findings& found) {
  const Times condemned =
      member.status.where([](const MemberStatus& it) { return it.state == "unhealthy" && it.votes("down") > 0 && it.votes("init") == 0; });
  Times due = condemned & check.spec.where([](const CheckSeen& it) { return it.strategy != "none"; });
  if (due.empty()) return;
  const std::vector<const CheckStory*> concerned = story.checks_with(member);
  due = (due & replaceable(story, check, member)) - backing_off(story, concerned);
  Duration confirmation{};
  for (const CheckStory* const one : concerned) {
    due = due & free.at(one->key);
    for (const CheckSeen* const spec : one->spec.changes) {
      if (spec->needed() > 0) confirmation = std::max(confirmation, spec->interval + spec->timeout);
    }
  }
  story.limit(found, "not_begun", member, due, replacement_time + confirmation, "was unhealthy and could have been replaced");
}

void check_carried_out(const Story& story, const CheckStory& check, const Replacement& replacement, Findings& found) {
  const MemberStory& member = *replacement.member;
  const Duration begun = replacement.decided.end, noticed = story.run.timers.kubelet_relist_period;
  const MemberSeen& old = member.seen.at(begun - watch_jitter);
  const Times ordered = check.status.where([&](const CheckStatus& it) {
    return it.replacement && it.replacement->number == replacement.number && it.replacement->step == "removing";
  });
  story.limit(found, "not_ended", member, (ordered & Times({{begun, replacement.ended}})) - member.up, replacement_time + noticed,
              "kept running after the order to recreate it");
  if (!replacement.was_carried_out() || check.spec.at(begun).of_hosts) return;
  if (replacement.deletes_pod) {
    if (!old.never_restarts && story.host(old.node).up.covers({begun - 3 * story.settings.ping - report_time, begun})) {
      found.at({"name_lost", member.subject, old.node}, begun, member.title() + " lost its name although its host answered");
    }
    return;
  }
  const Duration replaced = member.seen.first(begun, [&](const MemberSeen& it) { return it.instance != replacement.instance; });
  const Times unhealthy = member.in_state("unhealthy");
  const bool was_free = check.spec.at(begun).needed() == 0 && unhealthy.contains(begun) &&
                        std::ranges::none_of(check.replacements, [&](const Replacement& it) {
    return &it < &replacement && it.closed + story.settings.storm >= unhealthy.around(begun)->begin;
  });
  const Duration detected = was_free && begun - unhealthy.around(begun)->begin <= replacement_time ? unhealthy.around(begun)->begin : begun;
  story.limit(found, "not_running", member, Times({{detected, replaced}}), replacement_time + noticed, "had no new container");
  const MemberSeen& successor = member.seen.at(replaced);
  if (check.spec.at(begun).retain_ip && !successor.address.empty() && successor.address != old.address) {
    found.at(member.charge("address_lost", begun), replaced,
             member.title() + " moved from " + old.address + " to " + successor.address + " despite retainIP");
  }
}

Findings judge_replaced(const Observed& run) {
  const Story story(run);
  Findings found;
  std::map<std::string, Times> free;
  for (const auto& [key, check] : story.checks) free[key] = without_objection(check);
  for (const auto& [key, check] : story.checks) {
    for (const auto& [name, member] : check.members) check_begun(story, check, member, free, found);
    for (const Replacement& replacement : check.replacements) {
      if (replacement.number != 0) check_carried_out(story, check, replacement, found);
    }
  }
  return story.conclude(found, counted(story.replacement_count(), "replacement") + ", none late");
}

}  // namespace

const GuaranteeType guarantee::unhealthy_replaced{
    .name = "unhealthy_replaced",
    .claim = "Unhealthy containers were replaced promptly, under the same name",
    .when = "there is a HealthCheck",
    .details =
        "A replacement is due within 3 s once all reporters have a verdict, and strategy, quorum, the limit on storms and the previous "
        "replacement allow it; a quorum may first be confirmed by one more check. The new container must run within 3 s, "
        "plus the time that a kubelet needs to notice it. The pod keeps its name unless its host is lost, and with `retainIP` its address. "
        "On a lost host nothing is due while the Node is Ready.",
    .requestable = true,
    .judge = judge_replaced};

}  // namespace skidpad::suites::health_checks
