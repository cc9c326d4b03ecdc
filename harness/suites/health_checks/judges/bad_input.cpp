// Invalid specs, annotations and reports are refused by name (H1, H5, H8).
#include "harness/suites/health_checks/story.hpp"

namespace skidpad::suites::health_checks {
namespace {

constexpr Duration refusal_time = 10s;

/// From the first such Event on, because a repeated Event only increments its count.
Times refused_from(const Observed& run, const std::string& subject, std::string_view reason, const std::string& naming) {
  for (const KubernetesEvent* const event : run.all<KubernetesEvent>()) {
    if (event->subject == subject && event->reason == reason && event->message.find(naming) != std::string::npos) {
      return Times({{event->time, no_end}});
    }
  }
  return {};
}

/// Each of these returns how many bad inputs it saw.
std::size_t check_specs(const Observed& run, Findings& found) {
  for (const BadSpecTried* const tried : run.all<BadSpecTried>()) {
    const std::string what = "a HealthCheck with " + tried->subject + " " + tried->value;
    if (tried->outcome == "accepted") found.at({"spec_accepted", tried->subject}, tried->time, what + " was accepted");
    if (tried->outcome == "refused" && tried->message.find(tried->subject) == std::string::npos) {
      found.at({"field_unnamed", tried->subject}, tried->time, what + " was refused without naming the field");
    }
  }
  return run.all<BadSpecTried>().size();
}

std::size_t check_quorums(const Story& story, Findings& found) {
  std::size_t count = 0;
  for (const auto& [key, check] : story.checks) {
    const Series<CheckSeen>& spec = check.spec;
    const Times above = spec.where([](const CheckSeen& it) { return it.scale > 0 && it.quorum > it.scale; });
    const Times refused = check.status.where([](const CheckStatus& it) { return it.refusal == "QuorumAboveScale"; });
    const Times accepted = check.status.where([](const CheckStatus& it) { return it.refusal.empty(); });
    for (const Interval time : (above & accepted).split_at(spec.changes_of(&CheckSeen::quorum))) {
      const Times short_of_it = check.status.where([&](const CheckStatus& it) { return it.requested < spec.at(time.begin).quorum; });
      story.limit(found, {"quorum_accepted", key}, Times({time}) & short_of_it, report_time,
                  key + " had a quorum above its scale, and was not refused");
    }
    story.limit(found, {"quorum_refused", key}, refused & spec.where([](const CheckSeen& it) { return it.quorum <= it.scale; }),
                report_time, key + " was refused although its quorum was not above its scale");
    count += above.empty() ? 0 : 1;
  }
  return count;
}

std::size_t check_pods(const Story& story, Findings& found) {
  std::map<std::string, Series<AnnotationsSeen>> pods;
  for (const AnnotationsSeen* const seen : story.run.all<AnnotationsSeen>()) pods[seen->subject].changes.push_back(seen);
  std::size_t count = 0;
  for (const auto& [pod, series] : pods) {
    for (std::size_t index = 0; index < series.changes.size(); ++index) {
      const AnnotationsSeen& seen = *series.changes[index];
      const std::string& name = seen.invalid.empty() ? seen.unheeded : seen.invalid;
      count += seen.invalid.empty() ? 0 : 1;
      if (name.empty() || series.span(index).length() <= refusal_time) continue;
      const Times refused =
          refused_from(story.run, "Pod/" + member_of(pod), "HealthCheckRefused", seen.invalid.empty() ? "" : "health.skidpad.dev/");
      story.limit(
          found, {"annotation_ignored", pod}, Times({series.span(index)}) - refused, refusal_time,
          "the annotation " + name + " of pod " + pod + (seen.invalid.empty() ? " was neither followed nor refused" : " was not refused"));
    }
  }
  return count;
}

std::size_t check_reports(const Story& story, Findings& found) {
  const std::pair<std::string, std::string> reasons[] = {
      {"replayed", "StaleReport"}, {"other_host", "WrongAgent"}, {"unnumbered", "MissingSequence"}};
  std::size_t count = 0;
  for (const auto& [name, host] : story.hosts) {
    for (const auto& reason : reasons) {
      const Times served =
          host.seen.where([&reason](const HostSeen& it) { return it.false_reports == reason.first; }) & (host.down - host.silent);
      if (served.empty()) continue;
      ++count;
      story.limit(found, {"report_accepted", name}, served - refused_from(story.run, "Node/" + name, "ReportRefused", reason.second),
                  story.settings.ping + heard_late_max, "the reports of " + name + " were not refused as " + reason.second);
    }
  }
  return count;
}

Findings judge_bad_input(const Observed& run) {
  const Story story(run);
  Findings found;
  std::size_t count = check_specs(run, found);
  for (const auto rules : {check_quorums, check_pods, check_reports}) count += rules(story, found);
  for (const BadSpecTried* const tried : run.all<BadSpecTried>()) {
    if (tried->outcome == "unknown") return found.cannot_tell("an invalid HealthCheck could not be tried: " + tried->message);
  }
  return count == 0 ? found.left_out() : found.held_if(run.has_ended, counted(count, "bad input") + ", and none was accepted");
}

}  // namespace

const GuaranteeType guarantee::bad_health_input_refused{
    .name = "bad_health_input_refused",
    .claim = "Invalid health checks and false reports were refused by name",
    .when = "the health checker gets bad input",
    .details =
        "A quorum above the scale must show in the status within 4 s. A pod's annotations must be followed, or refused in an Event, within "
        "10 s. Each kind of `false_reports` needs an Event with a reason of its own. "
        "If the scenario asks for this guarantee, the harness also offers the API eight invalid HealthChecks as dry runs. That no state "
        "changes is judged by `health_states_true`.",
    .requestable = true,
    .judge = judge_bad_input};

}  // namespace skidpad::suites::health_checks
