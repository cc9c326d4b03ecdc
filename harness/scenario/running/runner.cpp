#include "harness/scenario/running/runner.hpp"

#include "harness/check/patience.hpp"
#include "harness/client/kubernetes/pod_trouble.hpp"
#include "harness/cluster/addon.hpp"
#include "harness/cluster/cluster_maker.hpp"
#include "harness/cluster/existing_cluster.hpp"
#include "harness/cluster/managed_etcd.hpp"
#include "harness/cluster/metrics_ports.hpp"
#include "harness/cluster/moving_planes.hpp"
#include "harness/cluster/own_etcd.hpp"
#include "harness/history/rescue_patience.hpp"
#include "harness/scenario/running/diagnosis.hpp"
#include "harness/scenario/running/fault_schedule.hpp"
#include "harness/scenario/planning/fit_to_access.hpp"
#include "harness/scenario/install/installer.hpp"
#include "harness/scenario/install/stand_in_gaps.hpp"
#include "harness/scenario/running/mishap_schedule.hpp"
#include "harness/scenario/own/controller_logs.hpp"
#include "harness/scenario/own/users_pods.hpp"
#include "harness/scenario/rest/rest_rules.hpp"
#include "harness/scenario/running/run_context.hpp"
#include "harness/scenario/running/steady_state_watch.hpp"
#include "harness/scenario/running/stop_watch.hpp"
#include "harness/scenario/subjects/proving.hpp"
#include "harness/workload/scraper.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;

/// One run from the cluster's creation to the last look at it; its tasks end with it.
class Runner::Run {
 public:
  Run(Runner& runner, Instant start)
      : began_(runner.began_), run_(runner.driver_, runner.plan_, runner.recorder_, runner.observer_, start, change_faults_of(runner)), steady_state_(run_), stop_watch_(run_), faults_(run_, steady_state_), mishaps_(run_, runner.call_listener) {
    if (runner.before_trigger) run_.change_waiting_fault = [&runner](const PassingEvent& passing) { runner.before_trigger(runner.plan_, passing); };
  }
  ~Run() { run_.tasks.kill(); }  // before what they use

  /// @param end  stops it
  Task<void> execute(runtime::StopState& end) {
    phase("create");
    co_await make_cluster();
    co_await run_.all(&Watcher::before_install);
    if (!run_.plan.scenario.install.empty()) {
      phase("install");
      co_await install_all(run_);
    }
    co_await run_.all(&Watcher::after_install);
    phase("workload");
    co_await start_workload();
    phase("steady_state_before");
    co_await reach_steady_state();
    co_await run_.all(&Watcher::look_before_faults);
    if (run_.change_faults) run_.change_faults(faults_.made());
    co_await faults_.check_on_cluster();
    std::function<void()> end_early = [&end] { end.request_stop(); };
    co_await stop_watch_.begin(std::move(end_early));
    phase("faults");
    began_ = true;
    run_.faults_began = run_.runtime.now();
    co_await faults_.make_all();
    phase("recovery");
    co_await await_recovery();
    stop_watch_.end();
    co_await audit();
  }

  /// Why a stop condition has ended the run; "" if none did.
  const std::string& ended_early() const { return stop_watch_.reason(); }

  Task<void> diagnose() {
    co_await run_.all(&Watcher::diagnose);
    co_await record_diagnosis(run_);
  }

  Task<std::string> crash_before_faults() {
    if (began_) co_return "";
    co_return co_await crash_of_controller(run_);
  }

  Task<void> keep_logs() { return keep_controller_logs(run_); }

  /// Heals what is still broken; never throws but for a stop.
  Task<void> heal_all() {
    mishaps_.end();
    co_await faults_.heal_all();
    run_.background.request_stop();
    co_await run_.tasks.join();
    if (run_.workload) co_await run_.workload->join();
  }

 private:
  static std::function<std::vector<Duration>(std::size_t)> change_faults_of(Runner& runner) {
    if (!runner.before_faults) return nullptr;
    return [&runner](std::size_t made) { return runner.before_faults(runner.plan_, made); };
  }

  void phase(std::string_view name) {
    run_.recorder.phase(run_.now(), name);
    run_.observer.phase(name);
  }

