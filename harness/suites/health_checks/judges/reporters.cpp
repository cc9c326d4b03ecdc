// Who checks a member: up to three hosts, its own among them, and none that is skipped or inactive (H2).
#include "harness/suites/health_checks/story.hpp"

namespace skidpad::suites::health_checks {
namespace {

constexpr std::size_t reporters_wanted = 3;

class ReporterRules {
 public:
  ReporterRules(const Story& story, Findings& found)
      : story_(story), found_(found), allowed_(std::max<Duration>(10s, 2 * story.settings.ping)) {
    std::vector<Times> all;
    for (const auto& [name, host] : story.hosts) {
      const Times willing = host.seen.where([](const HostSeen& it) { return it.exists && !it.skipped && !it.cordoned; });
      // A ping that was sent while the host was away has to time out first.
      all.push_back(eligible_[name] = (host.up & willing) - host.hanging.prolonged(3 * story.settings.ping));
    }
    for (std::size_t count = 1; count <= reporters_wanted; ++count) available_[count] = at_least(static_cast<std::int64_t>(count), all);
  }

  void apply(const CheckStory& check, const MemberStory& member) {
    const Times accepted = ~check.status.where([](const CheckStatus& it) { return !it.refusal.empty(); });
    const Times running = member.seen.where([](const MemberSeen& it) { return it.running && !it.address.empty(); }) & accepted;
    const Times reachable = running - check.spec.where(&CheckSeen::loopback);
    Times too_few;
    for (const auto& available : available_) {
      too_few = too_few |
                (available.second - member.status.where([&](const MemberStatus& it) { return it.reporters.size() >= available.first; }));
    }
    story_.limit(found_, "too_few", member, too_few & reachable, allowed_,
                 "had fewer than three reporters although more hosts were eligible");
    story_.limit(found_, "too_many", member,
                 member.status.where([](const MemberStatus& it) { return it.reporters.size() > reporters_wanted; }), 0s,
                 "had more than three reporters");
    std::set<std::string> hosts;
    for (const MemberSeen* const seen : member.seen.changes) hosts.insert(seen->node);
    for (const MemberStatus* const status : member.status.changes) {
      for (const auto& [host, vote] : status->reporters) hosts.insert(host);
    }
    for (const std::string& host : hosts) apply_to_host(member, running, host);
  }

 private:
  void apply_to_host(const MemberStory& member, const Times& running, const std::string& name) {
    const HostStory& host = story_.host(name);
    const Times reports = member.status.where([&](const MemberStatus& it) { return it.reporters.contains(name); });
    const Times own = member.seen.where([&](const MemberSeen& it) { return it.node == name; });
    const Times cordoned = host.seen.where(&HostSeen::cordoned) - (own & member.seen.where(&MemberSeen::host_network));
    const Times barred = ~host.seen.where([](const HostSeen& it) { return it.exists && !it.skipped; }) | cordoned;
    story_.limit(found_, "not_own_host", member, (own & running & eligible_[name]) - reports, allowed_, "was not checked by its own host");
    story_.limit(found_, "barred", member, reports & barred, report_time,
                 "was checked by " + name + ", which was skipped, cordoned or deleted");
    story_.limit(found_, "lost", member, reports & host.down, allowed_, "kept the reporter " + name + ", whose agent did not report");
  }

  const Story& story_;
  Findings& found_;
  Duration allowed_;
  std::map<std::string, Times> eligible_;
  std::map<std::size_t, Times> available_;  ///< by count: when at least that many hosts are eligible
};

Findings judge_reporters(const Observed& run) {
  const Story story(run);
  Findings found;
  ReporterRules rules(story, found);
  std::size_t members = 0;
  for (const auto& [key, check] : story.checks) {
    for (const auto& [name, member] : check.members) rules.apply(check, member), ++members;
  }
  if (members > 0 && std::ranges::all_of(story.hosts, [](const auto& each) { return each.second.up.empty(); })) {
    return found.nothing_to_judge("the harness reached no agent");
  }
  return story.conclude(found, counted(members, "member") + " had the right reporters");
}

}  // namespace

const GuaranteeType guarantee::health_reporters{
    .name = "health_reporters",
    .claim = "Each container was checked from up to three eligible hosts, its own among them",
    .when = "there is a HealthCheck",
    .details =
        "Compares `health_member_status` with `health_host` and the harness' own pings. A missing or lost reporter is due within 10 s, or "
        "two ping intervals if that is longer. A skipped or cordoned host must be dropped within 4 s, "
        "but a cordoned one still checks what runs in its own network. A `loopback` check needs only its own host.",
    .requestable = true,
    .judge = judge_reporters};

}  // namespace skidpad::suites::health_checks
