// Schedules the core's observations: during the run, and at its end.
#include "harness/scenario/objects/kinds.hpp"
#include "harness/scenario/own/planned_conduct.hpp"
#include "harness/scenario/own/users_pods.hpp"
#include "harness/scenario/running/run_context.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/suites/core/suite.hpp"
#include "harness/suites/core/watchers/api_write_watch.hpp"
#include "harness/suites/core/watchers/conduct_watch.hpp"
#include "harness/suites/core/watchers/disruption_budget_watch.hpp"
#include "harness/suites/core/watchers/endpoint_watch.hpp"
#include "harness/suites/core/watchers/etcd_data_look.hpp"
#include "harness/suites/core/watchers/etcd_member_lists_look.hpp"
#include "harness/suites/core/watchers/machine_requests_look.hpp"
#include "harness/suites/core/watchers/node_pods_look.hpp"
#include "harness/suites/core/watchers/object_inventory.hpp"
#include "harness/suites/core/watchers/placement_watch.hpp"
#include "harness/suites/core/watchers/traces_look.hpp"

namespace skidpad::scenario {
namespace {

using namespace std::chrono_literals;
namespace of_core = suites::core::guarantee;

/// Whether the run has already waited for cordons to be lifted. A disturbed trial of a user's operator waits for each cordon that
/// undisturbed runs lack. After a fault, however, a cordon may still be lifted later.
bool has_waited_for_cordons(const Scenario& scenario) {
  const auto is_step = [](const Fault& fault) { return fault.kind->is_step; };
  return scenario.trial && !scenario.trial->disturb.empty() && !scenario.controllers.own.empty() &&
         std::ranges::all_of(scenario.faults, is_step);
}

class CoreWatcher final : public Watcher {
 public:
  using Watcher::Watcher;

  void begin_before_creation() override {
    placement_.emplace(run_.runtime, run_.view->node_informer(), run_.view->pod_informer(), run_.recorder, run_.start);
    placement_->is_users = [this](const Json& pod) { return is_users_pod(run_, pod); };
    if (!conducts_of(run_.plan.scenario).empty()) conduct_.emplace(run_);
  }

  void begin_with_workload() override {
    run_.tasks.spawn("api_writes",
                     watch_api_writes(run_.runtime, *run_.view, run_.recorder, run_.start, scrape_interval(run_.plan.timers)));
  }

  void begin_in_steady_state() override {
    for (const std::string& place : judged_namespaces(run_)) {
      if (run_.asks_for(of_core::disruption_budget_kept)) {
        run_.tasks.spawn("disruption_budget_watch", watch_disruption_budgets(*run_.admin, run_.recorder, run_.start, place));
      }
      if (run_.asks_for(of_core::lost_nodes_serve_nothing)) {
        run_.tasks.spawn("endpoint_watch", watch_endpoints(*run_.admin, run_.recorder, run_.start, place));
      }
    }
  }

  Task<void> look_before_faults() override {
    if (strategies_.empty() && run_.plan.scenario.controllers.have(cluster::Duty::upgrades_cluster)) {
      auto strategies = co_await strategies_now(*run_.admin);
      if (strategies) strategies_ = std::move(strategies.value());
    }
    co_await record_inventory("before");
  }

  /// If the scenario asks whether controllers come to rest, watches them for long enough to decide that.
  Task<void> stay_idle() override {
    if (conduct_) co_await conduct_->await_rest();
    if (!run_.asks_for(of_core::controllers_settle) && !run_.asks_for(of_core::controllers_rest)) co_return;
    const history::Timers& timers = run_.plan.timers;
    co_await run_.runtime.sleep_for(check::idle_time_min(timers) + timers.healer_poll_interval + 2 * scrape_interval(timers));
  }

  /// Compares the members of the cluster's own etcd.
  Task<void> settle() override {
    std::vector<EtcdMemberPlace> members;
    for (const cluster::NodePlan* node : run_.assets.plan.etcd_nodes()) members.push_back({node->name, {node->address, 2379}});
    if (members.empty()) co_return;
    if (run_.asks_for(of_core::etcd_members_listed)) {
      std::map<std::string, std::string> moved;
      for (const EtcdMemberPlace& member : members) {
        const auto machine = co_await run_.driver.machines().get(member.node);
        if (machine && run_.driver.existing() == nullptr && machine.value().spec.address != member.at.address) {
          moved[member.node] = machine.value().spec.address;
        }
      }
      co_await look_at_etcd_member_lists(run_.runtime, run_.view->etcd_client().options(), members, std::move(moved), run_.recorder,
                                         run_.start);
    }
    co_await look_at_etcd_data(run_.runtime, run_.view->etcd_client().options(), std::move(members), run_.recorder, run_.start,
                               std::string(suites::core::own_etcd_subject));
  }

  Task<void> audit() override {
    const history::Timers& timers = run_.plan.timers;
    co_await record_inventory("after");
    if (run_.asks_for(of_core::no_unknown_pod_runs)) {
      const Duration patience = 2 * timers.termination_grace_period + timers.node_monitor_grace_period;
      co_await look_at_node_pods(*run_.admin, run_.driver.machines(), run_.recorder, run_.start, run_.runtime.now() + patience);
    }
    // How long a controller can miss changes if its watch broke repeatedly. This does not depend on the timers.
    const Duration blind_max = 2 * client::InformerOptions().backoff_max;
    const Instant due = run_.runtime.now() + blind_max + timers.healer_unhealthy_after + 4 * timers.node_monitor_grace_period;
    // An existing cluster may have cordons that its administrator set.
    if (run_.driver.existing() == nullptr) {
      co_await look_at_traces(*run_.admin, strategies_, run_.recorder, run_.start, due, !has_waited_for_cordons(run_.plan.scenario));
    }
    if (conduct_) co_await conduct_->look_at_machine_actions();
    co_await look_at_machine_requests(run_.runtime, run_.provider, run_.recorder, run_.start);
  }

 private:
  /// Without an inventory the guarantee is unknown.
  Task<void> record_inventory(std::string when) {
    if (!run_.asks_for(of_core::objects_preserved)) co_return;
    if (brought_types_.empty() && brings_applications(run_.plan.scenario)) co_await find_brought_types();
    // Retry: one of the about thirty requests can reach an API server that is about to terminate.
    for (const Instant due = run_.runtime.now() + 10s; run_.runtime.now() < due;) {
      auto inventory = co_await take_inventory(*run_.admin, brought_types_);
      if (inventory) co_return run_.recorder.event(run_.now(), when, std::move(inventory.value()));
      co_await run_.runtime.sleep_for(500ms);
    }
  }

  Task<void> find_brought_types() {
    brought_types_ = {client::types::persistent_volume_claims, client::types::stateful_sets};
    KindResolver kinds(*run_.admin);
    for (const Manifest& manifest : run_.installed) {
      const std::string kind = runtime::text_at(manifest.object, {"kind"}), version = runtime::text_at(manifest.object, {"apiVersion"});
      const auto type = co_await kinds.resolve(kind, version);
      if (!type) run_.abort("taking the inventory: " + type.error().message);
      brought_types_.push_back(type.value());
    }
  }

  std::vector<client::ResourceType> brought_types_;
  std::optional<PlacementWatch> placement_;
  std::optional<ConductWatch> conduct_;
  Strategies strategies_;  ///< before the faults
};

}  // namespace
}  // namespace skidpad::scenario

std::unique_ptr<skidpad::scenario::Watcher> skidpad::suites::core::watcher_for(scenario::RunContext& run) {
  return std::make_unique<scenario::CoreWatcher>(run);
}
