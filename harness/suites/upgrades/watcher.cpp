// Follows the releases of a cluster that somebody upgrades, and looks for the backups that were taken for it.
#include "harness/client/kubernetes/daemon_pod.hpp"
#include "harness/client/kubernetes/pod_budgets.hpp"
#include "harness/cluster/kubernetes_releases.hpp"
#include "harness/scenario/objects/planned_objects.hpp"
#include "harness/catalog/next_blueprint.hpp"
#include "harness/scenario/running/run_context.hpp"
#include "harness/scenario/planning/template_upgrade.hpp"
#include "harness/suites/upgrades/events.hpp"
#include "harness/suites/upgrades/suite.hpp"
#include "harness/suites/upgrades/watchers/account_watch.hpp"
#include "harness/suites/upgrades/watchers/release_watch.hpp"

namespace skidpad::scenario {
namespace {

using namespace std::chrono_literals;

class UpgradesWatcher final : public Watcher {
 public:
  using Watcher::Watcher;

  void begin_with_workload() override {
    const bool by_owner = std::ranges::any_of(run_.plan.scenario.faults,
                                              [](const Fault& fault) { return fault.kind->needs == driver::Capability::owner_upgrade; });
    if (!by_owner && !has_operator()) return;
    releases_ = std::make_unique<ReleaseWatch>(*run_.admin, run_.recorder, run_.start, run_.plan.cluster, run_.driver.existing());
    const bool sets_flags =
        std::ranges::any_of(run_.plan.scenario.faults, [](const Fault& fault) { return fault.kind->word == "set_flag"; });
    if (!run_.plan.cluster.self_hosted && (sets_flags || (run_.driver.existing() != nullptr && !by_owner))) {
      releases_->follow_static_flags();
    }
    if (run_.plan.options.template_upgrade) follow_template(*run_.plan.options.blueprint, run_.plan.options.template_upgrade->blueprint);
    run_.tasks.spawn("releases", releases_->run());
    if (has_operator()) account_.emplace(run_);
    if (is_about_objects(run_.plan.scenario) || run_.driver.existing() != nullptr) run_.tasks.spawn("budgets", name_budgets());
  }

  /// An upgrade is no steady state, however healthy the cluster is meanwhile.
  void add_conditions(std::vector<Condition>& conditions) const override {
    if (!releases_) return;
    std::string busy = releases_->unsettled(run_.view->etcd().healthy >= run_.view->etcd().wanted);
    if (!busy.empty() && !held_by_.empty()) busy += "; " + held_by_;
    conditions.push_back({.name = "release_settled",
                          .ok = busy.empty(),
                          .observed = busy.empty() ? "no upgrade is under way" : busy,
                          .expected = "no upgrade under way"});
  }

  Task<void> audit() override {
    if (run_.driver.existing() != nullptr || !has_operator()) co_return;
    suites::upgrades::UpgradeBackups seen;
    for (const cluster::NodePlan* node : run_.assets.plan.control_plane_nodes()) {
      const auto files = co_await run_.driver.machines().list_files(node->name, cluster::upgrade_backup_directory);
      if (!files) co_return;  // a backup may be on this node
      if (std::ranges::any_of(files.value(), [](const auto& file) { return file.first.ends_with(".db"); })) {
        seen.nodes.push_back(node->name);
      }
    }
    for (const cluster::NodePlan* node : run_.assets.plan.etcd_nodes()) {
      runtime::Endpoint member{node->address, 2379};
      const auto status = co_await run_.view->etcd_client().status(std::move(member));
      if (status) seen.etcd[node->name] = status.value().version;
    }
    run_.recorder.event(run_.now(), "after", std::move(seen));
  }

 private:
  void follow_template(const skidpad::catalog::Blueprint& from, const skidpad::catalog::Blueprint& to) {
    releases_->follow_static_flags();
    if (!has_same_planes(from, to)) releases_->leave_to_template("kube-apiserver", "--etcd-servers");
    for (const auto* version : {&from, &to}) {
      for (const auto& service : version->services) {
        for (const std::string& flag : service.flags) releases_->leave_to_template(service.component, flag);
      }
    }
  }

  bool has_operator() const { return run_.plan.scenario.controllers.runs("version_operator"); }

  /// The operator may not read the user's budgets, and so cannot say which one holds its drain.
  Task<void> name_budgets() {
    for (;;) {
      co_await run_.runtime.sleep_for(5s);
      std::string found;
      const client::Store::Objects nodes =
          releases_->unsettled(true).empty() ? client::Store::Objects() : run_.view->node_informer().store().objects();
      for (const auto& node : nodes) {
        if (found.empty() && runtime::bool_at(*node.second, {"spec", "unschedulable"})) found = co_await budget_that_holds(node.first);
      }
      held_by_ = std::move(found);
    }
  }

  Task<std::string> budget_that_holds(std::string node) {
    client::ListOptions on_it;
    on_it.field_selector = "spec.nodeName=" + node;
    const auto pods = co_await run_.admin->list_all(client::types::pods, std::move(on_it));
    if (!pods) co_return "";
    for (const client::ObjectPointer& pod : pods.value().items) {
      if (client::is_deleting(*pod) || client::comes_back_to_its_node(*pod)) continue;
      const std::string budgets = co_await client::budgets_of(*run_.admin, pod);
      if (!budgets.empty()) co_return "pod " + client::key_of(*pod) + " has not left " + node + ": " + budgets;
    }
    co_return "";
  }

  std::unique_ptr<ReleaseWatch> releases_;
  std::optional<suites::upgrades::AccountWatch> account_;
  std::string held_by_;
};

}  // namespace
}  // namespace skidpad::scenario

std::unique_ptr<skidpad::scenario::Watcher> skidpad::suites::upgrades::watcher_for(scenario::RunContext& run) {
  return std::make_unique<scenario::UpgradesWatcher>(run);
}
