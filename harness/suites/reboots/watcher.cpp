// Detects reboots from the machine provider and the kubelets' heartbeats, independently of the coordinator's reports.
#include "harness/scenario/running/run_context.hpp"
#include "harness/suites/reboots/judges.hpp"
#include "harness/suites/reboots/suite.hpp"

namespace skidpad::suites::reboots {
namespace {

/// Takes a window such as "22:30:00/6h", as hold_reboot writes it.
bool is_closed(const std::string& window, runtime::WallTime now) {
  const std::size_t slash = window.find('/');
  runtime::WallTime first;
  Duration length{};
  const bool is_readable = runtime::parse_rfc3339("1970-01-01T" + window.substr(0, slash) + "Z", first) &&
                           runtime::parse_go_duration(window.substr(slash + 1), length);
  return is_readable && (now - first) % std::chrono::hours(24) >= length;
}

RebootRequest request_of(const Json& node, runtime::WallTime now) {
  RebootRequest request{.needed = client::annotation(node, "skidpad.dev/reboot-needed") == "true"};
  for (const auto& [name, value] : client::annotations_of(node).items()) {
    if (name.starts_with("after-reboot.skidpad.dev/") && value != "true") request.unverified = true;
    if (name.starts_with("before-reboot.skidpad.dev/") && value != "true") request.held_by = "before_check";
    if ((name == "skidpad.dev/reboot-paused" || name == "skidpad.dev/paused") && value != "false") request.held_by = "pause";
  }
  if (is_closed(client::annotation(node, "skidpad.dev/reboot-window"), now)) request.held_by = "window";
  return request;
}

class RebootWatcher final : public scenario::Watcher {
 public:
  using Watcher::Watcher;

  void begin_with_workload() override {
    if (!run_.plan.scenario.controllers.runs("reboot_coordinator")) return;
    node_leases_.emplace(*run_.admin, client::types::leases, scenario::eagerly_in("kube-node-lease"));
    run_.tasks.spawn("node_leases", node_leases_->run());
    run_.tasks.spawn("reboots", watch());
  }

  void add_conditions(std::vector<scenario::Condition>& conditions) const override {
    if (!node_leases_) return;
    std::vector<std::string> open;
    for (const auto& [name, node] : run_.view->node_informer().store().objects()) {
      if (client::annotation(*node, "skidpad.dev/reboot-needed") == "true" ||
          client::annotations_of(*node).contains("skidpad.dev/reboot-step")) {
        open.push_back(name);
      }
    }
    conditions.push_back({.name = "reboots_done",
                          .ok = open.empty(),
                          .observed = open.empty() ? "none is open" : "open on " + listed(open),
                          .expected = "none is open"});
  }

 private:
  struct Power {
    std::uint64_t boots = 0;
    bool is_on = true;
    std::optional<runtime::WallTime> down_at;  ///< when it was last seen down; set until its node is back
  };

  runtime::Task<void> watch() {
    for (;;) {
      const auto machines = co_await run_.driver.machines().list();
      record_requests();
      if (machines) std::ranges::for_each(machines.value(), [this](const auto& machine) { follow(machine); });
      co_await run_.runtime.sleep_for(watch_interval(run_.plan.timers));
    }
  }

  void record_requests() {
    for (const auto& [name, node] : run_.view->node_informer().store().objects()) {
      const RebootRequest request = request_of(*node, run_.runtime.wall_now());
      const Json fields = history::EventFields::write(request);
      if (std::exchange(requests_[name], fields) != fields) run_.recorder.event(run_.now(), name, request);
    }
  }

  void follow(const client::machines::Machine& machine) {
    const std::string& name = machine.spec.name;
    const bool is_on = machine.state == client::machines::MachineState::running;
    if (machine.state == client::machines::MachineState::deleting || (!is_on && !powers_.contains(name))) return;
    Power& power = powers_.try_emplace(name, Power{.boots = machine.boot_count}).first->second;
    if (!is_on || machine.boot_count != power.boots) {
      if (power.is_on) run_.recorder.event(run_.now(), name, MachineDown{});
      if (power.is_on && !run_.view->is_worker(name)) run_.admin->reconnect();  // otherwise watches on its API server would hang
      power = {machine.boot_count, is_on, run_.runtime.wall_now()};
    } else if (power.down_at && is_heard_since(name, *power.down_at)) {
      run_.recorder.event(run_.now(), name, MachineBack{});
      power = {.boots = machine.boot_count};
    }
  }

  bool is_heard_since(const std::string& name, runtime::WallTime time) const {
    const client::ObjectPointer node = run_.view->node_informer().store().find(name);
    const client::ObjectPointer node_lease = node_leases_->store().find("kube-node-lease", name);
    return node && node_lease && client::is_node_ready(*node) && client::time_at(*node_lease, {"spec", "renewTime"}) > time;
  }

  std::optional<client::Informer> node_leases_;
  std::map<std::string, Json> requests_;  ///< as last recorded
  std::map<std::string, Power> powers_;
};

}  // namespace

std::unique_ptr<scenario::Watcher> watcher_for(scenario::RunContext& run) { return std::make_unique<RebootWatcher>(run); }

}  // namespace skidpad::suites::reboots
