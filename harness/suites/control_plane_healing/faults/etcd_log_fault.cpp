// Members of the cluster's own etcd crash, and their write-ahead logs are unreadable from then on.
#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {
namespace {

constexpr char own_wal_directory[] = "/var/lib/etcd/member/wal";

/// A record of eight bytes with a wrong checksum. etcd would treat a truncated record as a torn write, and repair it.
std::string damaged_wal() { return std::string("\x08\0\0\0\0\0\0\0", 8) + std::string(56, '\xff'); }

class DamagedEtcdLog final : public LastingFault {
 public:
  DamagedEtcdLog(Scene scene, std::vector<TargetMachine> targets) : machines_(scene.driver.machines()), targets_(std::move(targets)) {}

  Task<Result<void>> inject() override {
    for (const TargetMachine& target : targets_) {
      CO_TRY(const auto files, co_await machines_.list_files(target.name, own_wal_directory));
      for (const auto& [path, mode] : files) {
        if (!path.ends_with(".wal")) continue;
        const client::machines::MachineFile file{path, damaged_wal(), mode};
        CO_TRY(co_await machines_.write_file(target.name, file));
        last_logs_[target.name] = path;
      }
      CO_TRY(const auto processes, co_await machines_.processes(target.name));
      for (const auto& process : processes) {
        if (process.name() != "etcd") continue;
        CO_TRY(co_await machines_.signal_process(target.name, process, static_cast<int>(runtime::Signal::kill)));
      }
    }
    co_return runtime::success();
  }

  Task<Confirmation> witness() override {
    std::size_t damaged = 0;
    for (const auto& [machine, path] : last_logs_) {
      const auto log = co_await machines_.read_file(machine, path);
      if (log && log.value().starts_with(damaged_wal())) ++damaged;
    }
    co_return Confirmation{"disk", true, damaged == targets_.size(),
                           std::to_string(damaged) + " of " + std::to_string(targets_.size()) + " logs begin with a damaged record"};
  }

 private:
  client::machines::MachineProviderClient& machines_;
  std::vector<TargetMachine> targets_;
  std::map<std::string, std::string> last_logs_;  ///< by machine
};

std::optional<Objection> check_log_damage(const Circumstances& it) {
  if (!it.controllers.contains("control_plane_healer")) {
    return Objection{"kind", "leaves a member that nothing repairs; expected controllers.control_plane_healer"};
  }
  if (!std::ranges::includes(it.nodes.at(Role::etcd), it.pool)) {
    return Objection{"target", "may have no member of the cluster's own etcd; expected a target such as one_etcd"};
  }
  return std::nullopt;
}

}  // namespace

namespace types {

FaultType damage_etcd_log() {
  return {.word = "damage_etcd_log",
          .about = "a member of the cluster's own etcd crashes, and its write-ahead log is unreadable",
          .witness = "the log, read after the crash",
          .needs = driver::Capability::replace_machines,
          .needs_in_cluster = "the control-plane healer",
          .effects = {history::Effect::member_hit, history::Effect::member_damaged},
          .object = check_log_damage,
          .make = [](Order order) -> std::unique_ptr<Fault> {
    return std::make_unique<DamagedEtcdLog>(order.scene, std::move(order.targets));
  }};
}

}  // namespace types
}  // namespace skidpad::fault