  [[noreturn]] void give_up_bootstrap(const std::string& reason) const {
    for (const auto& watcher : run_.watchers) watcher->gave_up(reason);
    run_.abort(reason);
  }

  /// The same description as of a cluster that was made, and a namespace of the run's own.
  Task<void> adopt_cluster(const cluster::ExistingCluster& existing) {
    run_.assets = existing.assets;
    run_.admin = std::make_unique<client::KubernetesClient>(run_.runtime, run_.assets.admin);
    Json object;
    object["apiVersion"] = "v1";
    object["kind"] = "Namespace";
    object["metadata"] = {{"name", existing.run_namespace}, {"labels", {{cluster::run_label, "true"}}}, {"annotations", {{cluster::run_owner_annotation, existing.run_owner}}}};
    auto created = co_await run_.admin->create(client::types::namespaces, std::move(object));
    if (!created) run_.abort("making the run's namespace: " + created.error().message);
    run_.provider.server = existing.spec.provider;
    run_.provider.token = existing.spec.provider_token;
    run_.managed_etcd_version = cluster::managed_etcd_version(cluster::ClusterSpec());
    const auto installed = co_await run_.driver.install_controllers(run_.plan.cluster);
    if (!installed) run_.abort("installing the controllers: " + installed.error().message);
    begin_view();
    run_.tasks.spawn("cluster_view", run_.view->run());
    co_await run_.view->wait_until_synced();
  }

  bool is_crowded() const { return profile_named(run_.plan.timers.profile) == ProfileName::crowded; }

  void begin_view() {
    ViewOptions view;
    view.workload_namespace = run_.plan.workload_namespace;
    for (const WorkloadDeployment& deployment : run_.plan.scenario.workload.deployments) view.stateful_pods += deployment.stateful ? deployment.replicas : 0;
    if (brings_applications(run_.plan.scenario)) {
      view.workload_apps.emplace();
      for (const WorkloadDeployment& deployment : run_.plan.scenario.workload.deployments) view.workload_apps->insert(deployment.name);
    }
    view.has_past = run_.driver.existing() != nullptr;
    view.poll_interval = std::clamp<Duration>(run_.plan.timers.node_monitor_period / 2, 100ms, 1s);
    if (is_crowded()) view.poll_interval = 2s;
    run_.view = std::make_unique<ClusterView>(run_.runtime, *run_.admin, run_.assets, run_.recorder, run_.start, view);
    run_.all(&Watcher::begin_before_creation);
  }

  Task<void> make_cluster() {
    if (const cluster::ExistingCluster* existing = run_.driver.existing()) co_return co_await adopt_cluster(*existing);
    cluster::ClusterSpec spec = run_.plan.cluster;
    run_.driver.prepare(spec);
    run_.provider.server = spec.provider;
    run_.provider.token = spec.provider_token;
    cluster::choose_etcd(spec);
    run_.managed_etcd_version = cluster::managed_etcd_version(spec);
    runtime::Random random = run_.random.split("cluster");
    auto assets = cluster::render_assets(spec, run_.runtime.pki(), random);
    if (!assets) run_.abort("rendering the cluster: " + assets.error().message);
    run_.assets = std::move(assets.value());
    if (cluster::planes_can_move(spec)) cluster::add_aliases(spec, run_.assets);
    run_.admin = std::make_unique<client::KubernetesClient>(run_.runtime, run_.assets.admin);
    cluster::MakeOptions options;
    if (is_crowded()) options.poll_interval = 250ms;
    options.progress = [this](std::string_view step) {
      run_.recorder.event(run_.now(), history::event_kind::note, "cluster/" + std::string(step), {{"text", "done"}});
      run_.observer.note("cluster: " + std::string(step) + " after " + to_text(rounded(run_.now())));
    };
    options.hopeless = [this] { return run_.driver.component_failure() ? run_.driver.component_failure()->headline : std::string(); };
    begin_view();
    runtime::TaskGroup faults(run_.background);
    faults.spawn("faults during creation", faults_.make_during_creation());
    auto made = co_await cluster::make_cluster(run_.runtime, run_.driver.machines(), *run_.admin, run_.assets, std::move(options));
    const bool all_made = faults_.all_made_during_creation();
    if (!made || !all_made) faults.request_stop();
    co_await faults.join();
    if (!made) give_up_bootstrap("making the cluster: " + made.error().message);
    if (!all_made) run_.abort("the cluster was made before a fault `during` its creation could hit it");
    run_.tasks.spawn("cluster_view", run_.view->run());
    co_await run_.view->wait_until_synced();
  }

