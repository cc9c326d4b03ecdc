// Whether states follow the harness' own probes, neither later nor sooner than the settings say (H1, H3, H4, H9, H11, H13).
#include "harness/suites/health_checks/story.hpp"

namespace skidpad::suites::health_checks {
namespace {

std::vector<std::string> reporters_of(const MemberStatus& status) {
  std::vector<std::string> hosts;
  for (const auto& [host, vote] : status.reporters) hosts.push_back(host);
  return hosts;
}

Duration window_of(const CheckSeen& spec, std::string_view state) {
  return state == "reinitializing" ? spec.reinitializing : spec.initializing;
}

class StateRules {
 public:
  StateRules(const Story& story, const CheckStory& check, const MemberStory& member, Findings& found)
      : story_(story), check_(check), member_(member), found_(found) {}

  void apply() {
    const Times watched = steadily_watched();
    for (const auto& [spec, time] : check_.terms()) check_delays(spec, watched & time);
    const Times accused = member_.status.where([](const MemberStatus& it) { return it.state == "unhealthy" && it.votes("down") > 0; });
    limit("false_alarm", accused - check_.may_count_as_down(member_), 0s,
          "was unhealthy although it had not failed unhealthyThreshold checks in a row, or had long been up again");
    check_recovery();
    const auto& changes = member_.status.changes;
    for (std::size_t index = 1; index < changes.size(); ++index) {
      check_votes(*changes[index - 1], *changes[index]);
      check_window(*changes[index - 1], *changes[index]);
      check_rise(*changes[index - 1], *changes[index]);
    }
  }

 private:
  void limit(std::string_view rule, const Times& times, Duration allowed, const std::string& what) {
    story_.limit(found_, rule, member_, times, allowed, what);
  }
  void accuse(std::string_view rule, Interval time, const std::string& what) {
    found_.within(member_.charge(rule, time.end), time, member_.title() + " " + what);
  }

  /// When the member is watched by the same reporters, whose agents all answer. A new reporter counts from zero, and so does every reporter
  /// for a new container.
  Times steadily_watched() const {
    Times watched = member_.status.where([](const MemberStatus& it) { return !it.reporters.empty() && it.recovery.empty(); });
    for (const auto& host : story_.hosts) {
      if (!host.second.down.empty()) {
        watched = watched -
                  (~host.second.up & member_.status.where([&host](const MemberStatus& it) { return it.reporters.contains(host.first); }));
      }
    }
    return watched.split_at(member_.status.changes_of(reporters_of)).split_at(member_.status.changes_of(&MemberStatus::instance));
  }

  void check_delays(const CheckSeen& spec, const Times& watched) {
    const std::string port = "port " + std::to_string(spec.port);
    const Times healthy = member_.in_state("healthy");
    for (const Interval time : healthy& member_.down& watched) {
      limit("unnoticed", Times({time}), time_to_find_down(spec, member_.hanging.touches(time)), "was healthy although " + port + " failed");
    }
    limit("not_cleared", (member_.up & watched) - healthy, time_to_find_up(spec), "was not healthy although " + port + " answered");
    for (const std::string state : {"initializing", "reinitializing"}) {
      limit("window_overrun", member_.in_state(state) & member_.down & watched,
            std::max(window_of(spec, state) + report_time, time_to_find_down(spec, true)),
            "stayed " + state + " although " + port + " failed");
    }
  }

  void check_recovery() {
    const Times marked = member_.seen.where(&MemberSeen::marked);
    limit("mark_ignored",
          marked & member_.status.where([](const MemberStatus& it) { return !it.state.empty() && it.state != "initializing"; }),
          report_time, "was marked as recovering, but not initializing");
    const Times spared = member_.status.where([](const MemberStatus& it) { return !it.recovery.empty(); });
    limit("mark_outlived", spared - marked - member_.seen.where(&MemberSeen::may_recover), report_time,
          "counted as recovering without a mark, or past its deadline");
    limit("recovery_endless", spared - marked, std::max<Duration>(story_.run.timers.healer_never_joined_after, 2min) + report_time,
          "counted as recovering for longer than a new machine may take to join");
  }

  void check_votes(const MemberStatus& before, const MemberStatus& now) {
    const std::size_t up = now.votes("up"), down = now.votes("down");
    const bool is_new = now.state != before.state || now.instance != before.instance;
    const bool is_wrongly_healthy = now.state == "healthy" && up == 0 && (is_new || (down > 0 && down == now.reporters.size()));
    const bool is_wrongly_unhealthy = now.state == "unhealthy" && is_new && down == 0 && (now.reporters.empty() || !before.is_starting());
    if (is_wrongly_healthy || is_wrongly_unhealthy || (up > 0 && now.state != "healthy" && now.recovery.empty())) {
      accuse("outvoted", {now.time, now.time},
             "was " + now.state + " while " + std::to_string(up) + " of " + counted(now.reporters.size(), "reporter") +
                 " found it up and " + std::to_string(down) + " down");
    }
  }

