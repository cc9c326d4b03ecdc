#include "harness/fault/disk_fault.hpp"

#include "harness/fault/pod_trouble_fault.hpp"
#include "harness/fault/shared_states.hpp"
#include "harness/fault/slowed_containers.hpp"
#include "harness/fault/volume_fault.hpp"

namespace skidpad::fault {
namespace {

using namespace std::chrono_literals;
using client::machines::DiskChange;
using client::machines::MachineProcess;
using runtime::Error;
using runtime::ErrorCode;

constexpr Duration disk_look_interval = 200ms;
constexpr int disk_looks_max = 100;
constexpr char metrics_flag[] = "--listen-metrics-urls=http://";
constexpr char syncs_metric[] = "etcd_disk_wal_fsync_duration_seconds";

/// The value behind "NAME " at the start of a line; 0 if there is none.
double metric(std::string_view text, const std::string& name) {
  const std::size_t at = text.find("\n" + name + " ");
  return at == std::string_view::npos ? 0 : std::atof(std::string(text.substr(at + name.size() + 2, 40)).c_str());
}

/// One etcd on a target, and what it said of its syncs before the fault.
struct Victim {
  std::string machine;
  MachineProcess process;
  runtime::Endpoint metrics;
  double sync_seconds = 0;
  double sync_count = 0;
};

class DiskFault : public Fault {
 public:
  DiskFault(Scene scene, std::vector<TargetMachine> targets) : scene_(std::move(scene)), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    for (const TargetMachine& target : targets_) {
      auto listed = co_await scene_.driver.machines().processes(target.name);
      if (!listed) co_return listed.error();
      for (MachineProcess& process : listed.value()) {
        if (process.argv.empty() || runtime::file_name(process.argv.front()) != "etcd") continue;
        Victim victim;
        victim.machine = target.name;
        victim.process = std::move(process);
        co_await prepare_victim(victim);
        victims_.push_back(std::move(victim));
      }
    }
    if (victims_.empty()) co_return Error(ErrorCode::not_found, "no etcd on the targets");
    for (const TargetMachine& target : targets_) {
      auto changed = co_await begin_on(target.name);
      if (!changed) co_return changed.error();
    }
    co_return runtime::success();
  }

  bool can_heal() const override { return true; }
  Task<Result<void>> heal() override {
    Result<void> healed = runtime::success();
    for (const TargetMachine& target : targets_) {
      auto ended = co_await end_on(target.name);
      if (!ended && ended.error().code != ErrorCode::not_found && healed) healed = ended.error();
    }
    co_return healed;
  }

  Task<Confirmation> witness() override {
    Confirmation confirmation;
    confirmation.witness = witness_name();
    confirmation.independent = true;  // the provider troubled the disk; what etcd makes of it is seen elsewhere
    for (int look = 0; look < disk_looks_max && !confirmation.confirmed; ++look) {
      if (look > 0) co_await scene_.driver.runtime().sleep_for(disk_look_interval);
      confirmation.evidence.clear();
      confirmation.confirmed = true;
      for (const Victim& victim : victims_) {
        const bool feels = co_await feels_it(victim, confirmation.evidence);
        confirmation.confirmed = confirmation.confirmed && feels;
      }
    }
    co_return confirmation;
  }

 protected:
  virtual Task<Result<void>> begin_on(std::string machine) = 0;
  virtual Task<Result<void>> end_on(std::string machine) = 0;
  virtual std::string witness_name() const = 0;
  virtual Task<void> prepare_victim(Victim& victim) = 0;
  /// Adds what is seen to the evidence.
  virtual Task<bool> feels_it(const Victim& victim, std::string& evidence) = 0;

  Scene scene_;

 private:
  std::vector<TargetMachine> targets_;
  std::vector<Victim> victims_;
};

DiskChange filled(bool is_full) {
  DiskChange change;
  change.full = is_full;
  return change;
}

DiskChange slower_by(Duration sync_delay, Duration write_delay) {
  DiskChange change;
  change.sync_delay = sync_delay;
  change.write_delay = write_delay;
  return change;
}

class FullDisk final : public DiskFault {
 public:
  FullDisk(Scene scene, std::vector<TargetMachine> targets) : DiskFault(scene, std::move(targets)), states_(scene) {}

  std::string without_effect() const override { return states_.without_effect(); }

 private:
  static std::string state_of(const std::string& machine) { return "the disk of " + machine + " is full"; }
  Task<Result<void>> begin_on(std::string machine) override { return states_.begin(state_of(machine), scene_.driver.machines().change_disk(machine, filled(true))); }
  Task<Result<void>> end_on(std::string machine) override { return states_.end(state_of(machine), scene_.driver.machines().change_disk(machine, filled(false))); }
  std::string witness_name() const override { return "process table"; }
  Task<void> prepare_victim(Victim&) override { co_return; }
  Task<bool> feels_it(const Victim& victim, std::string& evidence) override {
    auto listed = co_await scene_.driver.machines().processes(victim.machine);
    const auto is_it = [&](const MachineProcess& process) {
      return process.pid == victim.process.pid && process.start_time == victim.process.start_time && process.state != "zombie";
    };
    const bool ended = listed && std::none_of(listed.value().begin(), listed.value().end(), is_it);
    evidence += (evidence.empty() ? "" : "; ") + victim.machine + ": etcd (pid " + std::to_string(victim.process.pid) + ") " + (ended ? "has ended by itself" : "runs on");
    co_return ended;
  }

