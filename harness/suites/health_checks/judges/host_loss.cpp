// A silent host becomes reconnecting, then disconnected, and is removed only on request. None of this happens too early (H14).
#include "harness/suites/health_checks/story.hpp"

namespace skidpad::suites::health_checks {
namespace {

struct HostStep {
  std::string state, reason;
  int pings;  ///< length of the silence, in pings
};
const HostStep host_steps[] = {{"reconnecting", "HostReconnecting", 6}, {"disconnected", "HostDisconnected", 42}};
constexpr int pings_before_removal = 180;

/// The last answer may have come one ping interval before the silence, and a ping that is in flight when the silence ends may take three.
Times may_have_been_silent(const Story& story, const HostStory& host, Duration length) {
  const Duration ping = story.settings.ping;
  return (~host.up | host.hanging.prolonged(3 * ping + report_time))
      .bridged(ping)
      .after(length - ping - watch_jitter)
      .prolonged(report_time);
}

void check_steps(const Story& story, const std::string& name, const HostStory& host, Findings& found) {
  for (const HostStep& step : host_steps) {
    const Duration due = step.pings * story.settings.ping;
    const Times possible = may_have_been_silent(story, host, due);
    for (const auto& [key, check] : story.checks) {
      const Times shown = check.status.where([&](const CheckStatus& it) {
        return it.hosts.contains(name) && (it.hosts.at(name) == step.state || it.hosts.at(name) == "disconnected");
      });
      story.limit(found, {"too_soon", name}, shown - possible, 0s,
                  name + " was " + step.state + " although its agent had not missed " + std::to_string(step.pings) + " pings");
      if (host.silent.empty()) continue;
      std::vector<Times> hosted;
      for (const auto& [member_name, member] : check.members) {
        hosted.push_back(member.seen.where([&name](const MemberSeen& it) { return it.node == name; }) &
                         member.status.where([](const MemberStatus& it) { return !it.state.empty(); }));
      }
      story.limit(found, {"too_late", name}, (host.silent & at_least(1, hosted)) - shown, due + report_time,
                  name + " was silent, and " + key + " did not call it " + step.state);
    }
    for (const KubernetesEvent* const event : story.run.all<KubernetesEvent>()) {
      if (event->subject == "Node/" + name && event->reason == step.reason && !possible.contains(event->time)) {
        found.at({"too_soon", name}, event->time,
                 name + " got the Event " + step.reason + " although its agent had not missed " + std::to_string(step.pings) + " pings");
      }
    }
  }
}

void check_removal(const Story& story, const std::string& name, Duration time, Findings& found) {
  const CheckerSettings& settings = story.settings;
  if (!settings.removes_hosts) {
    return found.at({"removed_unasked", name}, time, name + " was removed although there is no host_remove_delay");
  }
  if (time < pings_before_removal * settings.ping) {
    found.at({"removed_at_start", name}, time,
             name + " was removed before the health checker had run for " + describe(pings_before_removal * settings.ping));
  }
  if (!may_have_been_silent(story, story.host(name), host_steps[1].pings * settings.ping + settings.remove_delay).contains(time)) {
    found.at({"too_soon", name}, time, name + " was removed before it had been disconnected for " + describe(settings.remove_delay));
  }
  const Interval lately{time - watch_jitter, time};
  const auto is_there = [&](const MemberStory& member) { return member.seen.at(lately.begin).node == name; };
  for (const auto& [key, check] : story.checks) {
    const bool has_member = std::ranges::any_of(check.members, [&](const auto& each) { return is_there(each.second); });
    if (has_member && check.healthy_besides(is_there, lately, true) < check.spec.at(time).needed()) {
      found.at({"removed_below_quorum", name}, time, name + " was removed although " + key + " had no quorum without it");
    }
  }
}

Findings judge_host_loss(const Observed& run) {
  const Story story(run);
  Findings found;
  for (const auto& [name, host] : story.hosts) check_steps(story, name, host, found);
  for (const KubernetesEvent* const event : run.all<KubernetesEvent>()) {
    if (event->reason == "HostRemoved" && event->source == "health-checker") {
      check_removal(story, member_of(event->subject), event->time, found);
    }
  }
  const auto reached =
      static_cast<std::size_t>(std::ranges::count_if(story.hosts, [](const auto& each) { return !each.second.up.empty(); }));
  if (reached == 0 && !story.checks.empty()) return found.nothing_to_judge("the harness reached no agent");
  return story.conclude(found, "the states of " + counted(reached, "host") + " agree with skidpad's own pings");
}

}  // namespace

const GuaranteeType guarantee::host_loss_noticed{
    .name = "host_loss_noticed",
    .claim = "Silent hosts were reconnecting and then disconnected on time, and removed only on request",
    .when = "there is a HealthCheck",
    .details =
        "Compares statuses and Events with the harness' own pings. A member's host is reconnecting after 6 ping intervals and disconnected "
        "after 42, at most one interval sooner or 4 s later. A Node may be deleted only with `host_remove_delay`, "
        "that much later, not in the first 180 intervals, and not while a check with a member there lacks its quorum.",
    .requestable = true,
    .judge = judge_host_loss};

}  // namespace skidpad::suites::health_checks
