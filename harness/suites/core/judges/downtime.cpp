// How long users waited, against the scenario's limits: for all gaps of a probe together, and for the longest.
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

std::optional<Duration> limit_of(const std::map<std::string, Duration>& limits, const std::string& probe) {
  const auto found = limits.find(probe);
  return found == limits.end() ? std::nullopt : std::optional(found->second);
}

/// Why an outage above the limit may have gone unseen; "" if that is impossible. No probe has a resolution below one second.
std::string too_rare(const Observed& run, const ProbeSummary& probe, Duration limit) {
  const Duration unseen_max = std::max<Duration>(limit, 1s);
  const std::string beside = ", and the limit is " + describe(limit);
  if (probe.silence_longest > unseen_max) {
    return probe.probe + " was not sent for " + describe(probe.silence_longest) + " from " + describe(probe.silence_begin) + beside;
  }
  const Duration begin = run.phase("faults").value_or(probe.probed.begin), end = run.phase("steady_state_after").value_or(probe.probed.end);
  if (probe.probed.begin - begin > unseen_max) return probe.probe + " was first sent at " + describe(probe.probed.begin) + beside;
  // A probe that is under way when the run ends is not recorded.
  if (end - probe.probed.end > unseen_max + 1s + (probe.is_users ? probe.latency_p50 : Duration::zero())) {
    return probe.probe + " was last answered at " + describe(probe.probed.end) + ", " + describe(end - probe.probed.end) +
           " before the end" + beside;
  }
  return "";
}

std::string why_down(const ProbeSummary& probe, const Gap& gap) { return probe.is_users ? ": " + gap.first_error : ""; }

/// Adds to `unseen` where evidence is missing. Returns the longest downtime of the subjects that the name refers to.
Duration judge_downtime_of_subjects(const Observed& run, const Subjects& subjects, const std::vector<ProbeSummary>& probes,
                                    const std::string& name, Findings& found, std::vector<std::string>& unseen) {
  const auto sum_max = limit_of(run.expected.downtime_max, name), gap_max = limit_of(run.expected.gap_max, name);
  std::optional<Duration> most;
  for (const auto& [id, subject] : subjects) {
    const auto has_served = [](const auto* state) { return state->ready > 0 && !state->no_status; };
    if (!subject.is_called(name) || std::ranges::none_of(subject.states, has_served)) continue;
    const std::string title = subject_title(id);
    std::vector<Interval> down = subject.absent;
    for (const ProbeSummary& probe : probes) {
      if (subject.probes.contains(probe.probe)) std::ranges::copy(probe.gap_times(), std::back_inserter(down));
    }
    down = merged_within({subject.states.front()->time, run.end}, down);
    most = std::max(most.value_or(Duration::zero()), total_of(down));
    if (sum_max) {
      found.added_up({"sum", id}, down, *sum_max, title + " was down " + describe(total_of(down)) + ", allowed " + describe(*sum_max));
    }
    for (const Interval time : down) {
      if (gap_max) {
        found.lasted({"gap", id}, time, *gap_max,
                     title + " was down " + describe(time.length()) + " at a time, allowed " + describe(*gap_max));
      }
    }
    down.insert(down.end(), subject.unobserved.begin(), subject.unobserved.end());
    down = merged_within({Duration::zero(), run.end}, down);
    const bool may_be_over = total_of(down) > sum_max.value_or(Duration::max()) || longest_of(down) > gap_max.value_or(Duration::max());
    if (may_be_over) {
      unseen.push_back(title + " was unobserved for " + describe(total_of(subject.unobserved)) +
                       "; a limit on a probe would show whether it was down");
    }
  }
  if (!most) unseen.push_back("no subject " + name + " was ever seen to work");
  return most.value_or(Duration::zero());
}

