/// @file fault_lab_testing.hpp
/// For tests: a simulated cluster on which single faults are injected and reverted by hand, and a description of everything that faults can
/// change in it.
#pragma once

#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/cluster/cluster_maker.hpp"
#include "harness/cluster/own_etcd.hpp"
#include "harness/scenario/running/prepare_fault.hpp"

namespace skidpad::cli {

/// A scenario of one control-plane node and two workers. @param faults  the items of that list, as YAML
inline scenario::Scenario scenario_with(const std::string& faults, const std::string& more = "") {
  const std::string text = R"(# Nothing is left.
name: lab
topology: {type: overlapping-planes, etcd: 1, control_plane: 1, workers: 2}
steady_state: {hold: 5s, within: 3m, nodes_ready: all}
blast_radius: {nodes: 3, roles: [worker, control_plane, etcd], objects: [Node, Pod]}
expect: {guarantees: [nothing_left_behind]}
deadline: 3m
faults:
)";
  return scenario::parse_scenario(text + faults + "\n" + more, "lab.yaml");
}

class FaultLab {
 public:
  using State = std::map<std::string, std::string>;

  explicit FaultLab(scenario::Scenario wanted)
      : plan_(scenario::plan_run(std::move(wanted), scenario::DriverName::sim, {})), driver_(driver::sim::SimDriverOptions()) {
    driver_.run(begin());
  }

  void run(runtime::Task<void> test) { driver_.run(std::move(test)); }
  runtime::Runtime& runtime() { return driver_.runtime(); }
  client::KubernetesClient& admin() { return *admin_; }
  driver::Driver& sim() { return driver_; }
  const cluster::ClusterAssets& cluster_assets() const { return assets_; }
  std::size_t fault_count() const { return plan_.scenario.faults.size(); }
  std::string kind_of(std::size_t index) const { return std::string(plan_.scenario.faults[index].kind->word); }

  /// On both workers if that is the fault's target, else on the control-plane node.
  std::unique_ptr<fault::Fault> prepare(std::size_t index) {
    const scenario::Fault& wanted = plan_.scenario.faults[index];
    std::vector<fault::TargetMachine> targets, others;
    for (const cluster::NodePlan& node : assets_.plan.nodes) {
      (node.control_plane == (to_text(wanted.target) == "all_workers") ? others : targets).push_back({node.name, node.address});
    }
    const fault::Scene scene{driver_, *admin_, *etcd_, in_force_};
    return wanted.kind->make(scenario::order_of_fault(wanted, wanted.kind->word.data() + std::to_string(++made_), plan_, assets_, scene,
                                                      std::move(targets), std::move(others)));
  }

  runtime::Task<State> state() {
    State state;
    const auto nodes = co_await admin_->list(client::types::nodes);
    for (const client::ObjectPointer& node : nodes.value().items) {
      for (const std::string& setting : cluster::changed_settings({}, cluster::settings_of(*node))) {
        state[client::name_of(*node) + " " + setting.substr(2)] = "set";
      }
    }
    for (const cluster::NodePlan& node : assets_.plan.nodes) {
      runtime::sim::Machine& machine = *driver_.world().machine(node.name);
      if (!machine.powered()) state[node.name + " power"] = "off";
      if (machine.spec().nameserver != "127.0.0.1") state[node.name + " names"] = "silent";
      state[node.name + " clock"] = runtime::format_go_duration(machine.spec().clock_offset);
      state[node.name + " syncs"] = runtime::format_go_duration(machine.disk().sync_delay());
      if (!machine.disk().write("/etc/kubernetes/probe", "x", 0600)) state[node.name + " disk"] = "full";
      (void)machine.disk().remove("/etc/kubernetes/probe");
      for (runtime::sim::SimProcess* process : machine.processes()) {
        if (process->paused()) state[node.name + " frozen"] = "yes";
      }
    }
    const auto links = co_await driver_.machines().links();
    for (const client::machines::LinkStatus& link : links.value()) {
      const client::machines::LinkRule& rule = link.rule;
      if (!rule.healthy()) {
        state[link.link.from + " to " + link.link.to] = rule.cut ? "cut"
                                                                 : runtime::format_go_duration(rule.delay) + ", loss " +
                                                                       std::to_string(100 * rule.loss.numerator / rule.loss.denominator) +
                                                                       "%, rate " + std::to_string(rule.bytes_per_second_max);
      }
    }
    const auto listed = co_await user_->list();
    if (listed.value().empty()) state["provider"] = "lists nothing";
    co_return state;
  }

 private:
  runtime::Task<void> begin() {
    cluster::ClusterSpec spec = plan_.cluster;
    driver_.prepare(spec);
    cluster::choose_etcd(spec);
    runtime::Random random(1);
    assets_ = cluster::render_assets(spec, runtime().pki(), random).value();
    admin_ = std::make_unique<client::KubernetesClient>(runtime(), assets_.admin);
    client::EtcdClientOptions of_etcd;
    of_etcd.endpoints = {{assets_.plan.nodes.front().address, 2379}};
    etcd_ = std::make_unique<client::EtcdClient>(runtime(), of_etcd);
    user_ = std::make_unique<client::machines::MachineProviderClient>(
        runtime(), client::machines::MachineProviderClientOptions{.server = spec.provider, .token = spec.provider_token});
    cluster::MakeOptions options;
    const auto made = co_await cluster::make_cluster(runtime(), driver_.machines(), *admin_, assets_, std::move(options));
    EXPECT_TRUE(made.has_value());
  }

  scenario::RunPlan plan_;
  driver::sim::SimDriver driver_;
  cluster::ClusterAssets assets_;
  std::unique_ptr<client::KubernetesClient> admin_;
  std::unique_ptr<client::EtcdClient> etcd_;
  std::unique_ptr<client::machines::MachineProviderClient> user_;
  fault::InForce in_force_;
  int made_ = 0;
};

}  // namespace skidpad::cli
