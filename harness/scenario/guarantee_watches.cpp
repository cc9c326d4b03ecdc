#include "harness/scenario/guarantee_watches.hpp"

#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/cluster/managed_etcd.hpp"
#include "harness/cluster/manifests.hpp"
#include "harness/history/spread_patience.hpp"
#include "harness/scenario/bootstrapper_drills.hpp"
#include "harness/scenario/certificate_watch.hpp"
#include "harness/scenario/checkpoint_watch.hpp"
#include "harness/scenario/control_plane_watch.hpp"
#include "harness/scenario/disruption_budget_watch.hpp"
#include "harness/scenario/endpoint_watch.hpp"
#include "harness/scenario/etcd_data_look.hpp"
#include "harness/scenario/etcd_member_lists_look.hpp"
#include "harness/scenario/machine_requests_look.hpp"
#include "harness/scenario/node_pods_look.hpp"
#include "harness/scenario/pivot_watch.hpp"
#include "harness/suites/core/events.hpp"
#include "harness/suites/core/judges.hpp"
#include "harness/suites/node_healing/events.hpp"
#include "harness/suites/node_healing/judges.hpp"
#include "harness/suites/self_hosting/events.hpp"
#include "harness/suites/self_hosting/judges.hpp"
#include "harness/suites/upgrades/events.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;

void GuaranteeWatches::begin_before_creation() {
  client::machines::MachineProviderClient& machines = run_.driver.machines();
  const Duration look_every = std::max<Duration>(run_.plan.timers.node_monitor_grace_period / 10, 200ms);
  const auto watch = [&](std::string_view event, NodeLook look) {
    run_.tasks.spawn(std::string(event), watch_control_plane(run_.runtime, machines, run_.assets.plan, run_.recorder, run_.start, look_every, event, look));
  };
  if (run_.plan.cluster.self_hosted) watch(suites::self_hosting::OpenSecrets::kind, open_secrets);
  if (run_.plan.cluster.self_hosted) run_.tasks.spawn("pivot_watch", watch_pivot(run_.runtime, machines, run_.assets, run_.recorder, run_.start, 500ms));
  if (run_.asks_for(suites::self_hosting::guarantee::no_double_control_plane)) watch(suites::self_hosting::ApiServers::kind, api_server_ports);
  if (run_.asks_for(suites::self_hosting::guarantee::etcd_handed_over)) {
    etcd_handover_ = std::make_unique<EtcdHandoverWatch>(run_.runtime, run_.assets, run_.recorder, run_.start, run_.random.split("etcd_handover"), run_.background);
    etcd_handover_->begin();
  }
}

void GuaranteeWatches::begin_in_steady_state() {
  if (run_.asks_for(suites::self_hosting::guarantee::checkpoints_follow)) {
    const Duration look_every = std::max<Duration>(history::checkpoint_poll(run_.plan.timers) / 5, 200ms);
    run_.tasks.spawn("checkpoint_watch", watch_checkpoints(run_.runtime, run_.assets.admin, *run_.view, run_.driver.machines(), run_.assets.plan, run_.recorder, run_.start, look_every));
  }
  if (run_.asks_for(suites::core::guarantee::disruption_budget_kept)) run_.tasks.spawn("disruption_budget_watch", watch_disruption_budgets(*run_.admin, run_.recorder, run_.start, run_.plan.workload_namespace));
  if (run_.asks_for(suites::core::guarantee::lost_nodes_serve_nothing)) run_.tasks.spawn("endpoint_watch", watch_endpoints(*run_.admin, run_.recorder, run_.start, run_.plan.workload_namespace));
  if (run_.asks_for(suites::self_hosting::guarantee::certificates_renewed)) run_.tasks.spawn("certificate_watch", watch_certificates(run_.runtime, run_.assets, run_.recorder, run_.start));
}

