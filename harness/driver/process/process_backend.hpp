/// @file process_backend.hpp
/// Makes the machine provider's machines out of operating-system processes of this host.
/// Promise: everything that could outlive the supervisor is in the undo journal before it is made; power_off() and destroy() do not
/// suspend, so they also work while the supervisor is being stopped.
/// On the disk: DIR/machines/<name>/{boot.json, node-init.log, disk/}, and what machine_root.hpp names.
#pragma once

#include "harness/driver/process/cgroup.hpp"
#include "harness/driver/process/cluster_disks.hpp"
#include "harness/driver/process/disk_trouble.hpp"
#include "harness/driver/process/journal.hpp"
#include "harness/driver/process/machine_process.hpp"
#include "harness/driver/process/pod_troubles.hpp"
#include "harness/driver/process/memory_disks.hpp"
#include "harness/driver/process/process_table.hpp"
#include "harness/driver/process/signal_pause.hpp"
#include "harness/driver/process/switch.hpp"
#include "harness/machines/machine_backend.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::driver::process {

using client::machines::Machine;
using client::machines::MachineFile;
using runtime::Task;

struct ProcessBackendOptions {
  std::string executable = "/proc/self/exe";  ///< has the verb node-init
  std::string run;
  std::string state_directory;
  Isolation isolation = Isolation::namespaces;
  std::string address_prefix;              ///< "10.240", or "127.x" in loopback isolation
  std::vector<std::string> visible_paths;  ///< see MachineBoot
  std::vector<std::string> watched_paths;
  std::string real_kubelet;                ///< machines that run this program are not confined
  std::map<std::string, std::string> environment;
  CgroupLayout cgroups;                    ///< empty: none are used
  bool has_private_mounts = false;         ///< the host does not see what this process mounts
};

class ProcessBackend final : public machines::MachineBackend {
 public:
  /// `links` is null in loopback isolation.
  ProcessBackend(runtime::Runtime& runtime, Switch* links, ProcessBackendOptions options);
  /// Ends every machine.
  ~ProcessBackend() override;
  /// Writes the journal and makes the supervisor's cgroup. Before anything else.
  Result<void> prepare();
  /// Ends every machine and removes what prepare() made.
  Result<void> clean_up();

  /// Why a power cut loses no writes here; "" if it does. After prepare().
  const std::string& why_writes_survive() const { return why_writes_survive_; }
  /// Provides the volumes of claims, until stopped.
  Task<void> serve_volumes();
  /// See PodTroubles::follow_newcomers(); until stopped.
  Task<void> follow_pod_troubles();

  std::string root(const std::string& machine_name) const override;
  std::string address_prefix() const override { return options_.address_prefix; }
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
  Task<Result<std::vector<client::machines::MachineProcess>>> processes(std::string machine_name) override;
  Task<Result<void>> signal_process(std::string machine_name, std::int64_t pid, std::uint64_t start_time, int signal) override;
  Task<Result<void>> set_paused(std::string machine_name, bool paused) override;
  Task<Result<void>> change_disk(const std::string& machine_name, client::machines::DiskChange change) override;
  Task<Result<client::machines::ObservedShortage>> trouble_pod(std::string machine_name, client::machines::PodTroubleRequest request) override;
  Task<Result<void>> set_clock(std::string machine_name, runtime::Duration offset) override;
  Task<Result<void>> begin_shortage(std::string machine_name, client::machines::Shortage shortage) override;
  Task<Result<void>> end_shortage(std::string machine_name, client::machines::Supply of) override;
  Task<Result<client::machines::ObservedShortage>> look_at_shortage(std::string machine_name, client::machines::Shortage shortage) override;
  Task<Result<void>> change_links(std::vector<LinkChange> changes) override;
  Task<Result<void>> heal_all_links() override;
  Task<Result<std::vector<LinkStatus>>> links() override;

 private:
  struct Live {
    std::unique_ptr<MachineProcess> process;
    Cgroup cgroup;
    SignalPause pause;  ///< where it has no cgroup
    std::string address;
    std::shared_ptr<DiskTrouble> disk;  ///< none: it was always sound
  };
  std::string directory(const std::string& machine_name) const { return machines_directory(options_.state_directory) + "/" + machine_name; }
  Result<ClusterDisks> open_disks() const;
  Result<void> launch(const Machine& machine);
  Result<void> switch_off(const std::string& machine_name);
  Result<std::vector<HostProcess>> host_processes(const std::string& machine_name) const;
  /// unsupported, in the words of the capability.
  Error needs_namespaces(const std::string& what) const;

  runtime::Runtime& runtime_;
  Switch* switch_;
  ProcessBackendOptions options_;
  Journal journal_;
  PodTroubles pod_troubles_;
  DiskLinks disk_links_;
  std::optional<ClusterDisks> disks_;
  std::string why_writes_survive_;
  std::string cgroup_path_;  ///< of the supervisor's own, below the layout's base; "" = none
  std::map<std::string, Live> live_;
  std::map<std::string, std::string> resolver_before_;  ///< of machines whose name servers are silent
};

}  // namespace skidpad::driver::process
