#include "fakes/kubelet/status_file.hpp"

#include "harness/client/kubernetes/object.hpp"

namespace skidpad::fakes::kubelet {
namespace {

Json end_of(const Termination& end) {
  return {{"exitCode", end.exit_code},
          {"reason", end.reason},
          {"message", end.message},
          {"startedAt", runtime::format_rfc3339(end.started_at)},
          {"finishedAt", runtime::format_rfc3339(end.finished_at)}};
}

}  // namespace

Json status_file_of(const Json& pod, bool is_static, const std::vector<ContainerState>& containers,
                    const std::vector<std::string>& log_paths) {
  ASSERT(containers.size() == log_paths.size());
  Json file = Json::object();
  file["version"] = status_file_version;
  file["namespace"] = client::namespace_of(pod);
  file["name"] = client::name_of(pod);
  file["uid"] = client::uid_of(pod);
  file["static"] = is_static;
  file["containers"] = Json::array();
  for (std::size_t i = 0; i < containers.size(); ++i) {
    const ContainerState& state = containers[i];
    Json container = Json::object();
    container["name"] = state.name;
    container["running"] = state.phase == ContainerState::Phase::running;
    container["restartCount"] = state.restart_count;
    container["log"] = log_paths[i];
    if (state.termination) container["ended"] = end_of(*state.termination);
    file["containers"].push_back(std::move(container));
  }
  return file;
}

}  // namespace skidpad::fakes::kubelet