  SharedStates states_;
};

class SlowDisk final : public DiskFault {
 public:
  SlowDisk(Scene scene, Duration delay, Duration write_delay, std::vector<TargetMachine> targets)
      : DiskFault(std::move(scene), std::move(targets)), delay_(delay), write_delay_(write_delay) {}

 private:
  Task<Result<void>> begin_on(std::string machine) override { return slow_down(std::move(machine), delay_, write_delay_); }
  Task<Result<void>> end_on(std::string machine) override { return slow_down(std::move(machine), Duration::zero(), Duration::zero()); }

  Task<Result<void>> slow_down(std::string machine, Duration sync_delay, Duration write_delay) {
    InForce& in_force = scene_.in_force;
    const runtime::Mutex::Held held = co_await in_force.sync_delays.lock(machine);
    in_force.sync_delays.put(machine, scene_.fault_id, sync_delay);
    in_force.write_delays.put(machine, scene_.fault_id, write_delay);
    co_return co_await scene_.driver.machines().change_disk(machine, slower_by(in_force.sync_delays.sum(machine), in_force.write_delays.sum(machine)));
  }

  std::string witness_name() const override { return "etcd's metrics"; }
  Task<void> prepare_victim(Victim& victim) override {
    for (const std::string& argument : victim.process.argv) {
      if (!argument.starts_with(metrics_flag)) continue;
      const std::string at = argument.substr(sizeof metrics_flag - 1);
      victim.metrics = runtime::Endpoint{at.substr(0, at.find(':')), static_cast<std::uint16_t>(std::atoi(at.substr(at.find(':') + 1).c_str()))};
    }
    const std::string text = co_await read_metrics(victim.metrics);
    victim.sync_seconds = metric(text, std::string(syncs_metric) + "_sum");
    victim.sync_count = metric(text, std::string(syncs_metric) + "_count");
  }
  Task<bool> feels_it(const Victim& victim, std::string& evidence) override {
    const std::string text = co_await read_metrics(victim.metrics);
    const double count = metric(text, std::string(syncs_metric) + "_count") - victim.sync_count;
    const double mean = count > 0 ? (metric(text, std::string(syncs_metric) + "_sum") - victim.sync_seconds) / count : 0;
    char told[100];
    std::snprintf(told, sizeof told, ": %.0f syncs took %.3f s each", count, mean);
    evidence += (evidence.empty() ? "" : "; ") + victim.machine + told;
    // Those just before the fault were quick, and one under way is not counted yet.
    co_return mean >= runtime::seconds(scene_.in_force.sync_delays.sum(victim.machine) - delay_ / 2);
  }
  Task<std::string> read_metrics(runtime::Endpoint at) {
    runtime::HttpClientOptions options;
    options.servers = {at};
    options.request_timeout = 1s;
    runtime::HttpClient http(scene_.driver.runtime(), options);
    runtime::HttpRequest request;
    request.target = "/metrics";
    auto answer = co_await http.request(std::move(request));
    co_return answer ? std::move(answer.value().body) : std::string();
  }

  Duration delay_, write_delay_;
};

}  // namespace

std::unique_ptr<Fault> make_full_disk(Scene scene, std::vector<TargetMachine> targets) { return std::make_unique<FullDisk>(scene, std::move(targets)); }

std::unique_ptr<Fault> make_slow_disk(Scene scene, Duration delay, std::vector<TargetMachine> targets, Duration write_delay) {
  return std::make_unique<SlowDisk>(scene, delay, write_delay, std::move(targets));
}

namespace {

/// On a node, only etcd's data is on a disk of which anybody can tell.
std::optional<Objection> needs_etcd(const Circumstances& it) {
  if (it.is_on_pods) return std::nullopt;
  if (it.settings.has("volume")) return Objection{"volume", "is for pods; expected a target such as {pods: \"app=db\"}"};
  if (std::string why = it.lacks_process("etcd"); !why.empty()) return Objection{"target", std::move(why)};
  return std::nullopt;
}

}  // namespace

namespace types {

FaultType disk_full() {
  return {.word = "disk_full",
          .about = "the claims of the pods are full, or the nodes' disk with etcd's data",
          .witness = "a write to the volume, or the node's process table",
          .lasts = Lasts::always_for_a_time,
          .keys = {volume_choice(), pod_scope()},
          .needs = driver::Capability::fill_disks,
          .effects = {history::Effect::member_hit},
          .object = needs_etcd,
          .make = [](Order order) { return make_full_disk(order.scene, std::move(order.targets)); },
          .on_pods = {.make = make_full_volume, .falls_back = runs_etcd}};
}

FaultType slow_disk() {
  return {.word = "slow_disk",
          .about = "each sync of the pods takes longer, or each of etcd on the nodes",
          .details = "On nodes, overlapping delays add up.",
          .witness = "a trace of the pods' syncs, or etcd's metrics",
          .lasts = Lasts::always_for_a_time,
          .keys = {Key{"delay", Need::required, "added to each sync", language::SpanRule{}},
                   Key{"write_delay", Need::optional, "added to each write to etcd's log; none when absent", language::SpanRule{}}, pod_scope()},
          .needs = driver::Capability::slow_disks,
          .effects = {history::Effect::member_hit, history::Effect::member_slowed},
          .object = needs_etcd,
          .make = [](Order order) {
            const auto write_delay = order.settings.span("write_delay");
            return make_slow_disk(order.scene, order.resolved(*order.settings.span("delay")), std::move(order.targets), write_delay ? order.resolved(*write_delay) : Duration::zero());
          },
          .on_pods = {.make = make_slow_syncs, .falls_back = runs_etcd}};
}

}  // namespace types

}  // namespace skidpad::fault
