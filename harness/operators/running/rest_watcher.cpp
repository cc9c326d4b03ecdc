#include "harness/operators/running/rest_watcher.hpp"

#include "harness/check/conduct/call_record.hpp"
#include "harness/driver/shows_load.hpp"
#include "harness/operators/baseline/revision_history.hpp"
#include "harness/operators/disturbances/trial_disturbances.hpp"
#include "harness/operators/running/idle_clock.hpp"
#include "harness/operators/running/object_log.hpp"
#include "harness/operators/running/process_log.hpp"
#include "harness/scenario/own/controller_logs.hpp"
#include "harness/scenario/own/own_controllers.hpp"

namespace skidpad::operators {

using runtime::Instant;

namespace {

using namespace std::chrono_literals;

bool runs_all_containers(const Json& pod) {
  const Json& statuses = runtime::list_at(pod, {"status", "containerStatuses"});
  return std::all_of(statuses.begin(), statuses.end(),
                     [](const Json& status) { return runtime::find(status, {"state"}).contains("running"); });
}

/// Adjusts a controller's probes. Otherwise every trial would wait out their delays, and on a busy host their timeouts would restart the
/// controller. The probes tolerate failures for at least as long as before.
void fit_probes_to_trial(Json& container) {
  constexpr std::int64_t slow_start_seconds = 300;
  if (!container.contains("startupProbe") && container.contains("livenessProbe")) {
    container["startupProbe"] = Json(container["livenessProbe"]);
  }
  for (const std::string name : {"startupProbe", "readinessProbe", "livenessProbe"}) {
    if (!runtime::find(container, {name}).is_object()) continue;
    Json& probe = container[name];
    const auto number = [&probe](const char* key, std::int64_t usual) {
      return std::clamp<std::int64_t>(runtime::integer_at(probe, {key}), usual, 10'000);
    };
    probe["timeoutSeconds"] = number("timeoutSeconds", 10);
    if (name == "livenessProbe") continue;
    probe["failureThreshold"] = number("initialDelaySeconds", 0) + number("periodSeconds", 10) * number("failureThreshold", 3) +
                                (name == "startupProbe" ? slow_start_seconds : 0);
    probe["initialDelaySeconds"] = 0;
    probe["periodSeconds"] = 1;
  }
}

class RestWatcher final : public scenario::RestWatch, history::EventListener {
 public:
  RestWatcher(scenario::RunContext& run, scenario::SteadyStateWatch& steady_state)
      : RestWatch(run),
        recorder_(run.recorder),
        steady_state_(steady_state),
        trial_(run.plan.scenario.trial),
        objects_(run),
        processes_(run, objects_.form()) {
    if (trial_ && trial_->patience) patience_ = patience_with_difference_ = run.plan.resolved(*trial_->patience);
    if (trial_) baseline_ = run.plan.undisturbed.get();
    recorder_.add_listener(*this);
  }
  ~RestWatcher() override { recorder_.remove_listener(*this); }

  void begin_before_creation() override {
    if (!trial_) return;
    recorder_.event(
        run_.now(), "run",
        TrialBegan{
            .disturbed = !trial_->disturb.empty(), .baseline = baseline_ != nullptr ? encode(*baseline_) : "", .ignored = trial_->ignore});
    run_.view->pod_informer().add_handler(client::on_any_change([this](const client::ObjectPointer& pod) {
      if (client::annotation(*pod, cluster::proxy_annotation).empty()) return;  // the pod predates the trial, and is about to be replaced
      for (const std::string& name : controllers_) {
        if (run_.own->find(name)->find_pod(client::name_of(*pod)) == pod) processes_.see(name, *pod);
      }
    }));
  }

  Task<void> before_install() override {
    objects_.begin_step(0);
    objects_.start();
    co_return;
  }

  void adjust_manifest(Json& object) override {
    if (!trial_ || client::annotation(runtime::find(object, {"spec", "template"}), cluster::proxy_annotation).empty()) return;
    for (Json& container : object["spec"]["template"]["spec"]["containers"]) fit_probes_to_trial(container);
  }

  Task<void> audit() override { return processes_.finish(); }
  Task<void> diagnose() override { return processes_.finish(); }

  Task<void> begin_step(std::size_t step) override {
    step_ = static_cast<std::int64_t>(step);
    co_await disturbances_.begin_step(static_cast<std::uint32_t>(step));
    began_ = run_.now();
    if (step_ == 1) first_step_ = {began_, run_.view->newest_revision()};
    objects_.begin_step(step_);
    recorder_.event(began_, "run", history::StepBegan{.step = step_});
  }

  void note_step_on(const client::ResourceType& type, const Json& object, bool is_new) override {
    objects_.note_step_on(type, object, is_new);
  }
  const std::string& given_up() const override { return given_up_; }

  Task<void> await_rest(Instant not_before, std::function<bool()> is_recovering) override {
    if (!given_up_.empty() || std::exchange(rested_step_, step_) == step_) co_return;
    runtime::TaskGroup looks(run_.background);
    if (step_ > 0) looks.spawn("steady_state", steady_state_.look_on());
    if (not_before > run_.runtime.now()) co_await run_.runtime.sleep_until(not_before);
    bool is_reached = co_await await_quiet(is_recovering);
    while (is_reached && disturbances_.go_on_at_rest()) {
      disturbed_at_ = run_.now();
      is_reached = co_await await_quiet(is_recovering);
    }
    looks.kill();
    if (!is_hidden()) record_rest(is_reached);
    else if (objects_.has_hanging_step()) given_up_ = "step " + std::to_string(step_) + " cannot end while it is hidden";
    if (is_last_step() || !given_up_.empty()) co_await end_disturbances();
  }

  Task<void> end_disturbances() override { return disturbances_.end(); }

 private:
  void recorded(const history::Event& event) override {
    if (event.kind == history::ConductAsked::kind) asked_[event.subject] = history::typed<history::ConductAsked>(event);
    if (event.kind == history::ObjectLife::kind) lives_.push_back(history::typed<history::ObjectLife>(event));
    if (event.kind == history::ControllerExited::kind) kinds_of_calls_.clear();
    if (event.kind == history::ControllerCall::kind) note_call(history::typed<history::ControllerCall>(event));
    if (event.kind == history::CallsBegan::kind) {
      controllers_.insert(event.subject);
      objects_.note_controller(history::typed<history::CallsBegan>(event));
    }
    if (event.kind != history::event_kind::fault_injected) return;
    processes_.note_fault(history::fault_intervals({event}).at(0));
    if (event.subject.starts_with("disturbance-")) {
      ++disturbances_made_;
      disturbed_at_ = event.time;
    }
  }

  /// A controller that starts up or takes the lead makes calls that it has not made before. One that polls or retries does not.
  void note_call(const history::ControllerCall& call) {
    if (call.is_change()) objects_.note_write(call, check::is_exempt(call, asked_[call.subject].periodic));
    if (call.is_of_lease() || call.resource == "events") return;
    if (kinds_of_calls_.insert(call.pod + " " + call.verb + " " + call.resource + "." + call.group + "/" + call.subresource).second) {
      new_call_at_ = call.time;
    }
  }

  bool is_hidden() const override { return disturbances_.hides_step(); }
  bool is_being_disturbed() const { return disturbances_.is_under_way(); }
  bool is_compared() const { return baseline_ != nullptr && baseline_->knows(step_); }
  bool is_last_step() const { return step_ == std::ssize(run_.plan.scenario.faults); }
  bool is_as_undisturbed() const {
    const auto hides_history = [](const scenario::Disturbance& one) { return is_revision_history(one.resource.value_or("")); };
    const auto is_expected = [&](const Difference& one) { return one.is_history && std::ranges::none_of(trial_->disturb, hides_history); };
    history::Rested now{.step = step_};
    now.time = run_.now();
    return std::ranges::all_of(
               differences(*baseline_, step_, objects_.snapshot(), past_of(now, pointers_to(rests_), pointers_to(lives_), *baseline_)),
               is_expected) &&
           baseline_->unusual(step_, steady_state_.failing_probes()).empty();
  }
  std::optional<Duration> lingering() const {
    return trial_ && trial_->linger && is_last_step() ? std::optional(run_.plan.resolved(*trial_->linger)) : std::nullopt;
  }

  /// The time until each probe has been sent again and answered.
  Duration round_of_probes() const {
    Duration longest{};
    for (const scenario::Probe& probe : run_.plan.scenario.probes) longest = std::max(longest, 2 * run_.plan.resolved(probe.interval));
    return longest;
  }

  /// A controller without pods is left to the steady state check, because a step may have scaled it down.
  std::string controller_down() const {
    for (const std::string& name : controllers_) {
      const auto pods = run_.own->find(name)->pods();
      if (!pods.empty() && (run_.own->find(name)->lacks_leader() || !runs_all_containers(*pods.front()))) return name;
    }
    return "";
  }

  /// After steps that have kept the API busy, one full sampling interval of its revision must show that it is idle.
  Duration quiet_for_sample(Duration worked_at) const {
    constexpr double writes_min = 100, writes_per_second_min = 15;
    const auto writes = double(run_.view->newest_revision() - first_step_.revision);
    const bool was_busy = writes > std::max(writes_min, writes_per_second_min * runtime::seconds(worked_at - first_step_.time));
    return is_compared() && is_last_step() && was_busy ? 2 * scenario::scrape_interval(run_.plan.timers) : Duration::zero();
  }

  /// How long nothing must have happened, given the current state.
  Duration quiet_needed() const {
    const Duration unaided = trial_ ? patience_ * 2 / 5 : Duration(6s);  // longer than the usual requeues
    if (is_hidden()) return Activity::moment;
    if (lingering()) return *lingering();
    if (!is_compared()) return objects_.expects_more() || is_unsure() ? patience_ : unaided;
    const Duration pause = baseline_->longest_pause(step_);
    if (!is_as_undisturbed()) return patience_with_difference_ + 2 * pause;
    if (is_unsure()) return patience_ + 2 * pause;
    const bool awaits_call = std::ranges::count_if(trial_->disturb, [this](const scenario::Disturbance& one) {
      return one.call && !scenario::is_of_view(one.how) && one.step == step_;
    }) > disturbances_made_;
    if (awaits_call) return unaided + pause;
    // The state may be right only because the harm is still to come.
    if (disturbed_at_ > began_) return std::max(4 * Activity::moment, round_of_probes()) + std::min(pause, unaided);
    // A renewed time must not fall into the same second as the one before.
    const LearnedStep* const next = baseline_->learned().step_after(step_);
    return next != nullptr && !next->renewed.empty() ? 3 * Activity::moment : Activity::moment;
  }

  /// A node that a bundled controller has repaired is Ready before the system's pods on it are, and those are not compared.
  bool awaits_system_pods() const {
    if (!trial_ || run_.plan.scenario.controllers.settings.empty()) return false;
    return std::ranges::any_of(run_.view->pod_informer().store().in_namespace("kube-system"),
                               [](const auto& pod) { return client::is_pod_active(*pod) && !client::is_pod_ready(*pod); });
  }

  bool is_unsure() const {
    return awaits_system_pods() || !objects_.gaps().empty() || !steady_state_.missing().empty() ||
           (!controllers_.empty() && kinds_of_calls_.empty());
  }

  /// For how long the same changes may repeat, or a controller may be down.
  Duration unrest_max() const {
    Duration longest = patience_;
    for (const auto& [name, asked] : asked_) longest = std::max(longest, asked.rests_within_ms ? asked.rests_within() : Duration::zero());
    const std::string down = controller_down();
    return down.empty() ? longest : longest + 2 * run_.own->find(down)->lease_duration() + run_.plan.timers.kubelet_backoff_max;
  }

  /// A controller without a readiness probe can crash again and again, and yet get through `install`.
  Task<void> tell_crash() {
    const std::string crash = co_await scenario::crash_of_controller(run_);
    if (!crash.empty()) run_.observer.note(crash + "the run goes on waiting");
  }

  /// Returns false if the cluster does not become quiet.
  Task<bool> await_quiet(std::function<bool()> is_recovering) {
    auto* const load = dynamic_cast<driver::ShowsLoad*>(&run_.driver);
    const Activity& activity = objects_.activity();
    IdleClock quiet, calm, stalled, waited;  // since the last work, the last sign of life, the last progress, and the beginning
    for (Duration worked = activity.worked_at(), progressed = activity.progressed_at();;) {
      const Duration before = run_.now(), tick = calm.idle() < 1s ? 100ms : 400ms;
      co_await run_.runtime.sleep_for(tick);
      if (is_being_disturbed()) disturbed_at_ = run_.now();
      if (disturbed_at_ > before || (is_recovering && !is_hidden() && is_recovering())) {
        quiet = calm = stalled = {};
        continue;
      }
      const std::vector<std::int64_t> busy = load != nullptr ? load->busy_processes() : std::vector<std::int64_t>();
      for (IdleClock* const clock : {&quiet, &calm, &stalled, &waited}) clock->pass(tick, busy);
      if (std::exchange(progressed, activity.progressed_at()) != activity.progressed_at()) stalled = {};
      const bool is_down = !controller_down().empty();
      if (is_down && step_ == 0 && waited.idle() > 10s && !std::exchange(has_looked_for_crash_, true)) co_await tell_crash();
      if (is_down || std::max(activity.stirred_at(), new_call_at_) >= before) calm = {};
      if (std::exchange(worked, activity.worked_at()) != activity.worked_at() || is_down) {
        longest_pause_ = std::max(longest_pause_, quiet.idle() - calm.idle());
        quiet = calm;
        if (stalled.idle() > unrest_max()) co_return false;
      }
      if (calm.idle() >= Activity::moment && !activity.is_undecided() && quiet.idle() >= quiet_for_sample(worked) &&
          quiet.idle() >= quiet_needed()) {
        const Duration asked = run_.now();
        // A cluster whose API is down also looks quiet, so check that the API answers.
        const auto read = co_await run_.admin->get(client::types::namespaces, "", run_.plan.workload_namespace);
        if (read && std::max(activity.stirred_at(), disturbed_at_) < asked && !is_being_disturbed() && quiet.idle() >= quiet_needed()) {
          co_return true;
        }
      }
      if (lingering() && waited.idle() > 2 * *lingering() + unrest_max()) co_return false;
      if (waited.idle() > std::max(6 * unrest_max(), run_.plan.resolved(run_.plan.scenario.deadline))) co_return false;
    }
  }

  void explain_unrest(history::Rested& rested) {
    const Activity& activity = objects_.activity();
    rested.down = controller_down();
    if (!rested.down.empty()) {
      rested.unrest = rested.down + " does not run, or has no leader (if it elects none, set `lease: none`)";
    } else if (run_.now() - activity.stirred_at() < patience_) {
      rested.restless = activity.last_object();
      rested.unrest = rested.restless + " keeps changing: " + activity.last_change();
    } else {
      rested.gaps.push_back(rested.unrest = "the API does not answer");
    }
  }

  void record_rest(bool is_reached) {
    const Activity& activity = objects_.activity();
    history::Rested rested{.step = step_,
                           .reached = is_reached,
                           .settled_after = activity.worked_at() - began_,
                           .longest_pause = std::exchange(longest_pause_, {}),
                           .quiet = run_.now() - activity.worked_at(),
                           .gaps = objects_.gaps()};
    const std::string step = step_ == 0 ? "before the first step" : "after step " + std::to_string(step_);
    if (!is_reached) explain_unrest(rested);
    std::string outcome = is_reached ? "at rest " + step : "no rest " + step + ": " + rested.unrest;
    const bool differs = is_reached && is_compared() && !is_as_undisturbed();
    if (differs) outcome += ", but not in the state of the undisturbed runs";
    // A loop that undisturbed runs have as well must not hide the later steps.
    const bool goes_on = is_reached || (trial_ ? !is_compared() && !rested.restless.empty() : step_ == 0 || is_last_step());
    if (differs || !goes_on) given_up_ = outcome;
    rested.last = is_last_step() || !given_up_.empty();
    if (trial_) rested.objects = objects_.snapshot(), rested.failing_probes = steady_state_.failing_probes();
    if (!rests_.empty()) rests_.back().objects.clear();
    rests_.push_back(rested);
    lives_.clear();
    recorder_.event(run_.now(), "run", std::move(rested));
    if (step_ == 0 && !given_up_.empty() && baseline_ == nullptr) run_.abort(outcome);
    run_.observer.note(outcome);
    disturbances_made_ = 0;
  }

  history::Recorder& recorder_;
  scenario::SteadyStateWatch& steady_state_;
  const std::optional<scenario::TrialSpec> trial_;
  const Baseline* baseline_ = nullptr;
  Duration patience_ = 30s;
  Duration patience_with_difference_ = 70s;  ///< many operators retry after a minute
  TrialDisturbances disturbances_{run_};
  ObjectLog objects_;
  ProcessLog processes_;
  std::set<std::string> controllers_, kinds_of_calls_;
  std::map<std::string, history::ConductAsked> asked_;
  std::int64_t step_ = 0, rested_step_ = -1;
  Duration began_{}, new_call_at_{}, disturbed_at_{};
  struct {
    Duration time{};
    std::int64_t revision = 0;
  } first_step_;
  std::int64_t disturbances_made_ = 0;  ///< since the last rest
  Duration longest_pause_{};  ///< likewise
  std::vector<history::Rested> rests_;  ///< only the last one keeps its objects
  std::vector<history::ObjectLife> lives_;  ///< since the last rest
  std::string given_up_;
  bool has_looked_for_crash_ = false;
};

}  // namespace

std::unique_ptr<scenario::RestWatch> make_rest_watcher(scenario::RunContext& run, scenario::SteadyStateWatch& steady_state) {
  return std::make_unique<RestWatcher>(run, steady_state);
}

}  // namespace skidpad::operators
