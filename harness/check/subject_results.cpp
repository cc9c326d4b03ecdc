#include "harness/check/subject_results.hpp"

#include "harness/check/describe.hpp"
#include "harness/history/controller_calls.hpp"
#include "harness/history/object_events.hpp"

namespace skidpad::check {
namespace {

std::vector<Restarts> restarts_of(const Observed& run, const Subject& subject) {
  std::map<std::string, std::vector<const history::ContainerEnded*>> by_container;
  for (const auto* const exit : subject.exits) {
    if (exit->fault.empty()) by_container[exit->container].push_back(exit);
  }
  std::vector<Restarts> all;
  for (const auto& [container, exits] : by_container) {
    const history::ContainerEnded& last = *exits.back();
    std::string why = last.reason;
    for (const auto* const told : run.all<KubernetesEvent>()) {
      if (told->reason == "Killing" && told->subject == "Pod/" + last.pod && told->time <= last.time + heard_late_max) why = told->message;
    }
    const std::string text = "container " + container + " exited " + counted(exits.size(), "time") +
                             " although no fault hit it, last in pod " + last.pod + " at " + describe(last.time) + " with exit code " +
                             std::to_string(last.exit_code);
    all.push_back({why.empty() ? text : text + " (" + why + ")", last.log});
  }
  return all;
}

std::string evidence_for(const JudgedRun& run, const Subject& subject, const SubjectResult& result) {
  std::string text = subject.last().no_status ? "no status" : "status";
  if (subject.last().stand_in) text += " (stand-in)";
  if (!subject.probes.empty()) text = "requests";
  if (!result.unobserved.empty()) text += "; unobserved for " + describe(total_of(result.unobserved));
  return result.down.empty() || subject.has_limit(run.expected) ? text : text + "; no limit set";
}

void set_recovery_time(const JudgedRun& run, SubjectResult& result, Duration last = Duration::min()) {
  for (const auto* const times : {&result.degraded, &result.down}) {
    for (const Interval time : *times) last = std::max(last, time.end);
  }
  if (result.is_healthy && run.recovery.injected && last >= *run.recovery.injected) result.recovery_time = run.recovery.since_fault(last);
}

SubjectResult result_of(const JudgedRun& run, const Subject& subject, const std::set<std::string>& accused) {
  SubjectResult result{.id = subject.id, .has_failed = accused.contains(subject.id), .degraded = subject.degraded, .down = subject.down};
  const auto* const first = subject.states.front();
  const auto shortage = [&subject](const auto* state) {
    return std::pair(subject.is_service() ? 0 : std::max<std::int64_t>(state->wanted - state->ready, 0), -state->ready);
  };
  const auto* const worst = std::ranges::max(subject.states, {}, shortage);
  result.lowest = worst->ready;
  result.wanted = std::max(worst->wanted, subject.is_service() ? first->ready : 0);
  result.is_healthy = !subject.last().is_degraded();
  result.rests_on_status = subject.probes.empty();
  result.is_stand_in = subject.last().stand_in;
  if (result.rests_on_status) result.unobserved = subject.unobserved;
  if (subject.last().ready > 0 || subject.has_limit(run.expected)) result.down = subject.absent;
  std::set<std::string> sources{subject.id};
  for (const ProbeSummary& probe : run.probes) {
    if (!subject.probes.contains(probe.probe)) continue;
    sources.insert("probe " + probe.probe);
    result.has_failed |= accused.contains(probe.probe) || accused.contains("probe " + probe.probe);
    result.is_healthy &= probe.gaps.empty() || probe.gaps.back().ended;
    std::ranges::copy(probe.gap_times(), std::back_inserter(result.down));
  }
  result.down = merged_within(run.period(), result.down);
  Duration relapsed = Duration::min();
  for (const auto* const relapse : run.relapses) {
    if (!sources.contains(relapse->subject)) continue;
    relapsed = relapse->time;
    result.is_healthy &= !relapse->last;
  }
  set_recovery_time(run, result, relapsed);
  result.evidence = evidence_for(run, subject, result);
  result.restarts = restarts_of(run, subject);
  return result;
}

SubjectResult result_of_data(const JudgedRun& run, const DataAccount& data, const std::set<std::string>& accused) {
  SubjectResult result{.id = history::data_subject, .has_failed = accused.contains(history::data_subject), .wanted = 1, .down = data.gaps};
  result.lowest = data.gaps.empty() ? 1 : 0;
  result.is_healthy = !data.is_last_gap_open;
  result.evidence = data.tally();
  set_recovery_time(run, result);
  return result;
}

SubjectResult result_of_cluster(const JudgedRun& run) {
  SubjectResult result{.id = "cluster", .down = merged_within(run.period(), run.outages("api")), .evidence = "nodes, etcd, API"};
  for (const LayerRecovery& layer : run.recovery.layers) {
    if (layer.layer == "workload" || layer.layer == "objects") continue;
    if (layer.layer == "nodes") std::tie(result.lowest, result.wanted) = std::pair(layer.lowest, layer.wanted);
    result.degraded.insert(result.degraded.end(), layer.lacking.begin(), layer.lacking.end());
    result.is_healthy &= layer.is_whole;
    result.has_failed |= layer.is_judged && !layer.is_whole && run.is_whole();
  }
  if (!result.is_healthy && !result.has_failed && run.is_whole()) result.evidence += "; nothing was to replace the node";
  set_recovery_time(run, result);
  return result;
}

}  // namespace

std::vector<SubjectResult> subject_results(const JudgedRun& run, const std::vector<Guarantee>& guarantees) {
  if (run.subjects.empty() && !run.data) return {};
  std::set<std::string> accused;
  for (const Guarantee& guarantee : guarantees) {
    for (const Violation& violation : guarantee.violations) accused.insert({violation.charge.subject, violation.charge.about});
  }
  for (const auto* const controller : run.all<history::CallsBegan>()) {
    const auto is_it = [controller](const std::string& name) {
      return name == "controller " + controller->subject || name.starts_with(controller->deployment + "-");
    };
    if (std::ranges::any_of(accused, is_it)) accused.insert("Deployment/" + controller->namespace_name + "/" + controller->deployment);
  }
  std::vector<SubjectResult> results;
  for (const auto& [id, subject] : run.subjects) results.push_back(result_of(run, subject, accused));
  // A stuck object fails too, such as a rollout that never ends while all the old pods serve.
  for (const auto* const stuck : run.all<history::StuckObject>()) {
    const auto row = std::ranges::find(results, stuck->subject, &SubjectResult::id);
    if (row == results.end() || !accused.contains(std::string(history::objects_layer))) continue;
    row->has_failed = true;
    row->is_healthy = false;
    row->recovery_time.reset();
  }
  std::ranges::stable_sort(results, {}, [&run](const SubjectResult& one) {
    return std::tuple(!one.has_failed, one.is_healthy && !one.recovery_time, !run.subjects.at(one.id).is_workload());
  });
  if (run.data) {
    const SubjectResult data = result_of_data(run, *run.data, accused);
    results.insert(data.has_failed ? results.begin() : std::ranges::find(results, false, &SubjectResult::has_failed), data);
  }
  results.push_back(result_of_cluster(run));
  return results;
}

const SubjectResult* longest_down_by_status(const std::vector<SubjectResult>& results) {
  const auto downtime = [](const SubjectResult& one) { return one.rests_on_status ? total_of(one.down) : Duration::zero(); };
  const auto worst = std::ranges::max_element(results, {}, downtime);
  return worst == results.end() || downtime(*worst) == Duration::zero() ? nullptr : &*worst;
}

}  // namespace skidpad::check
