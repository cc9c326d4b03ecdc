#include "controllers/catalog/rollout/rollout_runner.hpp"

#include "harness/catalog/next_blueprint.hpp"

namespace skidpad::controllers::catalog {

using runtime::Task;

namespace {

bool is_same_batch(const RolloutProgress& one, const RolloutProgress& other) {
  return one.goal == other.goal && one.step == other.step && one.batch == other.batch;
}

/// Between upgrades, only a cluster that has been upgraded before can have instances of another version. Their repair waits for the
/// controllers that replace machines.
bool may_have_strays(const BlueprintStore& store, const Observation& seen) { return store.layouts().size() > 1 && seen.cluster.is_settled; }

}  // namespace

RolloutRunner::RolloutRunner(client::ControllerHost& host, RolloutSettings settings)
    : runtime_(host.client().runtime()),
      settings_(std::move(settings)),
      provider_(runtime_, settings_.provider),
      store_(host.client()),
      cluster_(host.client(), provider_),
      lifeline_(host.client(), settings_.provider, settings_.directory, std::min<Duration>(settings_.deadline, std::chrono::minutes(2))) {
  provider_.set_write_deadline(host.acts_until());
}

Task<Result<templates::Answers>> RolloutRunner::given_answers() {
  CO_TRY(co_await store_.load());
  co_return templates::given_answers(store_.running().blueprint);
}

Task<Result<void>> RolloutRunner::look(Observation& seen) {
  decided_.reset();
  const Status& status = seen.status;
  CO_TRY(co_await store_.load());
  CO_TRY(co_await store_.set_running(status.version));
  WholeView& view = seen.whole.emplace();
  view.running = store_.running().blueprint.version;
  const bool is_back = status.state == State::rolling_back, is_at_rest = !is_back && status.state != State::upgrading;
  auto goal = store_.layouts().find(is_at_rest ? view.running : status.target),
       other = store_.layouts().find(is_at_rest ? view.running : status.previous);
  if (is_back) std::swap(goal, other);
  if (goal == store_.layouts().end() || other == store_.layouts().end()) {
    co_return runtime::Error(runtime::ErrorCode::invalid,
                             std::string("ConfigMap ") + blueprint_store_name + " lacks a version of this upgrade");
  }
  view.not_taken = not_taken_of(goal->second, seen.desired.answers, is_at_rest ? seen.cluster.version : goal->second.blueprint.release);
  if (seen.cluster.version.empty() || (is_at_rest && !may_have_strays(store_, seen))) co_return runtime::success();
  CO_TRY(const ObservedCluster cluster, co_await cluster_.look());
  if (is_at_rest && !runtime::find(cluster.find("ClusterTopology", "cluster"), {"status", "step"}).is_null()) co_return runtime::success();
  const Direction way = is_back ? Direction::back : Direction::forward;
  const RolloutInput in{goal->second,       other->second,        cluster, is_at_rest ? Direction::staying : way,
                        settings_.deadline, settings_.settle_time};
  co_return decide_step(in, (is_at_rest ? status.repair : status.rollout).value_or(RolloutProgress{.goal = goal->first}), view);
}

Result<void> RolloutRunner::decide_step(RolloutInput in, const RolloutProgress& progress, WholeView& view) {
  const Duration seen_for = std::min(runtime_.now() - std::exchange(looked_, runtime_.now()), 2 * settings_.settle_time);
  const bool goes_on = timed_ && is_same_batch(timed_->progress, progress);
  in.stuck_for = stuck_for_ = goes_on && !timed_->outcome.is_held ? stuck_for_ + seen_for : Duration();
  in.held_for = held_for_ = goes_on && timed_->outcome.is_held ? held_for_ + seen_for : Duration();
  in.resting_for = resting_for_ = goes_on && timed_->outcome.is_resting ? resting_for_ + seen_for : Duration();
  timed_ = decided_ = decide_rollout(in, progress);
  if (!goes_on || !is_same_batch(decided_->progress, progress)) {
    stuck_for_ = held_for_ = resting_for_ = {};
    cluster_.forget_writes();
  }
  view.progress = decided_->progress;
  view.is_done = decided_->progress.step == rollout_done;
  view.waits_for = decided_->outcome.waits_for;
  view.failure = decided_->outcome.failure.empty() ? lifeline_.failure(progress) : decided_->outcome.failure;
  return lifeline_.prepare(in, decided_->progress);
}

Task<Result<void>> RolloutRunner::prepare(const Observation& seen, const Decision& decision) {
  if (decision.status.state != State::upgrading || seen.status.state == State::upgrading) co_return runtime::success();
  co_return co_await store_.add(*seen.source->find(decision.status.target), seen.desired.answers, seen.cluster.version);
}

Task<Result<void>> RolloutRunner::carry_out(const Decision& decision) {
  const bool is_saved = decided_ && (decision.status.rollout == decided_->progress || decision.status.repair == decided_->progress);
  if (!is_saved || decision.status.rewrite) co_return runtime::success();
  co_return co_await cluster_.carry_out(decided_->outcome);
}

}  // namespace skidpad::controllers::catalog
