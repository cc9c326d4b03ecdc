#include "controllers/health_agent/assignment_follower.hpp"

#include <algorithm>

#include "controllers/health_agent/state_file.hpp"

namespace skidpad::controllers::health_agent {
namespace {

using namespace std::chrono_literals;

/// A load balancer may pick a hung API server more than once although others work.
constexpr std::int64_t failed_reads_for_outage = 3;

}  // namespace

AssignmentFollower::AssignmentFollower(client::KubernetesClient& api, const Settings& settings, CheckSet& checks, Recreator& recreator)
    : api_(api), runtime_(api.runtime()), settings_(settings), checks_(checks), recreator_(recreator) {}

Task<void> AssignmentFollower::run() {
  if (const Json saved = load_state(runtime_, path()); !saved.is_null()) take(saved);
  client::InformerOptions options;
  options.namespace_name = "kube-system";
  options.field_selector = "metadata.name=" + health::assignment_name(settings_.node_name);
  options.backoff_max = 5s;
  client::Informer informer(api_, client::types::config_maps, options);
  informer.add_handler(client::on_any_change([this](const client::ObjectPointer&) {
    has_news_ = true;
    wake();
  }));
  runtime::TaskGroup watching(runtime_.stop());
  watching.spawn("assignment_watch", informer.run());
  while (true) {
    has_news_ = false;
    const Instant read_at = runtime_.now();
    if (co_await read()) co_await carry_out_orders();
    while (!has_news_ && runtime_.now() < read_at + read_period()) {
      woken_.reset();
      co_await woken_.wait_until(runtime_, read_at + read_period());
      if (!has_news_) co_await runtime_.sleep_for(50ms);  // many findings change together
    }
  }
}

bool AssignmentFollower::is_api_away() const { return failed_reads_ >= failed_reads_for_outage; }

Task<bool> AssignmentFollower::read() {
  // Short at first, to notice an outage in time. Then longer, so that a slow API does not count as down for ever.
  const Duration timeout = is_api_away() ? 5s : 1s;
  const auto got = co_await runtime::with_timeout(
      runtime_, timeout, api_.get(client::types::config_maps, "kube-system", health::assignment_name(settings_.node_name)));
  if (!got && got.error().code != ErrorCode::not_found && got.error().code != ErrorCode::forbidden) {
    if (++failed_reads_ == failed_reads_for_outage) runtime_.log().info("api_away", {{"error", got.error().message}});
    api_.reconnect();
    co_return false;
  }
  if (is_api_away()) api_back_at_ = runtime_.now();
  failed_reads_ = 0;
  if (got) co_return take(got.value());
  co_return got.error().code == ErrorCode::not_found&& take(health::assignment_config_map(settings_.node_name, health::Assignment()));
}

bool AssignmentFollower::take(const Json& config_map) {
  const Json& data = runtime::find(config_map, {"data"});
  if (data == taken_) return true;
  auto assignment = health::read_assignment(config_map);
  if (!assignment) {
    runtime_.log().warning("assignment_refused", {{"error", assignment.error().message}});
    return false;
  }
  taken_ = data;
  assignment_ = std::make_shared<health::Assignment>(std::move(assignment.value()));
  checks_.assign(*assignment_);
  save_state(runtime_, path(), config_map.dump());
  return true;
}

Task<void> AssignmentFollower::carry_out_orders() {
  const Instant fresh_until = runtime_.now() + 5s;
  for (const AssignedCheck& check : assignment_->checks) {
    for (const AssignedTarget& target : check.targets) {
      if (!target.recreate || target.host != settings_.node_name || runtime_.now() > fresh_until) continue;
      if (may_be_up(check, target)) continue;
      (void)co_await recreator_.recreate(check, target, Recreator::DecidedBy::controller);  // a failure shows up in the report
    }
  }
}

bool AssignmentFollower::may_be_up(const AssignedCheck& check, const AssignedTarget& target) const {
  // The control plane has just recovered, and its reporters have not had the time to notice.
  const Duration time_to_rise =
      check.probe.response_timeout + std::min<std::int64_t>(check.probe.healthy_threshold, 100) * check.probe.interval;
  if (check.outage && api_back_at_ && runtime_.now() - *api_back_at_ < time_to_rise) return true;
  // Any healthy finding overrides the order, even one that the controller has not read yet. This host must also have seen a failure itself.
  const TargetState& state = *checks_.find({check.key(), target.name});
  return state.finding.status == ProbeStatus::up || !state.is_suspect();
}

/// Polling is needed besides the watch, because the watch may be connected to the API server that hangs.
Duration AssignmentFollower::read_period() const {
  if (failed_reads_ > 0) return is_api_away() ? 1s : 250ms;
  for (const AssignedCheck& check : assignment_->checks) {
    for (const AssignedTarget& target : check.targets) {
      if (!check.outage && target.host != settings_.node_name) continue;
      const TargetState* state = checks_.find({check.key(), target.name});
      if (target.recreate || (state != nullptr && state->is_suspect())) return target.recreate ? 500ms : 2s;
    }
  }
  return 15s;
}

}  // namespace skidpad::controllers::health_agent
