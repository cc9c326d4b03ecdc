#include "harness/suites/core/watchers/node_pods_look.hpp"

#include "harness/suites/core/events.hpp"

#include <algorithm>
#include <set>

namespace skidpad::scenario {
namespace {

using runtime::Result;
using runtime::Task;
using runtime::text_at;
using suites::core::NodePods;

const std::string kubelet_pods = "/var/lib/kubelet/pods";

/// The UIDs of the pods for which a kubelet keeps any files.
std::set<std::string> uids_in(const std::map<std::string, unsigned>& files) {
  std::set<std::string> uids;
  for (const auto& [path, mode] : files) {
    const std::size_t begin = path.find(kubelet_pods);
    if (begin == std::string::npos) continue;
    const std::string rest = path.substr(begin + kubelet_pods.size() + 1);
    uids.insert(rest.substr(0, rest.find('/')));
  }
  return uids;
}

/// Whether a pod runs according to our kubelet's own state, which is trusted only if the process exists.
bool runs(const Json& state, const std::vector<client::machines::MachineProcess>& processes) {
  for (const Json& container : runtime::list_at(state, {"containers"})) {
    const std::int64_t pid = text_at(container, {"phase"}) == "running" ? runtime::integer_at(container, {"pid"}) : 0;
    if (pid > 0 && std::any_of(processes.begin(), processes.end(), [pid](const auto& process) { return process.pid == pid; })) return true;
  }
  return false;
}

Task<Result<std::vector<NodePods::Pod>>> pods_on(client::machines::MachineProviderClient& machines, std::string node) {
  std::vector<NodePods::Pod> running;
  CO_TRY(const auto files, co_await machines.list_files(node, kubelet_pods));
  CO_TRY(const auto processes, co_await machines.processes(node));
  for (const std::string& uid : uids_in(files)) {
    NodePods::Pod pod{node, "a pod", uid};
    auto text = co_await machines.read_file(node, kubelet_pods + "/" + uid + "/state.json");
    if (text) {
      auto state = runtime::parse_json(text.value());
      if (!state || runtime::bool_at(state.value(), {"static"}) || !runs(state.value(), processes)) continue;
      pod.pod = client::key_of(runtime::find(state.value(), {"pod"}));
    }
    running.push_back(std::move(pod));
  }
  co_return running;
}

/// An error where a machine or the API does not answer.
Task<Result<NodePods>> look_once(client::KubernetesClient& api, client::machines::MachineProviderClient& machines) {
  NodePods told;
  CO_TRY(const auto all, co_await machines.list());
  for (const auto& machine : all) {
    if (machine.state != client::machines::MachineState::running) continue;
    CO_TRY(const auto running, co_await pods_on(machines, machine.spec.name));
    told.running.insert(told.running.end(), running.begin(), running.end());
  }
  CO_TRY(const auto pods, co_await api.list_all(client::types::pods));
  for (const auto& pod : pods.items) {
    told.known.push_back(client::uid_of(*pod));
    // A static pod's own UID differs from that of its mirror pod.
    if (const std::string own = client::annotation(*pod, "kubernetes.io/config.hash"); !own.empty()) told.known.push_back(own);
  }
  co_return told;
}

}  // namespace

Task<void> look_at_node_pods(client::KubernetesClient& api, client::machines::MachineProviderClient& machines, history::Recorder& recorder,
                             runtime::Instant start, runtime::Instant due) {
  runtime::Runtime& runtime = api.runtime();
  for (;;) {
    auto told = co_await look_once(api, machines);
    const bool last = runtime.now() >= due;
    if (told) {
      const bool all_known = std::ranges::all_of(
          told.value().running, [&told](const NodePods::Pod& pod) { return std::ranges::count(told.value().known, pod.uid) > 0; });
      if (all_known || last) {
        recorder.event(runtime.now() - start, "after", std::move(told.value()));
        co_return;
      }
    }
    if (last) co_return;
    co_await runtime.sleep_for(std::chrono::milliseconds(500));
  }
}

}  // namespace skidpad::scenario
