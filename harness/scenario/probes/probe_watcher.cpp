#include "harness/scenario/probes/probe_watcher.hpp"

#include <list>

#include "harness/check/probes.hpp"
#include "harness/scenario/probes/probe_checks.hpp"
#include "harness/scenario/probes/probe_files.hpp"
#include "harness/scenario/probes/route.hpp"
#include "harness/scenario/subjects/proving.hpp"
#include "harness/scenario/words.hpp"
#include "harness/scenario/planning/workload_objects.hpp"

namespace skidpad::scenario::probes {
namespace {

using namespace std::chrono_literals;

// For a probe that has never succeeded: how long it may keep timing out, and how long its target may be missing.
constexpr Duration hanging_max = 10s, missing_max = 1min;

std::unique_ptr<Question> make_question(Setting setting) {
  switch (setting.probe.kind) {
    case ProbeKind::dns: return make_dns_question(setting);
    case ProbeKind::command: return make_command_question(setting);
    case ProbeKind::metrics: return make_metrics_question(setting);
    default: return make_server_question(setting);
  }
}

class RunningProbe {
 public:
  explicit RunningProbe(Setting setting) : setting_(setting), run_(setting.run), probe_(setting.probe), question_(make_question(setting)) {}

  Task<void> run(std::size_t client = 0, Duration delay = {}) {
    if (client > 0) co_await run_.runtime.sleep_for(delay);
    for (;;) {
      const Duration called = run_.now();
      under_way_since_ = called;
      wake_.reset();
      auto asking = question_->ask();
      const auto answer = co_await runtime::with_timeout<void>(run_.runtime, setting_.timeout(), std::move(asking));
      under_way_since_.reset();
      note(called, answer);
      if (has_succeeded_) record(called, client);
      if (answer && client == 0) add_clients(run_.now() - called);
      const Duration interval = run_.plan.resolved(probe_.interval);
      (void)co_await wake_.wait_for(run_.runtime,
                                    std::max<Duration>(called + (error_ ? std::min<Duration>(interval, 5s) : interval) - run_.now(), 1ms));
    }
  }

  /// Port forwarding may be forbidden, and does not reach a server that listens only on its pod's address.
  Task<void> try_endpoints() {
    if (is_pod_network_routed(run_)) co_return;
    const Duration began = run_.now();
    const auto answer = co_await question_->ask_each_endpoint(setting_.timeout());
    forwarding_time_ = run_.now() - began;
    reaches_endpoints_ = answer.has_value();
    if (answer) co_return;
    const std::string why = "its endpoints cannot be asked one by one: " + setting_.secrets.redact(answer.error().message);
    run_.recorder.event(run_.now(), "probe " + probe_.name, history::Untested{.why = why});
  }

  Task<void> ask_each_endpoint() {
    if (!reaches_endpoints_) co_return;
    const Duration slow =
        forwarding_time_ + check::usual_latency(latencies_) + check::slow_answer(run_.plan.header.expectations, probe_.name);
    const auto answer = co_await question_->ask_each_endpoint(std::min(slow, setting_.timeout()));
    if (!answer) run_.proving->failed("probe " + probe_.name, setting_.secrets.redact(answer.error().message));
  }

  /// The next attempt does not wait for the interval.
  void hurry() { wake_.set(); }
  bool has_result_since(Duration time) const { return last_called_ >= time; }

  /// Ends the run if the probe will never succeed. @param is_last_look  there is no more time
  void refuse_if_hopeless(bool is_last_look) const {
    if (has_succeeded_) return;
    const auto has_lasted = [&](Duration time) { return is_last_look || last_returned_ - failing_since_ >= time; };
    if (!error_ && is_last_look) {
      run_.refuse(probe_key(setting_.index), "has not ended within `steady_state.within`; expected a probe that ends");
    }
    if (!error_) return;
    if (error_->code == ErrorCode::timeout && has_lasted(hanging_max)) {
      run_.refuse(probe_key(setting_.index), "never ends within its timeout of " + to_text(probe_.timeout) +
                                                 ", before any fault; expected a probe that ends, or a longer `timeout`");
    }
    const std::string field = blamed_field(*error_);
    if (field.empty()) return;
    if (error_->code == ErrorCode::unsupported) throw RunAborted{"not_applicable", "probe " + probe_.name + ": " + error_->message};
    if (error_->code == ErrorCode::invalid) run_.refuse(field, error_->message);
    if (has_lasted(missing_max)) run_.refuse(field, error_->message + "; expected something that is there before the faults");
  }