  static Duration rounded(Duration duration) { return std::chrono::duration_cast<std::chrono::milliseconds>(duration); }

  Task<void> start_workload() {
    run_.workload = std::make_unique<RunningWorkload>(run_.runtime, run_.recorder, run_.start, run_.plan, run_.assets, *run_.admin, run_.random, run_.background);
    auto created = co_await run_.workload->create();
    if (!created) run_.abort("creating the workload: " + created.error().message);
    scraper_.interval = scrape_interval(run_.plan.timers);
    scraper_.timeout = 1s;
    if (run_.driver.existing() != nullptr && !run_.driver.existing()->spec.components.empty()) scraper_.proxy = run_.admin.get();  // only our own pod network is routed to this machine
    if (scraper_.proxy != nullptr) scraper_.node_ports = co_await cluster::find_metrics_ports(*run_.admin);
    scraper_.prefixes = {"leader_election_", "etcd_server_has_leader", "etcd_server_leader_changes_seen_total", "process_resident_memory_bytes"};
    for (const cluster::Addon* controller : cluster::addons()) scraper_.prefixes.emplace_back(controller->metrics_prefix);
    scraper_.skips = [](std::string_view name) { return name == "controller_reconcile_duration_seconds_bucket"; };  // a dozen samples for each loop, which nothing reads
    scraper_.targets = [this] { return run_.view->scrape_targets(); };
    if (course_.scrapes_metrics) run_.tasks.spawn("scraper", workload::scrape(run_.runtime, run_.recorder, run_.start, scraper_));
    run_.all(&Watcher::begin_with_workload);
    co_await wait_for_pods();
    co_await run_.all(&Watcher::prepare);
    std::function<client::EtcdClientOptions()> etcd = [this] { return run_.managed_etcd ? run_.managed_etcd->client_options() : run_.view->etcd_client().options(); };
    co_await run_.workload->start(std::move(etcd));
  }

  /// "; web-1: 0/3 nodes are available: 3 Insufficient cpu."
  Task<std::string> first_pod_trouble() {
    client::ListOptions of_workload;
    of_workload.namespace_name = run_.plan.workload_namespace;
    const auto pods = co_await run_.admin->list(client::types::pods, std::move(of_workload));
    if (!pods) co_return "";
    for (const auto& pod : pods.value().items) {
      const std::string trouble = client::is_pod_ready(*pod) ? "" : client::pod_trouble(*pod);
      if (!trouble.empty()) co_return "; " + client::name_of(*pod) + ": " + trouble;
    }
    co_return "";
  }

  Task<void> wait_for_pods() {
    const Instant due = run_.runtime.now() + run_.plan.resolved(run_.plan.scenario.steady_state.within);
    std::size_t planned = 0;  // the view learns of them a moment after they were made
    for (const auto& deployment : run_.plan.scenario.workload.deployments) planned += static_cast<std::size_t>(deployment.replicas);
    while (run_.view->pods().wanted < planned || run_.view->pods().healthy < run_.view->pods().wanted) {
      if (run_.runtime.now() > due) {
        const std::string why = co_await first_pod_trouble();
        run_.abort("the workload is not Ready: " + std::to_string(run_.view->pods().healthy) + " of " + std::to_string(run_.view->pods().wanted) + " pods" + why);
      }
      co_await run_.runtime.sleep_for(20ms);
    }
  }

  Task<void> reach_steady_state() {
    const bool reached = co_await steady_state_.reach(run_.runtime.now() + run_.plan.resolved(run_.plan.scenario.steady_state.within));
    if (!reached) {
      const std::string missing = steady_state_.missing();
      give_up_bootstrap("the steady state was not reached before the faults: " + (missing.empty() ? "it did not hold long enough" : missing));
    }
    (void)co_await faults_.await_rest(run_.runtime.now());
    run_.all(&Watcher::begin_in_steady_state);
  }

