#include "harness/machines/node_backend.hpp"

#include <sstream>

#include "harness/machines/container_power.hpp"
#include "harness/machines/node_command.hpp"
#include "harness/machines/node_member.hpp"
#include "harness/machines/node_network.hpp"
#include "harness/machines/node_power.hpp"
#include "harness/machines/node_pod_links.hpp"
#include "harness/machines/node_shortages.hpp"
#include "harness/machines/node_supply.hpp"

namespace skidpad::machines {

using runtime::Error;
using runtime::ErrorCode;
using runtime::success;

namespace {

using namespace std::chrono_literals;

constexpr Duration read_time = 20s;
constexpr Duration change_time = 60s;
constexpr Duration unit_time = 120s;  ///< systemd waits for 90 s before it kills
constexpr Duration power_time = 60s;
constexpr Duration controller_time = 30s;
constexpr Duration member_time = 5min;  ///< a k3s server takes a minute to reset itself

class AdoptedNodes final : public NodeBackend {
 public:
  AdoptedNodes(runtime::Runtime& runtime, std::vector<InventoryNode> inventory, NodeBackendOptions options)
      : runtime_(runtime),
        options_(std::move(options)),
        directory_(options_.state_directory + "/nodes/" + options_.run_id),
        operations_(never_stopped_) {
    ASSERT(!options_.run_id.empty() &&
           options_.run_id.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-") == std::string::npos);
    for (InventoryNode& described : inventory) take_in(std::move(described));
    host_ = make_host_access(runtime_, "this host");
    const GuardedDirectories here{directory_ + "/host/run", directory_ + "/host/kept"};
    power_ = std::make_unique<NodeGuardian>(runtime_, *host_, options_, here, directory_ + "/undo/host");
    supply_.emplace(runtime_, *host_, *power_, options_);
  }

  Task<Result<void>> prepare() override {
    CO_TRY(runtime_.disk().make_directories(directory_, 0700));
    std::map<std::string, Result<void>> looked;
    runtime::StopState& stop = co_await runtime::CurrentStop();
    runtime::TaskGroup looking(stop);
    for (const auto& [name, node] : nodes_) looking.spawn("look at " + name, look_into(*node, looked));
    co_await looking.join();
    for (auto& [name, result] : looked) {
      if (result) continue;
      co_await disconnect();
      co_return std::move(result);
    }
    co_return co_await find_neighbours();
  }

  std::string lacks(const std::string& node, NodeAbility ability) const override {
    const NodeState& found = *nodes_.at(node);
    if (ability == NodeAbility::restore_quorum && !options_.member_script.empty()) return "";
    if (ability != NodeAbility::switch_power) return lacking(found.facts, found.neighbours, ability);
    if (power_command(found.inventory, false, options_.skidpad).empty()) {
      return "the inventory does not say how; expected redfish, ipmi, or power_off and power_on";
    }
    return found.power_trouble;
  }

  // --- machines ---

  std::string root(const std::string&) const override { return ""; }
  std::string address_prefix() const override {
    const std::string& address = nodes_.empty() ? std::string() : nodes_.begin()->second->inventory.address;
    return address.substr(0, address.find('.', address.find('.') + 1));
  }
  std::optional<std::string> chosen_address(const std::string& machine_name) const override {
    return alive(machine_name) ? nodes_.at(machine_name)->inventory.address : "";
  }
  Task<Result<void>> install(const Machine& machine, std::vector<MachineFile>) override {
    return carry_out("install " + machine.spec.name, install_now(machine.spec));
  }
  Task<Result<void>> destroy(const std::string& machine_name) override {
    return carry_out("delete " + machine_name, destroy_now(machine_name));
  }
  Task<Result<void>> give_up(std::string node) override {
    if (nodes_.contains(node) && !nodes_.at(node)->gone) co_return co_await forget(*nodes_.at(node));
    co_return success();
  }
  std::set<std::string> installed() const override { return supply_->created(); }
  bool alive(const std::string& machine_name) const override {
    const auto found = nodes_.find(machine_name);
    return found != nodes_.end() && !found->second->off;
  }
  Task<Result<void>> power_off(const std::string& machine_name) override {
    return carry_out("power off " + machine_name, switch_off(machine_name));
  }
  Task<Result<void>> power_on(const Machine& machine) override {
    return carry_out("power on " + machine.spec.name, switch_on(machine.spec.name));
  }

  // --- files ---

  Task<Result<std::string>> read_file(std::string machine_name, std::string path) override {
    auto read = co_await ask(machine_name, "[ -e \"$1\" ] || exit 3\ncat -- \"$1\"", words(path));
    if (!read) co_return read.error();
    if (read.value().exit_code == 3) co_return Error(ErrorCode::not_found, "node " + machine_name + ": " + path + ": it is not there");
    if (read.value().exit_code != 0) co_return Error(ErrorCode::io, "node " + machine_name + ": " + read.value().error);
    co_return std::move(read.value().output);
  }
  Task<Result<std::vector<MachineFile>>> list_files(std::string machine_name, std::string directory) override {
    auto listed = co_await ask(machine_name, "[ ! -d \"$1\" ] || find \"$1\" -type f -exec stat -c '%a %n' {} +", words(directory));
    if (!listed) co_return listed.error();
    std::vector<MachineFile> files;  // a file that is removed meanwhile is not listed
    std::istringstream lines(listed.value().output);
    for (std::string line; std::getline(lines, line);) {
      const std::size_t space = line.find(' ');
      if (space != std::string::npos) {
        files.push_back(MachineFile{line.substr(space + 1), "", static_cast<unsigned>(std::strtoul(line.c_str(), nullptr, 8))});
      }
    }
    std::sort(files.begin(), files.end(), [](const MachineFile& a, const MachineFile& b) { return a.path < b.path; });
    co_return files;
  }
  Task<Result<void>> write_file(std::string machine_name, MachineFile file) override {
    return change(machine_name, written_file_fault(guarded_directories(options_.run_id), file));
  }
  Task<Result<void>> remove_file(std::string machine_name, std::string path) override {
    auto there = co_await ask(machine_name, "[ -e \"$1\" ] || [ -L \"$1\" ] || exit 3", words(path));
    if (!there) co_return there.error();
    if (there.value().exit_code != 0) co_return Error(ErrorCode::not_found, "node " + machine_name + ": " + path + ": it is not there");
    co_return co_await change(machine_name, removed_file_fault(guarded_directories(options_.run_id), path));
  }
  Task<Result<void>> store_file(std::string machine_name, MachineFile file) override {
    std::ostringstream script;
    script << "f=" << shell_quoted(file.path) << "; umask 077; cat >\"$f\" && chmod " << std::oct << file.mode << " \"$f\" && sync \"$f\"";
    return change_for_good(std::move(machine_name), script.str(), std::move(file.content));
  }
  Task<Result<void>> move_path(std::string machine_name, std::string from, std::string to) override {
    return change_for_good(std::move(machine_name),
                           "[ -e " + shell_quoted(from) + " ] || exit 3; mv -fT -- " + shell_quoted(from) + " " + shell_quoted(to), "");
  }

  // --- processes and units ---

  Task<Result<std::vector<MachineProcess>>> processes(std::string machine_name) override {
    auto listed = co_await ask(machine_name, process_list_script, words());
    if (!listed) co_return listed.error();
    co_return parse_processes(listed.value().output);
  }
  Task<Result<void>> signal_process(std::string machine_name, std::int64_t pid, std::uint64_t start_time, int signal) override {
    constexpr int stop = 19, resume = 18;
    if (signal == stop) return change(machine_name, stopped_process_fault(pid, start_time));
    const auto found = nodes_.find(machine_name);
    if (signal == resume && found != nodes_.end() && found->second->guardian->holds(stopped_process_name(pid))) {
      return undo(machine_name, stopped_process_name(pid));
    }
    return carry_out("signal on " + machine_name, send_signal(machine_name, pid, start_time, signal));
  }
  Task<Result<void>> set_paused(std::string machine_name, bool paused) override {
    return paused ? change(machine_name, pause_fault(guarded_directories(options_.run_id))) : undo(machine_name, pause_name);
  }
  Task<Result<void>> set_unit(std::string node, std::string unit, bool running) override {
    return running ? undo(node, unit_fault_name(unit), unit_time) : change(node, unit_fault(unit), NodeAbility::stop_units, unit_time);
  }
  Task<Result<CommandOutput>> run(std::string node, std::vector<std::string> argv, std::string input, Duration timeout) override {
    CO_TRY(NodeState * found, reachable(node));
    co_return co_await found->access->run(std::move(argv), std::move(input), timeout);
  }

  // --- disk and clock ---

  Task<Result<void>> change_disk(const std::string& machine_name, DiskChange change_wanted) override {
    const std::string name = machine_name;
    const auto found = nodes_.find(name);
    if (found != nodes_.end() && found->second->off) co_return success();  // a node that is off has no disk fault
    if (change_wanted.flush) {
      const std::string& kubelet = options_.distribution.kubelet_data;
      const std::string volumes = kubelet + "/pods/*/volumes/*/*/";
      co_return co_await change_for_good(
          name,
          "sync -f " + kubelet + " " + volumes + ". " + volumes + "mount " + options_.distribution.etcd_data + " /etc 2>/dev/null; :", "");
    }
    if (change_wanted.sync_delay && *change_wanted.sync_delay > Duration{}) co_return unsupported(name, NodeAbility::slow_disk);
    if (!change_wanted.full) co_return success();
    if (!*change_wanted.full) co_return co_await undo(name, full_disk_name);
    CO_TRY(NodeState * node, reachable(name));
    co_return co_await change(name, full_disk_fault(node->facts.disk_directory, options_.run_id), NodeAbility::fill_disk);
  }
  Task<Result<void>> set_clock(std::string machine_name, Duration offset) override {
    if (offset == Duration{}) co_return co_await undo(machine_name, clock_name);
    CO_TRY(NodeState * node, reachable(machine_name));
    co_return co_await change(machine_name, clock_fault(node->facts.clock, offset), NodeAbility::set_clock);
  }

  Task<Result<ObservedShortage>> trouble_pod(std::string machine_name, PodTroubleRequest request) override {
    const PodTrouble& trouble = request.trouble;
    if (request.step == PodTroubleStep::end) {
      const auto undone = co_await undo(machine_name, pod_links_name(trouble));
      const bool ended_with_node = !undone && (undone.error().code == ErrorCode::conflict || undone.error().code == ErrorCode::not_found);
      if (!undone && !ended_with_node) co_return undone.error();
      co_return ObservedShortage();
    }
    if (const std::string why = why_not_on_real_pod(trouble); !why.empty()) co_return Error(ErrorCode::unsupported, why);
    CO_TRY(const NodeState* node, reachable(machine_name));
    const NodeAbility ability = trouble.rule.bytes_per_second_max > 0 ? NodeAbility::limit_links : NodeAbility::cut_links;
    if (!lacks(machine_name, ability).empty()) co_return unsupported(machine_name, ability);
    if (request.step == PodTroubleStep::begin) {
      CO_TRY(co_await change(machine_name, pod_links_fault(node->facts.link_tool, trouble)));
      co_return ObservedShortage();
    }
    const bool looks = request.step == PodTroubleStep::look;
    const std::string script = looks ? pod_links_look_script(node->facts.link_tool, trouble, node->inventory.address)
                                     : in_pod_network(trouble.packets.address, ":");
    CO_TRY(const CommandOutput printed, co_await ask(machine_name, script, words()));
    if (printed.exit_code != 0) {
      co_return Error(ErrorCode::unsupported, "node " + machine_name + ": " + printed.error.substr(0, printed.error.find('\n')));
    }
    co_return parse_observed_pod_links(printed.output);
  }

  // --- shortages ---

  Task<Result<void>> begin_shortage(std::string machine_name, Shortage shortage) override {
    CO_TRY(NodeState * node, reachable(machine_name));
    const NodeAbility ability = ability_for(shortage.of);
    if (!lacks(machine_name, ability).empty()) co_return unsupported(machine_name, ability);
    co_return co_await change(machine_name, shortage_fault(shortage, node->facts, options_.run_id), ability);
  }
  Task<Result<void>> end_shortage(std::string machine_name, Supply of) override {
    const auto found = nodes_.find(machine_name);
    if (found != nodes_.end() && found->second->off && of != Supply::registry) co_return success();  // the shortage ended at power-off
    co_return co_await undo(machine_name, shortage_name(of));
  }
  Task<Result<ObservedShortage>> look_at_shortage(std::string machine_name, Shortage shortage) override {
    CO_TRY(NodeState * node, reachable(machine_name));
    auto printed = co_await ask(machine_name, shortage_look_script(shortage, node->facts, options_.run_id), words());
    if (!printed) co_return printed.error();
    co_return parse_observed_shortage(printed.value().output);
  }

  // --- etcd's members ---

  Task<Result<std::string>> change_member(std::string machine_name, MemberChange change) override {
    return carry_out("etcd of " + machine_name, change_member_now(machine_name, std::move(change)));
  }

  // --- links ---

  Task<Result<void>> change_links(std::vector<LinkChange> changes) override {
    return carry_out("links", network_.change(std::move(changes)));
  }
  Task<Result<void>> prepare_links(std::vector<LinkChange> changes) override {
    return carry_out("prepare links", network_.prepare(std::move(changes)));
  }
  Task<Result<void>> heal_all_links() override { return change_links(network_.healing()); }
  Task<Result<std::vector<LinkStatus>>> links() override { return network_.links(); }

  // --- the end ---

  Task<Result<void>> take_back() override {
    Task<Result<void>> taking = take_back_now();
    taking.use_stop_state(never_stopped_);
    return taking;
  }

 private:
  static NodeAbility ability_for(Supply of) {
    switch (of) {
      case Supply::names: return NodeAbility::silence_names;
      case Supply::processors: return NodeAbility::take_processors;
      case Supply::memory: return NodeAbility::take_memory;
      case Supply::registry: return NodeAbility::hide_registry;
      case Supply::container_runtime: return NodeAbility::stop_runtime;
    }
    return NodeAbility::stop_units;
  }
  static Error not_ours(const std::string& name, const std::string& what) {
    return Error(ErrorCode::unsupported, "node " + name + ": it belongs to a cluster that skidpad did not make, and is not " + what);
  }
  Error unsupported(const std::string& node, NodeAbility ability) const {
    return Error(ErrorCode::unsupported, "node " + node + ": " + std::string(name(ability)) + ": " + lacks(node, ability));
  }
  Result<NodeState*> reachable(const std::string& name) {
    const auto found = nodes_.find(name);
    if (found == nodes_.end()) return Error(ErrorCode::not_found, "node " + name + ": the inventory has none of that name");
    if (found->second->off) return Error(ErrorCode::conflict, "node " + name + " is off");
    return found->second.get();
  }

  /// Runs in this backend's own task, because the caller may be cancelled.
  template <class T>
  Task<Result<T>> carry_out(std::string name, Task<Result<T>> operation) {
    struct Outcome {
      std::optional<Result<T>> result;
      runtime::Event finished;
    };
    const auto outcome = std::make_shared<Outcome>();
    const auto run = [](std::shared_ptr<Outcome> shared, Task<Result<T>> task) -> Task<void> {
      shared->result.emplace(co_await task);
      shared->finished.set();
    };
    operations_.spawn(std::move(name), run(outcome, std::move(operation)));
    co_await outcome->finished.wait();
    co_return std::move(*outcome->result);
  }

  /// Runs a script that only reads.
  Task<Result<CommandOutput>> ask(std::string name, std::string script, std::vector<std::string> arguments) {
    CO_TRY(NodeState * node, reachable(name));
    std::vector<std::string> command = {"/bin/sh", "-c", std::move(script), "skidpad"};
    command.insert(command.end(), arguments.begin(), arguments.end());
    co_return co_await node->access->run(std::move(command), "", read_time);
  }

  Task<Result<void>> change(std::string name, NodeFault fault, std::optional<NodeAbility> needs = std::nullopt,
                            Duration timeout = change_time) {
    const std::string title = fault.title;
    return carry_out(title, change_now(std::move(name), std::move(fault), needs, timeout));
  }
  Task<Result<void>> change_now(std::string name, NodeFault fault, std::optional<NodeAbility> needs, Duration timeout) {
    CO_TRY(NodeState * node, reachable(name));
    if (needs && !lacks(name, *needs).empty()) co_return unsupported(name, *needs);
    const runtime::Mutex::Held held = co_await node->changing.lock();
    auto applied = co_await node->guardian->apply(std::move(fault), timeout);
    if (!applied) co_return applied.error();
    co_return success();
  }
  Task<Result<std::string>> change_member_now(std::string name, MemberChange change);
  Task<Result<void>> undo(std::string name, std::string fault, Duration timeout = change_time) {
    return carry_out("undo " + fault, undo_now(std::move(name), fault, timeout));
  }
  Task<Result<void>> undo_now(std::string name, std::string fault, Duration timeout) {
    const auto found = nodes_.find(name);
    // The fault ended at power-off.
    if (found != nodes_.end() && found->second->off && !found->second->guardian->holds(fault)) co_return success();
    CO_TRY(NodeState * node, reachable(name));
    const runtime::Mutex::Held held = co_await node->changing.lock();
    auto undone = co_await node->guardian->undo(std::move(fault), timeout);
    if (!undone) co_return undone.error();
    co_return success();
  }
  /// Makes a change that has no undo. The script exits with 3 if something that it needs is missing.
  Task<Result<void>> change_for_good(std::string name, std::string script, std::string input) {
    if (options_.show) options_.show(name, script);
    if (options_.dry_run) co_return success();
    std::vector<std::string> command = {"/bin/sh", "-c", script};
    CO_TRY(const CommandOutput done, co_await run(name, std::move(command), std::move(input), change_time));
    if (done.exit_code == 0) co_return success();
    co_return Error(done.exit_code == 3 ? ErrorCode::not_found : ErrorCode::io, "node " + name + ": " + script + ": " + done.error);
  }
  Task<Result<void>> send_signal(std::string name, std::int64_t pid, std::uint64_t start_time, int signal) {
    const std::string script = signal_script(pid, start_time, signal);
    if (options_.show) options_.show(name, script);
    if (options_.dry_run) co_return success();
    const auto found = nodes_.find(name);
    if (found != nodes_.end() && found->second->off) {
      co_return Error(ErrorCode::not_found, "node " + name + " is off, and process " + std::to_string(pid) + " ended with it");
    }
    auto sent = co_await ask(name, script, words());
    if (!sent) co_return sent.error();
    if (sent.value().exit_code == 3) co_return Error(ErrorCode::not_found, "node " + name + ": there is no process " + std::to_string(pid));
    if (sent.value().exit_code != 0) {
      co_return Error(ErrorCode::io, "node " + name + ": process " + std::to_string(pid) + ": " + sent.value().error);
    }
    co_return success();
  }

  Task<void> look_into(NodeState& node, std::map<std::string, Result<void>>& looked) {
    auto seen = co_await look(node);
    if (seen) co_await ask_controller(node);
    looked.emplace(node.inventory.name, std::move(seen));
  }
  NodeState& take_in(InventoryNode described);
  Task<Result<void>> install_now(MachineSpec spec);
  Task<Result<void>> destroy_now(std::string name);
  Task<Result<void>> forget(NodeState& node);
  Task<Result<void>> look(NodeState& node);
  Task<Result<void>> find_neighbours();
  Task<void> ask_controller(NodeState& node);
  Task<Result<void>> switch_off(std::string name);
  Task<Result<std::string>> start_again(NodeState& node);
  Task<Result<void>> switch_on(std::string name);
  Task<bool> answers(NodeState& node);
  /// Also removes the run's directory on this host.
  Task<void> disconnect() {
    for (const auto& [name, node] : nodes_) co_await node->access->disconnect();
    (void)runtime_.disk().remove_recursively(directory_);
  }
  Task<Result<void>> take_back_now();

  runtime::Runtime& runtime_;
  NodeBackendOptions options_;
  std::string directory_;  ///< on this host
  NodeStates nodes_;
  std::vector<std::unique_ptr<NodeState>> former_nodes_;  ///< nodes whose names were reused; a command may still refer to one
  NodeNetwork network_{nodes_, options_};
  std::unique_ptr<NodeAccess> host_;
  std::unique_ptr<NodeGuardian> power_;  ///< powers nodes back on
  std::optional<NodeSupply> supply_;
  runtime::Mutex starting_;
  // Operations that have begun are finished, and undone at the end, even if this program was told to stop.
  runtime::StopState never_stopped_;
  runtime::TaskGroup operations_;
};

// --- creating and deleting machines ---

NodeState& AdoptedNodes::take_in(InventoryNode described) {
  std::unique_ptr<NodeState>& node = nodes_[described.name];
  ASSERT(!node || node->gone);
  if (node) former_nodes_.push_back(std::move(node));
  node = std::make_unique<NodeState>();
  node->access = make_node_access(runtime_, described, directory_);
  node->guardian = std::make_unique<NodeGuardian>(runtime_, *node->access, options_, guarded_directories(options_.run_id),
                                                  directory_ + "/undo/" + journal_name(described.name));
  node->inventory = std::move(described);
  return *node;
}

Task<Result<void>> AdoptedNodes::install_now(MachineSpec spec) {
  if (!supply_->has_commands()) co_return not_ours(spec.name, "installed");
  CO_TRY(co_await destroy_now(spec.name));
  if (options_.dry_run) co_return success();
  CO_TRY(InventoryNode created, co_await supply_->create(spec.name, spec.labels["role"]));
  NodeState& node = take_in(std::move(created));
  const runtime::Instant due = runtime_.now() + node.inventory.boot_timeout;
  while (!co_await answers(node) && runtime_.now() < due) co_await runtime_.sleep_for(500ms);
  CO_TRY(co_await look(node));
  co_return co_await find_neighbours();
}

Task<Result<void>> AdoptedNodes::destroy_now(std::string name) {
  if (!supply_->has_commands()) co_return not_ours(name, "deleted");
  const auto found = nodes_.find(name);
  if (found == nodes_.end() || found->second->gone) co_return success();
  NodeState& node = *found->second;
  const runtime::Mutex::Held held = co_await node.changing.lock();
  CO_TRY(co_await supply_->remove(node.inventory));
  if (options_.dry_run) co_return success();
  co_return co_await forget(node);
}

Task<Result<void>> AdoptedNodes::forget(NodeState& node) {
  const std::string name = node.inventory.name;
  node.off = node.gone = true;
  node.inventory.roles.clear();
  node.guardian->stops();
  operations_.spawn("links of " + name, network_.remove(name));
  co_await node.access->disconnect();
  (void)runtime_.disk().remove_recursively(directory_ + "/undo/" + journal_name(name));
  // The machine must not be powered on again, so replace its power-on undo with one that does nothing.
  NodeFault nothing;
  nothing.name = "power-" + journal_name(name);
  if (!power_->holds(nothing.name)) co_return success();
  CO_TRY(co_await power_->apply(nothing));
  CO_TRY(co_await power_->undo(nothing.name));
  co_return success();
}

// --- inspecting nodes ---

Task<Result<void>> AdoptedNodes::look(NodeState& node) {
  const std::string& name = node.inventory.name;
  auto printed = co_await node.access->run(words("/bin/sh", "-c", options_.distribution.with_variables(facts_script)), "", read_time);
  if (!printed) co_return printed.error();
  auto facts = parse_facts(printed.value().output);
  if (!facts) co_return Error(ErrorCode::unsupported, "node " + name + ": " + facts.error().message + ": " + printed.value().error);
  const std::vector<std::string>& addresses = facts.value().addresses;
  if (!facts.value().root) co_return Error(ErrorCode::unauthorized, "node " + name + ": commands there do not run as root");
  if (!addresses.empty() && std::find(addresses.begin(), addresses.end(), node.inventory.address) == addresses.end()) {
    std::string seen;
    for (const std::string& address : addresses) seen += (seen.empty() ? "" : ", ") + address;
    co_return Error(ErrorCode::invalid, "node " + name + ": the inventory gives it the address " + node.inventory.address +
                                            ", but the machine that answers has " + seen);
  }
  if (const std::string& full = facts.value().crowded_directory; !full.empty()) {
    co_return Error(ErrorCode::unsupported, "node " + name + ": its disk is full at " + full +
                                                ", where the undo of each fault is written down before it; expected 1 MiB of room");
  }
  node.facts = std::move(facts.value());
  co_return success();
}

Task<Result<void>> AdoptedNodes::find_neighbours() {
  const auto own_boot = runtime_.disk().read("/proc/sys/kernel/random/boot_id");
  const std::string own_kernel = own_boot ? own_boot.value().substr(0, own_boot.value().find('\n')) : "";
  std::set<std::string> own_disks;
  const bool with_us = std::any_of(nodes_.begin(), nodes_.end(), [&](const auto& node) {
    return node.second->facts.is_container || node.second->facts.boot_id == own_kernel;
  });
  if (with_us) {
    const std::string script =
        "for path in / /home /tmp /var /var/lib /var/lib/docker /var/lib/containers /var/lib/containerd \"$1\"; do stat -c 'device %d' "
        "\"$path\"; stat -f -c 'id %i' \"$path\"; done 2>/dev/null";
    auto printed = co_await host_->run(words("/bin/sh", "-c", script, "skidpad", directory_), "", read_time);
    if (!printed) co_return printed.error();
    std::istringstream lines(printed.value().output);
    for (std::string line; std::getline(lines, line);) own_disks.insert(line);
  }
  std::map<std::string, const NodeFacts*> all;
  for (const auto& [name, node] : nodes_) all[name] = &node->facts;
  for (const auto& [name, node] : nodes_) node->neighbours = neighbours_of(node->facts, all, own_kernel, own_disks);
  co_return success();
}

// --- etcd's members ---

Task<Result<std::string>> AdoptedNodes::change_member_now(std::string name, MemberChange change) {
  CO_TRY(NodeState * node, reachable(name));
  if (!lacks(name, NodeAbility::restore_quorum).empty()) co_return unsupported(name, NodeAbility::restore_quorum);
  const std::string functions = options_.member_script.empty() ? distribution_script(node->facts.distribution) : options_.member_script;
  const runtime::Mutex::Held held = co_await node->changing.lock();
  if (change.step == MemberStep::lose || change.step == MemberStep::reset) {
    CO_TRY(std::string printed, co_await node->guardian->apply(member_fault(change.step, functions, options_.run_id), member_time));
    co_return printed.substr(0, printed.find('\n'));
  }
  if (change.step == MemberStep::give_back) {
    CO_TRY(co_await node->guardian->undo(member_name, member_time));
    co_return std::string();
  }
  const std::string script = member_script(change, functions, options_.run_id);
  if (options_.show) options_.show(name, script);
  if (options_.dry_run) co_return std::string();
  auto done = co_await node->access->run(words("/bin/sh", "-c", script), "", member_time);
  if (!done) co_return done.error();
  if (done.value().exit_code != 0) {
    co_return Error(ErrorCode::io, "node " + name + ": etcd, " + std::string(word_of(change.step)) + ": " + done.value().error);
  }
  if (change.step == MemberStep::keep) {
    CO_TRY(co_await node->guardian->undo(member_name, member_time));
  }
  co_return std::string();
}

// --- power ---

/// Checks that the management controller answers and accepts the login. It is better to know that before the first fault than during it.
Task<void> AdoptedNodes::ask_controller(NodeState& node) {
  const std::vector<std::string> question = power_question(node.inventory, options_.skidpad);
  if (question.empty()) co_return;
  const std::string here = "cd " + shell_quoted(runtime_.environment("PWD")) + " 2>/dev/null\n";
  auto answer = co_await host_->run(words("/bin/sh", "-c", here + shell_line(question)), "", controller_time);
  if (!answer) {
    node.power_trouble = answer.error().message;
  } else if (answer.value().exit_code != 0) {
    node.power_trouble = answer.value().exit_code == 127 && std::holds_alternative<IpmiAccess>(node.inventory.controller)
                             ? "ipmitool is missing on this machine; apt-get install ipmitool"
                             : "its management controller: " + answer.value().error.substr(0, answer.value().error.find('\n'));
  }
}

Task<bool> AdoptedNodes::answers(NodeState& node) {
  auto answered = co_await node.access->run(words("true"), "", 5s);
  co_return answered.has_value();
}

Task<Result<void>> AdoptedNodes::switch_off(std::string name) {
  if (nodes_.contains(name) && !alive(name)) co_return success();
  CO_TRY(NodeState * node, reachable(name));
  if (!lacks(name, NodeAbility::switch_power).empty()) co_return unsupported(name, NodeAbility::switch_power);
  const runtime::Mutex::Held held = co_await node->changing.lock();
  // A disk fault ends at power-off.
  if (node->guardian->holds(full_disk_name)) (void)co_await node->guardian->undo(full_disk_name);
  NodeFault fault;
  fault.name = "power-" + journal_name(name);
  fault.title = name + " switched off";
  // The user's commands may have relative paths, and may start things that other users need.
  const std::string here = "cd " + shell_quoted(runtime_.environment("PWD")) + " 2>/dev/null\numask 022\n";
  fault.action = here + shell_line(power_command(node->inventory, false, options_.skidpad));
  fault.undo = here + shell_line(power_command(node->inventory, true, options_.skidpad));
  if (node->guardian->holds_kept()) {
    // If this program ends first, the undo also removes the faults that outlive a reboot, as soon as the node answers.
    const std::string clean =
        shell_line(node->access->command_line(guardian_command(guarded_directories(options_.run_id), {"take-back", "5"})));
    fault.undo += " || exit 1\n[ -e " + shell_quoted(directory_ + "/host/run/closed") + " ] || exit 0\ncd " + shell_quoted(directory_) +
                  "\ntries=" + std::to_string(node->inventory.boot_timeout / 5s + 1) + "\nuntil " + clean +
                  "; do\n  tries=$((tries - 1))\n  [ \"$tries\" -gt 0 ] || exit 1\n  sleep 5\ndone";
  }
  auto applied = co_await power_->apply(std::move(fault), power_time);
  if (!applied) co_return applied.error();
  if (options_.dry_run) co_return success();
  node->off = true;
  node->keeps_address = says_address_is_pinned(applied.value());
  node->guardian->stops();
  network_.forget(name);
  co_await node->access->disconnect();
  const runtime::Instant due = runtime_.now() + power_time;
  while (co_await answers(*node)) {
    if (runtime_.now() >= due) co_return Error(ErrorCode::timeout, "node " + name + ": it was switched off, and still answers");
    co_await runtime_.sleep_for(200ms);
  }
  co_return success();
}

/// Containers without a fixed address start one at a time. Each gets the lowest free address, which is its own as long as no other
/// container's address is free.
Task<Result<std::string>> AdoptedNodes::start_again(NodeState& node) {
  std::optional<runtime::Mutex::Held> alone;
  if (std::holds_alternative<ContainerAccess>(node.inventory.access) && !node.keeps_address) alone.emplace(co_await starting_.lock());
  co_return co_await power_->undo("power-" + journal_name(node.inventory.name), power_time);
}

Task<Result<void>> AdoptedNodes::switch_on(std::string name) {
  const auto found = nodes_.find(name);
  if (found == nodes_.end()) co_return Error(ErrorCode::not_found, "node " + name + ": the inventory has none of that name");
  NodeState& node = *found->second;
  const runtime::Mutex::Held held = co_await node.changing.lock();
  if (options_.dry_run && options_.show) options_.show(name, shell_line(power_command(node.inventory, true, options_.skidpad)));
  if (!node.off) co_return success();
  auto on = co_await start_again(node);
  if (!on && on.error().code != ErrorCode::conflict) co_return on.error();
  const runtime::Instant due = runtime_.now() + node.inventory.boot_timeout;
  while (!co_await answers(node)) {
    if (runtime_.now() >= due) {
      co_return Error(ErrorCode::timeout, "node " + name + ": it was switched on, and does not answer after " +
                                              runtime::format_go_duration(node.inventory.boot_timeout));
    }
    co_await runtime_.sleep_for(500ms);
  }
  node.off = false;
  CO_TRY(co_await look(node));  // the clock may differ after a reboot
  co_return co_await node.guardian->has_started();
}

// --- the end ---

Task<Result<void>> AdoptedNodes::take_back_now() {
  co_await supply_->finish();
  Result<void> first = success();
  const auto keep_first = [&first](Result<void> done) {
    if (!done && first) first = std::move(done);
  };
  std::map<std::string, Result<void>> done;
  const auto take_back_one = [](AdoptedNodes& nodes, NodeState& node, std::map<std::string, Result<void>>& results) -> Task<void> {
    Result<void> on = success();
    if (node.off) on = co_await nodes.switch_on(node.inventory.name);
    auto taken = co_await node.guardian->take_back();
    results.emplace(node.inventory.name, on ? std::move(taken) : std::move(on));
  };
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup taking(stop);
  for (const auto& [name, node] : nodes_) {
    network_.forget(name);
    if (!node->gone) taking.spawn("take back " + name, take_back_one(*this, *node, done));
  }
  co_await taking.join();
  for (auto& [name, result] : done) keep_first(std::move(result));
  auto powered = co_await power_->take_back();
  keep_first(powered);
  if (first) co_await disconnect();
  co_return first;
}

}  // namespace

std::string_view name(NodeAbility ability) {
  switch (ability) {
    case NodeAbility::signal_processes: return "signals to processes";
    case NodeAbility::pause: return "a paused node";
    case NodeAbility::cut_links: return "links cut";
    case NodeAbility::lose_frames: return "links that lose packets";
    case NodeAbility::limit_links: return "links that carry less";
    case NodeAbility::shape_links: return "links that delay packets";
    case NodeAbility::fill_disk: return "a full disk";
    case NodeAbility::slow_disk: return "a slow disk";
    case NodeAbility::set_clock: return "another time";
    case NodeAbility::switch_power: return "its power";
    case NodeAbility::stop_units: return "stopped units";
    case NodeAbility::silence_names: return "silent name servers";
    case NodeAbility::take_processors: return "busy processors";
    case NodeAbility::take_memory: return "memory in use";
    case NodeAbility::hide_registry: return "a registry out of reach";
    case NodeAbility::stop_runtime: return "a stopped container runtime";
    case NodeAbility::restore_quorum: return "a quorum lost and restored";
  }
  return "";
}

std::unique_ptr<NodeBackend> make_node_backend(runtime::Runtime& runtime, std::vector<InventoryNode> nodes, NodeBackendOptions options) {
  return std::make_unique<AdoptedNodes>(runtime, std::move(nodes), std::move(options));
}

}  // namespace skidpad::machines
