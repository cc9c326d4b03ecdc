#include "harness/fault/machine_fault.hpp"

#include "harness/client/kubernetes/object.hpp"
#include "harness/cluster/existing_cluster.hpp"
#include "harness/fault/fault_type.hpp"
#include "harness/fault/shared_states.hpp"
#include "harness/runtime/side_by_side.hpp"

namespace skidpad::fault {
namespace {

using namespace std::chrono_literals;

constexpr std::uint16_t kubelet_port = 10250;
constexpr Duration answer_time_max = 500ms;

class MachineFault final : public Fault {
 public:
  MachineFault(Scene scene, MachineLoss loss, std::vector<TargetMachine> targets, MachineReturn back)
      : scene_(scene), states_(scene), loss_(loss), targets_(std::move(targets)), back_(std::move(back)) {}

  Task<Result<void>> inject() override {
    if (loss_ == MachineLoss::reinstall) {
      // All are down before the first comes back, so that what only they held together is lost together.
      CO_TRY(co_await on_all_targets(&MachineFault::switch_off_to_reinstall));
      while_down_ = co_await look();
    }
    co_return co_await on_all_targets(&MachineFault::lose);
  }

  bool can_heal() const override { return loss_ == MachineLoss::power_off; }
  Task<Result<void>> heal() override {
    if (!can_heal()) co_return runtime::success();
    co_return co_await on_all_targets(&MachineFault::restore_power);
  }

  /// Machines keep their addresses then. What is destroyed or wiped stays so.
  Task<Result<void>> take_back_part() override {
    back_.address = client::machines::AddressAtBoot::kept;
    Result<void> healed = co_await heal();
    for (const TargetMachine& target : targets_) {
      if (!to_be_reinstalled_.contains(target.name) || states_.is_wanted_by_others(state_of(target.name))) continue;
      auto on = co_await switch_on(target);
      if (!on && healed) healed = on.error();
    }
    co_return healed;
  }

  std::string without_effect() const override { return states_.without_effect(); }
  std::string nothing_to_heal() const override { return replaced_ == targets_.size() ? "its machine was replaced meanwhile, nothing was left to switch on" : ""; }

  std::string left_changed() const override { return moved_; }

  /// The network tells, not the provider that carried the fault out.
  Task<Confirmation> witness() override {
    // One that is being set up anew may answer again by now: it was looked at in between.
    if (while_down_) co_return *while_down_;
    co_return co_await look();
  }

 private:
  static std::string state_of(const std::string& machine) { return machine + " is off"; }

  Task<Result<void>> on_all_targets(Task<Result<void>> (MachineFault::*step)(TargetMachine)) {
    std::vector<Task<Result<void>>> steps;
    for (const TargetMachine& target : targets_) steps.push_back((this->*step)(target));
    return runtime::side_by_side(std::move(steps));
  }

  Task<Result<void>> switch_off_to_reinstall(TargetMachine target) {
    to_be_reinstalled_.insert(target.name);
    auto off = co_await scene_.driver.machines().set_power(target.name, false);
    if (!off) co_return wrap(off.error(), "losing machine " + target.name);
    co_return runtime::success();
  }

  Task<Result<void>> restore_power(TargetMachine target) {
    if (back_.address == client::machines::AddressAtBoot::changed && !ended_.contains(target.name)) scene_.in_force.machines_to_move.insert(target.name);
    CO_TRY(co_await states_.end(state_of(target.name), switch_on(target)));
    ended_.insert(target.name);
    co_return runtime::success();
  }

  Task<Result<void>> switch_off(std::string machine) {
    if (states_.is_wanted_by_others(state_of(machine))) {
      CO_TRY(const auto found, co_await scene_.driver.machines().get(machine));
      if (found.state == client::machines::MachineState::off) co_return runtime::success();
      // Somebody has switched it on since: those faults are over.
      scene_.in_force.states.remove_all(state_of(machine));
      scene_.in_force.states.put(state_of(machine), scene_.fault_id, {});
    }
    CO_TRY(co_await scene_.driver.machines().set_power(machine, false));
    co_return runtime::success();
  }

  /// The cluster's own controllers have deleted its Node, and perhaps its machine, for which a boot would wait in vain.
  /// If no Node has taken its place at the end, the driver switches it on.
  Task<bool> is_given_up(std::string name) {
    const cluster::ExistingCluster* const existing = scene_.driver.existing();
    if (existing == nullptr || !existing->replaces_nodes) co_return false;
    const auto is_its_node = [&name](const cluster::NodePlan& node) { return node.name == name && node.is_node; };
    if (std::ranges::none_of(existing->assets.plan.nodes, is_its_node)) co_return false;
    const auto node = co_await scene_.admin.get(client::types::nodes, "", name);
    co_return node ? client::is_deleting(node.value()) : node.error().code == runtime::ErrorCode::not_found;
  }

