#include "controllers/plane_mover/mover.hpp"

#include "controllers/common/node_event.hpp"
#include "controllers/common/reconcile.hpp"

namespace skidpad::controllers::plane_mover {
namespace {

constexpr const char* steps_metric = "controller_plane_mover_steps_total";
constexpr const char* moving_metric = "controller_plane_mover_moving";
constexpr const char* reconciles_metric = "controller_reconcile_total";
constexpr const char* recovery_mark = "health.skidpad.dev/recovering-until";
constexpr int backoff_polls_max = 6;

Json recovery_patch(Json until) { return {{"metadata", {{"annotations", {{recovery_mark, std::move(until)}}}}}}; }

}  // namespace

Mover::Mover(client::ControllerHost& host, client::machines::MachineProviderClient& provider, MemberSurveyor& etcd, Observer& observer,
             client::machines::MachineKit kit, Settings settings)
    : host_(host),
      api_(host.client()),
      runtime_(api_.runtime()),
      provider_(provider),
      configuration_(provider),
      etcd_(etcd),
      observer_(observer),
      kit_(std::move(kit)),
      settings_(std::move(settings)) {
  host_.metrics().describe(steps_metric, "Steps that were completed, by the reason of their Event.");
  host_.metrics().describe(moving_metric, "1 while the cluster is not what its ClusterTopology asks for.");
  host_.metrics().describe(reconciles_metric, "Reconciles, by result.");
}

Task<void> Mover::lead() {
  green_since_.reset();
  waiting_since_ = runtime_.now();
  const Duration poll = settings_.poll_interval;
  for (ErrorBackoff backoff(poll / 4, backoff_polls_max * poll);;) {
    const Result<void> done = co_await run_reconcile(runtime_, host_.metrics(), program_name, reconcile(),
                                                     reconcile_deadline + poll + 2 * settings_.balancer_delay);
    host_.metrics().count(reconciles_metric, {{"controller", program_name}, {"result", done ? "success" : "error"}});
    host_.metrics().set(moving_metric, status_.is_settled ? 0 : 1);
    if (done) {
      backoff.reset();
      const Duration rest = status_.is_settled ? poll : poll / 2;
      co_await runtime_.sleep_for(rest);
      continue;
    }
    runtime_.log().warning("reconcile_failed", {{"error", done.error().message}});
    // Read again: what the failed pass has changed in memory must not be saved.
    if (backoff.failures() >= 3 && co_await load() && !status_.slots.empty() && co_await accept_spec()) {
      (void)co_await save(done.error().message);
      (void)co_await report("MoveStalled", done.error().message);
    }
    co_await runtime_.sleep_for(backoff.next(runtime_.random()));
  }
}

Task<Result<void>> Mover::reconcile() {
  CO_TRY(co_await load());
  if (status_.slots.empty()) {
    CO_TRY(co_await adopt_cluster());
  }
  CO_TRY(co_await accept_spec());
  if (status_.is_settled || (!status_.step && runtime::bool_at(object_, {"spec", "paused"}))) {
    green_since_.reset();
    waiting_since_ = runtime_.now();
    co_return co_await save("");
  }
  CO_TRY(goal_, client::topology_goal(status_.accepted));
  CO_TRY(seen_, co_await observer_.look(status_));
  for (Slot& slot : status_.slots) slot.address = seen_.host(slot.name).address();
  Wait working = status_.step ? continue_step() : begin_next_step();
  CO_TRY(const std::string waits_for, co_await std::move(working));
  CO_TRY(co_await save(waits_for));
  if (waits_for.empty() || !is_late()) co_return runtime::success();
  co_return co_await report("MoveStalled", waits_for);
}

Task<Result<void>> Mover::load() {
  auto read = co_await api_.get(client::cluster_topologies, "", client::cluster_topology_name);
  if (!read && read.error().code != runtime::ErrorCode::not_found) co_return read.error();
  object_ = read ? std::move(read.value()) : Json();
  CO_TRY(status_, status_of(object_));
  co_return runtime::success();
}

/// Describes the cluster as it is, so creating or deleting the object moves nothing.
Task<Result<void>> Mover::adopt_cluster() {
  CO_TRY(std::vector<Machine> machines, co_await provider_.list());
  const bool is_half_moved =
      std::ranges::any_of(machines, [](const Machine& machine) { return is_marked(machine, machine_label::standby); });
  const bool has_workers =
      std::ranges::any_of(machines, [](const Machine& machine) { return label_of(machine, machine_label::role) == "worker"; });
  status_.slots = slots_among(std::move(machines));
  status_.controllers_spread_for = status_.count("control-plane");
  if (status_.controllers_spread_for == 0) {
    co_return runtime::Error(runtime::ErrorCode::unavailable, "the machine provider lists no control-plane machine");
  }
  status_.accepted = spec_for(status_.slots, settings_.is_standalone, nullptr);
  CO_TRY(goal_, client::topology_goal(status_.accepted));
  status_.is_settled = !is_half_moved && status_.members() % 2 == 1;
  for (Slot& slot : status_.slots) slot.workload = slot.runs_api() && goal_.control_plane_takes_workload(has_workers ? 1 : 0);
  if (!object_.is_null()) co_return runtime::success();
  Json object = {{"metadata", {{"name", client::cluster_topology_name}}},
                 {"spec", spec_for(status_.slots, settings_.is_standalone, settings_.etcd_scale_policy)}};
  CO_TRY(object_, co_await api_.create(client::cluster_topologies, std::move(object)));
  co_return runtime::success();
}

/// If the spec is refused, a move in progress continues to the last accepted goal: stopping halfway may be less safe than either end.
Task<Result<void>> Mover::accept_spec() {
  Json spec = runtime::find(object_, {"spec"});
  if (const auto goal = client::topology_goal(spec); !goal) co_return co_await report("MoveRefused", goal.error().message);
  spec.erase("paused");
  if (std::exchange(status_.accepted, spec) != spec) status_.is_settled = false;
  co_return runtime::success();
}

Mover::Wait Mover::begin_next_step() {
  if (std::string trouble = trouble_beside(seen_, ""); !trouble.empty()) {
    green_since_.reset();
    co_return trouble;
  }
  if (!green_since_) green_since_ = runtime_.now();
  if (runtime_.now() - *green_since_ < settings_.poll_interval) co_return over;
  waiting_since_ = runtime_.now();
  reported_.clear();
  status_.step = next_step(goal_, status_, seen_);
  if (!status_.step) {
    if (status_.steps_begun > 0) {
      CO_TRY(co_await report("MoveFinished", "The cluster is now " + status_.accepted.dump()));
    }
    status_.is_settled = true;
    co_return over;
  }
  ++status_.steps_begun;
  std::int64_t& number = status_.last_number[step().slot.role];
  number = std::max(number, number_in(step().slot.name));
  if (step().action == Action::remove_member) status_.put(step().slot);  // so the control-plane healer does not treat the member as lost
  co_return over;
}

Mover::Wait Mover::continue_step() {
  green_since_.reset();
  const Action action = step().action;
  const Host& host = seen_.host(step().slot.name);
  const std::string message = "Step " + std::to_string(status_.steps_begun) + " towards " + goal_.type;
  CO_TRY(co_await report(words_of(action).begun, message));
  const bool restarts_pods = action != Action::move_workload && action != Action::spread_controllers;
  // Health checks leave the node's pods alone meanwhile (H11).
  if (restarts_pods && host.node && client::annotation(*host.node, recovery_mark).empty()) {
    CO_TRY(co_await patch_node(host, recovery_patch(runtime::format_rfc3339(runtime_.wall_now() + settings_.join_timeout))));
    co_return over;
  }
  Result<std::string> waits_for = over;
  switch (action) {
    case Action::add_machine: waits_for = co_await add_machine(host); break;
    case Action::add_member: waits_for = co_await add_member(host); break;
    case Action::repoint_api_server: waits_for = co_await repoint_api_server(host); break;
    case Action::remove_member: waits_for = co_await remove_member(host); break;
    case Action::move_workload: waits_for = co_await move_workload(); break;
    case Action::spread_controllers: waits_for = co_await spread_controllers(); break;
    case Action::remove_machine: waits_for = co_await remove_machine(host); break;
  }
  if (!waits_for || waits_for.value() != over) co_return waits_for;
  if (restarts_pods) {
    CO_TRY(co_await patch_node(host, recovery_patch(nullptr)));
  }
  waiting_since_ = runtime_.now();
  if (!status_.step) co_return over;
  CO_TRY(co_await report(words_of(action).done, message));
  host_.metrics().count(steps_metric, {{"step", words_of(action).done}});
  status_.step.reset();
  co_return over;
}

Task<Result<void>> Mover::save(std::string waits_for) {
  Json object = object_;
  object["status"] = status_json(object_, status_, waits_for, runtime_.wall_now());
  if (object == object_) co_return runtime::success();
  CO_TRY(object_, co_await api_.update_status(client::cluster_topologies, std::move(object)));
  co_return runtime::success();
}

Mover::Wait Mover::turn_back(Action action, std::string why) {
  CO_TRY(co_await report("StepWithdrawn", why));
  status_.step->action = action;
  status_.step->slot.etcd = false;
  co_return why;
}

Mover::Wait Mover::withdraw(std::string why) {
  CO_TRY(co_await report("StepWithdrawn", std::move(why)));
  status_.step.reset();
  co_return over;
}

Task<Result<void>> Mover::mark_machine(const Host& host, std::string label, std::string value) {
  if (!host.machine || label_of(*host.machine, label) == value) co_return runtime::success();
  const client::machines::Reconfiguration change{.labels = {{label, value}}};
  co_return co_await configuration_.change(host.name(), change);
}

Task<Result<void>> Mover::patch_node(const Host& host, Json patch) {
  if (!host.node) co_return runtime::success();
  Json patched = *host.node;
  patched.merge_patch(patch);
  if (patched == *host.node) co_return runtime::success();
  const auto done = co_await api_.patch(client::types::nodes, "", host.name(), client::PatchType::merge, std::move(patch));
  if (!done && done.error().code != runtime::ErrorCode::not_found) co_return done.error();
  co_return runtime::success();
}

Task<Result<void>> Mover::report(std::string reason, std::string message) {
  const bool is_of_step = status_.step && reason != "MoveRefused";
  const std::string occasion = is_of_step || reason == "MoveStalled"
                                   ? "step-" + std::to_string(status_.steps_begun)
                                   : "spec-" + std::to_string(runtime::integer_at(object_, {"metadata", "generation"}));
  const NodeEvent event{.node = is_of_step ? step().slot.name : status_.slots.front().name,
                        .occasion = occasion,
                        .reason = reason,
                        .message = std::move(message),
                        .warning = reason == "MoveRefused" || reason == "MoveStalled" || reason == "StepWithdrawn"};
  if (reported_.contains(event_name(event))) co_return runtime::success();
  CO_TRY(co_await report_once(api_, program_name, event));
  reported_.insert(event_name(event));
  co_return runtime::success();
}

Result<void> Mover::require_lease() const {
  if (host_.may_act()()) return runtime::success();
  return runtime::Error(runtime::ErrorCode::forbidden, "no longer the leader");
}

}  // namespace skidpad::controllers::plane_mover
