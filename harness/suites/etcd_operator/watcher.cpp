// Creates the etcd operator's cluster before the traffic begins, and compares its members' data at the end.
#include "harness/check/patience.hpp"
#include "harness/cluster/managed_etcd.hpp"
#include "harness/scenario/running/run_context.hpp"
#include "harness/suites/core/watchers/etcd_data_look.hpp"
#include "harness/suites/etcd_operator/suite.hpp"
#include "harness/suites/etcd_operator/watchers/managed_etcd.hpp"

namespace skidpad::scenario {
namespace {

using namespace std::chrono_literals;

class EtcdOperatorWatcher final : public Watcher {
 public:
  using Watcher::Watcher;

  Task<void> prepare() override {
    const auto settings = run_.plan.scenario.controllers.managed_etcd();
    if (!settings) co_return;
    const history::Timers& timers = run_.plan.timers;
    const Instant due = run_.runtime.now() + run_.plan.resolved(run_.plan.scenario.steady_state.within);
    const Duration grace = settings->grace ? run_.plan.resolved(*settings->grace) : timers.healer_poll_interval * 60;
    const Duration backup_every = settings->backup_every ? run_.plan.resolved(*settings->backup_every) : Duration::zero();
    const Duration poll = std::clamp<Duration>(timers.healer_poll_interval / 20, 200ms, 500ms);
    etcd_ = std::make_unique<ManagedEtcdWatch>(run_.runtime, *run_.admin, run_.assets, run_.recorder, run_.start, run_.driver.machines(),
                                               *settings, timers, poll, grace, backup_every, *run_.view);
    run_.managed_etcd = etcd_.get();
    auto created = co_await etcd_->create(run_.managed_etcd_version, due, run_.driver.existing());
    if (!created) run_.abort(created.error().message);
    run_.tasks.spawn("managed_etcd", etcd_->run());
    while (etcd_->health().healthy < etcd_->health().wanted || (backup_every > Duration::zero() && !etcd_->has_backup())) {
      if (run_.runtime.now() > due) {
        run_.abort("the etcd operator's cluster is not whole: " + std::to_string(etcd_->health().healthy) + " of " +
                   std::to_string(etcd_->health().wanted) + " voters, or it has no backup");
      }
      co_await run_.runtime.sleep_for(50ms);
    }
  }

  /// Waits for the operator to finish the work that the faults have delayed.
  Task<void> stay_idle() override {
    if (!etcd_) co_return;
    const Instant due = run_.runtime.now() + check::rest_after_errors_max(run_.plan.timers) + 2min;
    while (etcd_->has_work_left() && run_.runtime.now() < due) co_await run_.runtime.sleep_for(500ms);
  }

  Task<void> settle() override {
    if (!etcd_) co_return;
    std::vector<EtcdMemberPlace> members;
    for (const std::string& node : etcd_->nodes()) {
      if (std::string address = run_.view->node_address(node); !address.empty()) members.push_back({node, {std::move(address), 2379}});
    }
    co_await look_at_etcd_data(run_.runtime, etcd_->client_options(), std::move(members), run_.recorder, run_.start,
                               cluster::managed_etcd_cluster);
  }

 private:
  std::unique_ptr<ManagedEtcdWatch> etcd_;
};

}  // namespace
}  // namespace skidpad::scenario

std::unique_ptr<skidpad::scenario::Watcher> skidpad::suites::etcd_operator::watcher_for(scenario::RunContext& run) {
  return std::make_unique<scenario::EtcdOperatorWatcher>(run);
}