  Task<Result<void>> switch_on(TargetMachine target) {
    const bool stays_off = co_await is_given_up(target.name);
    replaced_ += stays_off ? 1 : 0;
    if (stays_off) co_return runtime::success();
    const bool moves = scene_.in_force.machines_to_move.contains(target.name);
    const auto at_boot = moves ? client::machines::AddressAtBoot::changed : client::machines::AddressAtBoot::kept;
    auto on = co_await scene_.driver.machines().set_power(target.name, true, at_boot);
    // A machine that a controller replaced meanwhile needs no power any more.
    if (!on && on.error().code != runtime::ErrorCode::not_found) co_return on.error();
    scene_.in_force.machines_to_move.erase(target.name);
    if (!on) ++replaced_;
    if (!on || !moves) co_return runtime::success();
    const std::string& address = on.value().spec.address;
    scene_.driver.follow(target.address, address);
    moved_ += (moved_.empty() ? "" : ", ") + target.name + " is at " + address + " now";
    co_return runtime::success();
  }

  Task<Confirmation> look() {
    Confirmation confirmation;
    confirmation.witness = "network";
    confirmation.independent = true;  // the provider switched it off; whether anybody answers is seen on the wire
    const auto silent = co_await on_all_targets(&MachineFault::find_silent);
    confirmation.confirmed = silent.has_value();
    if (!silent) {
      confirmation.evidence = silent.error().message;
      co_return confirmation;
    }
    for (const TargetMachine& target : targets_) confirmation.evidence += (confirmation.evidence.empty() ? "" : "; ") + silences_[target.name];
    co_return confirmation;
  }

  Task<Result<void>> find_silent(TargetMachine target) {
    runtime::ConnectOptions options;
    options.to = runtime::Endpoint{target.address, kubelet_port};
    options.timeout = answer_time_max;
    auto connection = co_await scene_.driver.runtime().network().connect(std::move(options));
    const std::string who = target.name + " (" + target.address + ":10250)";
    if (connection) co_return runtime::Error(runtime::ErrorCode::conflict, who + " still answers");
    silences_[target.name] = who + ": " + connection.error().message;
    co_return runtime::success();
  }

  Task<Result<void>> lose(TargetMachine target) {
    auto lost = co_await lose_machine(target.name);
    if (!lost) co_return wrap(lost.error(), "losing machine " + target.name);
    co_return runtime::success();
  }

  Task<Result<void>> lose_machine(std::string name) {
    driver::MachineProviderClient& machines = scene_.driver.machines();
    switch (loss_) {
      case MachineLoss::power_off: {
        auto off = co_await states_.begin(state_of(name), switch_off(name));
        if (!off) co_return off.error();
        break;
      }
      case MachineLoss::destroy: {
        auto removed = co_await machines.remove(name);
        if (!removed) co_return removed.error();
        break;
      }
      case MachineLoss::reinstall: {
        auto reinstalled = co_await machines.reinstall(name, back_.reinstall_with[name]);
        if (!reinstalled) co_return reinstalled.error();
        to_be_reinstalled_.erase(name);
        break;
      }
    }
    co_return runtime::success();
  }

