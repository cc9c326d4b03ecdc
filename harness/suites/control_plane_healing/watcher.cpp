// Records the control plane's machines and etcd members, and points the rest of the harness at each new machine.
#include "harness/client/machines/replacement_name.hpp"
#include "harness/client/url.hpp"
#include "harness/scenario/running/run_context.hpp"
#include "harness/suites/control_plane_healing/judges.hpp"
#include "harness/suites/control_plane_healing/quorum_watch.hpp"
#include "harness/suites/control_plane_healing/suite.hpp"

namespace skidpad::suites::control_plane_healing {
namespace {

using client::machines::MachineState;
using runtime::Task;

class SlotWatcher final : public scenario::Watcher {
 public:
  using Watcher::Watcher;

  void begin_with_workload() override {
    const std::string healer = cluster::word_for(cluster::Duty::replaces_control_plane);
    if (!run_.plan.scenario.controllers.runs(healer)) return;
    limits_ = limits_of(run_.plan.cluster.controllers.at(healer), run_.plan.timers);
    read_slots();
    run_.tasks.spawn("seats", watch());
    if (run_.plan.cluster.controllers.at(healer).flag("repair_quorum")) run_.tasks.spawn("quorum", watch_quorum_repairs(run_));
  }

  /// Adds a condition, because the counts of the steady state can hold while a healthy machine is being drained, or a new one is still
  /// starting its pods.
  void add_conditions(std::vector<scenario::Condition>& conditions) const override {
    if (slots_.empty()) return;
    std::vector<std::string> changing;
    for (const auto& [name, machine] : last_.machines) {
      const client::ObjectPointer node = run_.view->node_informer().store().find(name);
      const bool is_leaving = machine.wish == "replace" && node && runtime::bool_at(*node, {"spec", "unschedulable"});
      if (is_leaving || (name != machine.slot && !joined_.contains(name))) changing.push_back(name);
    }
    scenario::Condition& condition = conditions.emplace_back();
    condition.name = "control_plane_changing";
    condition.ok = changing.empty();
    condition.observed = changing.empty() ? "none" : listed(changing);
    condition.expected = "none";
  }

 private:
  /// The control-plane slots and their roles change when the planes move.
  void read_slots() {
    const std::size_t known = slots_.size();
    for (const cluster::NodePlan& node : run_.assets.plan.nodes) {
      if (!node.control_plane && !node.etcd && run_.view->is_worker(node.name)) continue;
      const std::string slot = slot_of_.contains(node.name) ? slot_of_.at(node.name) : node.name;
      if (slots_.insert_or_assign(slot, node).second) limits_.slots.push_back(slot);
    }
    if (slots_.size() > known) run_.recorder.event(run_.now(), "healer", limits_);
  }

  Task<void> watch() {
    const Duration interval = std::min<Duration>(run_.plan.timers.healer_poll_interval / 5, 1s);
    for (Duration looked = run_.now();;) {
      ControlPlaneLook look;
      // List the machines first: if one is seen as deleted, the changes to etcd before its deletion are then seen too.
      const auto machines = co_await run_.driver.machines().list();
      if (machines) {
        read_slots();
        for (const auto& machine : machines.value()) add_machine(look, machine);
        co_await add_members(look);
        add_nodes(look);
        look.gap = run_.now() - std::exchange(looked, run_.now());
        record(look);
      }
      // A fault that waits for the new machine must come before its etcd starts.
      const bool is_booting =
          std::ranges::any_of(look.machines, [](const auto& machine) { return machine.second.state == "Provisioning"; });
      co_await run_.runtime.sleep_for(is_booting ? std::min<Duration>(interval, 250ms) : interval);
    }
  }

  void record(const ControlPlaneLook& look) {
    if (std::tie(look.machines, look.members, look.leader) == std::tie(last_.machines, last_.members, last_.leader)) return;
    run_.recorder.event(run_.now(), "seats", look);
    last_ = look;
    for (const auto& [name, machine] : look.machines) {
      if (machine.is_healthy() && (!slots_.at(machine.slot).etcd || has_voter(look, name))) joined_.insert(name);
    }
  }

  void add_machine(ControlPlaneLook& look, const client::machines::Machine& machine) {
    const std::string& name = machine.spec.name;
    const auto slot =
        std::ranges::find_if(slots_, [&](const auto& one) { return client::machines::generation_in(one.first, name).has_value(); });
    if (slot == slots_.end()) return;
    slot_of_[name] = slot->first;
    // A machine without an address yet may get any free address.
    if (machine.spec.address.empty()) {
      std::erase_if(machine_at_, [&](const auto& known) { return last_.machine(known.second).state.empty(); });
    } else {
      machine_at_[machine.spec.address] = name;
    }
    look.machines[name] = {.slot = slot->first, .state = std::string(client::machines::name(machine.state))};
    const bool is_newer =
        client::machines::generation_in(slot->first, name) > client::machines::generation_in(slot->first, slot->second.name);
    if (is_newer && machine.state == MachineState::running) follow(slot->first, machine.spec);
  }