  Condition condition() const {
    const bool hangs = under_way_since_ && run_.now() - *under_way_since_ > 2 * slowest_success_ + 2s;
    std::string observed = hangs || !has_succeeded_ ? "is waiting for an answer" : "succeeds";
    if (error_) observed = (has_succeeded_ ? "fails: " : "has never succeeded: ") + error_->message;
    return {.name = "probe " + probe_.name,
            .ok = has_succeeded_ && (is_counted_ || (!error_ && !hangs)),
            .observed = observed,
            .expected = "success"};
  }

 private:
  /// Adds clients once the second success has shown how long an answer takes. With only one request in flight, it would be luck whether a
  /// pod is stopped during a request.
  void add_clients(Duration took) {
    constexpr std::int64_t unasked_max = 8;
    if (probe_.kind != ProbeKind::http || ++successes_ != 2) return;
    const Duration interval = run_.plan.resolved(probe_.interval);
    const std::int64_t clients = probe_.clients ? *probe_.clients : std::min(took / interval + 1, unasked_max);
    for (std::int64_t client = 1; client < clients; ++client) {
      run_.tasks.spawn("probe", run(std::size_t(client), std::max(took, interval) * client / clients));
    }
  }

  void note(Duration called, const Result<void>& answer) {
    last_called_ = std::max(last_called_, called);
    last_returned_ = run_.now();
    if (answer) {
      has_succeeded_ = true;
      slowest_success_ = std::max(slowest_success_, last_returned_ - called);
      if (!run_.faults_began) latencies_.push_back(last_returned_ - called);
      return error_.reset();
    }
    if (!error_ || error_->code != answer.error().code) failing_since_ = called;
    error_ = answer.error();
    const bool timed_out = error_->code == ErrorCode::timeout && last_returned_ - called >= setting_.timeout();
    error_->message = timed_out ? "timed out after " + to_text(probe_.timeout) : setting_.secrets.redact(error_->message);
  }

  /// Judges recognize the probe's target by the beginning of this text: see check::ProbeSummary.
  std::string target() const {
    if (probe_.kind == ProbeKind::http && asks_workload(run_.plan.scenario, probe_)) return "Service/" + *probe_.service + probe_.path;
    return std::string(to_word(probe_.kind)) + " " + Redactor().redact(question_->subject());
  }

  void record(Duration called, std::size_t client) {
    Result<void> answer = runtime::success();
    if (error_) answer = *error_;
    workload::ProbeTally uncounted;
    workload::record_probe(run_.recorder, is_counted_ ? run_.workload->probes() : uncounted,
                           {.name = probe_.name, .target = target_, .client = client}, called, last_returned_, answer);
  }

  Setting setting_;
  RunContext& run_;
  const Probe& probe_;
  std::unique_ptr<Question> question_;
  std::string target_ = target();
  bool is_counted_ = counts_for_probe_success(run_.plan.scenario, probe_);
  runtime::Event wake_;
  std::optional<Duration> under_way_since_;
  Duration last_called_{}, last_returned_{};  ///< of the last attempt that has ended
  std::optional<Error> error_;  ///< of that attempt, redacted
  Duration failing_since_{};  ///< with that error's code
  Duration slowest_success_{}, forwarding_time_{};
  std::vector<Duration> latencies_;  ///< before the faults
  std::size_t successes_ = 0;
  bool has_succeeded_ = false, reaches_endpoints_ = true;
};

class ProbeWatcher final : public Watcher {
 public:
  using Watcher::Watcher;

  void begin_before_creation() override {
    if (const auto problem = find_unusable_secret(run_.plan.scenario)) run_.refuse(problem->path, problem->what);
  }

