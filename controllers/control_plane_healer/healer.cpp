#include "controllers/control_plane_healer/healer.hpp"

#include "controllers/common/node_event.hpp"
#include "controllers/common/reconcile.hpp"

namespace skidpad::controllers::control_plane_healer {
namespace {

constexpr const char* remediations_metric = "controller_control_plane_healer_remediations_total";
constexpr const char* unhealthy_metric = "controller_control_plane_healer_unhealthy_machines";
constexpr const char* reconciles_metric = "controller_reconcile_total";
constexpr int backoff_polls_max = 30;

}  // namespace

Healer::Healer(client::ControllerHost& host, client::machines::MachineProviderClient& provider, runtime::TlsClientOptions etcd_tls,
               Settings settings, std::vector<MachineSpec> templates)
    : host_(host),
      api_(host.client()),
      runtime_(api_.runtime()),
      provider_(provider),
      settings_(std::move(settings)),
      templates_(std::move(templates)),
      surveyor_(api_, provider, std::move(etcd_tls)),
      store_(api_, "kube-system", std::string(program_name) + "-state") {
  host_.metrics().describe(remediations_metric, "Replacements of control-plane machines, by result.");
  host_.metrics().describe(unhealthy_metric, "Control-plane machines that are unhealthy or missing.");
  host_.metrics().describe(reconciles_metric, "Reconciles, by result.");
  for (const char* result : {"started", "finished", "failed", "withdrawn"}) count(result, 0);
}

Task<void> Healer::lead() {
  stored_.reset();
  reported_.clear();
  led_since_ = runtime_.now();
  led_from_ = watching_since_ = runtime_.wall_now();
  const Duration poll = settings_.poll_interval;
  for (ErrorBackoff backoff(poll / 2, backoff_polls_max * poll);;) {
    const Result<bool> advanced = co_await run_reconcile(runtime_, host_.metrics(), program_name, reconcile());
    host_.metrics().count(reconciles_metric, {{"controller", program_name}, {"result", advanced ? "success" : "error"}});
    if (advanced) {
      backoff.reset();
      co_await runtime_.sleep_for(advanced.value() ? poll / 20 : poll);
      continue;
    }
    runtime_.log().warning("reconcile_failed", {{"error", advanced.error().message}});
    const bool keeps_failing = backoff.failures() >= 2;
    if (keeps_failing && stored_ && state_.open) {
      (void)co_await report("RemediationStalled", "Replacing it by " + open().new_machine + ": " + advanced.error().message,
                            Severity::warning);
    }
    stored_.reset();  // a write may or may not have taken effect
    co_await runtime_.sleep_for(backoff.next(runtime_.random()));
    if (keeps_failing) watching_since_ = now();
  }
}

Task<Result<bool>> Healer::reconcile() {
  if (!stored_) {
    CO_TRY(state_, co_await store_.load());
    stored_ = state_;
    limit_times(state_, now());
  }
  CO_TRY(seen_, co_await surveyor_.survey(templates_, state_));
  if (kit_) {  // after the survey: the plane mover drops a slot before it removes anything in it
    CO_TRY(const bool have_changed, co_await read_slots());
    if (have_changed || slots_.empty()) co_return have_changed;
  }
  for (const Slot& slot : seen_.slots) {
    // A crash can leave the pods of the last machine behind, and a restore of etcd can bring back its Node.
    const auto known = state_.slots.find(slot.name);
    if (known == state_.slots.end() || known->second.machine == slot.occupant || settings_.policy.paused) continue;
    CO_TRY(co_await delete_node(known->second.machine));
  }
  if (has_node_returned(state_, seen_)) watching_since_ = now();
  remember(state_, seen_, now());
  Decision decision = decide({.policy = settings_.policy, .seen = seen_, .state = state_, .now = now(), .watching_since = watching_since_});
  CO_TRY(co_await update_status(decision.refusals));
  if (state_.open && !settings_.policy.paused) {
    CO_TRY(co_await announce());
    CO_TRY(co_await label_new_node());
  }
  co_return co_await act(std::move(decision));
}

Task<Result<bool>> Healer::read_slots() {
  const auto topology = co_await api_.get(client::cluster_topologies, "", client::cluster_topology_name);
  if (!topology && topology.error().code != runtime::ErrorCode::not_found) co_return topology.error();
  const std::vector<client::TopologySlot> slots = client::topology_slots(topology ? topology.value() : Json());
  if (std::exchange(slots_, slots) == slots) co_return false;
  templates_.clear();
  for (const client::TopologySlot& slot : slots_) {
    templates_.push_back({.name = slot.name, .labels = {{"role", slot.role}, {"etcd", slot.etcd ? "true" : ""}}});
  }
  co_return true;
}

Task<Result<void>> Healer::update_status(std::map<std::string, Refusal> refusals) {
  const auto unhealthy = std::ranges::count_if(state_.slots, [](const auto& slot) { return slot.second.unhealthy_since.has_value(); });
  host_.metrics().set(unhealthy_metric, static_cast<double>(unhealthy));
  for (auto& [name, record] : state_.slots) {
    const auto refusal = refusals.contains(name) ? std::optional(refusals.at(name)) : std::nullopt;
    if (std::exchange(record.refusal, refusal) == refusal) continue;
    record.refused_since = refusal ? std::optional(now()) : std::nullopt;
    if (!refusal) continue;
    NodeEvent event{.node = record.machine,
                    .occasion = runtime_.random().name_suffix(8),
                    .reason = refusal->reason,
                    .message = "Not replaced: " + refusal->message,
                    .warning = true};
    CO_TRY(co_await report_once(api_, program_name, std::move(event)));
  }
  co_return co_await save();
}

Task<Result<void>> Healer::save() {
  if (stored_ == state_) co_return runtime::success();
  CO_TRY(co_await store_.save(state_));
  stored_ = state_;
  co_return runtime::success();
}

Task<Result<void>> Healer::report(std::string reason, std::string message, Severity severity) {
  if (reported_.contains(reason)) co_return runtime::success();
  NodeEvent event{.node = open().old_machine,
                  .occasion = open().new_machine,
                  .reason = reason,
                  .message = std::move(message),
                  .warning = severity == Severity::warning};
  CO_TRY(co_await report_once(api_, program_name, std::move(event)));
  reported_.insert(std::move(reason));
  co_return runtime::success();
}

void Healer::count(const char* result, double increase) { host_.metrics().count(remediations_metric, {{"result", result}}, increase); }

Result<void> Healer::require_lease() const {
  if (host_.may_act()()) return runtime::success();
  return runtime::Error(runtime::ErrorCode::forbidden, "no longer the leader");
}

Replacement& Healer::open() {
  ASSERT(state_.open.has_value());
  return *state_.open;
}

}  // namespace skidpad::controllers::control_plane_healer
