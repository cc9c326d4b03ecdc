#include "harness/suites/health_checks/story.hpp"

#include <sstream>

namespace skidpad::suites::health_checks {
namespace {

/// From the first probe with one of these results to the last.
Times proven(const Series<ProbeAnswer>& answers, std::initializer_list<std::string_view> results) {
  const auto counts = [results](const ProbeAnswer* answer) { return std::ranges::count(results, answer->result) > 0; };
  std::vector<Interval> parts;
  for (std::size_t index = 0; index < answers.changes.size(); ++index) {
    if (!counts(answers.changes[index])) continue;
    Interval part = answers.span(index);
    if (answers.changes[index]->result != "ok") part.begin -= answers.changes[index]->took;
    if (part.end != no_end && !counts(answers.changes[index + 1])) part.end -= answers.changes[index + 1]->since;
    parts.push_back({part.begin, std::max(part.end, part.begin + 1ms)});
  }
  return Times(std::move(parts));
}

void sum_up(Probed& probed) {
  probed.up = proven(probed.answers, {"ok"});
  probed.down = proven(probed.answers, {"error", "refused", "timeout"});
  probed.hanging = proven(probed.answers, {"timeout"});
  probed.silent = proven(probed.answers, {"refused", "timeout"});
}

/// A member that serves only some hosts is known to be up only as long as one of them reports.
Times served_unreported(const MemberStory& member) {
  std::vector<Interval> parts;
  for (const std::string_view only : {"own_host", "other_hosts"}) {
    const Times unreported = member.status.where([&](const MemberStatus& it) {
      const std::size_t own = it.reporters.count(member.seen.at(it.time).node);
      return (only == "own_host" ? own : it.reporters.size() - own) == 0;
    });
    for (const Interval time : member.answers.where([only](const ProbeAnswer& it) { return it.only == only; })) {
      if (unreported.touches(time)) parts.push_back({time.begin - member.answers.at(time.begin).since, time.end});
    }
  }
  return Times(std::move(parts));
}

MemberStory& member_named(CheckStory& check, const std::string& name) {
  MemberStory& member = check.members[name];
  member.subject = check.key + "/" + name;
  return member;
}

Replacement ordered_replacement(CheckStory& check, Duration time, const CheckStatus::Replacement& open) {
  const MemberStory& member = member_named(check, open.member);
  Replacement found{
      .member = &member, .instance = open.instance, .decided = {time, time}, .number = open.number, .deletes_pod = open.method == "delete"};
  found.closed = check.status.first(time, [&](const CheckStatus& it) { return !it.replacement || it.replacement->number != open.number; });
  const Duration ended = check.spec.at(time).of_hosts
                             ? member.status.first(time, [&](const MemberStatus& it) { return it.instance != open.instance; })
                             : member.seen.first(time, [&](const MemberSeen& it) {
    return it.instance != open.instance || (!it.running && !found.deletes_pod);
  });
  if (ended <= found.closed + watch_jitter) found.ended = ended;
  return found;
}

/// Parses the audit line "removing NAME (INSTANCE, ...".
Replacement agents_replacement(CheckStory& check, const AuditLineSeen& seen) {
  std::istringstream words(seen.line);
  std::string verb, name, instance;
  words >> verb >> name >> instance;
  std::erase_if(instance, [](char letter) { return letter == '(' || letter == ','; });
  const Duration time = seen.time - seen.age;
  return {
      .member = &member_named(check, name), .instance = instance, .decided = {time, time + 1s}, .closed = time + 1s, .ended = time + 1s};
}

void find_replacements(CheckStory& check) {
  std::set<std::pair<std::int64_t, std::string>> known;
  for (const CheckStatus* const status : check.status.changes) {
    const auto& open = status->replacement;
    if (open && open->step == "removing" && known.emplace(open->number, open->instance).second) {
      check.replacements.push_back(ordered_replacement(check, status->time, *open));
    }
  }
  for (const AuditLineSeen* const seen : check.audit) {
    if (seen->by_agent && seen->reason == "Removing") check.replacements.push_back(agents_replacement(check, *seen));
  }
  std::ranges::stable_sort(check.replacements, {}, [](const Replacement& it) { return it.decided.begin; });
}

}  // namespace

Duration time_to_find_down(const CheckSeen& spec, bool hangs) {
  return (spec.interval + (hangs ? spec.timeout : 0s)) * spec.unhealthy_threshold + report_time;
}
Duration time_to_find_up(const CheckSeen& spec) { return spec.interval * spec.healthy_threshold + spec.timeout + report_time; }

Times MemberStory::in_state(std::string_view state) const {
  return status.where([state](const MemberStatus& it) { return it.state == state; });
}

std::vector<SpecTerm> CheckStory::terms() const {
  const std::vector<Duration> changes = spec.changes_of([](CheckSeen it) { return it.scale = 0, history::EventFields::write(it); });
  std::vector<SpecTerm> found;
  for (const Interval time : spec.where([](const CheckSeen& it) { return !it.uid.empty(); }).split_at(changes)) {
    found.push_back({spec.at(time.begin), Times({time})});
  }
  return found;
}

/// From the earliest moment at which enough consecutive checks can have failed, or while a new container has yet to come up, until the
/// member has been up for long enough.
Times CheckStory::may_count_as_down(const MemberStory& member) const {
  std::vector<Duration> onsets = member.status.changes_of(&MemberStatus::instance);
  Times cured;
  for (const auto& [asked, time] : terms()) {
    const Duration unsampled = asked.interval * 11 / 10 + (member.hanging.empty() ? 0s : asked.timeout);
    for (const Interval failing :
         (~member.up).bridged(unsampled).after(asked.interval * (asked.unhealthy_threshold - 1)) & time.prolonged(report_time)) {
      onsets.push_back(failing.begin);
    }
    cured = cured | (member.up & time).after(time_to_find_up(asked));
  }
  std::vector<Interval> parts;
  for (const Duration onset : onsets) {
    const auto next = std::ranges::find_if(cured, [onset](Interval part) { return part.end > onset; });
    parts.push_back({onset, next == cured.end() ? no_end : next->begin});
  }
  return Times(std::move(parts));
}

std::int64_t CheckStory::healthy_besides(const std::function<bool(const MemberStory&)>& is_left_out, Interval time, bool by_status) const {
  const CheckSeen& asked = spec.at(time.end);
  return std::ranges::count_if(members, [&](const auto& each) {
    const MemberStory& other = each.second;
    const Duration one_check = asked.interval +
                               (other.hanging.touches({time.begin - asked.interval - asked.timeout, time.end}) ? asked.timeout : 0s) +
                               watch_jitter / 2;
    const bool is_listed = by_status ? other.in_state("healthy").touches(time) : !other.seen.at(time.begin).uid.empty();
    return is_listed && !is_left_out(other) && !other.down.covers({time.begin - one_check, time.end});
  });
}

Story::Story(const Observed& observed) : run(observed) {
  if (run.last<CheckerSettings>() != nullptr) settings = *run.last<CheckerSettings>();
  const auto check = [this](const std::string& key) -> CheckStory& {
    return checks.try_emplace(key, CheckStory{.key = key}).first->second;
  };
  const auto member = [&](const std::string& subject) -> MemberStory& {
    return member_named(check(check_of(subject)), member_of(subject));
  };
  for (const Seen& event : run.events) {
    if (const auto* const it = event.as<CheckSeen>()) check(it->subject).spec.changes.push_back(it);
    if (const auto* const it = event.as<CheckStatus>()) check(it->subject).status.changes.push_back(it);
    if (const auto* const it = event.as<AuditLineSeen>()) check(it->subject).audit.push_back(it);
    if (const auto* const it = event.as<MemberSeen>()) member(it->subject).seen.changes.push_back(it);
    if (const auto* const it = event.as<MemberStatus>()) member(it->subject).status.changes.push_back(it);
    if (const auto* const it = event.as<HostSeen>()) hosts[it->subject].seen.changes.push_back(it);
    if (const auto* const it = event.as<ProbeAnswer>()) {
      (it->subject.find('/') == std::string::npos ? hosts[it->subject].answers : member(it->subject).answers).changes.push_back(it);
    }
  }
  for (auto& [name, one] : hosts) sum_up(one);
  for (auto& [key, one] : checks) {
    for (auto& [name, its] : one.members) {
      sum_up(its);
      its.up = its.up - served_unreported(its);
    }
    find_replacements(one);
  }
}

const HostStory& Story::host(const std::string& name) const {
  static const HostStory unknown;
  return hosts.contains(name) ? hosts.at(name) : unknown;
}

std::vector<const CheckStory*> Story::checks_with(const MemberStory& member) const {
  std::vector<const CheckStory*> found;
  for (const auto& [key, check] : checks) {
    if (member.subject.starts_with(key.substr(0, key.find('/') + 1)) && check.members.contains(member_of(member.subject))) {
      found.push_back(&check);
    }
  }
  return found;
}

std::size_t Story::replacement_count() const {
  std::size_t count = 0;
  for (const auto& [key, check] : checks) {
    count += static_cast<std::size_t>(std::ranges::count_if(check.replacements, &Replacement::was_carried_out));
  }
  return count;
}

void Story::limit(Findings& found, const Charge& charge, const Times& times, Duration allowed, const std::string& evidence) const {
  for (const Interval time : times) {
    found.lasted(charge, {time.begin, std::min(time.end, run.end)}, allowed,
                 evidence + (allowed > 0s ? ", limit " + describe(allowed) : ""));
  }
}

void Story::limit(Findings& found, std::string_view rule, const MemberStory& member, const Times& times, Duration allowed,
                  const std::string& what) const {
  for (const Interval time : times) {
    if (time.length() > allowed) limit(found, member.charge(rule, time.begin), Times({time}), allowed, member.title() + " " + what);
  }
}

Findings Story::conclude(Findings& found, std::string reason) const {
  if (checks.empty()) return found.left_out();
  if (settings.ping == 0s || hosts.empty()) return found.cannot_tell("the record lacks the health checker's settings or its hosts");
  for (const auto& [key, check] : checks) {
    const auto was_healthy = [](const auto& each) { return !each.second.in_state("healthy").empty(); };
    const auto was_observed = [](const auto& each) {
      return !each.second.answers.changes.empty() || !each.second.seen.where(&MemberSeen::host_network).empty();
    };
    if (std::ranges::any_of(check.members, was_healthy) &&
        (check.spec.changes.empty() || std::ranges::none_of(check.members, was_observed))) {
      return found.cannot_tell("the harness has no observations of its own of " + key);
    }
  }
  return found.held_if(run.has_ended, std::move(reason));
}

}  // namespace skidpad::suites::health_checks
