#include "harness/scenario/running/rehearsal.hpp"

#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/scenario/running/cluster_view.hpp"
#include "harness/scenario/running/prepare_fault.hpp"
#include "harness/scenario/selectors/aimer.hpp"
#include "harness/scenario/steps/step_types.hpp"
#include "harness/scenario/running/targets.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::scenario {
namespace {

using runtime::Task;
using namespace std::chrono_literals;

struct NoSink final : history::Sink {
  runtime::Result<void> append(std::string_view) override { return runtime::success(); }
};

class Rehearsal {
 public:
  Rehearsal(driver::Driver& driver, RunPlan plan, std::function<void(const std::string&)> tell)
      : driver_(driver),
        plan_(std::move(plan)),
        tell_(std::move(tell)),
        existing_(*driver.existing()),
        assets_(existing_.assets),
        admin_(driver.runtime(), assets_.admin),
        recorder_(nowhere_, nowhere_, nowhere_),
        view_(driver.runtime(), admin_, assets_, recorder_, driver.runtime().now(), view_options()),
        looks_(driver.runtime().stop()) {}

  Task<void> run() {
    looks_.spawn("view", view_.run());
    co_await view_.wait_until_synced();
    const runtime::Instant due = driver_.runtime().now() + 5s;
    while (!assets_.plan.etcd_nodes().empty() && !view_.etcd_leader() && driver_.runtime().now() < due) {
      co_await driver_.runtime().sleep_for(100ms);
    }
    for (std::size_t index = 0; index < plan_.scenario.faults.size(); ++index) co_await rehearse_fault(index);
    co_await looks_.stop_and_join();
  }

 private:
  ViewOptions view_options() const {
    ViewOptions options;
    options.workload_namespace = plan_.workload_namespace;
    options.poll_interval = 500ms;
    return options;
  }

  Situation situation() const {
    Situation now;
    now.etcd_leader = view_.etcd_leader();
    now.lease_holder = [this](const std::string& lease) { return view_.leading_node(lease); };
    now.earlier = earlier_;
    // The workload is not there yet, and may run on any worker.
    for (const cluster::NodePlan& node : assets_.plan.nodes) {
      if (node.worker) now.nodes_with_workload.push_back(node.name);
    }
    return now;
  }

  Task<void> rehearse_fault(std::size_t index) {
    const Fault& wanted = plan_.scenario.faults[index];
    const std::string id = wanted.id(index);
    runtime::Random random = runtime::Random(plan_.options.seed).split("runner").split(name_for_draws(wanted, id));
    if (wanted.kind->is_step) co_return tell_("fault " + id + ": " + fault_in_words(wanted) + ", in the API");
    auto aim = co_await aimer_.aim(wanted, situation(), random);
    if (!aim) {
      co_return tell_("fault " + id + ": " + aim.error().message +
                      (wanted.target.selection.pods ? " (a dry run installs and starts no pods)" : ""));
    }
    aimer_.note_hit(id, aim.value());
    std::vector<std::string> names;
    for (const fault::TargetMachine& target : aim.value().nodes) names.push_back(target.name);
    tell_("fault " + id + ": " + std::string(to_word(wanted.kind)) + (wanted.process ? " " + *wanted.process : "") + " on " +
          runtime::joined(names, ", "));
    if (!aim.value().pods.empty()) tell_("  for " + pods_in_words(aim.value().pods));
    earlier_[id] = names;
    if (!wanted.kind->touches.empty()) co_return tell_("  in the API: " + std::string(wanted.kind->touches_how));
    if (wanted.runs_commands()) co_return tell_("  by your command: " + runtime::printable(wanted.settings.text("run")));
    if (wanted.aims_at_pods() && !wanted.kind->takes_links) co_return tell_("  within those pods");
    if (wanted.aims_at_pods()) tell_("  by the same kind of rules within those pods, or where that is not possible:");
    if (wanted.process == "workload") co_return tell_("  its processes start with the run");
    if (!existing_.only_shown) co_return tell_("  through the supervisor of `skidpad up`, without commands");
    std::vector<fault::TargetMachine> others;
    for (const cluster::NodePlan& node : assets_.plan.nodes) {
      if (std::find(names.begin(), names.end(), node.name) == names.end()) others.push_back({node.name, node.address});
    }
    if (wanted.from) {
      const auto from = co_await aimer_.other_end(wanted, aim.value(), situation(), random);
      if (!from) co_return tell_("  from: " + from.error().message);
      others = from.value().nodes;
    }
    const fault::Scene scene{driver_, admin_, view_.etcd_client(), in_force_};
    const std::unique_ptr<fault::Fault> fault =
        wanted.kind->make(order_of_fault(wanted, id, plan_, assets_, scene, aim.value().nodes, std::move(others), aim.value().pods));
    auto injected = co_await fault->inject();
    if (!injected) co_return tell_("  could not be injected: " + injected.error().message);
    if (!fault->can_heal()) co_return;
    tell_("fault " + id + " is reverted");
    auto healed = co_await fault->heal();
    if (!healed) tell_("  in vain: " + healed.error().message);
  }

  driver::Driver& driver_;
  RunPlan plan_;
  std::function<void(const std::string&)> tell_;
  const cluster::ExistingCluster& existing_;
  const cluster::ClusterAssets& assets_;
  client::KubernetesClient admin_;
  Aimer aimer_{admin_, plan_, assets_.plan, &existing_};
  NoSink nowhere_;
  history::Recorder recorder_;
  ClusterView view_;
  fault::InForce in_force_;
  std::map<std::string, std::vector<std::string>> earlier_;
  runtime::TaskGroup looks_;
};

}  // namespace

Task<void> rehearse(driver::Driver& driver, RunPlan plan, std::function<void(const std::string&)> tell) {
  Rehearsal rehearsal(driver, std::move(plan), std::move(tell));
  co_await rehearsal.run();
}

}  // namespace skidpad::scenario