Task<void> GuaranteeWatches::take_inventory(std::string when) {
  if (when == "before" && strategies_.empty() && run_.plan.scenario.controllers.runs("version_operator")) {
    auto strategies = co_await strategies_now(*run_.admin);
    if (strategies) strategies_ = std::move(strategies.value());
  }
  if (!asks_for_inventory()) co_return;
  if (when == "before") {
    auto parents = co_await checkpoint_parents(*run_.admin);
    if (parents) checkpointed_ = std::move(parents.value());
  }
  // Of some thirty requests one can meet an API server that is about to end.
  const Instant due = run_.runtime.now() + 10s;
  do {
    auto inventory = co_await scenario::take_inventory(*run_.admin);
    auto copies = co_await running_copies(*run_.admin, run_.driver.machines(), checkpointed_);
    if (inventory && copies) {
      inventory.value()["copies"] = std::move(copies.value());
      run_.recorder.event(run_.now(), suites::core::Inventory::kind, when, std::move(inventory.value()));
      co_return;
    }
    co_await run_.runtime.sleep_for(500ms);
  } while (run_.runtime.now() < due);
  // Without an inventory the guarantee is unknown, which is the truth.
}

Task<void> GuaranteeWatches::audit_etcd_handover() {
  if (etcd_handover_) co_await etcd_handover_->audit(run_.runtime.now() + 30s);
}

Task<void> GuaranteeWatches::audit() {
  co_await compare_etcd_data();
  co_await await_end_of_copies();
  co_await await_even_workload();
  co_await take_inventory("after");
  if (run_.asks_for(suites::self_hosting::guarantee::bootstrapper_exact)) {
    co_await drill_bootstrapper(*run_.admin, run_.view->etcd_client(), run_.driver.machines(), run_.assets, cluster::image_of(run_.plan.cluster, "skidpad-bootstrap"), run_.plan.cluster.etcdctl, run_.driver.simulated_world(), run_.recorder, run_.start);
  }
  if (run_.asks_for(suites::core::guarantee::no_unknown_pod_runs)) {
    const Duration patience = 2 * run_.plan.timers.termination_grace_period + run_.plan.timers.node_monitor_grace_period;
    co_await look_at_node_pods(*run_.admin, run_.driver.machines(), run_.recorder, run_.start, run_.runtime.now() + patience);
  }
  // Where the cluster was there before, its owner's own cordons are, too.
  const history::Timers& timers = run_.plan.timers;
  const Duration blind_max = 2 * client::InformerOptions().backoff_max;  // is a controller whose watch broke again and again, whatever the timers
  const Instant due = run_.runtime.now() + blind_max + timers.healer_unhealthy_after + 4 * timers.node_monitor_grace_period;
  if (run_.driver.existing() == nullptr) co_await look_at_traces(*run_.admin, strategies_, run_.recorder, run_.start, due);
  const bool is_healed_by_own = run_.plan.header.expectations.remediation_metric.empty() && run_.plan.scenario.expect.nodes_replaced;
  if (run_.plan.scenario.controllers.node_healer() || is_healed_by_own) co_await look_at_machines();
  if (run_.driver.existing() == nullptr && run_.plan.scenario.controllers.runs("version_operator")) co_await look_at_upgrade_backups();
  co_await look_at_machine_requests(run_.runtime, run_.provider, run_.recorder, run_.start);
}

/// Copies go some time after the parents are back: their grace has to pass.
Task<void> GuaranteeWatches::await_end_of_copies() {
  if (!asks_for_inventory()) co_return;
  constexpr Duration watch_backoff_max = std::chrono::minutes(1);  // with any timers a controller-manager may hear so late that a parent is missing
  const Instant due = run_.runtime.now() + 12 * run_.plan.timers.node_monitor_grace_period + watch_backoff_max;
  while (run_.runtime.now() < due) {
    auto copies = co_await running_copies(*run_.admin, run_.driver.machines(), checkpointed_);
    if (copies && copies.value().empty()) co_return;
    co_await run_.runtime.sleep_for(run_.plan.timers.node_monitor_period);
  }
}

/// Where the scheduler put a pod back, whoever spreads them has to wait before the next try.
Task<void> GuaranteeWatches::await_even_workload() {
  if (!run_.asks_for(suites::node_healing::guarantee::workload_spread)) co_return;
  const Duration look_every = run_.plan.timers.healer_poll_interval;
  const Instant due = run_.runtime.now() + history::spread_retry(run_.plan.timers) + 10 * look_every;
  while (!run_.view->is_workload_even() && run_.runtime.now() < due) co_await run_.runtime.sleep_for(look_every);
}

