#include "harness/driver/process/process_driver.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <filesystem>
#include <thread>

#include "harness/driver/process/component_failure.hpp"
#include "harness/driver/process/container/host_images.hpp"
#include "harness/driver/process/disk_trouble.hpp"
#include "harness/driver/process/host_features.hpp"
#include "harness/driver/process/host_gateway.hpp"
#include "harness/driver/process/memory_disks.hpp"
#include "harness/driver/process/package_advice.hpp"
#include "harness/driver/process/sweep.hpp"

namespace skidpad::driver::process {

using runtime::Error;
using runtime::ErrorCode;
using namespace std::chrono_literals;

namespace {

constexpr auto supervisor_start_max = 60s;
/// Three etcd members with two log files of 64 MiB each, their databases, logs.
constexpr std::uintmax_t disk_free_min_bytes = 512ULL << 20;

/// A cluster on a full disk does not fail, it hangs: etcd cannot even write its first log.
Result<void> check_space(const std::string& directory) {
  std::error_code error;
  std::filesystem::create_directories(directory, error);
  if (error) return Error(ErrorCode::io, directory + " cannot be made: " + error.message() + "; fix: name another place with --out (run) or SKIDPAD_STATE (up)");
  const auto space = std::filesystem::space(directory, error);
  if (error || space.available >= disk_free_min_bytes) return runtime::success();
  return Error(ErrorCode::io, "only " + std::to_string(space.available >> 20) + " MiB are free at " + directory + ", and a cluster needs " +
                                  std::to_string(disk_free_min_bytes >> 20) + "; fix: free disk space, or name another place with --out (run) or SKIDPAD_STATE (up)");
}

std::string trimmed(std::string text) {
  while (!text.empty() && (text.back() == '\n' || text.back() == ' ')) text.pop_back();
  return text;
}

}  // namespace

Result<std::unique_ptr<ProcessDriver>> ProcessDriver::start(ProcessDriverOptions options) {
  if (const std::string why = why_no_cluster_starts(); !why.empty()) return Error(ErrorCode::unsupported, "no cluster can start here: " + why);
  TRY(check_space(options.state_directory));
  if (!options.images.substitutes.empty()) {
    const std::string unpacked = std::filesystem::weakly_canonical(options.state_directory) / "images";
    TRY(unpack_archives(options.images, unpacked));
    for (const auto& [pattern, image] : options.images.substitutes) {
      if (image.kind == client::machines::ImageKind::archive) options.programs.watched_paths.push_back(runtime::parent_path(image.path));
    }
  }
  SupervisorOptions supervisor;
  supervisor.executable = options.programs.skidpad;
  supervisor.state_directory = options.state_directory;
  // Marks this cluster's processes and cgroups on the host: no other that runs now may share it.
  supervisor.run = "cluster-" + std::to_string(::getpid());
  supervisor.isolation = options.isolation;
  supervisor.seed = options.seed;
  supervisor.forwards = options.forwards;
  supervisor.provisioning_delay = runtime::format_go_duration(options.provisioning_delay);
  supervisor.visible_paths = options.programs.visible_paths;
  supervisor.watched_paths = options.programs.watched_paths;
  if (const auto kubelet = options.programs.components.find(cluster::real_kubelet_component); kubelet != options.programs.components.end()) supervisor.real_kubelet = kubelet->second.executable;
  supervisor.die_with_parent = options.die_with_parent;
  TRY(SupervisorState state, start_supervisor(supervisor, supervisor_start_max));
  TRY(join_cluster_network(state));
  return std::unique_ptr<ProcessDriver>(new ProcessDriver(std::move(options), std::move(state)));
}

Result<std::unique_ptr<ProcessDriver>> ProcessDriver::join(std::string state_directory) {
  TRY(SupervisorState state, read_supervisor_state(state_directory));
  TRY(join_cluster_network(state));
  ProcessDriverOptions options;
  options.state_directory = std::move(state_directory);
  return std::unique_ptr<ProcessDriver>(new ProcessDriver(std::move(options), std::move(state)));
}

ProcessDriver::ProcessDriver(ProcessDriverOptions options, SupervisorState state) : options_(std::move(options)), state_(std::move(state)) {
  runtime::RealRuntimeOptions real;
  real.program = "skidpad";
  real.seed = options_.seed;
  real.stops_on_signal = true;
  real.log_level = runtime::LogLevel::warning;
  runtime_ = std::make_unique<runtime::RealRuntime>(real);
  following_ = std::make_unique<FollowingRuntime>(*runtime_);
  const auto token = [this](const char* file) {
    auto text = runtime_->disk().read(options_.state_directory + "/" + file);
    return text ? trimmed(std::move(text.value())) : std::string();
  };
  user_token_ = token("provider-token");
  client::machines::MachineProviderClientOptions client;
  client.server = state_.provider;
  client.token = token("admin-token");
  machines_ = std::make_unique<MachineProviderClient>(*runtime_, std::move(client));
}

Prospect ProcessDriver::prospect(Capability capability) {
  const auto no = [](const char* why) { return Prospect{Prospect::Kind::no, why}; };
  const auto depends = [](const char* on) { return Prospect{Prospect::Kind::depends, on}; };
  switch (capability) {
    case Capability::break_volumes:
    case Capability::lose_unsynced_writes: return depends("skidpad runs as root, on a host with loop devices, mkfs.ext4 and 6 GiB of free memory");
    // A Go program reads the kernel's clock without asking anybody, and time namespaces do not reach the wall clock.
    case Capability::set_clocks: return no("all machines share the wall clock of this host, which no run may change");
    case Capability::skip_time: return no("only simulated time can be skipped");
    case Capability::set_clocks_of_programs: return no("all programs of a machine have the same clock");
    case Capability::fill_config_disks: return no("all machines keep their files on one disk of this host");
    case Capability::withhold_processors: return no("all machines share the processors of this host");
    case Capability::withhold_memory: return no("all machines share the memory of this host");
    case Capability::withhold_registry: return no("an image stands for a program that every machine has");
    case Capability::stop_container_runtime: return no("the kubelet there runs containers by itself");
    case Capability::restore_quorum: return no("the bootstrapper restores these clusters from a snapshot (snapshot_before)");
    case Capability::owner_upgrade: return no("its clusters are upgraded by their version operator (upgrade_cluster)");
    case Capability::cut_links:
    case Capability::lose_packets:
    case Capability::delay_packets:
    case Capability::disorder_packets:
    case Capability::limit_bandwidth:
    case Capability::withhold_names:
    case Capability::separate_loopback:
    case Capability::pause_machines: return depends("skidpad runs as root or may use user namespaces");
    case Capability::fill_disks:
    case Capability::slow_disks: return depends("skidpad runs as root or may use user namespaces, on a host with strace");
    default: return {};
  }
}

std::string ProcessDriver::lacks(Capability capability) const {
  if (const Prospect general = prospect(capability); general.kind == Prospect::Kind::no) return general.why;
  if (capability == Capability::lose_unsynced_writes || capability == Capability::break_volumes) return state_.why_writes_survive;
  const bool loopback = state_.isolation == Isolation::loopback;
  const bool disks = capability == Capability::fill_disks || capability == Capability::slow_disks;
  const std::string remedy = "; `skidpad doctor` says how to get namespaces";
  if (disks && loopback) return "machines on loopback addresses have no disks of their own" + remedy;
  if (disks && find_tracer().empty()) return "strace is missing; " + install_advice("strace");
  const bool links = capability == Capability::cut_links || capability == Capability::lose_packets || capability == Capability::delay_packets ||
                     capability == Capability::disorder_packets || capability == Capability::limit_bandwidth;
  if (links && loopback) return "machines on loopback addresses have no links of their own" + remedy;
  if (capability == Capability::withhold_names && loopback) return "machines on loopback addresses use this host's name servers" + remedy;
  if (capability == Capability::separate_loopback && loopback) return "all machines share one 127.0.0.1" + remedy;
  if (capability == Capability::pause_machines && loopback) return "machines on loopback addresses have no process table of their own" + remedy;
  return "";
}

std::string ProcessDriver::host_gateway() const { return state_.isolation == Isolation::loopback ? "" : HostGateway::url(); }

void ProcessDriver::prepare(cluster::ClusterSpec& spec) const {
  spec.address_prefix = state_.address_prefix;
  spec.provider = state_.provider;
  spec.provider_token = user_token_;
  spec.volume_directory = volumes_directory(std::filesystem::weakly_canonical(options_.state_directory));
  spec.components = options_.programs.components;
  const bool is_crowded = spec.timers.profile == "crowded";
  // A fifth of our API server's time goes into malloc, unless that may keep what was freed.
  if (is_crowded) spec.components["kube-apiserver"].environment["GLIBC_TUNABLES"] = "glibc.malloc.tcache_count=8192";
  if (const auto etcd = spec.components.find("etcd"); etcd != spec.components.end()) {
    // Three members share this machine with all others: they may hold a few MiB more to tidy up less often, and need not spin on every core.
    etcd->second.environment["GOGC"] = "400";
    etcd->second.environment["GOMAXPROCS"] = is_crowded ? "1" : std::to_string(std::max(1U, std::thread::hardware_concurrency() / 2));
  }
  if (!options_.images.substitutes.empty()) spec.image_patterns = to_text(options_.images);
  spec.etcdctl = options_.programs.etcdctl;
  spec.container_runtime_endpoint = options_.programs.container_runtime_endpoint;
  spec.hollow_nodes = options_.programs.hollow_nodes;
  spec.hollow_proxies = options_.programs.hollow_proxies;
}

void ProcessDriver::keep_only_logs() const {
  namespace fs = std::filesystem;
  const fs::path state = options_.state_directory;
  const fs::path logs = options_.log_directory.empty() ? state.parent_path() / "logs" : fs::path(options_.log_directory);
  std::error_code error;
  fs::rename(state / "logs", logs, error);
  fs::create_directories(logs, error);
  fs::rename(state / "supervisor.log", logs / "supervisor.log", error);
  fs::remove_all(state, error);
}

const std::optional<ComponentFailure>& ProcessDriver::component_failure() {
  if (!component_failure_) component_failure_ = find_component_failure(machines_directory(options_.state_directory));
  return component_failure_;
}

Task<Leftovers> ProcessDriver::tear_down() {
  Leftovers leftovers;
  auto listed = co_await machines_->list();
  if (listed) {
    for (const auto& machine : listed.value()) (void)co_await machines_->remove(machine.spec.name);
  }
  auto swept = sweep(options_.state_directory, LivingSupervisor::stop);
  // Its CPU time, with that of the machines, becomes this process's. A thread of it may outlast its first for a moment.
  for (int turn = 0; turn < 500 && ::waitpid(static_cast<pid_t>(state_.pid), nullptr, WNOHANG) == 0; ++turn) ::usleep(1000);
  auto found = process::leftovers(options_.state_directory);
  leftovers.checked = swept && found;
  leftovers.found = {{"processes_and_cgroups", found ? Json(found.value()) : Json::array()}};
  if (swept && !swept.value().remaining.empty()) leftovers.found["could_not_be_removed"] = swept.value().remaining;
  else keep_only_logs();
  co_return leftovers;
}

}  // namespace skidpad::driver::process