  Task<void> await_recovery() {
    const std::function<bool()> healed = [this] { return faults_.end_with_recovery(); };
    // Later than the deadline, which counts from the first fault: the record then shows by how much that was missed. Only the judge compares the two.
    Instant due = run_.runtime.now() + run_.plan.resolved(run_.plan.scenario.deadline);
    const Instant recovered_by = course_.rests_unrecovered ? run_.runtime.now() : due;
    const bool goes_on = co_await faults_.await_rest(recovered_by);
    if (!goes_on && course_.ends_without_rest) due = run_.runtime.now();
    bool recovered = co_await steady_state_.regain_for_good(due, healed, faults_.given_up_at());
    mishaps_.end();
    if (recovered) co_await await_pod_collection();
    if (recovered) co_await await_controllers();
    if (recovered) co_await await_replacement();
    if (recovered && course_.proves_subjects) co_await run_.proving->prove(due);
    if (course_.proves_subjects) run_.proving->record_unproven();
    // A healer that was held back has only now taken a worker away that its owner wants replaced.
    if (recovered && !steady_state_.missing().empty()) recovered = co_await steady_state_.regain_for_good(std::max(due, run_.runtime.now()), healed, Instant::max());
    if (recovered) co_await run_.all(&Watcher::stay_idle);
    if (!recovered || !run_.view->is_api_sound() || run_.view->is_controller_restarting()) co_await record_diagnosis(run_);
    co_await workload::scrape_once(run_.runtime, run_.recorder, run_.start, scraper_);  // what the controllers have counted since the last time
    was_replacing_ = run_.view->is_replacing();
    phase("steady_state_after");
    run_.observer.note(recovered ? "the steady state holds" : steady_state_.missing().empty() ? "the steady state could not be confirmed" : "gave up waiting for the steady state: " + steady_state_.missing());
  }

  /// After an API outage, a scheduler with a stale cache binds pods to deleted Nodes. They are replaced only after garbage collection.
  Task<void> await_pod_collection() {
    const Instant due = run_.runtime.now() + 80s;  // fixed in kube-controller-manager: 40 s of quarantine between two sweeps, which come every 20 s
    const auto is_stranded = [this](const client::ObjectPointer& pod) {
      const std::string node = runtime::text_at(*pod, {"spec", "nodeName"});
      return runtime::text_at(*pod, {"status", "phase"}) == "Pending" && !node.empty() && !run_.view->node_informer().store().find(node);
    };
    while (std::ranges::any_of(run_.view->pod_informer().store().in_namespace("kube-system"), is_stranded) && run_.runtime.now() < due) {
      co_await run_.runtime.sleep_for(500ms);
    }
  }

  /// A steady state need not ask for them, nor for all of etcd, the API servers and the pods. One that lost its Lease in an outage waits for its kubelet's next try, and a lost scheduler for its rescue.
  Task<void> await_controllers() {
    const Instant due = run_.runtime.now() + std::max(run_.plan.timers.kubelet_backoff_max, 2 * history::rescue_patience(run_.plan.timers)) + 3 * run_.plan.timers.probe_period;
    Instant caught_up = faults_.controllers_caught_up();
    do {
      while ((run_.view->is_controller_restarting() || !run_.view->is_api_sound() || run_.view->pods().healthy < run_.view->pods().wanted) && run_.runtime.now() < due) {
        co_await run_.runtime.sleep_for(500ms);
        caught_up = std::max(caught_up, run_.runtime.now() + time_to_catch_up(run_.plan.timers));
      }
      if (caught_up > run_.runtime.now()) co_await run_.runtime.sleep_until(caught_up);
    } while (run_.view->is_controller_restarting() && run_.runtime.now() < due);  // the end of a fault may only now have created its pod
  }

