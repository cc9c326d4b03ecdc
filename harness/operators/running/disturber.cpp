#include "harness/operators/running/disturber.hpp"

#include "harness/check/describe.hpp"
#include "harness/driver/shows_load.hpp"
#include "harness/fault/machine_fault.hpp"
#include "harness/fault/process_fault.hpp"
#include "harness/operators/running/idle_clock.hpp"
#include "harness/scenario/own/call_pattern.hpp"
#include "harness/scenario/own/own_controllers.hpp"
#include "harness/scenario/selectors/preflight.hpp"

namespace skidpad::operators {

using client::ObjectPointer;
using driver::proxy::Lag;
using driver::proxy::LaggingView;
using runtime::Result;
using runtime::text_at;
using namespace std::chrono_literals;

namespace {

constexpr Duration disturber_poll_interval = 50ms, usual_disturbance = 3s;
constexpr Duration comeback_max = 2min;  // of a process or a node, on a crowded machine
constexpr Duration relist_max = 30s;     // the longest backoff of client-go's informers
/// An old view lasts until the controller has made no new call for so long; twice as long if it has not written yet.
constexpr Duration old_view_quiet = 2s, old_view_max = 30s;
/// Stalled watches go on if a step has no event for so long, or no end, because it may wait for the controller.
constexpr Duration stall_quiet_max = 15s, stalled_step_max = 1min;

runtime::Error not_disturbed(std::string reason) { return {runtime::ErrorCode::not_found, std::move(reason)}; }

}  // namespace

Disturber::Disturber(scenario::RunContext& run, TrialCalls& calls, fault::InForce& in_force, const scenario::Disturbance& wanted, std::string id)
    : run_(run), calls_(calls), in_force_(in_force), point_(calls.add(wanted)), wanted_(point_.wanted), id_(std::move(id)) {}

scenario::WatchedController& Disturber::controller() const { return run_.own->at(wanted_.process); }

Duration Disturber::duration_or(Duration otherwise) const { return wanted_.duration ? run_.plan.resolved(*wanted_.duration) : otherwise; }

Task<void> Disturber::wait_until(const std::function<bool()>& is_done, Duration limit) const {
  const Instant due = run_.runtime.now() + limit;
  while (!is_done() && run_.runtime.now() < due) co_await run_.runtime.sleep_for(disturber_poll_interval);
}

Task<void> Disturber::begin_step(std::uint32_t step) {
  step_ = step;
  step_began_ = run_.runtime.now();
  point_.is_armed = false;
  if (step == wanted_.step) co_await calls_.arm(point_);
  if (step <= wanted_.until.value_or(wanted_.step) || point_.lag == nullptr || wanted_.how == scenario::DisturbanceKind::old_view) co_return;
  rested_.set();
  if (point_.lag->events == 0) let_go();
}

bool Disturber::is_under_way() const {
  if (!point_.reached.is_set() || is_over_) return false;
  return point_.lag == nullptr || rested_.is_set() || (wanted_.how == scenario::DisturbanceKind::late_view && point_.lag->events > 0);
}

bool Disturber::hides_step() const { return wanted_.how == scenario::DisturbanceKind::unseen && point_.lag->is_on && point_.lag->events > 0; }

bool Disturber::go_on_at_rest() {
  if (!point_.reached.is_set() || is_over_ || point_.lag == nullptr) return false;
  const bool holds_up_deletion = hides_step() && !point_.lag->terminating.empty();
  if (step_ < wanted_.until.value_or(wanted_.step) && !holds_up_deletion) return false;
  rested_.set();
  return true;
}

void Disturber::record_begin(history::Effects effects, std::string process, std::vector<std::string> nodes) {
  history::Disturbed disturbed;
  disturbed.id = id_;
  disturbed.how = language::to_word(wanted_.how);
  disturbed.step = wanted_.step;
  disturbed.call = wanted_.call ? scenario::call_text(point_.call) : "";
  disturbed.pod = point_.call.pod;
  disturbed.resource = wanted_.resource.value_or("");
  history::FaultInterval interval;
  interval.id = id_;
  interval.kind = std::string(history::FaultInterval::mishap_prefix) + disturbed.how;
  if (!process.empty()) interval.layer = fault::layer_of_process(process);
  interval.process = std::move(process);
  interval.effects = effects;
  interval.targets = std::move(nodes);
  for (const std::string& node : interval.targets) interval.blast_radius.push_back("Node/" + node);
  run_.recorder.event(run_.now(), wanted_.process, std::move(disturbed));
  run_.recorder.fault_injected(run_.now(), interval);
  run_.observer.note(id_ + ": " + scenario::in_words(wanted_));
}

void Disturber::record_witness(const fault::Sighting& sighting) const {
  run_.recorder.fault_witness(run_.now(), id_, {.name = sighting.witness, .independent = sighting.independent, .confirmed = sighting.confirmed, .evidence = sighting.evidence, .time = run_.now()});
  run_.observer.note("witness " + sighting.witness + ": " + sighting.evidence);
}

void Disturber::record_by_proxy(bool confirmed, std::string evidence) const { record_witness({.witness = "proxy", .confirmed = confirmed, .evidence = std::move(evidence)}); }

/// Makes an ordinary fault on these pods or their nodes; without any, on etcd.
Task<Result<void>> Disturber::strike(std::string_view kind, std::vector<ObjectPointer> pods) {
  scenario::Fault order{.kind = scenario::fault_kind(kind)};
  if (order.kind->takes_process) order.process = pods.empty() ? "etcd" : wanted_.process;
  std::set<std::string> nodes;
  for (const ObjectPointer& pod : pods) nodes.insert(text_at(*pod, {"spec", "nodeName"}));
  for (const cluster::NodePlan* const node : run_.assets.plan.etcd_nodes()) {
    if (pods.empty()) nodes.insert(node->name);
  }
  std::vector<fault::TargetMachine> targets;
  std::ranges::transform(nodes, std::back_inserter(targets), [this](const std::string& node) { return fault::TargetMachine{node, run_.view->node_address(node)}; });
  if (run_.driver.existing() != nullptr) {
    CO_TRY(scenario::Aimer(*run_.admin, run_.plan, run_.assets.plan, run_.driver.existing()).check_radius(targets));
  }
  const fault::Scene scene{run_.driver, *run_.admin, run_.view->etcd_client(), in_force_, id_};
  const int signal = wanted_.how == scenario::DisturbanceKind::frozen ? fault::stop_signal : fault::kill_signal;
  fault_ = order.process ? fault::make_process_fault(scene, {.program = *order.process, .signal = signal, .pods = std::move(pods)}, targets) : fault::make_machine_fault(scene, fault::MachineLoss::power_off, targets);
  record_begin(order.effects(), order.process.value_or(""), {nodes.begin(), nodes.end()});
  CO_TRY(co_await fault_->inject());
  fault::Sighting sighting;
  const Instant due = run_.runtime.now() + 10s;  // on a crowded machine, even dying takes time
  while (!sighting.confirmed && run_.runtime.now() < due) sighting = co_await fault_->witness();
  if (!sighting.confirmed) co_return not_disturbed(sighting.evidence);
  record_witness(sighting);
  co_return runtime::success();
}

Task<Result<void>> Disturber::heal() {
  if (fault_ && fault_->can_heal()) {
    CO_TRY(co_await fault_->heal());
    run_.recorder.fault_healed(run_.now(), id_);
  }
  fault_.reset();
  co_return runtime::success();
}

/// As client-go does when it steps down. The holder is dead and its pod's calls are held, so this only saves the time until the Lease expires.
Task<void> Disturber::release_lease_of(std::string pod) const {
  const auto held = controller().forget_lease_of(pod);
  if (!held) co_return;
  const auto [namespace_name, name] = client::split_key(held->key);
  const client::KubernetesClient::Change release = [&held](Json& object) {
    Json old = old_lock_in(object);
    Json& lock = old.is_object() ? old : object["spec"];
    if (text_at(lock, {"holderIdentity"}) != held->holder) return false;
    lock["holderIdentity"] = "";
    if (old.is_object()) object["metadata"]["annotations"][old_lock_annotation] = old.dump();
    return true;
  };
  const std::array kinds{client::types::leases, client::types::config_maps, client::types::endpoints};
  for (const client::ResourceType& kind : kinds) (void)co_await runtime::with_timeout(run_.runtime, 5s, run_.admin->update_with_retry(kind, std::string(namespace_name), std::string(name), release));
}

/// A pod's first calls may come before its kubelet has reported the container.
Task<Result<std::vector<ObjectPointer>>> Disturber::caller() const {
  const std::function<bool()> is_known = [this] { return controller().find_pod(point_.call.pod) != nullptr; };
  co_await wait_until(is_known, 10s);
  if (is_known()) co_return std::vector<ObjectPointer>(1, controller().find_pod(point_.call.pod));
  if (point_.call.pod.empty()) co_return not_disturbed("the pod that made the call is not known");
  // While the cluster is being created, pods are not watched yet.
  std::string place(client::split_key(controller().named().deployment).namespace_name);
  CO_TRY(const ObjectPointer pod, co_await run_.admin->get_shared(client::types::pods, std::move(place), point_.call.pod));
  co_return std::vector<ObjectPointer>(1, pod);
}

Task<void> Disturber::spoil_call() {
  record_begin({history::Effect::calls_failing}, wanted_.process, {point_.call.node});
  const std::string status = wanted_.how == scenario::DisturbanceKind::conflict ? "409 from the API server" : "500";
  record_by_proxy(true, scenario::call_text(point_.call) + " got status " + (wanted_.how == scenario::DisturbanceKind::unanswered ? "504 instead of " + std::to_string(point_.call.status) : status));
  co_await run_.runtime.sleep_for(duration_or(disturber_poll_interval));
  run_.recorder.fault_healed(run_.now(), id_);
}

Task<Result<void>> Disturber::restart(std::vector<ObjectPointer> pods) {
  const bool with_node = wanted_.how == scenario::DisturbanceKind::node_restarts;
  const std::string_view kind = with_node ? "power_off" : "kill_process";
  for (const ObjectPointer& pod : pods) point_.held_pods.insert(client::name_of(*pod));
  CO_TRY(co_await strike(kind, pods));
  for (const ObjectPointer& pod : pods) co_await release_lease_of(client::name_of(*pod));
  if (with_node) co_await run_.runtime.sleep_for(duration_or(usual_disturbance));
  point_.held_pods.clear();
  if (point_.lag != nullptr) point_.lag->is_on = true;
  calls_.activity.work.clear();
  CO_TRY(co_await heal());
  // Until then, calls of the dead process may still go through.
  const std::function<bool()> is_back = [this, since = run_.runtime.now() + disturber_poll_interval] { return calls_.activity.call > since && !controller().lacks_leader(); };
  co_await wait_until(is_back, comeback_max);
  co_return runtime::success();
}

Task<Result<void>> Disturber::freeze(std::vector<ObjectPointer> pods) {
  const Duration lease = controller().lease_duration();
  CO_TRY(co_await strike("stop_process", std::move(pods)));
  point_.held_pods.clear();
  co_await run_.runtime.sleep_for(duration_or(lease + usual_disturbance));
  const std::function<bool()> is_replaced = [this] { return !controller().lacks_leader() && client::name_of(*controller().pods().front()) != point_.call.pod; };
  if (!wanted_.duration && controller().pods().size() > 1) co_await wait_until(is_replaced, lease);
  CO_TRY(co_await heal());
  if (is_replaced()) co_await run_.runtime.sleep_for(lease);  // a correct controller needs that long to notice
  co_return runtime::success();
}

Task<Result<void>> Disturber::restart_etcd() {
  CO_TRY(co_await strike("kill_process", std::vector<ObjectPointer>()));
  point_.held_pods.clear();
  const Instant due = run_.runtime.now() + comeback_max;
  for (std::string revision; revision.empty() && run_.runtime.now() < due;) {
    co_await run_.runtime.sleep_for(500ms);
    revision = co_await calls_.revision();
  }
  const std::function<bool()> is_sound = [this] { return run_.view->is_api_sound() && !run_.view->is_controller_restarting(); };
  co_await wait_until(is_sound, comeback_max);
  co_return runtime::success();
}

/// Time in which a process computes, or waits for a core, does not count.
Task<void> Disturber::let_controller_act() const {
  constexpr Duration tick = 250ms;
  auto* const load = dynamic_cast<driver::ShowsLoad*>(&run_.driver);
  const TrialCalls::Activity& last = calls_.activity;
  IdleClock quiet, waited;
  while (quiet.idle() < (last.write > last.watch ? 1 : 2) * old_view_quiet && waited.idle() < old_view_max) {
    const Instant before = run_.runtime.now();
    co_await run_.runtime.sleep_for(tick);
    const std::vector<std::int64_t> busy = load != nullptr ? load->busy_processes() : std::vector<std::int64_t>();
    for (IdleClock* const clock : {&quiet, &waited}) clock->pass(tick, busy);
    if (point_.lag->reads == 0 || last.new_work >= before) quiet = {};
  }
}

Task<Result<void>> Disturber::show_old_view() {
  const Lag& lag = *point_.lag;
  if (lag.revision.empty()) co_return not_disturbed("the API server did not tell its revision");
  co_await rested_.wait();
  if (controller().pods().empty()) co_return not_disturbed(wanted_.process + " has no pod to restart");
  CO_TRY(co_await restart(controller().pods()));
  co_await let_controller_act();
  run_.recorder.fault_healed(run_.now(), id_);
  if (!lag.failure.empty()) co_return not_disturbed(lag.failure);
  if (lag.reads == 0) co_return not_disturbed(wanted_.process + " did not list or watch " + wanted_.resource.value_or("anything") + " after its restart");
  record_by_proxy(true, lag.old_lists == 0 ? wanted_.process + " asked only for current lists" : check::counted(lag.old_lists, "list") + " showed revision " + lag.revision + ", " + check::counted(lag.events, "event") + " behind");
  co_return runtime::success();
}

Task<Result<void>> Disturber::stall_watches() {
  Lag& lag = *point_.lag;
  while (lag.events == 0 && !rested_.is_set()) co_await run_.runtime.sleep_for(disturber_poll_interval);
  if (lag.events == 0) co_return not_disturbed("no watch of " + wanted_.process + " had an event of " + lag.resource + " to withhold");
  std::set<std::string> nodes;
  for (const ObjectPointer& pod : controller().pods()) nodes.insert(text_at(*pod, {"spec", "nodeName"}));
  record_begin({history::Effect::calls_failing}, wanted_.process, {nodes.begin(), nodes.end()});
  const bool is_lost = wanted_.how == scenario::DisturbanceKind::unseen;
  const Instant first_event = lag.last_event;
  const auto given_up = [&] { return std::min(std::max(lag.last_event, step_began_) + stall_quiet_max, std::max(first_event, step_began_) + stalled_step_max); };
  while (is_lost && !rested_.is_set() && run_.runtime.now() < given_up()) co_await run_.runtime.sleep_for(disturber_poll_interval);
  if (!is_lost) co_await run_.runtime.sleep_for(duration_or(usual_disturbance));
  rested_.set();
  const std::function<bool()> are_gone = [&lag] { return lag.terminating.empty(); };
  if (is_lost && lag.resource == "pods") co_await wait_until(are_gone, stall_quiet_max);  // they end without the controller
  calls_.view().end(lag, is_lost ? LaggingView::Withheld::lost : LaggingView::Withheld::delivered);
  record_by_proxy(true, (is_lost ? "dropped " : "delayed ") + check::counted(lag.events, "event") + " of " + lag.resource + ", until step " + std::to_string(step_));
  const std::function<bool()> watches_again = [&lag] { return lag.expired == 0; };
  co_await wait_until(watches_again, relist_max);
  run_.recorder.fault_healed(run_.now(), id_);
  co_return runtime::success();
}

Task<Result<void>> Disturber::disturb() {
  using enum scenario::DisturbanceKind;
  const scenario::DisturbanceKind how = wanted_.how;
  if (how == old_view) co_return co_await show_old_view();
  if (how == unseen || how == late_view) co_return co_await stall_watches();
  if (how == etcd_restarts) co_return co_await restart_etcd();
  if (how == fails || how == conflict || how == unanswered) {
    co_await spoil_call();
    co_return runtime::success();
  }
  CO_TRY(auto pods, co_await caller());
  if (how == frozen) co_return co_await freeze(std::move(pods));
  co_return co_await restart(std::move(pods));
}

void Disturber::let_go() {
  point_.is_armed = point_.keeps_failing = false;
  point_.held_pods.clear();
  if (point_.lag != nullptr) calls_.view().end(*point_.lag, LaggingView::Withheld::delivered);
}

void Disturber::record_not_made(const std::string& reason) const {
  run_.recorder.event(run_.now(), history::event_kind::fault_not_made, id_, {{"reason", reason}});
  run_.observer.note(id_ + " did not happen: " + reason);
}

Task<void> Disturber::run() {
  co_await point_.reached.wait();
  const auto made = co_await disturb();
  let_go();
  if (!made) {
    record_not_made(made.error().message);
    (void)co_await heal();
  }
  is_over_ = true;
}

Task<void> Disturber::take_back() {
  let_go();
  const auto healed = co_await heal();
  if (!healed) run_.recorder.event(run_.now(), history::event_kind::fault_not_healed, id_, {{"reason", healed.error().message}});
  if (std::exchange(is_over_, true)) co_return;
  if (point_.reached.is_set() || step_ < wanted_.step || !wanted_.call) co_return record_not_made("the run ended too early, in step " + std::to_string(step_));
  const bool was_due = wanted_.how == scenario::DisturbanceKind::conflict && point_.calls_seen >= wanted_.nth.value_or(1);
  record_not_made(wanted_.process + " made " + check::counted(point_.calls_seen, "successful call") + " like `" + *wanted_.call + "`" + (wanted_.sets ? " that set " + *wanted_.sets : "") + " in step " + std::to_string(wanted_.step) +
                  (was_due ? ", and none could meet a conflict" : ""));
}

}  // namespace skidpad::operators
