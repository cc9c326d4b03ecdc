#include "controllers/etcd_operator/cluster_controller.hpp"

#include "controllers/etcd_operator/recovery_steps.hpp"
#include "controllers/etcd_operator/status_report.hpp"
#include "controllers/etcd_operator/upkeep_steps.hpp"

namespace skidpad::controllers::etcd_operator {

namespace {

/// A cluster that is to come from a backup must not begin empty meanwhile.
bool waits_for_restore(const Observation& seen) {
  const std::string awaited = client::annotation(seen.object, annotation_restore);
  return seen.status.cluster_id.empty() && !awaited.empty() && seen.status.finished_restore != awaited;
}

Policy policy_of(const ClusterSpec& spec, Policy policy) {
  policy.unhealthy_after = spec.unhealthy_after.value_or(policy.unhealthy_after);
  policy.recovery_grace = spec.recovery_grace.value_or(policy.recovery_grace);
  return policy;
}

bool begins_recovery(Action::Verb verb) {
  return verb == Action::Verb::recover_from_member || verb == Action::Verb::recover_from_backup || verb == Action::Verb::fail_no_backup;
}

}  // namespace

ClusterController::ClusterController(Surroundings& surroundings, std::string namespace_name, std::string name)
    : around_(surroundings),
      runtime_(surroundings.client.runtime()),
      contacts_(runtime_, surroundings.settings.probe_timeout),
      memory_(surroundings, std::move(namespace_name), std::move(name)),
      observer_(surroundings, contacts_) {}

Task<Result<Duration>> ClusterController::reconcile() {
  const Duration later = around_.settings.poll_interval, soon = later / 8;
  CO_TRY(const bool there, co_await memory_.read());
  if (!there) co_return later;
  CO_TRY(const Observation seen, co_await observer_.look(memory_.object()));
  memory_.status = seen.status;
  if (!around_.may_act()) co_return later;
  const StepTools tools{around_, contacts_, memory_, seen};
  if (seen.status.recovery && !seen.spec.paused) {
    CO_TRY(co_await go_on_with_recovery(tools));
    co_return soon;
  }
  if (!seen.status.recovery && waits_for_restore(seen)) co_return soon;
  const Action action = decide(seen.spec, policy_of(seen.spec, around_.settings.policy), seen.observation);
  if (tell_status(seen, action)) {
    CO_TRY(co_await tools.note_data(memory_.status.members.front().name));
  }
  auto done = co_await carry_out(tools, action);
  // What was seen is told even if the step failed.
  auto saved = co_await memory_.save();
  if (!done) co_return done.error();
  if (!saved) co_return saved.error();
  if (action.verb == Action::Verb::nothing && !seen.spec.paused) co_await tools.drop_certificates_left();
  co_return done.value() || !memory_.status.rest.value("settled", false) ? soon : later;
}

Task<Result<void>> ClusterController::go_on_with_recovery(StepTools tools) {
  RecoverySteps recovery(tools);
  CO_TRY(co_await recovery.go_on());
  const Action under_way = Action::wait("", "recovery " + memory_.status.recovery.value_or(Recovery()).id + " is under way");
  tell_status(tools.seen, under_way);
  co_return co_await memory_.save();
}

void ClusterController::log_wait(const Action& action) {
  if (action.reason == told_wait_) return;
  told_wait_ = action.reason;
  Json fields = Json::object();
  fields["cluster"] = memory_.key();
  fields["rule"] = action.rule;
  fields["why"] = action.reason;
  runtime_.log().info("cluster_waits", fields);
}

Task<Result<bool>> ClusterController::carry_out(StepTools tools, Action action) {
  if (action.verb == Action::Verb::nothing) co_return false;
  if (action.verb == Action::Verb::wait) {
    log_wait(action);
    co_return false;
  }
  told_wait_.clear();
  const std::string verb(to_text(action.verb));
  Json fields = Json::object();
  fields["cluster"] = memory_.key();
  fields["action"] = verb;
  fields["member"] = action.member;
  fields["rule"] = action.rule;
  fields["why"] = action.reason;
  runtime_.log().info("cluster_step", fields);
  Result<bool> done = false;
  if (begins_recovery(action.verb)) {
    RecoverySteps recovery(tools);
    done = co_await recovery.begin(std::move(action), being_backed_up);
  } else {
    UpkeepSteps upkeep(tools, observer_);
    done = co_await upkeep.carry_out(std::move(action));
  }
  if (done && done.value()) around_.metrics.count("controller_etcd_operator_actions_total", {{"cluster", memory_.key()}, {"action", verb}});
  co_return done;
}

bool ClusterController::tell_status(const Observation& seen, const Action& action) {
  StatusReport report = report_on(seen, std::move(memory_.status), action, runtime_.wall_now());
  memory_.status = std::move(report.status);
  for (const StatusReport::Event& event : report.events) memory_.tell(event.type, event.reason, event.message);
  const client::Metrics::Labels labels{{"cluster", memory_.key()}};
  around_.metrics.set("etcd_operator_quorum_lost", report.quorum_lost ? 1 : 0, labels);
  around_.metrics.set("etcd_operator_members_ready", double(report.ready_count), labels);
  around_.metrics.set("etcd_operator_members_wanted", double(seen.spec.size), labels);
  return report.has_begun;
}

}  // namespace skidpad::controllers::etcd_operator
