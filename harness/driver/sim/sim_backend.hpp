/// @file sim_backend.hpp
/// The machine provider's machines as simulated ones.
#pragma once

#include "harness/machines/machine_backend.hpp"
#include "harness/runtime/sim/world.hpp"

namespace skidpad::driver::sim {

using client::machines::LinkChange;
using client::machines::LinkStatus;
using client::machines::Machine;
using client::machines::MachineFile;
using client::machines::MachineProcess;
using runtime::Result;
using runtime::Task;

class SimBackend final : public machines::MachineBackend {
 public:
  /// @param provider_machine  the simulated machine the harness sits on: the links' "provider" end.
  SimBackend(runtime::sim::World& world, std::string provider_machine);
  /// All machines share it. It lies on the provider's disk.
  static constexpr char volume_directory[] = "/mnt/volumes";
  std::string root(const std::string&) const override { return ""; }
  std::string address_prefix() const override { return "10.240"; }
  Task<Result<void>> install(const Machine& machine, std::vector<MachineFile> files) override;
  Task<Result<void>> power_on(const Machine& machine) override;
  Task<Result<void>> power_off(const std::string& machine_name) override;
  Task<Result<void>> destroy(const std::string& machine_name) override;
  bool alive(const std::string& machine_name) const override;
  Task<Result<std::string>> read_file(std::string machine_name, std::string path) override;
  Task<Result<std::vector<MachineFile>>> list_files(std::string machine_name, std::string directory) override;
  Task<Result<void>> write_file(std::string machine_name, MachineFile file) override;
  Task<Result<void>> remove_file(std::string machine_name, std::string path) override;
  Task<Result<void>> move_path(std::string machine_name, std::string from, std::string to) override;
  Task<Result<std::vector<MachineProcess>>> processes(std::string machine_name) override;
  Task<Result<void>> signal_process(std::string machine_name, std::int64_t pid, std::uint64_t start_time, int signal) override;
  Task<Result<void>> set_paused(std::string machine_name, bool paused) override;
  Task<Result<void>> change_disk(const std::string& machine_name, client::machines::DiskChange change) override;
  Task<Result<void>> set_clock(std::string machine_name, runtime::Duration offset) override;
  Task<Result<void>> set_clock_of_program(std::string machine_name, std::string program, runtime::Duration offset) override;
  Task<Result<void>> begin_shortage(std::string machine_name, client::machines::Shortage shortage) override;
  Task<Result<void>> end_shortage(std::string machine_name, client::machines::Supply of) override;
  Task<Result<client::machines::ObservedShortage>> look_at_shortage(std::string machine_name, client::machines::Shortage shortage) override;
  Task<Result<void>> change_links(std::vector<LinkChange> changes) override;
  Task<Result<void>> heal_all_links() override;
  Task<Result<std::vector<LinkStatus>>> links() override;

 private:
  Result<runtime::sim::Machine*> find(const std::string& machine_name) const;
  std::string world_name(const std::string& link_end) const;
  std::string provider_name(const std::string& world_end) const;
  runtime::sim::World& world_;
  std::string provider_machine_;
  std::map<std::pair<std::string, std::string>, client::machines::LinkRule> rules_;
};

/// Ends with 0 if the machine's name server knows its argument.
Task<int> look_up_main(runtime::Runtime& runtime, std::vector<std::string> arguments);
inline constexpr char look_up_program[] = "look-up";

/// Ends with 1 if the machine's kubelet says that its container runtime is down, otherwise with 0.
Task<int> ask_runtime_main(runtime::Runtime& runtime, std::vector<std::string> arguments);
inline constexpr char ask_runtime_program[] = "ask-runtime";

/// PID 1 of a simulated machine: keeps its units running. Arguments: MachineUnit as JSON texts.
Task<int> init_main(runtime::Runtime& runtime, std::vector<std::string> arguments);

}  // namespace skidpad::driver::sim
