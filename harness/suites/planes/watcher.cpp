// Records the ClusterTopology, and the machines, members and pods as the provider, etcd and the API show them.
#include <sstream>

#include "harness/client/kubernetes/daemon_pod.hpp"
#include "harness/client/machines/configuration.hpp"
#include "harness/client/url.hpp"
#include "harness/suites/core/watchers/placement_watch.hpp"
#include "harness/suites/planes/judges.hpp"
#include "harness/suites/planes/plan_follower.hpp"
#include "harness/suites/planes/suite.hpp"

namespace skidpad::suites::planes {
namespace {

using runtime::Task;
using runtime::text_at;
namespace label = client::machines::machine_label;

constexpr std::string_view role_prefix = "node-role.kubernetes.io/";

std::string address_in(const std::string& url) {
  const auto parsed = client::parse_url(url);
  return parsed ? parsed.value().at.address : url;
}

void add_node(PlanesLook::Machine& machine, const Json& node) {
  for (const auto& [key, value] : client::labels_of(node).items()) {
    if (key.starts_with(role_prefix)) machine.planes.push_back(key.substr(role_prefix.size()));
  }
  const Json& taints = runtime::list_at(node, {"spec", "taints"});
  machine.tainted =
      std::any_of(taints.begin(), taints.end(), [](const Json& taint) { return text_at(taint, {"key"}).starts_with(role_prefix); });
}

void add_pod(PlanesLook::Machine& machine, const Json& pod) {
  if (!client::is_pod_active(pod)) return;
  const Json& labels = client::labels_of(pod);
  if (text_at(labels, {"component"}) == "kube-apiserver") {
    std::istringstream urls(client::machines::flag_of_pod(pod, "etcd-servers"));
    for (std::string url; std::getline(urls, url, ',');) machine.etcd_servers.push_back(address_in(url));
    std::ranges::sort(machine.etcd_servers);
  }
  if (client::comes_back_to_its_node(pod) || client::controller_of(pod).is_null()) return;
  const std::string plane = scenario::plane_of_pod(pod);
  const cluster::Addon* const controller = cluster::find_addon(text_at(labels, {"app"}));
  if (plane == "control-plane" && controller != nullptr && controller->main != nullptr) {
    machine.controllers.emplace_back(controller->program);
  }
  if (plane == "worker" && !scenario::chooses_its_plane(pod)) ++machine.pods;
}

class PlanesWatcher final : public scenario::Watcher {
 public:
  using Watcher::Watcher;

  void begin_before_creation() override {
    if (run_.assets.api_aliases.empty()) return;
    std::vector<cluster::NodePlan>& nodes = run_.assets.plan.nodes;
    // Other watchers hold pointers into this vector while they wait, so it must not reallocate.
    nodes.reserve(nodes.size() + 2 * client::plane_size_max + client::topology_workers_max);
    redirect_aliases(run_);
    topology_.emplace(*run_.admin, client::cluster_topologies, scenario::eagerly_in(""));
    topology_->add_handler(client::on_any_change([this](const client::ObjectPointer& object) { record_desired_topology(*object); }));
  }

  Task<void> before_install() override {
    if (!topology_) co_return;
    run_.tasks.spawn("cluster_topology", topology_->run());
    run_.tasks.spawn("planes", watch());
  }

  void add_conditions(std::vector<scenario::Condition>& conditions) const override {
    if (topology_) conditions.push_back({.name = "topology_settled", .ok = is_at_rest_, .observed = progress_, .expected = "Settled"});
  }

 private:
  void record_desired_topology(const Json& object) {
    const Json before = history::EventFields::write(desired_);
    const Json& status = runtime::find(object, {"status"});
    const auto goal = client::topology_goal(runtime::find(object, {"spec"}));
    if (goal) {
      desired_ = {.type = goal.value().type,
                  .etcd = goal.value().etcd,
                  .control_plane = goal.value().control_plane,
                  .workers = goal.value().workers};
    }
    desired_.invalid = !goal;
    desired_.generation = runtime::integer_at(object, {"metadata", "generation"});
    desired_.paused = runtime::bool_at(object, {"spec", "paused"});
    desired_.phase = runtime::integer_at(status, {"observedGeneration"}) == desired_.generation ? text_at(status, {"phase"}) : "";
    desired_.step = text_at(status, {"step", "action"});
    desired_.slot = text_at(status, {"step", "seat", "name"});
    if (history::EventFields::write(desired_) != before) run_.recorder.event(run_.now(), "cluster", desired_);

    slots_ = client::topology_slots(object);
    // A member that is being added counts as soon as it votes.
    for (client::TopologySlot& slot : slots_) slot.etcd = slot.etcd || (desired_.step == "AddingMember" && desired_.slot == slot.name);
    is_at_rest_ = desired_.phase == "Paused" || (!desired_.phase.empty() && runtime::bool_at(status, {"reached"}));
    const std::string message = text_at(status, {"message"});
    progress_ = desired_.phase.empty() ? "not answered yet" : desired_.phase + (message.empty() ? "" : " (" + message + ")");
  }

