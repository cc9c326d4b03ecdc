// Whether each subject has recovered, in time and for good.
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

void accuse_subject(const JudgedRun& run, const Subject& subject, std::optional<Duration> due, Findings& found) {
  const std::string title = subject_title(subject.id);
  if (subject.last().is_degraded()) {
    return found.missed({"not_recovered", subject.id}, {run.end, run.end}, title + " did not recover: " + subject.last().why);
  }
  const auto late = std::ranges::find_if(subject.degraded, [&](Interval time) { return due && time.end > *due; });
  if (late == subject.degraded.end() || late->begin > run.phase("steady_state_after").value_or(run.end)) return;
  const Duration limit = run.recovery.since_fault(*due);
  const std::string evidence = title + " did not recover within " + describe(limit) + ": " + subject.at(std::max(*due, late->begin)).why;
  found.added_up({"late", subject.id}, without({*run.recovery.injected, late->end}, run.recovery.pauses), limit, evidence);
}

std::string doubt_about(const JudgedRun& run, const Subject& subject, std::optional<Duration> due) {
  const std::string title = subject_title(subject.id);
  if (subject.last().no_status && !std::ranges::all_of(subject.states, &history::SubjectSeen::no_status)) {
    return title + " no longer says whether it is ready";
  }
  if (subject.uncertain.empty() || subject.uncertain.back().end < std::min(due.value_or(run.end), run.end)) return "";
  return title + " was unobserved when it had to be healthy, because a kubelet could not report";
}

Findings judge_subjects(const JudgedRun& run) {
  Findings found;
  for (const auto* const relapse : run.relapses) {
    if (relapse->last) {
      found.at({"relapse", relapse->subject}, relapse->time, subject_title(relapse->subject) + " keeps failing: " + relapse->why);
    }
  }
  const std::optional<Duration> due = recovery_due(run);
  std::size_t judged = 0;
  std::vector<std::string> doubts, without_pods;
  bool has_pods = false;
  for (const auto& [id, subject] : run.subjects) {
    if (!subject.last().required) continue;
    ++judged;
    const auto explains_it = [&](const std::string& workload) {
      const auto other = run.subjects.find(workload);
      return other != run.subjects.end() && other->second.last().required && !subject.degraded.empty() &&
             without(subject.degraded.back(), other->second.degraded).empty();
    };
    if (std::ranges::none_of(subject.last().workloads, explains_it)) accuse_subject(run, subject, due, found);
    if (subject.last().wanted == 0 && !subject.last().why.empty()) {
      std::string lack = subject_title(id) + " has no endpoint: " + subject.last().why;
      if (subject.began_without_replicas()) found.at({"no_endpoint", id}, subject.last().time, lack);
      else doubts.push_back(std::move(lack));
    } else if (std::string doubt = doubt_about(run, subject, due); !doubt.empty()) {
      doubts.push_back(std::move(doubt));
    }
    if (!subject.is_workload()) continue;
    if (subject.last().wanted > 0 || id.starts_with("Pod/")) has_pods = true;
    else without_pods.push_back(subject_title(id));
  }
  if (!has_pods && !without_pods.empty()) return found.cannot_tell("nothing ran at the end: " + listed(without_pods) + " asked for no pod");
  if (!doubts.empty()) return found.cannot_tell(listed(doubts, 2));
  return judged == 0 ? found.left_out() : found.held_if(run.is_whole(), counted(judged, "subject") + " healthy at the end");
}

}  // namespace

const GuaranteeType guarantee::subjects_recovered{
    .name = "subjects_recovered",
    .claim = "Each of your workloads, Services and other objects recovered in time, and stayed healthy",
    .when = "the scenario brings objects, or something kept failing in the proving period",
    .details =
        "Reads `subject` and `relapse`. Unknown if no workload asks for a pod, if a Service has no pod to select and its workload was not "
        "installed with `replicas: 0`, "
        "or if a subject is unobserved when it has to be healthy.",
    .extent = Extent::outcome,
    .judge_faults = judge_subjects,
    .traits = about_recovery};

}  // namespace skidpad::suites::core