  /// The cluster looks whole while a sound worker is being drained, or while the healer rests after one error more in a long row.
  Task<void> await_replacement() {
    const Duration rest = run_.mishaps_felt_until > Instant() ? check::rest_after_errors_max(run_.plan.timers) : Duration::zero();
    const Instant due = run_.runtime.now() + rest + run_.plan.timers.termination_grace_period + time_to_catch_up(run_.plan.timers);
    while (run_.view->is_replacing() && steady_state_.missing().empty() && run_.runtime.now() < due) co_await run_.runtime.sleep_for(500ms);
  }

  Task<void> audit() {
    co_await run_.workload->audit(run_.runtime.now() + 30s);
    co_await run_.all(&Watcher::end_traffic);
    co_await faults_.look_at_restored_etcd();
    co_await run_.all(&Watcher::settle);
    co_await run_.all(&Watcher::audit);
    if (was_replacing_) co_await workload::scrape_once(run_.runtime, run_.recorder, run_.start, scraper_);
  }

  bool& began_;
  RunContext run_;
  const RunCourse course_ = course_of(run_.plan.scenario);
  SteadyStateWatch steady_state_;
  StopWatch stop_watch_;
  FaultSchedule faults_;
  MishapSchedule mishaps_;
  workload::ScraperOptions scraper_;
  bool was_replacing_ = false;  ///< the healer, when the cluster had recovered: it has more to count
};

Runner::Runner(driver::Driver& driver, RunPlan plan, history::Recorder& recorder, RunObserver& observer)
    : driver_(driver), plan_(std::move(plan)), recorder_(recorder), observer_(observer) {}
Runner::~Runner() = default;

Task<void> Runner::run() {
  runtime::Runtime& runtime = driver_.runtime();
  const Instant start = runtime.now();
  const auto now = [&] { return runtime.now() - start; };
  recorder_.run_started(Duration::zero());
  std::string outcome = "completed";
  std::string reason;
  {
    runtime::StopState& program = co_await runtime::CurrentStop();
    runtime::StopState end(program);
    Run run(*this, start);
    try {
      if (plan_.not_applicable.empty()) plan_.not_applicable = missing_capability(plan_.scenario, driver_);
      if (plan_.not_applicable.empty() && driver_.existing() == nullptr) plan_.not_applicable = why_steps_need_real_cluster(plan_.scenario);
      if (!plan_.not_applicable.empty()) throw RunAborted{"not_applicable", plan_.not_applicable};
      auto execution = run.execute(end);
      execution.use_stop_state(end);
      co_await execution;
    } catch (const RunAborted& aborted) {
      outcome = aborted.outcome;
      reason = aborted.reason;
      if (aborted.is_bad_input) refusal_ = reason;
    } catch (const runtime::Cancelled&) {
      outcome = "interrupted";
      reason = run.ended_early().empty() ? "stopped by the user" : "a stop condition was met: " + run.ended_early();
    }
    // The user's stop ends the run, not the cleaning up after it.
    runtime::StopState unstoppable;
    if (outcome == "error" && refusal_.empty()) {
      auto diagnosis = run.diagnose();
      diagnosis.use_stop_state(unstoppable);
      co_await diagnosis;
      auto crash = run.crash_before_faults();
      crash.use_stop_state(unstoppable);
      const std::string cause = co_await crash;
      reason = cause + reason;
    }
    if (outcome != "interrupted" && refusal_.empty()) {
      auto keeping = run.keep_logs();
      keeping.use_stop_state(unstoppable);
      co_await keeping;
    }
    auto healing = run.heal_all();
    healing.use_stop_state(unstoppable);
    co_await healing;
    observer_.phase("cleanup");
    recorder_.phase(now(), "cleanup");
    auto tearing_down = driver_.tear_down();
    tearing_down.use_stop_state(unstoppable);
    driver::Leftovers leftovers = co_await tearing_down;
    recorder_.cleanup(now(), leftovers.checked, std::move(leftovers.found));
  }
  if (!recorder_.status()) {
    outcome = "error";
    reason = "the run could not be recorded: " + recorder_.status().error().message + "; free disk space and run it again";
  }
  if (!reason.empty() && refusal_.empty()) observer_.note(outcome + ": " + reason);
  recorder_.run_ended(now(), outcome, reason);
}

}  // namespace skidpad::scenario
