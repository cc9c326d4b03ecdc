#include "harness/scenario/selectors/pod_scope.hpp"

#include "harness/fault/pod_trouble_fault.hpp"
#include "harness/scenario/own/own_controllers.hpp"
#include "harness/scenario/running/prepare_fault.hpp"
#include "harness/scenario/probes/command_site.hpp"
#include "harness/scenario/selectors/followed_pods.hpp"

namespace skidpad::scenario {
namespace {

using client::ObjectPointer;
using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;

fault::PodsNow following(const RunContext& run, const Selection& selection, const Aim& aim,
                         std::function<bool(const std::string&)> may_hit) {
  const auto followed = std::make_shared<FollowedPods>(run.view->pod_informer().store(), run.view->node_informer().store(), selection,
                                                       aim.pods, std::move(may_hit));
  return [followed] { return followed->now(); };
}

fault::OtherEnd other_end_of(const RunContext& run, const Target& from, const Aim& aim) {
  if (from.selection.pods) return {following(run, from.selection, aim, [](const std::string&) { return true; })};
  fault::OtherEnd end;
  for (const fault::TargetMachine& node : aim.nodes) end.node_addresses.push_back(node.address);
  end.pods = [&store = run.view->pod_informer().store(), nodes = aim.nodes] {
    std::vector<ObjectPointer> pods;
    for (const auto& [key, pod] : store.objects()) {
      const bool is_there = std::ranges::count(nodes, runtime::text_at(*pod, {"spec", "nodeName"}), &fault::TargetMachine::name) > 0;
      if (is_there && !client::is_pod_finished(*pod)) pods.push_back(pod);
    }
    return pods;
  };
  return end;
}

/// The judges of components and controllers know what a fault does to their nodes.
bool is_judged_by_its_node(const RunContext& run, const ObjectPointer& pod) {
  const std::string process = process_of_pods({pod});
  if (process != "workload" && process != "cluster_dns") return true;
  if (run.plan.scenario.controllers.managed_etcd() && fault::runs_etcd(*pod)) return true;
  return std::ranges::any_of(run.plan.scenario.controllers.own, [&](const OwnDeployment& own) {
    return std::ranges::any_of(run.own->find(own.name)->pods(),
                               [&pod](const ObjectPointer& its) { return client::uid_of(*its) == client::uid_of(*pod); });
  });
}

}  // namespace

fault::Order order_in_run(RunContext& run, std::size_t index, const fault::Scene& scene, const Aim& target, const Aim& from) {
  const Fault& wanted = run.plan.scenario.faults[index];
  fault::Order order = order_of_fault(wanted, wanted.id(index), run.plan, run.assets, scene, target.nodes, from.nodes, target.pods);
  order.host_command = [site = std::make_shared<probes::CommandSite>(run)] { return site->spec(); };
  return order;
}

Task<Result<ScopedFault>> scope_fault(RunContext& run, Aimer& aimer, std::size_t index, fault::Scene scene, Aim target, Aim from) {
  const Fault& wanted = run.plan.scenario.faults[index];
  const fault::FaultType& type = *wanted.kind.type;
  fault::Order order = order_in_run(run, index, scene, target, from);
  const auto may_hit = [&aimer](const std::string& node) {
    const Aim there{.nodes = {{node, ""}}};
    const bool is_allowed = aimer.check_radius(there.nodes).has_value();
    if (is_allowed) aimer.note_hit("", there);
    return is_allowed;
  };
  order.pods_now = following(run, wanted.target.selection, target, may_hit);
  if (wanted.from) order.other_end = other_end_of(run, *wanted.from, from);
  const auto may_widen = [&](const ObjectPointer& pod) { return type.on_pods.falls_back != nullptr && type.on_pods.falls_back(*pod); };
  const bool falls_back =
      std::ranges::all_of(target.pods, may_widen) && run.driver.lacks(type.needs.value()).empty() && !wanted.settings.has("size");
  const auto is_component = [&run](const ObjectPointer& pod) { return is_judged_by_its_node(run, pod); };

  std::unique_ptr<fault::Fault> narrow = type.on_pods.make(order);
  Result<void> possible = runtime::success();
  if (falls_back && std::ranges::any_of(target.pods, is_component)) {
    possible = Error(ErrorCode::unsupported, "they are components or controllers under test");
  } else if (run.driver.simulated_world() != nullptr) {
    possible = Error(ErrorCode::unsupported, "simulated pods have no network, volumes or processes of their own");
  } else {
    possible = co_await narrow->check();
  }
  if (possible) co_return ScopedFault{std::move(narrow), true};
  if (possible.error().code != ErrorCode::unsupported || !falls_back || wanted.settings.text("scope") == "pods") co_return possible.error();
  order.pods_now = nullptr;
  co_return ScopedFault{type.make(std::move(order)), false, possible.error().message};
}

}  // namespace skidpad::scenario
