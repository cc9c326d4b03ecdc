// Each step of a replacement has one Event, with true counters (H6).
#include "harness/suites/health_checks/story.hpp"

namespace skidpad::suites::health_checks {
namespace {

constexpr Duration audit_time = 10s;

/// -1 if the line lacks it.
std::int64_t counter_in(const std::string& line, const std::string& name) {
  const std::size_t at = line.find(name + ": ");
  return at == std::string::npos ? -1 : std::strtoll(line.c_str() + at + name.size() + 2, nullptr, 10);
}

class AuditRules {
 public:
  AuditRules(const Story& story, const CheckStory& check, const Replacement& replacement, Findings& found)
      : story_(story), check_(check), replacement_(replacement), member_(*replacement.member), found_(found) {}

  void apply() {
    const Duration begun = replacement_.decided.end;
    if (const AuditLineSeen* const line = expect({"Removing"}, begun)) check_counters(*line);
    const Duration created = member_.status.first(
        begun, [this](const MemberStatus& it) { return !it.instance.empty() && it.instance != replacement_.instance; });
    const Duration healthy = member_.status.first(created, [](const MemberStatus& it) { return it.state == "healthy"; });
    if (created <= replacement_.closed) expect({"Creating"}, created);
    if (healthy <= replacement_.closed) expect({"Reconciled"}, healthy);
    else expect({"Reconciled", "ReplacementFailed", "ReplacementCalledOff"}, replacement_.closed);
    if (!replacement_.deletes_pod && healthy > replacement_.closed && !member_.status.at(replacement_.closed).state.empty() &&
        !lines({"Reconciled"}).empty()) {
      found_.at({"untrue", check_.key}, replacement_.closed, title() + " was called reconciled before a new container was healthy");
    }
  }

 private:
  std::string title() const { return "replacement " + std::to_string(replacement_.number) + " of " + check_.key; }

  std::vector<const AuditLineSeen*> lines(std::initializer_list<std::string_view> reasons) const {
    const std::string number = "(replacement " + std::to_string(replacement_.number) + ")";
    std::vector<const AuditLineSeen*> found;
    for (const AuditLineSeen* const seen : check_.audit) {
      const bool is_of_this_check = check_.spec.at(seen->time).uid == check_.spec.at(replacement_.decided.end).uid;
      if (is_of_this_check && std::ranges::count(reasons, seen->reason) > 0 && seen->line.find(number) != std::string::npos) {
        found.push_back(seen);
      }
    }
    return found;
  }

  /// Null if there is none.
  const AuditLineSeen* expect(std::initializer_list<std::string_view> reasons, Duration due) {
    const std::vector<const AuditLineSeen*> found = lines(reasons);
    const std::string step(*reasons.begin());
    const Times awaited = Times({{due, found.empty() ? no_end : found.front()->time}}) &
                          check_.spec.where([this](const CheckSeen& it) { return it.uid == check_.spec.at(replacement_.decided.end).uid; });
    story_.limit(found_, {"missing", check_.key}, awaited, found.empty() ? heard_late_max : audit_time, title() + " had no Event " + step);
    if (found.size() > 1) found_.at({"twice", check_.key}, found[1]->time, title() + " had more than one Event " + step);
    return found.empty() ? nullptr : found.front();
  }

  void check_counters(const AuditLineSeen& seen) {
    const Duration time = replacement_.decided.end;
    const CheckStatus& status = check_.status.at(time);
    const auto members = [&](const std::function<bool(const MemberStatus&)>& counts) {
      return std::ranges::count_if(check_.members, [&](const auto& each) { return counts(each.second.status.at(time)); });
    };
    const std::map<std::string, std::int64_t> wanted{
        {"Requested",
         std::max(status.requested, std::min(check_.spec.at(time - watch_jitter).scale, check_.spec.at(time + watch_jitter).scale))},
        {"Created", members([](const MemberStatus& it) { return !it.state.empty(); })},
        {"Unhealthy", members([](const MemberStatus& it) { return it.state == "unhealthy"; })},
        {"Bad", status.bad},
        {"Incomplete", status.incomplete}};
    for (const auto& [name, count] : wanted) {
      if (counter_in(seen.line, name) != count) {
        found_.at({"untrue", check_.key}, time, "the first Event of " + title() + " does not say " + name + ": " + std::to_string(count));
      }
    }
  }

  const Story& story_;
  const CheckStory& check_;
  const Replacement& replacement_;
  const MemberStory& member_;
  Findings& found_;
};

Findings judge_audit(const Observed& run) {
  const Story story(run);
  Findings found;
  for (const auto& [key, check] : story.checks) {
    for (const Replacement& replacement : check.replacements) {
      if (replacement.number != 0) AuditRules(story, check, replacement, found).apply();
    }
    for (const AuditLineSeen* const seen : check.audit) {
      for (const char* const name : {"Requested", "Created", "Unhealthy", "Bad", "Incomplete"}) {
        if (counter_in(seen->line, name) < 0) {
          found.at({"incomplete", key}, seen->time, "the Event " + seen->reason + " of " + key + " lacks the counter " + name);
        }
      }
    }
  }
  return story.conclude(found,
                        counted(run.all<AuditLineSeen>().size(), "Event") + " for " + counted(story.replacement_count(), "replacement"));
}

}  // namespace

const GuaranteeType guarantee::replacements_audited{
    .name = "replacements_audited",
    .claim = "Each replacement has the audit lines removing, creating and reconciled, with their counters",
    .when = "there is a HealthCheck",
    .details =
        "Compares `health_audit` with the members' containers and states. Each line is due once, within 10 s of its step, with Requested, "
        "Created, Unhealthy, Bad and Incomplete. A replacement that fails or is called off says that instead. "
        "Lines that agents write after an outage of the API need only have the counters.",
    .requestable = true,
    .judge = judge_audit};

}  // namespace skidpad::suites::health_checks
