#include "controllers/health_agent/node_runtime.hpp"

#include <algorithm>
#include <sstream>

#include "harness/client/kubernetes/object.hpp"
#include "harness/runtime/lists_processes.hpp"

namespace skidpad::controllers::health_agent {
namespace {

using runtime::integer_at;
using runtime::ProcessId;
using runtime::text_at;

struct HostProcess {
  ProcessId id;
  std::int64_t parent = 0;
};

/// "" if the process has just ended.
std::string process_file(runtime::Disk& disk, const std::string& pid, const char* name) {
  auto text = disk.read("/proc/" + pid + "/" + name, 1 << 20);
  return text ? std::move(text.value()) : "";
}

/// The live processes whose /proc file of that name contains the text.
Result<std::vector<HostProcess>> processes_with(runtime::Disk& disk, const char* file,
                                                const std::function<bool(const std::string&)>& is_meant) {
  TRY(const auto names, disk.list("/proc"));
  std::vector<HostProcess> found;
  for (const std::string& pid : names) {
    if (pid.find_first_not_of("0123456789") != std::string::npos || !is_meant(process_file(disk, pid, file))) continue;
    const std::string stat = process_file(disk, pid, "stat");
    std::istringstream fields(stat.substr(stat.rfind(')') + 1));  // the program's name may contain anything
    HostProcess process{.id = {std::stoll(pid), 0}};
    std::string state, skipped;
    fields >> state >> process.parent;
    for (int field = 5; field < 22; ++field) fields >> skipped;
    if (fields >> process.id.start_time && state != "Z" && process.id.pid > 1) found.push_back(process);
  }
  return found;
}

Result<RunningInstance> find_by_cgroup(runtime::Disk& disk, const Settings& settings, const std::string& namespace_name,
                                       const AssignedTarget& target) {
  constexpr std::size_t id_size = 64;
  const std::string prefix = target.name + "_" + namespace_name + "_" + target.container + "-";
  TRY(const auto logs, disk.list(settings.container_log_directory));
  bool is_known = false;
  for (const std::string& log : logs) {
    if (!log.starts_with(prefix) || log.size() != prefix.size() + id_size + std::string_view(".log").size()) continue;
    is_known = true;
    const std::string id = log.substr(prefix.size(), id_size);
    // CRI-O's monitor has a cgroup with the same ID, and must live to report the exit.
    const auto is_inside = [&id](const std::string& groups) {
      return groups.find(id) != std::string::npos && groups.find("conmon-" + id) == std::string::npos;
    };
    TRY(const auto processes, processes_with(disk, "cgroup", is_inside));
    RunningInstance running{target.instance.substr(0, target.instance.rfind('/') + 1) + id, {}};
    for (const HostProcess& process : processes) running.processes.push_back(process.id);
    if (!processes.empty()) return running;
  }
  if (!is_known) return Error(ErrorCode::not_found, "the node has no log of the container " + target.container + " of " + target.name);
  return RunningInstance();
}

Result<RunningInstance> find_by_state_file(Runtime& runtime, const Settings& settings, const std::string& namespace_name,
                                           const AssignedTarget& target) {
  const std::string directory = settings.kubelet_directory + "/pods";
  TRY(const auto uids, runtime.disk().list(directory));
  for (const std::string& uid : uids) {
    const auto text = runtime.disk().read(directory + "/" + uid + "/state.json", 16 << 20);
    if (!text || text.value().find(target.name) == std::string::npos) continue;
    const auto state = runtime::parse_json(text.value());
    if (!state || client::key_of(runtime::find(state.value(), {"pod"})) != client::make_key(namespace_name, target.name)) continue;
    for (const Json& container : runtime::list_at(state.value(), {"containers"})) {
      if (text_at(container, {"name"}) != target.container || text_at(container, {"phase"}) != "running") continue;
      const ProcessId id{integer_at(container, {"pid"}), static_cast<std::uint64_t>(integer_at(container, {"pidStart"}))};
      if (runtime.processes().adopt(id)) return RunningInstance{text_at(container, {"containerID"}), {id}};
    }
  }
  return RunningInstance();
}

Result<std::vector<ProcessId>> find_kubelet(Runtime& runtime, const Settings& settings) {
  if (auto* simulated = dynamic_cast<runtime::ListsProcesses*>(&runtime.processes())) return simulated->processes_of("kubelet");
  // Several of skidpad's nodes may share a machine's processes. A real node has one kubelet, which its init system has started.
  const bool is_skidpads = !settings.kubelet_directory.empty();
  const auto is_kubelet = [&](const std::string& command) {
    const auto has = [&command](const std::string& word) { return command.find(word + '\0') != std::string::npos; };
    if (is_skidpads) return has("--hostname-override=" + settings.node_name) && has("--node-ip=" + settings.node_address);
    return runtime::file_name(command.substr(0, command.find('\0'))) == "kubelet";
  };
  TRY(const auto processes, processes_with(runtime.disk(), "cmdline", is_kubelet));
  std::vector<ProcessId> found;
  for (const HostProcess& process : processes) {
    if (is_skidpads || process.parent == 1) found.push_back(process.id);
  }
  return found;
}

Task<Result<void>> wait_for_ends(std::vector<std::unique_ptr<runtime::Process>> processes) {
  for (const auto& process : processes) co_await process->wait();
  co_return runtime::success();
}

}  // namespace

Result<RunningInstance> find_running(Runtime& runtime, const Settings& settings, const std::string& namespace_name,
                                     const AssignedTarget& target) {
  if (target.container.empty()) {
    if (namespace_name != "kube-system" || target.name != settings.node_name) {
      return Error(ErrorCode::invalid, target.name + " names no container, and is not this node");
    }
    TRY(auto processes, find_kubelet(runtime, settings));
    if (processes.empty()) return Error(ErrorCode::not_found, "the node runs no kubelet");
    return RunningInstance{target.instance, std::move(processes)};
  }
  if (settings.kubelet_directory.empty()) return find_by_cgroup(runtime.disk(), settings, namespace_name, target);
  return find_by_state_file(runtime, settings, namespace_name, target);
}

Task<Result<void>> end_processes(Runtime& runtime, std::vector<ProcessId> processes) {
  std::vector<std::unique_ptr<runtime::Process>> signalled;
  for (const ProcessId id : processes) {
    auto process = runtime.processes().adopt(id);
    if (!process) continue;
    process.value()->signal(runtime::Signal::kill);
    signalled.push_back(std::move(process.value()));
  }
  co_return co_await runtime::with_timeout(runtime, std::chrono::seconds(2), wait_for_ends(std::move(signalled)),
                                           "waiting for its processes to end");
}

}  // namespace skidpad::controllers::health_agent
