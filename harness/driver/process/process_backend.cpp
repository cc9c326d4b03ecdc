#include "harness/driver/process/process_backend.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>

#include "harness/driver/process/name_probe.hpp"

namespace skidpad::driver::process {

namespace {

using Kind = JournalEntry::Kind;

constexpr Duration boot_time_max = std::chrono::seconds(60);
constexpr Duration boot_poll_interval = std::chrono::milliseconds(1);
constexpr std::chrono::milliseconds kill_time_max{10000};

/// Of a network for documents: nobody answers there.
constexpr char silent_resolver[] = "nameserver 192.0.2.53\noptions timeout:1 attempts:1\n";

Result<void> put_file(const MachineFile& file) {
  TRY(make_directories(runtime::parent_path(file.path)));
  TRY(write_text(file.path, file.content, file.mode));
  // The umask does not count here, and a file that was there keeps its mode otherwise.
  if (::chmod(file.path.c_str(), file.mode) != 0) return system_error("chmod " + file.path);
  return success();
}

/// Of one file or directory: the machine's other writes stay as volatile as they are.
Result<void> make_durable(const std::string& path) {
  const FileDescriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (file.open() && ::fsync(file.get()) != 0) return system_error("sync " + path);
  return success();
}

std::string state_text(char state) {
  if (state == 'T' || state == 't') return "stopped";
  if (state == 'Z' || state == 'X') return "zombie";
  return "running";
}

}  // namespace

ProcessBackend::ProcessBackend(runtime::Runtime& runtime, Switch* links, ProcessBackendOptions options)
    : runtime_(runtime), switch_(links), options_(std::move(options)), journal_(options_.state_directory), pod_troubles_(runtime, options_.run + "/") {
  ASSERT((switch_ != nullptr) == (options_.isolation == Isolation::namespaces));
}

ProcessBackend::~ProcessBackend() {
  for (auto& [name, live] : live_) {
    if (live.process) live.process->kill(kill_time_max);
  }
}

Result<void> ProcessBackend::prepare() {
  const auto self = find_process(::getpid());
  ASSERT(self.has_value());
  JournalEntry owner;
  owner.kind = Kind::supervisor;
  owner.pid = self->host_pid;
  owner.start_time = self->start_time;
  TRY(journal_.write(owner));
  TRY(journal_.write(JournalEntry{Kind::tag, options_.run + "/", 0, 0}));
  if (options_.isolation == Isolation::namespaces && options_.cgroups.any()) {
    cgroup_path_ = cgroup_name(options_.run);
    TRY(journal_.write(JournalEntry{Kind::cgroup, options_.cgroups.base() + "/" + cgroup_path_, 0, 0}));
    TRY(Cgroup::create(options_.cgroups, cgroup_path_));
  }
  if (options_.isolation == Isolation::namespaces && (memory_for_disks() || !can_hold_changes(options_.state_directory))) {
    TRY(journal_.write(JournalEntry{Kind::mount, options_.state_directory, 0, 0}));
    if (options_.has_private_mounts) {
      TRY(disk_links_.open(options_.state_directory));
    }
    TRY(mount_memory_disks(options_.state_directory));
    keep_etcd_logs_sparse();
  }
  if (auto disks = open_disks()) disks_ = std::move(disks.value());
  else why_writes_survive_ = disks.error().message;
  return success();
}

Result<ClusterDisks> ProcessBackend::open_disks() const {
  if (options_.isolation != Isolation::namespaces || options_.has_private_mounts) return Error(ErrorCode::unsupported, "disks that lose writes need root");
  if (!has_memory_disks(options_.state_directory)) return Error(ErrorCode::unsupported, "disks that lose writes need 6 GiB of free memory");
  auto disks = ClusterDisks::open(options_.state_directory);
  if (!disks) return wrap(disks.error(), "disks that lose writes need loop devices and mkfs.ext4");
  return disks;
}

Task<void> ProcessBackend::serve_volumes() {
  while (disks_) {
    const Result<void> served = disks_->serve_volume_requests();
    if (!served) runtime_.log().warning("volume_not_provided", {{"error", served.error().message}});
    co_await runtime_.sleep_for(served ? std::chrono::milliseconds(50) : std::chrono::seconds(1));
  }
}

Task<void> ProcessBackend::follow_pod_troubles() {
  for (;;) {
    co_await runtime_.sleep_for(std::chrono::milliseconds(200));
    co_await pod_troubles_.follow_newcomers();
  }
}

Result<void> ProcessBackend::clean_up() {
  Result<void> cleaned = success();
  const auto keep_first = [&cleaned](Result<void> done) {
    if (!done && cleaned) cleaned = std::move(done);
  };
  std::vector<std::string> names;
  for (const auto& [name, live] : live_) names.push_back(name);
  for (const std::string& name : names) keep_first(switch_off(name));
  if (!cgroup_path_.empty()) keep_first(remove_cgroup_tree(options_.cgroups.base() + "/" + cgroup_path_));
  disks_.reset();
  keep_first(unmount_memory_disks(options_.state_directory));
  if (cleaned) keep_first(journal_.write(JournalEntry{Kind::done, "", 0, 0}));
  return cleaned;
}

std::string ProcessBackend::root(const std::string& machine_name) const { return directory(machine_name) + "/disk"; }

Task<Result<void>> ProcessBackend::install(const Machine& machine, std::vector<MachineFile> files) {
  const std::string& name = machine.spec.name;
  ASSERT(!alive(name));
  if (disks_) {
    CO_TRY(disks_->remove_machine(name));
  }
  Result<void> removed = remove_tree(directory(name));
  if (!removed) co_return removed;
  Result<void> made = make_directories(root(name));
  if (!made) co_return made;
  if (disks_) {
    CO_TRY(disks_->add_machine(name, root(name)));
  }
  disk_links_.add(name);
  for (const MachineFile& file : files) {
    Result<void> put = put_file(file);
    if (!put) co_return put;
  }
  if (disks_) {
    CO_TRY(disks_->sync_machine(name));
  }
  co_return success();
}

Result<void> ProcessBackend::launch(const Machine& machine) {
  const std::string& name = machine.spec.name;
  MachineBoot boot;
  boot.run = options_.run;
  boot.name = name;
  boot.address = machine.spec.address;
  boot.isolation = options_.isolation;
  boot.directory = directory(name);
  boot.root = root(name);
  boot.visible_paths = options_.visible_paths;
  boot.watched_paths = options_.watched_paths;
  boot.is_confined = std::ranges::none_of(machine.spec.units, [this](const MachineUnit& unit) { return !options_.real_kubelet.empty() && unit.argv.front() == options_.real_kubelet; });
  const std::string volumes = volumes_directory(options_.state_directory);
  if (std::ranges::any_of(machine.spec.units, [&volumes](const MachineUnit& unit) { return std::ranges::count(unit.argv, "--volume-dir=" + volumes) > 0; })) {
    TRY(make_directories(volumes, 0700));
    boot.shared_directory = volumes;
  }
  boot.environment = options_.environment;
  boot.environment["HOME"] = boot.root;
  boot.environment["SKIDPAD_HOST_NAME"] = name;
  boot.environment["SKIDPAD_PROVIDER_ID"] = "skidpad://" + name;
  boot.environment["SKIDPAD_NODE_ADDRESS"] = boot.address;
  // Only a network of its own may be changed (harness/runtime/real/real_network.hpp).
  if (options_.isolation == Isolation::namespaces) boot.environment["SKIDPAD_NODE_NETWORK"] = "own";
  if (options_.isolation == Isolation::loopback) {
    boot.environment["TMPDIR"] = boot.directory + "/tmp";
    TRY(make_directories(boot.directory + "/tmp"));
  }
  boot.units = machine.spec.units;

  MachineLaunch launch;
  launch.executable = options_.executable;
  launch.isolation = options_.isolation;
  launch.tag = boot.tag();
  launch.boot_path = boot.directory + "/boot.json";
  launch.log_path = boot.directory + "/node-init.log";
  TRY(make_directories(boot.root));
  TRY(write_text(launch.boot_path, to_json(boot).dump(), 0600));
  TRY(auto process, MachineProcess::launch(launch));
  Live& live = live_[name];
  live.process = std::move(process);
  live.address = machine.spec.address;
  if (!cgroup_path_.empty()) {
    // The cgroup is below one that the journal names already.
    TRY(live.cgroup, Cgroup::create(options_.cgroups, cgroup_path_ + "/" + name));
    TRY(live.cgroup.add(live.process->host_pid()));
  }
  return success();
}

Task<Result<void>> ProcessBackend::power_on(const Machine& machine) {
  const std::string name = machine.spec.name;
  const std::string address = machine.spec.address;
  ASSERT(!alive(name));
  (void)switch_off(name);  // what a first process that died by itself has left
  Result<void> launched = launch(machine);
  if (!launched) {
    (void)switch_off(name);
    co_return launched;
  }
  const runtime::Instant due = runtime_.now() + boot_time_max;
  for (;;) {
    const auto live = live_.find(name);
    if (live == live_.end()) {
      Error error(ErrorCode::conflict, "machine " + name + " was switched off while it booted");
      co_return error;
    }
    auto ready = live->second.process->poll_ready();
    if (!ready) {
      (void)switch_off(name);
      co_return ready.error();
    }
    if (ready.value()) {
      if (switch_ != nullptr) switch_->plug(name, address, std::move(ready.value()->tap));
      co_return live->second.process->start_units();
    }
    if (runtime_.now() >= due) {
      (void)switch_off(name);
      Error error(ErrorCode::timeout, "machine " + name + " did not boot in time; see " + directory(name) + "/node-init.log");
      co_return error;
    }
    co_await runtime_.sleep_for(boot_poll_interval);
  }
}

Result<void> ProcessBackend::switch_off(const std::string& machine_name) {
  const auto found = live_.find(machine_name);
  if (found == live_.end()) return success();
  // First the network: what the dying still send must not be taken for life.
  if (switch_ != nullptr) switch_->unplug(machine_name);
  Live live = std::move(found->second);
  live_.erase(found);
  const Result<void> cut = disks_ ? disks_->cut_power(machine_name) : success();
  pod_troubles_.forget(machine_name);
  // A frozen machine would not die in cgroup v1.
  if (!live.cgroup.directory().empty()) (void)live.cgroup.set_frozen(false);
  const bool gone = live.process->kill(kill_time_max);
  Result<void> removed = live.cgroup.remove();
  if (disks_) {
    TRY(disks_->restore_power());
  }
  TRY(cut);
  if (!gone) return Error(ErrorCode::io, "machine " + machine_name + ": some of its processes do not end");
  return removed;
}

Task<Result<void>> ProcessBackend::power_off(const std::string& machine_name) { co_return switch_off(machine_name); }

Task<Result<void>> ProcessBackend::destroy(const std::string& machine_name) {
  if (switch_ != nullptr) switch_->forget(machine_name);
  if (const auto live = live_.find(machine_name); live != live_.end() && switch_ != nullptr) {
    if (!live->second.cgroup.directory().empty()) (void)live->second.cgroup.set_frozen(false);
    live->second.process->wind_up(std::chrono::seconds(2));
  }
  Result<void> off = switch_off(machine_name);
  keep_logs(options_.state_directory, machine_name);
  if (disks_) {
    CO_TRY(disks_->remove_machine(machine_name));
  }
  disk_links_.remove(machine_name);
  Result<void> removed = remove_tree(directory(machine_name));
  if (!off) co_return off;
  co_return removed;
}

bool ProcessBackend::alive(const std::string& machine_name) const {
  const auto found = live_.find(machine_name);
  return found != live_.end() && found->second.process->alive();
}

Task<Result<std::string>> ProcessBackend::read_file(std::string, std::string path) { co_return read_text(path); }

Task<Result<std::vector<MachineFile>>> ProcessBackend::list_files(std::string machine_name, std::string directory) {
  namespace fs = std::filesystem;
  const std::string disk = root(machine_name);
  std::vector<MachineFile> files;
  std::error_code error;  // what goes meanwhile is not there
  for (fs::recursive_directory_iterator entry(directory, error), end; !error && entry != end; entry.increment(error)) {
    std::error_code gone;
    const fs::file_status status = entry->symlink_status(gone);
    if (fs::is_regular_file(status)) files.push_back(MachineFile{entry->path().string().substr(disk.size()), "", static_cast<unsigned>(status.permissions())});
  }
  std::sort(files.begin(), files.end(), [](const MachineFile& a, const MachineFile& b) { return a.path < b.path; });
  co_return files;
}

Task<Result<void>> ProcessBackend::write_file(std::string, MachineFile file) {
  CO_TRY(put_file(file));
  co_return make_durable(file.path);
}

Task<Result<void>> ProcessBackend::move_path(std::string, std::string from, std::string to) {
  if (::rename(from.c_str(), to.c_str()) != 0) co_return system_error("move " + from);
  co_return make_durable(runtime::parent_path(to));
}

Task<Result<void>> ProcessBackend::remove_file(std::string, std::string path) {
  if (::unlink(path.c_str()) != 0) co_return system_error("remove " + path);
  co_return make_durable(runtime::parent_path(path));
}

Result<std::vector<HostProcess>> ProcessBackend::host_processes(const std::string& machine_name) const {
  const auto found = live_.find(machine_name);
  if (found == live_.end()) return std::vector<HostProcess>();
  const std::int64_t init = found->second.process->host_pid();
  if (options_.isolation == Isolation::namespaces) return processes_in_namespace_of(init);
  return descendants_and_tagged(init, options_.run + "/" + machine_name);
}

Task<Result<std::vector<client::machines::MachineProcess>>> ProcessBackend::processes(std::string machine_name) {
  CO_TRY(const auto found, host_processes(machine_name));
  std::map<std::int64_t, std::int64_t> pid_by_host_pid;
  for (const HostProcess& process : found) pid_by_host_pid[process.host_pid] = process.pid;
  std::vector<client::machines::MachineProcess> processes;
  for (const HostProcess& process : found) {
    const auto parent = pid_by_host_pid.find(process.parent_host_pid);
    processes.push_back({process.pid, parent == pid_by_host_pid.end() ? 0 : parent->second, process.start_time, process.argv, state_text(process.state), variable_of(process.host_pid, program_variable)});
    if (const auto cgroup = read_text("/proc/" + std::to_string(process.host_pid) + "/cgroup")) processes.back().container = client::machines::container_in_cgroup(cgroup.value());
  }
  co_return processes;
}

Task<Result<void>> ProcessBackend::signal_process(std::string machine_name, std::int64_t pid, std::uint64_t start_time, int signal) {
  CO_TRY(const auto found, host_processes(machine_name));
  for (const HostProcess& process : found) {
    if (process.pid == pid && (start_time == 0 || process.start_time == start_time)) co_return send_signal(process, signal);
  }
  co_return Error(ErrorCode::not_found, "machine " + machine_name + ": there is no process " + std::to_string(pid));
}

Error ProcessBackend::needs_namespaces(const std::string& what) const {
  return Error(ErrorCode::unsupported, what + ": not possible in " + std::string(name(options_.isolation)) + " isolation; `skidpad doctor` says how to get namespaces");
}

Task<Result<void>> ProcessBackend::set_paused(std::string machine_name, bool paused) {
  const auto found = live_.find(machine_name);
  if (found == live_.end()) co_return Error(ErrorCode::conflict, "machine " + machine_name + " is off");
  if (options_.isolation == Isolation::loopback) co_return needs_namespaces("pause a machine");
  Live& live = found->second;
  if (!live.cgroup.directory().empty()) co_return live.cgroup.set_frozen(paused);
  if (paused) co_return live.pause.begin(live.process->host_pid());
  live.pause.end();
  co_return success();
}

Task<Result<void>> ProcessBackend::change_disk(const std::string& machine_name, client::machines::DiskChange change) {
  const auto found = live_.find(machine_name);
  if (found == live_.end()) co_return success();  // who has no power has no trouble either
  if (change.flush) co_return disks_ ? disks_->flush(machine_name) : success();
  if (options_.isolation == Isolation::loopback) co_return needs_namespaces("trouble a disk");
  std::shared_ptr<DiskTrouble>& disk = found->second.disk;
  const std::int64_t init = found->second.process->host_pid();
  if (!disk) disk = std::make_shared<DiskTrouble>(runtime_, options_.run + "/", [init] { return etcd_and_its_ancestors(init); });
  const std::shared_ptr<DiskTrouble> held = disk;  // the machine may be switched off meanwhile
  co_return co_await held->change(change);
}

Task<Result<client::machines::ObservedShortage>> ProcessBackend::trouble_pod(std::string machine_name, client::machines::PodTroubleRequest request) {
  if (options_.isolation == Isolation::loopback) co_return needs_namespaces("a fault of a single pod");
  PodHome home{.machine = machine_name, .directory = directory(machine_name), .disks = disks_ ? &*disks_ : nullptr, .why_no_disks = why_writes_survive_};
  if (const auto live = live_.find(machine_name); live != live_.end()) {
    home.init = live->second.process->host_pid();
    home.address = live->second.address;
    home.cgroup = live->second.cgroup;
  }
  co_return co_await pod_troubles_.carry_out(std::move(home), std::move(request));
}

Task<Result<void>> ProcessBackend::set_clock(std::string, runtime::Duration) {
  co_return Error(ErrorCode::unsupported, "set a machine's clock: all machines share the wall clock of this host");
}

Task<Result<void>> ProcessBackend::begin_shortage(std::string machine_name, client::machines::Shortage shortage) {
  if (shortage.of != client::machines::Supply::names) co_return no_shortage(machine_name, shortage.of);
  if (options_.isolation == Isolation::loopback) co_return needs_namespaces("silence name servers");
  const std::string path = root(machine_name) + "/etc/resolv.conf";  // its programs see it as /etc/resolv.conf
  auto before = read_text(path);
  if (!before) co_return before.error();
  resolver_before_.emplace(machine_name, std::move(before.value()));
  co_return write_text(path, silent_resolver);
}

Task<Result<void>> ProcessBackend::end_shortage(std::string machine_name, client::machines::Supply of) {
  const auto before = resolver_before_.find(machine_name);
  if (of != client::machines::Supply::names || before == resolver_before_.end()) co_return success();
  const std::string text = std::move(before->second);
  resolver_before_.erase(before);
  const std::string path = root(machine_name) + "/etc/resolv.conf";
  if (!std::filesystem::exists(path)) co_return success();  // the machine is gone, or has a new disk
  co_return write_text(path, text);
}

Task<Result<client::machines::ObservedShortage>> ProcessBackend::look_at_shortage(std::string machine_name, client::machines::Shortage shortage) {
  if (shortage.of != client::machines::Supply::names) co_return no_shortage(machine_name, shortage.of);
  const auto found = live_.find(machine_name);
  if (found == live_.end()) co_return Error(ErrorCode::conflict, "machine " + machine_name + " is off");
  runtime::ProcessSpec asking;
  asking.executable = options_.executable;
  asking.arguments = {"node-init", "--probe-names-of=" + std::to_string(found->second.process->host_pid())};
  asking.environment = {{tag_variable, options_.run + "/"}};
  auto asked = co_await runtime_.processes().run(std::move(asking), 4096);
  if (!asked) co_return asked.error();
  const bool named = asked.value().status.code == 0;
  if (!named && asked.value().status.code != name_not_found_code) co_return Error(ErrorCode::io, "machine " + machine_name + " could not be entered to resolve a name");
  co_return client::machines::ObservedShortage{!named, named ? "a program there found the API server by its name" : "a program there did not find the API server by its name"};
}

Task<Result<void>> ProcessBackend::change_links(std::vector<LinkChange> changes) {
  if (switch_ == nullptr) co_return needs_namespaces("change links");
  switch_->change_links(changes);
  co_return success();
}

Task<Result<void>> ProcessBackend::heal_all_links() {
  if (switch_ == nullptr) co_return success();  // none was ever broken
  switch_->heal_all_links();
  co_return success();
}

Task<Result<std::vector<LinkStatus>>> ProcessBackend::links() {
  if (switch_ == nullptr) co_return std::vector<LinkStatus>();
  co_return switch_->links();
}

}  // namespace skidpad::driver::process
