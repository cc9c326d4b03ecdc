#include "harness/operators/disturbances/disturber.hpp"

#include "harness/check/describe.hpp"
#include "harness/fault/machine_fault.hpp"
#include "harness/fault/process_fault.hpp"
#include "harness/operators/running/recorded_call.hpp"
#include "harness/scenario/own/own_controllers.hpp"
#include "harness/scenario/selectors/preflight.hpp"

namespace skidpad::operators {

using client::ObjectPointer;
using runtime::text_at;
using namespace std::chrono_literals;

Disturber::Disturber(DisturberScene scene, calls::Effect effect)
    : run_(scene.run),
      calls_(scene.calls),
      point_(scene.calls.add(scene.wanted, effect)),
      wanted_(point_.wanted),
      in_force_(scene.in_force),
      id_(std::move(scene.id)) {}

scenario::WatchedController& Disturber::controller() const { return run_.own->at(wanted_.process); }

Duration Disturber::duration_or(Duration otherwise) const { return wanted_.duration ? run_.plan.resolved(*wanted_.duration) : otherwise; }

Task<void> Disturber::wait_until(const std::function<bool()>& is_done, Duration limit) const {
  const Instant due = run_.runtime.now() + limit;
  while (!is_done() && run_.runtime.now() < due) co_await run_.runtime.sleep_for(poll_interval);
}

Task<void> Disturber::begin_step(std::uint32_t step) {
  step_ = step;
  point_.rule->is_armed = false;
  if (step == wanted_.step) co_await calls_.arm(point_);
}

void Disturber::record_begin(history::Effects effects, std::string process, std::vector<std::string> nodes) {
  if (std::exchange(is_recorded_, true)) return;
  history::Disturbed disturbed;
  disturbed.id = id_;
  disturbed.how = wanted_.how->word;
  disturbed.step = wanted_.step;
  disturbed.call = wanted_.call ? call_text(point_.call) : "";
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

void Disturber::record_begin_on_all_pods(history::Effects effects) {
  std::set<std::string> nodes;
  for (const ObjectPointer& pod : controller().pods()) nodes.insert(text_at(*pod, {"spec", "nodeName"}));
  record_begin(effects, wanted_.process, {nodes.begin(), nodes.end()});
}

void Disturber::record_witness(const fault::Confirmation& confirmation) const {
  run_.recorder.fault_witness(run_.now(), id_,
                              {.name = confirmation.witness,
                               .independent = confirmation.independent,
                               .confirmed = confirmation.confirmed,
                               .evidence = confirmation.evidence,
                               .time = run_.now()});
  run_.observer.note("witness " + confirmation.witness + ": " + confirmation.evidence);
}

void Disturber::record_by_proxy(std::string evidence) const {
  record_witness({.witness = "proxy", .confirmed = true, .evidence = std::move(evidence)});
}

Task<Result<void>> Disturber::strike(std::string_view kind, std::vector<ObjectPointer> pods) {
  scenario::Fault order{.kind = scenario::fault_kind(kind)};
  if (order.kind->takes_process) order.process = pods.empty() ? "etcd" : wanted_.process;
  std::set<std::string> nodes;
  for (const ObjectPointer& pod : pods) nodes.insert(text_at(*pod, {"spec", "nodeName"}));
  for (const cluster::NodePlan* const node : run_.assets.plan.etcd_nodes()) {
    if (pods.empty()) nodes.insert(node->name);
  }
  std::vector<fault::TargetMachine> targets;
  std::ranges::transform(nodes, std::back_inserter(targets),
                         [this](const std::string& node) { return fault::TargetMachine{node, run_.view->node_address(node)}; });
  if (run_.driver.existing() != nullptr) {
    CO_TRY(scenario::Aimer(*run_.admin, run_.plan, run_.assets.plan, run_.driver.existing()).check_radius(targets));
  }
  const fault::Scene scene{run_.driver, *run_.admin, run_.view->etcd_client(), in_force_, id_};
  const int signal = kind == "stop_process" ? fault::stop_signal : fault::kill_signal;
  fault_ = order.process ? fault::make_process_fault(scene, {.program = *order.process, .signal = signal, .pods = std::move(pods)}, targets)
                         : fault::make_machine_fault(scene, fault::MachineLoss::power_off, targets);
  record_begin(order.effects(), order.process.value_or(""), {nodes.begin(), nodes.end()});
  CO_TRY(co_await fault_->inject());
  fault::Confirmation confirmation;
  const Instant due = run_.runtime.now() + 10s;  // on a busy machine, even exiting takes time
  while (!confirmation.confirmed && run_.runtime.now() < due) confirmation = co_await fault_->witness();
  if (!confirmation.confirmed) co_return not_disturbed(confirmation.evidence);
  record_witness(confirmation);
  co_return runtime::success();
}

Task<Result<void>> Disturber::heal() {
  if (fault_ && fault_->can_heal()) {
    CO_TRY(co_await fault_->heal());
    record_end();
  }
  fault_.reset();
  co_return runtime::success();
}

/// Releases the Lease as client-go does when it steps down. The holder is dead and its pod's calls are held, so this only saves the time
/// until the Lease expires.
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
  for (const client::ResourceType& kind : kinds) {
    (void)co_await runtime::with_timeout(run_.runtime, 5s,
                                         run_.admin->update_with_retry(kind, std::string(namespace_name), std::string(name), release));
  }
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

void Disturber::record_spoiled(const std::string& status) {
  record_begin({history::Effect::calls_failing}, wanted_.process, {point_.call.node});
  record_by_proxy(call_text(point_.call) + " got status " + status);
}

Task<Result<void>> Disturber::spoil_call(std::string status) {
  record_spoiled(status);
  co_await run_.runtime.sleep_for(duration_or(poll_interval));
  record_end();
  co_return runtime::success();
}

Task<Result<void>> Disturber::stop(std::string_view kind, Pods pods) {
  for (const ObjectPointer& pod : pods) point_.rule->held.insert(client::name_of(*pod));
  CO_TRY(co_await strike(kind, pods));
  for (const ObjectPointer& pod : pods) co_await release_lease_of(client::name_of(*pod));
  co_return runtime::success();
}

Task<Result<void>> Disturber::await_comeback() {
  point_.rule->held.clear();
  calls_.activity.work.clear();
  CO_TRY(co_await heal());
  // Until `since`, calls of the dead process may still go through.
  const std::function<bool()> is_back = [this, since = run_.runtime.now() + poll_interval] {
    return calls_.activity.call > since && !controller().lacks_leader();
  };
  co_await wait_until(is_back, comeback_max);
  co_return runtime::success();
}

void Disturber::let_go() {
  point_.rule->is_armed = point_.holds_writes = false;
  point_.rule->repeats_until = {};
  point_.rule->held.clear();
  if (point_.lag != nullptr) calls_.view().end(*point_.lag, driver::proxy::LaggingView::Withheld::delivered);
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
  if (point_.reached.is_set() || step_ < wanted_.step || !wanted_.call) {
    co_return record_not_made("the run ended too early, in step " + std::to_string(step_));
  }
  const auto seen = static_cast<std::size_t>(point_.rule->choice.drawn());
  const bool was_due = point_.rule->effect == calls::Effect::conflict && seen >= wanted_.nth.value_or(1);
  record_not_made(wanted_.process + " made " + check::counted(seen, "successful call") + " like `" + *wanted_.call + "`" +
                  (wanted_.sets ? " that set " + *wanted_.sets : "") + " in step " + std::to_string(wanted_.step) +
                  (was_due ? ", and none could meet a conflict" : ""));
}

}  // namespace skidpad::operators
