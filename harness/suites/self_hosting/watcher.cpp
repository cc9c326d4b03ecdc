// Schedules the watchers of a self-hosted control plane, and the checks and drills at the end.
#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/cluster/manifests.hpp"
#include "harness/cluster/self_hosted.hpp"
#include "harness/history/rescue_patience.hpp"
#include "harness/scenario/running/run_context.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/suites/self_hosting/judges.hpp"
#include "harness/suites/self_hosting/suite.hpp"
#include "harness/suites/self_hosting/watchers/bootstrapper_drills.hpp"
#include "harness/suites/self_hosting/watchers/certificate_watch.hpp"
#include "harness/suites/self_hosting/watchers/checkpoint_watch.hpp"
#include "harness/suites/self_hosting/watchers/control_plane_watch.hpp"
#include "harness/suites/self_hosting/watchers/etcd_handover_watch.hpp"
#include "harness/suites/self_hosting/watchers/pivot_watch.hpp"
#include "harness/suites/self_hosting/watchers/running_copies.hpp"

namespace skidpad::scenario {
namespace {

using namespace std::chrono_literals;
namespace of_self_hosting = suites::self_hosting::guarantee;

class SelfHostingWatcher final : public Watcher {
 public:
  using Watcher::Watcher;

  void begin_before_creation() override {
    client::machines::MachineProviderClient& machines = run_.driver.machines();
    const Duration look_every = std::max<Duration>(run_.plan.timers.node_monitor_grace_period / 10, 200ms);
    const ChangeLog log(run_.runtime, run_.recorder, run_.start);
    if (run_.plan.cluster.self_hosted) {
      run_.tasks.spawn("open_secrets", watch_control_plane(run_.runtime, machines, run_.assets.plan, log, look_every, open_secrets));
      run_.tasks.spawn("pivot_watch", watch_pivot(run_.runtime, machines, run_.assets, run_.recorder, run_.start, 500ms));
    }
    if (run_.asks_for(of_self_hosting::no_double_control_plane)) {
      run_.tasks.spawn("api_servers", watch_control_plane(run_.runtime, machines, run_.assets.plan, log, look_every, api_server_ports));
    }
    if (run_.asks_for(of_self_hosting::etcd_handed_over)) {
      handover_ = std::make_unique<EtcdHandoverWatch>(run_.runtime, run_.assets, run_.recorder, run_.start,
                                                      run_.random.split("etcd_handover"), run_.background);
      handover_->begin();
    }
  }

  /// Decides from the members of etcd and the running API servers.
  Task<bool> has_reached(Creation step) override {
    if (step == Creation::etcd_moved) {
      const auto list = co_await run_.view->etcd_client().member_list();
      const auto is_first = [](const client::Member& member) {
        return !member.client_urls.empty() && member.client_urls.front().ends_with(":" + std::to_string(cluster::boot_etcd_client_port));
      };
      co_return list.has_value() && std::ranges::none_of(list.value().members, is_first);
    }
    bool temporary = false, own = false;
    for (const cluster::NodePlan* node : run_.assets.plan.control_plane_nodes()) {
      const suites::self_hosting::ApiServers seen = co_await api_server_ports(run_.driver.machines(), node->name);
      temporary = temporary || seen.ports.contains(std::string(suites::self_hosting::temporary_port));
      own = own || seen.ports.contains(std::to_string(run_.assets.plan.apiserver_port));
    }
    co_return temporary && (own || step == Creation::bootstrap);
  }

  /// If a component cannot run at all, the programs under test are not to blame.
  void gave_up(const std::string& reason) override {
    if (run_.plan.cluster.self_hosted && !run_.driver.component_failure()) {
      run_.recorder.event(run_.now(), "cluster", suites::self_hosting::Bootstrapped{.error = reason});
    }
  }

  void begin_in_steady_state() override {
    if (run_.plan.cluster.self_hosted) run_.recorder.event(run_.now(), "cluster", suites::self_hosting::Bootstrapped());
    if (run_.asks_for(of_self_hosting::checkpoints_follow)) {
      const Duration look_every = std::max<Duration>(history::checkpoint_poll(run_.plan.timers) / 5, 200ms);
      run_.tasks.spawn("checkpoint_watch", watch_checkpoints(run_.runtime, run_.assets.admin, *run_.view, run_.driver.machines(),
                                                             run_.assets.plan, run_.recorder, run_.start, look_every));
    }
    if (run_.asks_for(of_self_hosting::certificates_renewed)) {
      run_.tasks.spawn("certificate_watch", watch_certificates(run_.runtime, run_.assets, run_.recorder, run_.start));
    }
  }

  Task<void> look_before_faults() override {
    if (!waits_for_copies()) co_return;
    auto parents = co_await checkpoint_parents(*run_.admin);
    if (parents) checkpointed_ = std::move(parents.value());
  }

  Task<void> end_traffic() override {
    if (handover_) co_await handover_->audit(run_.runtime.now() + 30s);
  }

  /// Copies are removed some time after their parents are back: the grace period has to pass.
  Task<void> settle() override {
    if (!waits_for_copies()) co_return;
    constexpr Duration watch_backoff_max = 1min;  // with any timers, a controller-manager may learn this late that a parent is missing
    const Instant due = run_.runtime.now() + 12 * run_.plan.timers.node_monitor_grace_period + watch_backoff_max;
    std::optional<suites::self_hosting::RunningCopies> seen;
    while (run_.runtime.now() < due) {
      auto copies = co_await running_copies(*run_.admin, run_.driver.machines(), checkpointed_);
      if (copies) seen.emplace().copies = std::move(copies.value());
      if (copies && seen->copies.empty()) break;
      co_await run_.runtime.sleep_for(run_.plan.timers.node_monitor_period);
    }
    if (seen) run_.recorder.event(run_.now(), "after", std::move(*seen));
    // Let the record show that the last copy was removed, and did not come back.
    if (run_.asks_for(of_self_hosting::checkpoints_follow)) co_await run_.runtime.sleep_for(4 * history::checkpoint_poll(run_.plan.timers));
  }

  Task<void> audit() override {
    if (!run_.asks_for(of_self_hosting::bootstrapper_exact)) co_return;
    co_await drill_bootstrapper(*run_.admin, run_.view->etcd_client(), run_.driver.machines(), run_.assets,
                                cluster::image_of(run_.plan.cluster, "skidpad-bootstrap"), run_.plan.cluster.etcdctl,
                                run_.driver.simulated_world(), run_.recorder, run_.start);
  }

 private:
  bool waits_for_copies() const {
    return run_.asks_for(suites::core::guarantee::objects_preserved) || run_.asks_for(of_self_hosting::checkpoints_settled);
  }

  CheckpointParents checkpointed_;  ///< before the faults
  std::unique_ptr<EtcdHandoverWatch> handover_;
};

}  // namespace
}  // namespace skidpad::scenario

std::unique_ptr<skidpad::scenario::Watcher> skidpad::suites::self_hosting::watcher_for(scenario::RunContext& run) {
  return std::make_unique<scenario::SelfHostingWatcher>(run);
}
