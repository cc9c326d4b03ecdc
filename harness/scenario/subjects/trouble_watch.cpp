#include "harness/scenario/subjects/trouble_watch.hpp"

#include "harness/check/conduct/call_record.hpp"
#include "harness/check/probes.hpp"
#include "harness/check/subjects.hpp"
#include "harness/scenario/install/stand_in_gaps.hpp"
#include "harness/scenario/probes/probe_checks.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;

namespace {

const Json& last_termination(const Json& status) {
  const Json& now = runtime::find(status, {"state", "terminated"});
  return now.is_null() ? runtime::find(status, {"lastState", "terminated"}) : now;
}

std::int64_t times_ended(const Json& status) {
  const bool awaits_restart = runtime::find(status, {"state", "running"}).is_null() && !last_termination(status).is_null();
  return runtime::integer_at(status, {"restartCount"}) + (awaits_restart ? 1 : 0);
}

bool is_meant_to_end(const Json& pod, const std::string& name) {
  for (const Json& container : runtime::list_at(pod, {"spec", "initContainers"})) {
    if (runtime::text_at(container, {"name"}) == name) return !container.contains("restartPolicy");
  }
  return runtime::text_at(pod, {"spec", "restartPolicy"}, "Always") != "Always";
}

}  // namespace

void TroubleWatch::pod_changed(const Json& before, const Json& pod) {
  const std::string id = workload_of(pod), uid = client::uid_of(pod);
  const history::SubjectSeen* const subject = board_.find(id);
  if (subject == nullptr || client::is_deleting(pod) || client::is_pod_finished(pod) || uid != client::uid_of(before)) return;
  const bool was_ready = client::is_pod_ready(before), is_ready = client::is_pod_ready(pod);
  const auto since = ready_since_.find(uid);
  if (was_ready && !is_ready && since != ready_since_.end() && since->second > reach_.last_disturbance() && !subject->node_away) {
    proving_.failed(id, "pod " + client::name_of(pod) + " lost its readiness", run_.now() - since->second);
  }
  bool has_started = !was_ready;
  for (const Json* status : container_statuses(before)) ends_.try_emplace(uid + runtime::text_at(*status, {"name"}), times_ended(*status));
  for (const Json* status : container_statuses(pod)) {
    if (std::exchange(ends_[uid + runtime::text_at(*status, {"name"})], times_ended(*status)) >= times_ended(*status)) continue;
    container_ended(pod, *status);
    has_started = true;
  }
  if (!is_ready || !has_started) return;
  if (subject->required || !board_.is_named(id) || run_.plan.scenario.install.empty()) ready_since_[uid] = run_.now();
  const bool is_stand_in = run_.driver.existing() == nullptr && runs_only_stand_ins(run_.plan.scenario.images, pod);
  proving_.started(id, (subject->required || !board_.is_named(id)) && !is_stand_in);
}

void TroubleWatch::container_ended(const Json& pod, const Json& status) {
  constexpr std::size_t logs_max = 20;
  constexpr Duration aftermath = 1min;  // for this long after a fault, it explains the exit of a running program
  const Json& end = last_termination(status);
  const std::string id = workload_of(pod);
  history::ContainerEnded ended{.pod = client::name_of(pod), .container = runtime::text_at(status, {"name"})};
  ended.reason = runtime::text_at(end, {"reason"});
  ended.exit_code = runtime::integer_at(end, {"exitCode"});
  if (ended.exit_code == 0 && is_meant_to_end(pod, ended.container)) return;
  ended.fault = reach_.killer_of(pod, ended.container, times_ended(status) - 1);

  const std::string file =
      "_exited/" + runtime::percent_encode(client::namespace_of(pod) + "_" + ended.pod + "_" + ended.container) + ".log";
  if (ended.fault.empty() && run_.plan.options.keep_log && (logs_.size() < logs_max || logs_.contains(file))) {
    ended.log = *logs_.insert(file).first;
    const std::string log = client::types::pods.path(client::namespace_of(pod)) + "/" + ended.pod + "/log?tailLines=1000&container=";
    run_.tasks.spawn("log", keep_log(log + ended.container, file, runtime::find(status, {"state", "terminated"}).is_null()));
  }
  run_.recorder.event(run_.now(), id, ended);
  if (ended.reason == "OOMKilled") run_.observer.note("container " + ended.container + " of pod " + ended.pod + " was OOMKilled");
  if (!ended.fault.empty() || !board_.find(id)->required) return;

  const auto began = client::time_at(end, {"startedAt"}), finished = client::time_at(end, {"finishedAt"});
  const Duration ran = began && finished ? *finished - *began : Duration::zero();
  const bool is_explained = run_.now() - reach_.last_disturbance() < std::min(ran - 1s, aftermath);
  const std::string why = "container " + ended.container + " of pod " + ended.pod +
                          (ended.reason == "OOMKilled" ? " was OOMKilled" : " exited with code " + std::to_string(ended.exit_code));
  proving_.failed(id, why, is_explained ? Duration::zero() : ran);
}