  /// The plan keeps the slot's address, which every client of the harness uses; the driver redirects it to the new machine.
  void follow(const std::string& slot, const cluster::MachineSpec& machine) {
    cluster::NodePlan& node = slots_.at(slot);
    if (const auto planned = std::ranges::find(run_.assets.plan.nodes, node.name, &cluster::NodePlan::name);
        planned != run_.assets.plan.nodes.end()) {
      planned->name = machine.name;
    }
    node.name = machine.name;
    run_.driver.follow(node.address, machine.address);
    const auto& templates = run_.assets.control_plane_templates;
    const auto installed = std::ranges::find(templates, slot, &cluster::MachineSpec::name);
    run_.assets.machines.emplace_back(installed == templates.end() ? machine : *installed).name = machine.name;
    run_.recorder.event(run_.now(), machine.name, history::SlotTaken{.slot = slot, .address = machine.address});
  }

  void add_nodes(ControlPlaneLook& look) const {
    for (const auto& [name, slot] : slot_of_) {
      const client::ObjectPointer node = run_.view->node_informer().store().find(name);
      if (!node) continue;
      ControlPlaneLook::Machine& machine = look.machines[name];
      machine.slot = slot;
      machine.node = client::is_node_ready(*node) ? "Ready" : "NotReady";
      machine.wish = scenario::wish_for(*node);
      machine.pods_ready = are_pods_ready(name, slots_.at(slot));
    }
  }

  bool are_pods_ready(const std::string& node, const cluster::NodePlan& roles) const {
    const auto is_ready = [&](const std::string& component) {
      const client::ObjectPointer pod = run_.view->pod_informer().store().find("kube-system", component + "-" + node);
      return pod && client::is_pod_ready(*pod);
    };
    return (!roles.etcd || is_ready("etcd")) &&
           (!roles.control_plane || (is_ready("kube-apiserver") && is_ready("kube-controller-manager") && is_ready("kube-scheduler")));
  }

  /// Asks the last known leader first.
  Task<void> add_members(ControlPlaneLook& look) {
    std::vector<cluster::NodePlan> nodes;
    std::ranges::copy_if(run_.assets.plan.nodes, std::back_inserter(nodes), &cluster::NodePlan::etcd);
    for (std::size_t asked = 0; asked < nodes.size(); ++asked, ++turn_) {
      const cluster::NodePlan& node = nodes[turn_ % nodes.size()];
      if (look.machine(node.name).state != "Running") continue;
      client::EtcdClient& etcd = etcd_at(node.address);
      const auto status = co_await etcd.status(etcd.options().endpoints.front());
      if (!status || status.value().leader != status.value().header.member_id) continue;
      const auto list = co_await etcd.member_list();
      if (!list) continue;
      look.leader = client::to_text(status.value().leader);
      for (const client::Member& member : list.value().members) {
        look.members[client::to_text(member.id)] = {
            .machine = machine_of(member), .learner = member.is_learner, .started = !member.name.empty()};
      }
      co_return;
    }
  }

  /// The first machine that the member was seen on: a later machine may have the same address.
  std::string machine_of(const client::Member& member) {
    std::string& machine = machine_of_[member.id];
    if (machine.empty() && slot_of_.contains(member.name)) machine = member.name;
    for (const std::string& url : member.peer_urls) {
      if (const auto peer = client::parse_url(url); peer && machine.empty()) machine = machine_at_[peer.value().at.address];
    }
    return machine;
  }

  client::EtcdClient& etcd_at(const std::string& address) {
    if (const auto known = etcd_.find(address); known != etcd_.end()) return known->second;
    client::EtcdClientOptions options = run_.view->etcd_client().options();
    options.endpoints = {{address, 2379}};
    return etcd_.try_emplace(address, run_.runtime, std::move(options)).first->second;
  }

  ControlPlaneLimits limits_;
  std::map<std::string, cluster::NodePlan> slots_;
  std::map<std::string, std::string> slot_of_;     ///< by machine, deleted ones included
  std::map<std::string, std::string> machine_at_;  ///< by address
  std::map<client::MemberId, std::string> machine_of_;
  std::set<std::string> joined_;
  std::map<std::string, client::EtcdClient> etcd_;
  std::size_t turn_ = 0;
  ControlPlaneLook last_;
};

}  // namespace

std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run) { return std::make_unique<SlotWatcher>(run); }

}  // namespace skidpad::suites::control_plane_healing