  void check_window(const MemberStatus& before, const MemberStatus& now) {
    const bool is_same = now.instance == before.instance;
    if (!is_same && before.state == "healthy" && now.state == "initializing" && now.recovery.empty() &&
        member_.seen.at(now.time + watch_jitter).restarts > 0 && !check_.status.at(now.time + 1ms).replacement &&
        member_.seen.at(before.time).uid == member_.seen.at(now.time + watch_jitter).uid) {
      accuse("wrong_window", {now.time, now.time}, "was initializing after a restart; expected reinitializing");
    }
    if (now.state != "unhealthy" || (is_same && !before.is_starting())) return;
    const Times window = member_.status.where([&](const MemberStatus& it) { return it.is_starting() && it.instance == now.instance; });
    const Interval time = is_same && window.contains(now.time) ? *window.around(now.time) : Interval{now.time, now.time};
    const Duration wanted = window_of(check_.spec.at(now.time + watch_jitter), before.state);
    const bool began_unseen = time.begin < story_.settings.time + heard_late_max;
    if (!began_unseen && time.length() < wanted - watch_jitter) {
      accuse("window_cut", time, "was unhealthy " + describe(time.length()) + " after its start; expected to get " + describe(wanted));
    }
  }

  void check_rise(const MemberStatus& before, const MemberStatus& now) {
    if (now.state != "healthy" || before.state == "healthy" || !before.recovery.empty()) return;
    const CheckSeen& spec = check_.spec.at(now.time);
    const Times may_count_as_up = (~member_.down).bridged(spec.interval * 11 / 10).after(spec.interval * (spec.healthy_threshold - 1));
    const Interval time{now.time - watch_jitter, now.time};
    if (reporters_of(before) == reporters_of(now) && !may_count_as_up.touches(time)) {
      accuse("healthy_too_soon", time, "became healthy although it had not passed healthyThreshold checks in a row");
    }
  }

  const Story& story_;
  const CheckStory& check_;
  const MemberStory& member_;
  Findings& found_;
};

void check_summary(const Story& story, const CheckStory& check, Findings& found) {
  std::vector<Times> unhealthy, not_healthy;
  for (const auto& [name, member] : check.members) {
    unhealthy.push_back(member.in_state("unhealthy"));
    not_healthy.push_back(member.seen.where([](const MemberSeen& it) { return !it.uid.empty(); }) - member.in_state("healthy"));
  }
  const Times degraded = check.status.where([](const CheckStatus& it) { return it.state == "degraded" || it.state == "invalid"; });
  const Times healthy = check.status.where([](const CheckStatus& it) { return it.state == "healthy" || it.state == "empty"; });
  story.limit(found, {"not_degraded", check.key}, at_least(1, unhealthy) - degraded, watch_jitter,
              check.key + " had an unhealthy member, and was not degraded");
  story.limit(found, {"member_overlooked", check.key}, at_least(1, not_healthy) & healthy, report_time,
              check.key + " was healthy although one of its members was not");
}

Findings judge_states(const Observed& run) {
  const Story story(run);
  Findings found;
  std::size_t probed = 0;
  std::vector<std::string> hidden;
  for (const auto& [key, check] : story.checks) {
    check_summary(story, check, found);
    for (const auto& [name, member] : check.members) {
      StateRules(story, check, member, found).apply();
      if (!member.answers.changes.empty()) ++probed;
      else if (!member.in_state("healthy").empty()) hidden.push_back(member.title());
    }
  }
  const std::string unprobed = hidden.empty() ? "" : "; it could not reach " + listed(hidden, 3);
  Findings concluded = story.conclude(found, "the states of " + counted(probed, "member") + " agree with skidpad's own probes" + unprobed);
  return probed == 0 && concluded.verdict == Verdict::pass ? concluded.nothing_to_judge("skidpad probed no member" + unprobed) : concluded;
}

}  // namespace

const GuaranteeType guarantee::health_states_true{
    .name = "health_states_true",
    .claim = "Health states followed the containers, neither later nor sooner than their settings say",
    .when = "there is a HealthCheck",
    .details =
        "Compares `health_member_status` with `health_probe`. A failing member is unhealthy within interval x unhealthyThreshold + 4 s, or "
        "(interval + responseTimeout) x unhealthyThreshold + 4 s if it hangs; "
        "the time starts again when its reporters change. No state changes before its threshold or its initializing window allows it. One "
        "reporter that finds a member up makes it healthy, and without reporters nothing changes. "
        "A member in recovery is initializing until its deadline: that of its mark, or else `healer_never_joined_after`, and at least 2 "
        "minutes. A check with an unhealthy member is degraded. Members that listen only on their host's loopback may be out of the "
        "harness' reach, and are named.",
    .requestable = true,
    .judge = judge_states};

}  // namespace skidpad::suites::health_checks