Findings judge_downtime(const Observed& run) {
  Findings found;
  std::set<std::string> limited;
  for (const auto* const limits : {&run.expected.downtime_max, &run.expected.gap_max}) {
    for (const auto& [probe, limit] : *limits) limited.insert(probe);
  }
  if (limited.empty()) return found.nothing_to_judge("no downtime limit is set");

  const std::vector<ProbeSummary> probes = summarise_probes(run);
  const Subjects subjects = subjects_of(run);
  std::vector<std::string> unseen;
  std::string reason;
  for (const std::string& name : limited) {
    if (name.find('/') != std::string::npos) {
      reason +=
          (reason.empty() ? "" : "; ") + name + " down " + describe(judge_downtime_of_subjects(run, subjects, probes, name, found, unseen));
      continue;
    }
    const auto probe = std::ranges::find(probes, name, &ProbeSummary::probe);
    if (probe == probes.end()) {
      unseen.push_back(name + " was never sent");
      continue;
    }
    if (probe->answered == 0) found.within({"never_answered", name}, probe->probed, name + " never answered");
    const auto sum_max = limit_of(run.expected.downtime_max, name), gap_max = limit_of(run.expected.gap_max, name);
    if (sum_max) {
      found.added_up({"sum", name}, probe->gap_times(), *sum_max,
                     name + " down " + describe(probe->downtime) + ", allowed " + describe(*sum_max) +
                         (probe->is_users ? ": " + probe->main_cause() : ""));
    }
    found.notes.push_back(name + ": " + std::to_string(probe->answered) + " of " + std::to_string(probe->sent) + " answered, " +
                          describe(probe->downtime) + " down in " + counted(probe->gaps.size(), "gap") + ", longest " +
                          describe(probe->gap_longest));
    for (const Gap& gap : probe->gaps) {
      if (gap_max) {
        found.lasted({"gap", name}, {gap.begin, gap.end}, *gap_max,
                     name + " gap of " + describe(gap.end - gap.begin) + ", allowed " + describe(*gap_max) + why_down(*probe, gap));
      }
      found.notes.push_back(name + ": gap " + describe(gap.begin) + " to " + describe(gap.end) + (gap.ended ? "" : " (still down)") + ", " +
                            counted(gap.probes_failed, "probe") + " failed" + (gap.first_error.empty() ? "" : ": " + gap.first_error));
    }
    if (std::string why = too_rare(run, *probe, std::min(sum_max.value_or(Duration::max()), gap_max.value_or(Duration::max())));
        !why.empty()) {
      unseen.push_back(std::move(why));
    }
    reason += (reason.empty() ? "" : "; ") + name + " down " + describe(probe->downtime) +
              (gap_max ? ", at most " + describe(probe->gap_longest) + " at a time" : "");
  }
  return unseen.empty() ? found.held(std::move(reason)) : found.cannot_tell(listed(unseen));
}

/// Reads and writes are judged separately: a full store still answers reads.
Findings judge_served_again(const Observed& run) {
  Findings found;
  struct Failures {
    Interval time;
    std::size_t count = 0;
    std::string error;
  };
  std::map<std::pair<std::string, std::string>, Failures> unserved;  ///< since the last success, by workload and kind of request
  for (const history::Operation& operation : run.operations) {
    if (operation.operation.starts_with("watch_") || history::is_about_data(operation)) continue;
    Failures& failures = unserved[{operation.workload, operation.operation == "get"     ? "read"
                                                       : operation.operation == "probe" ? "request"
                                                                                        : "write"}];
    if (operation.outcome == history::Outcome::ok) {
      failures = {};
    } else {
      failures = {{failures.count == 0 ? operation.call : failures.time.begin, operation.returned.value_or(operation.call)},
                  failures.count + 1,
                  operation.error.empty() ? failures.error : operation.error};
    }
  }
  const Duration last_look = run.phase("steady_state_after").value_or(run.end);
  for (const auto& [of, failures] : unserved) {
    if (failures.count < 2 || failures.time.length() < heard_late_max || failures.time.end < last_look - heard_late_max) continue;
    found.missed({"unserved", of.first}, {failures.time.end, failures.time.end},
                 "every " + of.second + " of " + of.first + " failed from " + describe(failures.time.begin) + " to the end" +
                     (failures.error.empty() ? "" : ": " + failures.error));
  }
  return unserved.empty() ? found.nothing_to_judge("the run has no traffic and no probe") : found.held("no kind of request kept failing");
}

}  // namespace

const GuaranteeType guarantee::downtime_within_limit{.name = "downtime_within_limit",
                                                     .claim = "Downtime stayed within the scenario's limits",
                                                     .when = "`expect.downtime_max` or `expect.gap_max` is set",
                                                     .details =
                                                         "Reads the probes in history.jsonl, and `subject`. A subject that was unobserved "
                                                         "for so long that it may be over its limit makes it unknown.",
                                                     .judge = judge_downtime};

const GuaranteeType guarantee::clients_served_again{.name = "clients_served_again",
                                                    .claim = "At the end, the reads, writes and probes of all clients succeeded",
                                                    .when = "there is traffic or a probe",
                                                    .details = "Reads the last operations of each client.",
                                                    .extent = Extent::outcome,
                                                    .judge = judge_served_again,
                                                    .traits = about_recovery};

}  // namespace skidpad::suites::core
