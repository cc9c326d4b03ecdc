#include "controllers/reboot_coordinator/coordinator.hpp"

#include "controllers/common/drain.hpp"
#include "controllers/common/node_event.hpp"
#include "controllers/common/reconcile.hpp"

namespace skidpad::controllers::reboot_coordinator {
namespace {

using client::name_of;
using client::machines::MachineState;
using runtime::format_go_duration;
using runtime::success;

constexpr const char* called_off = "RebootCalledOff";

Json& annotation_in(Json& patch, const std::string& name) { return patch["metadata"]["annotations"][name]; }

/// Resets the checks to "false": a result from before this step says nothing about it.
Json reset_checks_patch(const Json& node, std::string_view prefix) {
  Json patch;
  for (const std::string& check : checks_of(node, prefix)) annotation_in(patch, check) = "false";
  return patch;
}

Json back_in_service_patch(const Json& node) {
  Json patch = uncordon_patch(node, annotations::cordon);
  for (const char* name : {annotations::boots, annotations::heartbeat}) annotation_in(patch, name) = nullptr;
  return patch;
}

bool is_requested(const Json& node) { return client::annotation(node, annotations::needed) == "true"; }

}  // namespace

Coordinator::Coordinator(client::ControllerHost& host, const client::machines::MachineProviderClientOptions& provider, Settings settings)
    : host_(host),
      client_(host.client()),
      runtime_(client_.runtime()),
      settings_(std::move(settings)),
      provider_(runtime_, provider),
      leaders_provider_(runtime_, provider),
      guard_(client_, settings_.etcd) {
  leaders_provider_.set_write_deadline(host.acts_until());
  host.metrics().describe("controller_reconcile_total", "Reconciles, by result.");
  host.metrics().describe("controller_reboot_coordinator_steps_total", "Steps of reboots that nodes have entered.");
}

Task<void> Coordinator::lead() {
  for (ErrorBackoff backoff(settings_.poll_interval, 4 * settings_.poll_interval);;) {
    const auto done = co_await run_reconcile(runtime_, host_.metrics(), program, reconcile());
    host_.metrics().count("controller_reconcile_total", {{"controller", program}, {"result", done ? "success" : "error"}});
    if (!done) runtime_.log().warning("reconcile_failed", {{"error", done.error().message}});
    if (done) backoff.reset();
    const Duration wait = done ? settings_.poll_interval : backoff.next(runtime_.random());
    if (!std::exchange(has_advanced_, false)) co_await runtime_.sleep_for(wait);
  }
}

Task<Result<void>> Coordinator::reconcile() {
  CO_TRY(client::ObjectList listed, co_await client_.list_all(client::types::nodes));
  std::vector<ObjectPointer> holders, waiting;
  for (const ObjectPointer& node : listed.items) {
    const Step step = step_of(*node);
    if (step >= Step::checking) {
      holders.push_back(node);
    } else if (step == Step::overdue) {
      CO_TRY(co_await verify(node));
    } else if (is_requested(*node)) {
      waiting.push_back(node);
    } else if (step == Step::postponed) {
      CO_TRY(co_await enter(node, Step::none, Json()));
    }
  }
  if (holders.empty() && waiting.empty()) co_return success();
  CO_TRY(machines_, co_await provider_.list());
  if (holders.empty()) co_return co_await start_next(std::move(waiting));

  // A write that timed out can land late and make a second node hold the slot. The node that is behind gives way before the other goes on.
  const ObjectPointer node = std::ranges::min(holders, {}, [](const ObjectPointer& one) { return step_of(*one); });
  if (step_of(*node) == Step::verifying) co_return co_await verify(node);
  if (step_of(*node) == Step::rebooting) co_return co_await reboot(node);
  if (holders.size() > 1) co_return co_await call_off(node, Step::none, called_off, "another node holds the slot");
  co_return co_await prepare(node);
}

Task<Result<void>> Coordinator::start_next(std::vector<ObjectPointer> nodes) {
  // Nodes that cannot be drained must not take turns with each other while the rest wait.
  std::ranges::stable_sort(nodes, {}, [](const ObjectPointer& node) { return client::annotation(*node, annotations::since); });
  for (const ObjectPointer& node : nodes) {
    if (step_of(*node) == Step::postponed && time_in_step(*node) < settings_.drain_timeout) continue;
    CO_TRY(const std::string why, co_await obstacle(node));
    if (why.empty()) co_return co_await enter(node, Step::checking, reset_checks_patch(*node, annotations::before_checks));
    report_waiting(*node, why);
  }
  co_return success();
}

Task<Result<void>> Coordinator::prepare(ObjectPointer node) {
  CO_TRY(const std::string why, co_await obstacle(node));
  if (!why.empty()) co_return co_await call_off(node, Step::none, called_off, why);
  if (step_of(*node) == Step::draining) co_return co_await drain(node);
  if (const std::string check = failing_check(*node, annotations::before_checks); !check.empty()) {
    if (time_in_step(*node) >= settings_.drain_timeout) {
      co_return co_await call_off(node, Step::postponed, called_off, check + " did not become true");
    }
    report_waiting(*node, check + " is not true");
    co_return success();
  }
  CO_TRY(co_await report(node, "RebootStarted", "Draining the node for its reboot"));
  co_return co_await enter(node, Step::draining, cordon_patch(*node, annotations::cordon));
}

Task<Result<void>> Coordinator::drain(ObjectPointer node) {
  CO_TRY(const PodList pods, co_await pods_to_drain(client_, name_of(*node)));
  if (!pods.empty()) {
    if (time_in_step(*node) < settings_.drain_timeout) co_return co_await evict_pods(client_, pods);
    co_return co_await call_off(
        node, Step::postponed, drain_timed_out,
        "pod " + client::key_of(*pods.front()) + " did not leave within " + format_go_duration(settings_.drain_timeout));
  }
  const Machine machine = *machine_of(*node);
  (void)co_await guard_.move_leadership_from(machine, machines_);  // otherwise the others hold an election
  CO_TRY(co_await report(node, "RebootDrained", "The node is empty, and its power is cycled next"));
  Json patch;
  annotation_in(patch, annotations::boots) = std::to_string(machine.boot_count);
  co_return co_await enter(node, Step::rebooting, std::move(patch));
}

Task<Result<void>> Coordinator::reboot(ObjectPointer node) {
  const Machine* const machine = machine_of(*node);
  const bool is_on = machine != nullptr && machine->state == MachineState::running;
  const bool is_late = time_in_step(*node) >= settings_.reboot_timeout;
  if (is_on && std::to_string(machine->boot_count) == client::annotation(*node, annotations::boots)) {
    if (is_late) co_return co_await call_off(node, Step::postponed, called_off, "the machine was not powered off in time");
    // Check again: the drain may have been long ago, if another leader did it.
    CO_TRY(const std::string objection, co_await obstacle(node));
    if (!objection.empty()) co_return co_await call_off(node, Step::none, called_off, objection);
    CO_TRY(co_await leaders_provider_.set_power(name_of(*node), false));
  }
  const auto powered = co_await provider_.set_power(name_of(*node), true);
  if (!powered && is_late) co_return co_await release_slot(node);
  if (!powered) co_return powered.error();
  CO_TRY(co_await report(node, "RebootPowerCycled", "The machine is starting"));
  Json patch = reset_checks_patch(*node, annotations::after_checks);
  CO_TRY(annotation_in(patch, annotations::heartbeat), co_await heartbeat(node));
  co_return co_await enter(node, Step::verifying, std::move(patch));
}

Task<Result<void>> Coordinator::verify(ObjectPointer node) {
  // A Node stays Ready for a while after its machine went down.
  if (time_in_step(*node) < settings_.settle_time) co_return success();
  CO_TRY(const std::string last_heartbeat, co_await heartbeat(node));
  const bool is_back = client::is_node_ready(*node) && last_heartbeat != client::annotation(*node, annotations::heartbeat);
  if (!is_back) {
    if (step_of(*node) == Step::overdue || time_in_step(*node) < settings_.reboot_timeout) co_return success();
    co_return co_await release_slot(node);
  }
  // No timeout: whatever broke this node would break the next one too.
  if (const std::string check = failing_check(*node, annotations::after_checks); !check.empty()) {
    report_waiting(*node, check + " is not true");
    co_return success();
  }
  CO_TRY(co_await report(node, "RebootFinished", "The node is Ready after its reboot"));
  Json patch = back_in_service_patch(*node);
  annotation_in(patch, annotations::needed) = nullptr;
  co_return co_await enter(node, Step::none, std::move(patch));
}

Task<Result<void>> Coordinator::call_off(ObjectPointer node, Step next, std::string reason, std::string why) {
  CO_TRY(co_await report(node, std::move(reason), "Not rebooted: " + why, client::EventType::warning));
  co_return co_await enter(node, next, back_in_service_patch(*node));
}

Task<Result<void>> Coordinator::release_slot(ObjectPointer node) {
  CO_TRY(co_await report(node, "RebootTimedOut",
                         "Not back within " + format_go_duration(settings_.reboot_timeout) + "; other nodes may reboot now",
                         client::EventType::warning));
  co_return co_await enter(node, Step::overdue, reset_checks_patch(*node, annotations::after_checks));
}

Task<Result<std::string>> Coordinator::obstacle(ObjectPointer node) {
  if (settings_.paused) co_return std::string("the coordinator is paused");
  if (std::string why = why_held(*node, settings_.window, runtime_.wall_now()); !why.empty()) co_return why;
  if (step_of(*node) > Step::checking) {
    if (!runtime::bool_at(*node, {"spec", "unschedulable"})) co_return std::string("somebody uncordoned the node");
    if (const std::string check = failing_check(*node, annotations::before_checks); !check.empty()) co_return check + " is no longer true";
  }
  const Machine* const machine = machine_of(*node);
  if (machine == nullptr || machine->state != MachineState::running) {
    co_return std::string("the provider has no running machine of that name");
  }
  co_return co_await guard_.why_needed(*machine, machines_);
}

Task<Result<std::string>> Coordinator::heartbeat(ObjectPointer node) {
  const auto node_lease = co_await client_.get(client::types::leases, "kube-node-lease", name_of(*node));
  if (!node_lease && node_lease.error().code != runtime::ErrorCode::not_found) co_return node_lease.error();
  co_return node_lease ? runtime::text_at(node_lease.value(), {"spec", "renewTime"}) : std::string();
}

const Machine* Coordinator::machine_of(const Json& node) const {
  const auto found = std::ranges::find_if(machines_, [&](const Machine& machine) { return machine.spec.name == name_of(node); });
  return found == machines_.end() ? nullptr : &*found;
}

Duration Coordinator::time_in_step(const Json& node) const {
  return runtime_.wall_now() - client::time_at(node, {"metadata", "annotations", annotations::since}).value_or(runtime::WallTime());
}

Task<Result<void>> Coordinator::enter(ObjectPointer node, Step step, Json patch) {
  patch["metadata"]["resourceVersion"] = client::resource_version_of(*node);
  annotation_in(patch, annotations::step) = step == Step::none ? Json() : Json(word_of(step));
  annotation_in(patch, annotations::since) = step == Step::none ? Json() : Json(runtime::format_rfc3339_micro(runtime_.wall_now()));
  const auto written = co_await client_.patch(client::types::nodes, "", name_of(*node), client::PatchType::merge, std::move(patch));
  // Kubelets write to Nodes too. After a conflict, the next reconcile decides again.
  if (!written && written.error().code != runtime::ErrorCode::conflict) co_return written.error();
  has_advanced_ = written.has_value();
  if (written && step != Step::none) {
    host_.metrics().count("controller_reboot_coordinator_steps_total", {{"step", std::string(word_of(step))}});
  }
  waits_for_.erase(name_of(*node));
  co_return success();
}

Task<Result<void>> Coordinator::report(ObjectPointer node, std::string reason, std::string message, client::EventType type) {
  NodeEvent event{.node = name_of(*node),
                  .uid = client::uid_of(*node),
                  .occasion = client::annotation(*node, annotations::since),
                  .reason = std::move(reason),
                  .message = std::move(message),
                  .warning = type == client::EventType::warning};
  std::erase(event.occasion, ':');  // not allowed in a name
  co_return co_await report_once(client_, program, std::move(event));
}

void Coordinator::report_waiting(const Json& node, const std::string& why) {
  if (std::exchange(waits_for_[name_of(node)], why) != why) {
    host_.events().record(node, client::types::nodes, client::EventType::normal, "RebootWaiting", why);
  }
}

}  // namespace skidpad::controllers::reboot_coordinator