  Scene scene_;
  SharedStates states_;
  MachineLoss loss_;
  std::vector<TargetMachine> targets_;
  MachineReturn back_;
  std::string moved_;
  std::size_t replaced_ = 0;
  std::set<std::string> ended_, to_be_reinstalled_;
  std::map<std::string, std::string> silences_;  ///< by machine, the witness's evidence
  std::optional<Confirmation> while_down_;
};

}  // namespace

std::unique_ptr<Fault> make_machine_fault(Scene scene, MachineLoss loss, std::vector<TargetMachine> targets, MachineReturn back) {
  return std::make_unique<MachineFault>(scene, loss, std::move(targets), std::move(back));
}

namespace {

constexpr std::array addresses_at_boot{
    language::Word<client::machines::AddressAtBoot>{client::machines::AddressAtBoot::kept, "kept", ""},
    language::Word<client::machines::AddressAtBoot>{client::machines::AddressAtBoot::changed, "changed", ""},
};

bool raises_revision(const language::Settings& settings) { return settings.get<bool>("raise_revision").value_or(true); }

/// Each machine is set up as it was made; the first control-plane machine, as an operator would, to bring the control plane back from etcd.
std::map<std::string, client::machines::InstallRequest> installs(const cluster::ClusterAssets& assets, const language::Settings& settings) {
  std::map<std::string, client::machines::InstallRequest> with;
  for (const cluster::MachineSpec& machine : assets.machines) with[machine.name] = {machine.files, machine.units};
  if (const auto& machine = assets.recovery_machine) with[machine->name] = {machine->files, machine->units};
  if (!settings.has("snapshot_before")) return with;
  for (const cluster::MachineSpec& machine : assets.snapshot_machines) {
    client::machines::InstallRequest& install = with[machine.name] = {machine.files, machine.units};
    if (raises_revision(settings)) continue;
    for (client::machines::MachineUnit& unit : install.units) std::erase_if(unit.argv, [](const std::string& word) { return word.starts_with("--raise-revision="); });
  }
  return with;
}

std::optional<Objection> check_reinstall(const Circumstances& it) {
  if (it.target.choice == language::Target::Choice::new_worker)
    return Objection{"target", "was not created by skidpad; expected one of the initial workers, or another fault"};
  const bool from_snapshot = it.settings.has("snapshot_before");
  if (!from_snapshot && !raises_revision(it.settings)) return Objection{"raise_revision", "is for a restore from a snapshot; expected snapshot_before beside it"};
  if (!from_snapshot) return std::nullopt;
  if (!it.self_hosted) return Objection{"snapshot_before", "no controller would recover the cluster; expected topology.hosting to be self_hosted"};
  NodeSet lost = it.nodes.at(Role::etcd);
  lost.insert(it.nodes.at(Role::control_plane).begin(), it.nodes.at(Role::control_plane).end());
  if (it.count < it.pool.size() || !std::includes(it.pool.begin(), it.pool.end(), lost.begin(), lost.end()))
    return Objection{"snapshot_before", "is for the loss of etcd and control plane; expected target: all_nodes, or all with those roles"};
  return std::nullopt;
}

}  // namespace

namespace types {

FaultType power_off() {
  return {.word = "power_off",
          .about = "the node loses power at once; its disk is kept",
          .witness = "a connection attempt to the node",
          .during_creation = true,
          .lasts = Lasts::as_long_as_asked,
          .lasts_about = "time until power returns; it stays off when absent",
          .keys = {Key{"addresses", Need::optional, "whether the nodes come back with their old addresses or, as on some networks, with new ones",
                       language::one_of(addresses_at_boot), std::string("kept")}},
          .needs = driver::Capability::power_machines,
          .effects = {history::Effect::power_lost, history::Effect::node_silent, history::Effect::member_hit},
          .make = [](Order order) {
            MachineReturn back{.address = language::meaning(addresses_at_boot, order.settings.text("addresses"))};
            return make_machine_fault(order.scene, MachineLoss::power_off, std::move(order.targets), std::move(back));
          }};
}

FaultType destroy_machine() {
  return {.word = "destroy_machine",
          .about = "the machine and its disk are permanently deleted",
          .witness = "a connection attempt to the node",
          .needs = driver::Capability::replace_machines,
          .effects = {history::Effect::machine_gone, history::Effect::disk_lost, history::Effect::node_silent, history::Effect::member_hit},
          .make = [](Order order) { return make_machine_fault(order.scene, MachineLoss::destroy, std::move(order.targets)); }};
}

FaultType reinstall_machine() {
  return {.word = "reinstall_machine",
          .about = "the disk is wiped and the machine starts as newly installed",
          .witness = "a connection attempt to the node",
          .keys = {Key{"snapshot_before", Need::optional,
                       "etcd's data is lost as well, except for a snapshot taken this long before; needs self_hosted", language::SpanRule{.zero_allowed = true}},
                   Key{"raise_revision", Need::optional, "false: after the restore, etcd continues from the snapshot's revision, so clients see revisions repeat",
                       language::FlagRule{}, true}},
          .needs = driver::Capability::replace_machines,
          .effects = {history::Effect::disk_lost, history::Effect::member_hit},
          .object = check_reinstall,
          .make = [](Order order) {
            MachineReturn back{.reinstall_with = installs(order.assets, order.settings)};
            return make_machine_fault(order.scene, MachineLoss::reinstall, std::move(order.targets), std::move(back));
          }};
}

}  // namespace types

}  // namespace skidpad::fault