  Task<void> watch() {
    const Duration poll = run_.plan.timers.healer_poll_interval;
    bool has_moved = false;
    for (Duration looked = run_.now();;) {
      // List the machines first: if one is seen as deleted, the changes to etcd before its deletion are then seen too.
      if (const auto machines = co_await run_.driver.machines().list()) {
        PlanesLook look;
        co_await add_members(look, machines.value());
        add_machines(look, machines.value());
        look.gap = run_.now() - std::exchange(looked, run_.now());
        if (std::tie(look.machines, look.members, look.leader) != std::tie(last_.machines, last_.members, last_.leader)) {
          run_.recorder.event(run_.now(), "cluster", look);
        }
        has_moved = follow_plan(run_, look, slots_) || has_moved;
        last_ = std::move(look);
      }
      if (is_at_rest_ && std::exchange(has_moved, false)) co_await renew_installs(run_, slots_);
      const Duration interval = is_at_rest_ ? poll : poll / 3;
      co_await run_.runtime.sleep_for(interval);
    }
  }

  void add_machines(PlanesLook& look, const std::vector<client::machines::Machine>& machines) const {
    const auto &nodes = run_.view->node_informer().store(), &pods = run_.view->pod_informer().store();
    for (const auto& machine : machines) {
      const std::string &name = machine.spec.name, role = label_of(machine, label::role);
      const client::ObjectPointer node = nodes.find(name), server = pods.find("kube-system", "kube-apiserver-" + name);
      const bool serves = role != "control-plane" || (server && client::is_pod_ready(*server));
      if (role == "hollow" || name.starts_with(cluster::added_worker_prefix)) continue;
      look.machines[name] = {
          .role = role,
          .address = machine.spec.address,
          .healthy = machine.state == client::machines::MachineState::running && node && client::is_node_ready(*node) && serves,
          .added = is_marked(machine, label::added),
          .standby = is_marked(machine, label::standby),
          .leaving = is_marked(machine, label::leaving)};
    }
    for (const auto& [name, node] : nodes.objects()) {
      if (look.machines.contains(name) || last_.machines.contains(name)) add_node(look.machines[name], *node);
    }
    for (const auto& [key, pod] : pods.objects()) {
      if (const auto machine = look.machines.find(text_at(*pod, {"spec", "nodeName"})); machine != look.machines.end()) {
        add_pod(machine->second, *pod);
      }
    }
  }

  /// Asks the last known leader first.
  Task<void> add_members(PlanesLook& look, std::vector<client::machines::Machine> machines) {
    std::ranges::stable_partition(machines, [this](const auto& machine) { return machine.spec.address == last_.leader; });
    for (const auto& machine : machines) {
      if (!is_marked(machine, label::etcd) || machine.state != client::machines::MachineState::running) continue;
      client::EtcdClient& etcd = etcd_at(machine.spec.address);
      const auto status = co_await etcd.status(etcd.options().endpoints.front());
      if (!status || status.value().leader != status.value().header.member_id) continue;
      const auto list = co_await etcd.member_list();
      if (!list) continue;
      look.leader = machine.spec.address;
      for (const client::Member& member : list.value().members) {
        for (const std::string& url : member.peer_urls) {
          look.members[address_in(url)] = member.is_learner ? "learner" : (member.name.empty() ? "unstarted_voter" : "voter");
        }
      }
      co_return;
    }
  }

  client::EtcdClient& etcd_at(const std::string& address) {
    if (const auto known = etcd_.find(address); known != etcd_.end()) return known->second;
    client::EtcdClientOptions options = run_.view->etcd_client().options();
    options.endpoints = {{address, 2379}};
    return etcd_.try_emplace(address, run_.runtime, std::move(options)).first->second;
  }

  std::optional<client::Informer> topology_;
  DesiredTopology desired_;
  std::vector<client::TopologySlot> slots_;
  bool is_at_rest_ = false;
  std::string progress_ = "there is no ClusterTopology";
  PlanesLook last_;
  std::map<std::string, client::EtcdClient> etcd_;
};

}  // namespace

std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run) { return std::make_unique<PlanesWatcher>(run); }

}  // namespace skidpad::suites::planes
