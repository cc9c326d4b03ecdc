#include "harness/driver/process/disk_trouble.hpp"

#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <set>

namespace skidpad::driver::process {
namespace {

using namespace std::chrono_literals;
using runtime::Task;

constexpr runtime::Duration tracer_time_max = 5s;
constexpr runtime::Duration tracer_look_interval = 5ms;

/// Files of etcd's data that the processes have open: what they append to others, such as sockets, is none of the disk's business.
std::set<std::string> open_data_files(const std::vector<HostProcess>& held) {
  std::set<std::string> files;
  for (const HostProcess& process : held) {
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator("/proc/" + std::to_string(process.host_pid) + "/fd", error)) {
      const std::string path = std::filesystem::read_symlink(entry.path(), error).string();
      if (path.ends_with(".wal") || path.ends_with("/snap/db")) files.insert(path);
    }
  }
  return files;
}

std::vector<std::string> tracer_arguments(bool full, runtime::Duration sync_delay, runtime::Duration write_delay, const std::vector<HostProcess>& held) {
  std::vector<std::string> arguments{"-f", "-qq", "-esignal=none"};
  const auto delay = [&arguments](const char* calls, runtime::Duration by) {
    const auto microseconds = std::chrono::duration_cast<std::chrono::microseconds>(by).count();
    if (microseconds > 0) arguments.push_back("-einject=" + std::string(calls) + ":delay_enter=" + std::to_string(microseconds));
  };
  arguments.push_back(write_delay > 0s ? "-etrace=fsync,fdatasync,pwrite64,fallocate,write" : "-etrace=fsync,fdatasync,pwrite64,fallocate");
  delay("fsync,fdatasync", sync_delay);
  delay("write", write_delay);
  if (write_delay > 0s)
    for (const std::string& file : open_data_files(held)) arguments.push_back("-P" + file);
  if (full) arguments.push_back("-einject=pwrite64,fallocate:error=ENOSPC");
  for (const HostProcess& process : held) arguments.push_back("-p" + std::to_string(process.host_pid));
  return arguments;
}

}  // namespace

std::vector<HostProcess> etcd_and_its_ancestors(std::int64_t init) {
  const std::vector<HostProcess> all = processes_in_namespace_of(init);
  std::map<std::int64_t, HostProcess> held;
  for (const HostProcess& process : all) {
    if (process.argv.empty() || runtime::file_name(process.argv.front()) != "etcd") continue;
    for (std::int64_t pid = process.host_pid; pid != init && !held.contains(pid);) {
      const auto next = std::find_if(all.begin(), all.end(), [pid](const HostProcess& one) { return one.host_pid == pid; });
      if (next == all.end()) break;
      held[pid] = *next;
      pid = next->parent_host_pid;
    }
  }
  std::vector<HostProcess> listed;
  for (auto& [pid, process] : held) listed.push_back(std::move(process));
  return listed;
}

bool is_traced(const HostProcess& process) {
  const auto status = read_text("/proc/" + std::to_string(process.host_pid) + "/status");
  return !status || status.value().find("TracerPid:\t0\n") == std::string::npos;
}

std::string find_tracer() {
  const char* path = std::getenv("PATH");
  std::string_view rest = path == nullptr ? "" : path;
  while (!rest.empty()) {
    const std::size_t end = std::min(rest.find(':'), rest.size());
    const std::string candidate = std::string(rest.substr(0, end)) + "/strace";
    if (::access(candidate.c_str(), X_OK) == 0) return candidate;
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  return "";
}

Task<Result<void>> DiskTrouble::change(client::machines::DiskChange change) {
  full_ = change.full.value_or(full_);
  sync_delay_ = change.sync_delay.value_or(sync_delay_);
  write_delay_ = change.write_delay.value_or(write_delay_);
  // A process has one tracer at a time.
  auto gone = co_await let_go();
  if (!gone || (!full_ && sync_delay_ == 0s && write_delay_ == 0s)) co_return gone;
  co_return co_await hold();
}

Task<Result<void>> DiskTrouble::let_go() {
  if (!tracer_) co_return success();
  tracer_->signal(runtime::Signal::terminate);
  for (const runtime::Instant due = runtime_.now() + tracer_time_max; !tracer_->exit_status() && runtime_.now() < due;) {
    co_await runtime_.sleep_for(tracer_look_interval);
  }
  if (!tracer_->exit_status()) tracer_->signal(runtime::Signal::kill);  // the kernel lets go of what it held
  tracer_.reset();
  co_return success();
}

Task<Result<void>> DiskTrouble::hold() {
  const std::vector<HostProcess> wanted = processes_();
  if (wanted.empty()) co_return Error(ErrorCode::unavailable, "no etcd runs on the machine");
  runtime::ProcessSpec spec;
  spec.executable = find_tracer();
  spec.environment = {{tag_variable, tag_}};
  spec.arguments = tracer_arguments(full_, sync_delay_, write_delay_, wanted);
  spec.arguments.insert(spec.arguments.end(), {"-A", "-o" + log_});
  auto started = runtime_.processes().spawn(std::move(spec));
  if (!started) co_return started.error();
  tracer_ = std::move(started.value());
  for (const runtime::Instant due = runtime_.now() + tracer_time_max; runtime_.now() < due;) {
    if (std::all_of(wanted.begin(), wanted.end(), is_traced)) co_return success();
    if (tracer_->exit_status()) break;
    co_await runtime_.sleep_for(tracer_look_interval);
  }
  (void)co_await let_go();
  co_return Error(ErrorCode::unsupported, "strace may not trace processes here; give this container CAP_SYS_PTRACE");
}

}  // namespace skidpad::driver::process