Task<void> GuaranteeWatches::compare_etcd_data() {
  std::vector<EtcdMemberPlace> own, managed;
  for (const cluster::NodePlan* node : run_.assets.plan.etcd_nodes()) own.push_back({node->name, {node->address, 2379}});
  if (!own.empty() && run_.asks_for(suites::core::guarantee::etcd_members_listed)) {
    std::map<std::string, std::string> moved;
    for (const EtcdMemberPlace& member : own) {
      const auto machine = co_await run_.driver.machines().get(member.node);
      if (machine && run_.driver.existing() == nullptr && machine.value().spec.address != member.at.address) moved[member.node] = machine.value().spec.address;
    }
    co_await look_at_etcd_member_lists(run_.runtime, run_.view->etcd_client().options(), own, std::move(moved), run_.recorder, run_.start);
  }
  if (!own.empty()) co_await look_at_etcd_data(run_.runtime, run_.view->etcd_client().options(), std::move(own), run_.recorder, run_.start, std::string(suites::core::own_etcd_subject));
  if (!run_.managed_etcd) co_return;
  for (const std::string& node : run_.managed_etcd->nodes()) {
    if (std::string address = run_.view->node_address(node); !address.empty()) managed.push_back({node, {std::move(address), 2379}});
  }
  co_await look_at_etcd_data(run_.runtime, run_.managed_etcd->client_options(), std::move(managed), run_.recorder, run_.start, cluster::managed_etcd_cluster);
}

Task<void> GuaranteeWatches::look_at_upgrade_backups() {
  Json nodes = Json::array();
  for (const cluster::NodePlan* node : run_.assets.plan.control_plane_nodes()) {
    const auto files = co_await run_.driver.machines().list_files(node->name, cluster::upgrade_backup_directory);
    if (!files) co_return;  // it may be there
    if (std::any_of(files.value().begin(), files.value().end(), [](const auto& file) { return file.first.ends_with(".db"); })) nodes.push_back(node->name);
  }
  Json fields = {{"nodes", std::move(nodes)}};
  for (const cluster::NodePlan* node : run_.assets.plan.etcd_nodes()) {
    runtime::Endpoint member{node->address, 2379};
    const auto status = co_await run_.view->etcd_client().status(std::move(member));
    if (status) fields["etcd"][node->name] = status.value().version;
  }
  run_.recorder.event(run_.now(), suites::upgrades::UpgradeBackups::kind, "after", std::move(fields));
}

Task<void> GuaranteeWatches::look_at_machines() {
  Json fields = Json::object();
  auto listed = co_await run_.driver.machines().list();
  if (listed) {
    fields["machines"] = fields["nodes"] = Json::array();
    fields["wanted"] = run_.view->nodes_added() + std::count_if(run_.assets.machines.begin(), run_.assets.machines.end(), [](const auto& machine) { return is_worker_machine(machine.labels); });
    for (const auto& machine : listed.value()) {
      if (is_worker_machine(machine.spec.labels) && machine.state != client::machines::MachineState::deleting) fields["machines"].push_back(machine.spec.name);
    }
    for (const std::string& node : run_.view->worker_names()) fields["nodes"].push_back(node);
    // To hand on the labels of a lost worker is what ours promises.
    if (run_.plan.scenario.controllers.node_healer()) fields["unlabelled"] = run_.view->unlabelled_workers();
    if (run_.plan.scenario.controllers.node_healer() && run_.driver.existing() == nullptr) fields["in_no_pool"] = run_.view->workers_in_no_pool();
    const std::vector<Fault>& faults = run_.plan.scenario.faults;
    for (std::size_t index = 0; index < faults.size(); ++index) {
      if (faults[index].effects().has(history::Effect::pool_changed)) fields["pools_asked"][faults[index].id(index)] = faults[index].settings.text("pool");
    }
    if (fields.contains("pools_asked") && run_.plan.scenario.controllers.node_healer()) fields["pools"] = run_.view->pools();
  } else {
    fields["error"] = listed.error().message;
  }
  run_.recorder.event(run_.now(), suites::node_healing::Machines::kind, "after", std::move(fields));
}

}  // namespace skidpad::scenario
