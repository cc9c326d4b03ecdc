#include "harness/fault/container_processes.hpp"

#include "harness/driver/container_access.hpp"

namespace skidpad::fault {
namespace {

using client::machines::MachineProcess;
using runtime::text_at;

bool is_meant_container(const Json& container, const std::vector<std::string>& names) {
  return names.empty() || std::ranges::count(names, text_at(container, {"name"})) > 0;
}

/// With their scheme, as in "containerd://4f2a...".
std::vector<std::string> container_ids_of(const Json& pod, const std::vector<std::string>& names) {
  std::vector<std::string> ids;
  for (const char* list : {"containerStatuses", "initContainerStatuses"}) {
    for (const Json& status : runtime::list_at(pod, {"status", list})) {
      if (is_meant_container(status, names) && status.contains("containerID")) ids.push_back(text_at(status, {"containerID"}));
    }
  }
  return ids;
}

std::vector<MachineProcess> started_by_kubelet(const Json& state, const std::vector<std::string>& names,
                                               const std::vector<MachineProcess>& all) {
  std::vector<MachineProcess> found;
  for (const Json& container : runtime::list_at(state, {"containers"})) {
    if (!is_meant_container(container, names) || text_at(container, {"phase"}) != "running") continue;
    const auto first = std::ranges::find(all, runtime::integer_at(container, {"pid"}), &MachineProcess::pid);
    if (first != all.end() && std::cmp_equal(first->start_time, runtime::integer_at(container, {"pidStart"}))) found.push_back(*first);
  }
  for (std::size_t parent = 0; parent < found.size() && found.size() < all.size(); ++parent) {
    std::ranges::copy_if(all, std::back_inserter(found),
                         [pid = found[parent].pid](const MachineProcess& process) { return process.parent_pid == pid; });
  }
  return found;
}

}  // namespace

std::vector<MachineProcess> first_processes(const std::vector<MachineProcess>& processes) {
  std::vector<MachineProcess> first;
  std::ranges::copy_if(processes, std::back_inserter(first),
                       [&](const MachineProcess& one) { return std::ranges::count(processes, one.parent_pid, &MachineProcess::pid) == 0; });
  return first;
}

Task<Result<std::vector<MachineProcess>>> container_processes(Scene scene, client::ObjectPointer pod, std::vector<std::string> containers) {
  const std::string node = text_at(*pod, {"spec", "nodeName"});
  std::vector<std::string> ids = container_ids_of(*pod, containers);
  if (std::ranges::none_of(ids, driver::is_own_container)) {  // each restart gives another ID
    const auto now = co_await scene.admin.get(client::types::pods, client::namespace_of(*pod), client::name_of(*pod));
    if (now && client::uid_of(now.value()) == client::uid_of(*pod)) ids = container_ids_of(now.value(), containers);
  }
  CO_TRY(std::vector<MachineProcess> all, co_await scene.driver.machines().processes(node));
  if (std::ranges::none_of(ids, driver::is_own_container)) {
    std::erase_if(all, [&ids](const MachineProcess& process) {
      return process.container.empty() ||
             std::ranges::none_of(ids, [&process](const std::string& id) { return id.ends_with("://" + process.container); });
    });
    co_return all;
  }
  // A static pod's UID differs from that of its mirror pod.
  const std::string uid = text_at(*pod, {"metadata", "annotations", "kubernetes.io/config.mirror"}, client::uid_of(*pod));
  const auto text = co_await scene.driver.machines().read_file(node, "/var/lib/kubelet/pods/" + uid + "/state.json");
  if (!text && text.error().code == runtime::ErrorCode::not_found) co_return std::vector<MachineProcess>();
  if (!text) co_return text.error();
  CO_TRY(const Json state, runtime::parse_json(text.value()));
  co_return started_by_kubelet(state, containers, all);
}

}  // namespace skidpad::fault