  Task<void> prepare() override {
    const Scenario& scenario = run_.plan.scenario;
    for (std::size_t index = 0; index < scenario.probes.size(); ++index) {
      const Probe& probe = scenario.probes[index];
      for (const auto& [key, source] : secrets_of(probe)) (void)secrets_.read(*source);  // one probe's answer may contain another's secret
      if (!is_basic(scenario, probe)) probes_.emplace_back(Setting{run_, probe, index, secrets_});
    }
    for (RunningProbe& probe : probes_) run_.tasks.spawn("probe", probe.run());
    co_return;
  }

  void add_conditions(std::vector<Condition>& conditions) const override {
    is_rest_steady_ = std::ranges::all_of(conditions, &Condition::ok);
    for (const RunningProbe& probe : probes_) {
      if (is_rest_steady_) probe.refuse_if_hopeless(false);
      conditions.push_back(probe.condition());
    }
  }

  void gave_up(const std::string& /*reason*/) override {
    if (!is_rest_steady_) return;
    for (const RunningProbe& probe : probes_) probe.refuse_if_hopeless(true);
  }

  Task<void> look_before_faults() override {
    for (RunningProbe& probe : probes_) co_await probe.try_endpoints();
  }

  Task<void> ask_each_endpoint() override {
    const Scenario& scenario = run_.plan.scenario;
    if (tolerates_failed_probes(scenario)) co_return;
    for (RunningProbe& probe : probes_) co_await probe.ask_each_endpoint();
    for (const Probe& probe : scenario.probes) {
      if (probe.service && is_basic(scenario, probe) && is_pod_network_routed(run_)) co_await ask_each_workload_pod(probe);
    }
  }

  /// However long its interval, each probe is sent once more after the recovery.
  Task<void> stay_idle() override {
    const Duration recovered = run_.now();
    for (RunningProbe& probe : probes_) probe.hurry();
    for (const RunningProbe& probe : probes_) {
      while (!probe.has_result_since(recovered)) co_await run_.runtime.sleep_for(20ms);
    }
  }

  Task<void> audit() override {
    for (std::size_t index = 0; const EndCommand& command : run_.plan.scenario.expect.commands) {
      Probe probe = command.probe;
      probe.timeout = command.timeout.value_or(parse_time_span("1m").value.value());
      const Setting setting{run_, probe, index, secrets_};
      const std::unique_ptr<Question> question = make_command_question(setting);
      const auto answer = co_await runtime::with_timeout<void>(run_.runtime, setting.timeout(), question->ask(), question->subject());
      history::CommandRan ran{.exited = answer || answer.error().code == ErrorCode::unavailable};
      if (!answer) ran.why = secrets_.redact(answer.error().message);
      run_.recorder.event(run_.now(), end_command_key(index++), std::move(ran));
    }
  }

 private:
  Task<void> ask_each_workload_pod(const Probe& probe) {
    const std::string& app = std::ranges::find(run_.plan.scenario.workload.deployments, probe.service, &WorkloadDeployment::service)->name;
    const Duration patience = std::min(run_.plan.resolved(probe.timeout), check::slow_answer(run_.plan.header.expectations, probe.name));
    const std::vector<client::ObjectPointer> pods = run_.subjects->ready_pods();
    for (const client::ObjectPointer& pod : pods) {
      if (client::namespace_of(*pod) != run_.plan.workload_namespace || runtime::text_at(client::labels_of(*pod), {"app"}) != app) continue;
      const runtime::Endpoint at{runtime::text_at(*pod, {"status", "podIP"}), workload_port};
      workload::HttpQuestion question(run_.runtime, {at}, probe.path, patience);
      const auto answer = co_await question.ask();
      if (!answer) co_return run_.proving->failed("probe " + probe.name, "pod " + client::key_of(*pod) + ": " + answer.error().message);
    }
  }

  Redactor secrets_;
  std::list<RunningProbe> probes_;
  mutable bool is_rest_steady_ = false;  ///< whether the other conditions held at the last check; if not, the probe may not be to blame
};

}  // namespace
}  // namespace skidpad::scenario::probes

std::unique_ptr<skidpad::scenario::Watcher> skidpad::scenario::make_probe_watcher(RunContext& run) {
  return std::make_unique<probes::ProbeWatcher>(run);
}