Task<void> TroubleWatch::keep_log(std::string target, std::string file, bool has_restarted) {
  if (has_restarted) target += "&previous=true";
  auto reading = run_.admin->raw("GET", std::move(target));
  const auto log = co_await runtime::with_timeout(run_.runtime, 5s, std::move(reading));
  if (log && !log.value().empty()) run_.plan.options.keep_log(file, log.value());
}

/// Whether the probe still meets its required success ratio, measured over its most recent requests, back to the last ten failures.
bool TroubleWatch::keeps_share(const history::Operation& request) {
  constexpr std::size_t failures_max = 10;
  const Ratio share = *run_.plan.scenario.steady_state.probe_success;
  Requests& requests = requests_[request.workload];
  ++requests.count;
  if (request.outcome == history::Outcome::ok) return true;
  requests.failed.push_back(requests.count);
  if (requests.failed.size() <= failures_max) return true;
  const std::uint64_t sent = requests.count - requests.failed[requests.failed.size() - 1 - failures_max];
  return (sent - failures_max) * share.denominator >= sent * share.numerator;
}

void TroubleWatch::take(const history::Operation& request) {
  if (request.operation != "probe" || check::is_api_target(request.target)) return;
  if (request.outcome == history::Outcome::ok) proving_.answered("probe " + request.workload);
  if (tolerates_failed_probes(run_.plan.scenario) && keeps_share(request)) return;
  if (request.outcome != history::Outcome::ok) return proving_.failed_again("probe " + request.workload, request.error);
  const Duration took = *request.returned - request.call;
  if (!run_.faults_began) return latencies_[request.workload].push_back(took);
  const Duration slow = check::slow_answer(run_.plan.header.expectations, request.workload);
  if (took <= slow || took <= slow + check::usual_latency(latencies_[request.workload])) return;
  proving_.failed_again("probe " + request.workload, "answered after " + check::describe(took));
}

/// Skips workloads, which are tracked through their pods.
void TroubleWatch::subject_changed(const history::SubjectSeen& seen) {
  if (!seen.required || !seen.workloads.empty() || check::is_workload_id(seen.subject)) return;
  const bool was_degraded = std::exchange(is_degraded_[seen.subject], seen.is_degraded());
  if (was_degraded == seen.is_degraded()) return;
  if (was_degraded) {
    ready_since_[seen.subject] = seen.time;
    return proving_.started(seen.subject, false);
  }
  const Duration since = ready_since_[seen.subject], calm_for = seen.time - reach_.last_disturbance();
  const bool is_unexplained = calm_for > check::heard_late_max && board_.pods().healthy >= board_.pods().wanted;
  if (since > reach_.last_disturbance()) proving_.failed(seen.subject, seen.why, seen.time - since);
  else if (is_unexplained) proving_.failed(seen.subject, seen.why, std::min<Duration>(calm_for, 1min));
}

/// Allows one burst of writes. Repeated bursts need this check, because the pauses between them would look like rest.
void TroubleWatch::follow_burst(const history::ControllerCall& call, const history::ConductAsked& conduct) {
  constexpr Duration window = 10s;
  Burst& burst = bursts_[call.subject + " " + call.in_words()];
  if (call.time - burst.began > window) burst = {.began = call.time};
  if (++burst.changes != conduct.writes_per_second_max() * (window / 1s) + 1) return;
  const std::string source = "controller " + call.subject, why = "it writes in bursts; the last: " + call.in_words();
  proving_.failed_again(source, why);
  proving_.failed(source, why, window);
}

/// Also detects a controller that keeps creating objects slowly, because the pauses between them would look like rest.
void TroubleWatch::take(const history::Event& event) {
  if (event.kind == history::event_kind::object) proving_.cluster_changed();
  if (event.kind == history::SubjectSeen::kind) subject_changed(history::typed<history::SubjectSeen>(event));
  if (event.kind == history::ConductAsked::kind) conducts_[event.subject] = history::typed<history::ConductAsked>(event);
  if (event.kind != history::ControllerCall::kind) return;
  const auto call = history::typed<history::ControllerCall>(event);
  const history::ConductAsked& conduct = conducts_[call.subject];
  if (!call.is_change() || check::is_exempt(call, conduct.periodic)) return;
  follow_burst(call, conduct);
  if (call.verb != "create" || !call.subresource.empty()) return;
  const Duration before = std::exchange(created_at_[call.subject + " " + call.resource], call.time);
  if (before <= reach_.last_disturbance() || call.time - before < conduct.rests_for() * 4 / 5) return;
  proving_.failed("controller " + call.subject, "it keeps creating objects; the last: " + call.in_words(), call.time - before);
}

}  // namespace skidpad::scenario
