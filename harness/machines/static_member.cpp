#include "harness/machines/static_member.hpp"

#include <algorithm>

#include "harness/client/machines/quorum.hpp"
#include "harness/client/machines/unit_program.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::machines {

using runtime::Error;
using runtime::ErrorCode;

namespace {

constexpr char repair_prefix[] = "quorum-repair-";
constexpr long repair_restarts_max = 3;
/// The pod log directories of a real kubelet and of skidpad's.
constexpr const char* pod_log_directories[] = {"/var/log/pods", "/var/lib/kubelet/log/pods"};

/// "" if the pod's first container does not have the flag.
std::string etcd_flag(const Json& pod, const std::string& name) {
  const Json& containers = runtime::list_at(pod, {"spec", "containers"});
  if (!containers.is_array() || containers.empty()) return "";
  const Json& command = runtime::list_at(containers[0], {"command"});
  if (!command.is_array()) return "";
  const std::string prefix = "--" + name + "=";
  std::string value;
  for (const Json& word : command) {
    if (const std::string text = runtime::text_at(word, {}); text.starts_with(prefix)) value = text.substr(prefix.size());
  }
  return value;
}

void set_etcd_flag(Json& container, const std::string& name, const std::string& value) {
  const std::string prefix = "--" + name + "=";
  Json command = Json::array();
  for (const Json& word : container["command"]) {
    if (!runtime::text_at(word, {}).starts_with(prefix)) command.push_back(word);
  }
  command.push_back(prefix + value);
  container["command"] = std::move(command);
}

/// The pod's etcd on the repair port, without probes: a restart must mean that etcd itself gave up.
Json isolated_container(const Json& pod, const std::string& name) {
  Json container = pod["spec"]["containers"][0];
  container["name"] = name;
  for (const char* field : {"livenessProbe", "readinessProbe", "startupProbe", "ports"}) container.erase(field);
  const std::string urls = etcd_flag(pod, "advertise-client-urls");
  const std::string url = urls.substr(0, urls.find(','));
  set_etcd_flag(container, "listen-client-urls", url.substr(0, url.rfind(':') + 1) + std::to_string(repair_client_port));
  return container;
}

/// Makes `directory` from `directory`.db. A new token gives a new cluster ID, so no member of the lost cluster can join.
Json restoring_container(const Json& pod, const std::string& repair_name, const RestoreTool& tool, const std::string& directory) {
  const std::string name = etcd_flag(pod, "name"), peer_url = etcd_flag(pod, "initial-advertise-peer-urls");
  Json container = isolated_container(pod, "restore-" + repair_name);
  container.erase("args");
  container["image"] = tool.image;
  container["command"] = {tool.program,
                          "snapshot",
                          "restore",
                          directory + ".db",
                          "--data-dir=" + directory,
                          "--name=" + name,
                          "--initial-cluster=" + name + "=" + peer_url,
                          "--initial-advertise-peer-urls=" + peer_url,
                          "--initial-cluster-token=" + repair_name};
  return container;
}

}  // namespace

RestoreTool restore_tool_for_image(const std::string& image, const runtime::Version& etcd_version) {
  if (etcd_version.minor < 6) return {image, "etcdctl"};
  const std::string version = "3.6." + std::to_string(etcd_version.patch);
  const bool lacks_tool = etcd_version.minor == 6 && etcd_version.patch <= 4 && image.find("etcd:" + version + "-") != std::string::npos;
  return {lacks_tool ? "quay.io/coreos/etcd:v" + version : image, "etcdutl"};
}

StaticMember::StaticMember(MachineBackend& backend, std::string machine, const std::string& attempt)
    : backend_(backend), machine_(std::move(machine)), root_(backend.root(machine_)), repair_name_(repair_prefix + attempt) {}

Task<Result<void>> StaticMember::check() {
  const auto pod = co_await own_pod();
  if (!pod) co_return pod.error();
  co_return runtime::success();
}

Task<Result<bool>> StaticMember::stop() {
  const auto pod = co_await own_pod();
  if (!pod && pod.error().code == ErrorCode::not_found) co_return true;  // a machine that has not joined
  if (!pod) co_return pod.error();
  const auto current = co_await backend_.read_file(machine_, manifest("etcd"));
  if (!current && current.error().code != ErrorCode::not_found) co_return current.error();
  if (current) {
    const bool is_own = current.value().find(repair_prefix) == std::string::npos;
    const std::string place = is_own ? set_aside("etcd") : work_path(pod.value(), ".json");
    CO_TRY(co_await move_if_there(manifest("etcd"), place));
  }
  CO_TRY(const bool runs, co_await is_running());
  co_return !runs;
}

Task<Result<bool>> StaticMember::has_data() {
  CO_TRY(const Json pod, co_await own_pod());
  co_return co_await holds_log(etcd_flag(pod, "data-dir"));
}

Task<Result<void>> StaticMember::start_alone(const EtcdSnapshot* snapshot) {
  CO_TRY(Json pod, co_await own_pod());
  Json etcd = isolated_container(pod, repair_name_);
  if (snapshot == nullptr) {
    set_etcd_flag(etcd, "force-new-cluster", "true");
  } else {
    const std::string image = runtime::text_at(etcd, {"image"});
    CO_TRY(const RestoreTool tool, co_await restore_tool(image, snapshot->etcd_version));
    CO_TRY(co_await store(work_path(pod, ".db"), snapshot->bytes));
    set_etcd_flag(etcd, "data-dir", work_path(pod, ""));
    Json restore = restoring_container(pod, repair_name_, tool, work_path(pod, ""));
    pod["spec"]["initContainers"] = Json::array({std::move(restore)});
  }
  pod["spec"]["containers"][0] = std::move(etcd);
  // A kubelet delays a static pod by 10 to 15 seconds if it is still cleaning up after one of the same name.
  pod["metadata"]["name"] = repair_name_;
  // The kubelet must not see half a file.
  const std::string staged = set_aside("etcd") + ".new";
  CO_TRY(co_await store(staged, pod.dump(2)));
  co_return co_await backend_.move_path(machine_, staged, manifest("etcd"));
}

Task<Result<bool>> StaticMember::has_failed() {
  // Without the API, only the names of the logs show restarts: POD/CONTAINER/RESTARTS.log.
  const auto shows_crash_loop = [this](const MachineFile& log) {
    return runtime::parent_path(log.path).ends_with(repair_name_) &&
           std::strtol(runtime::file_name(log.path).c_str(), nullptr, 10) >= repair_restarts_max;
  };
  for (const char* directory : pod_log_directories) {
    CO_TRY(const auto logs, co_await backend_.list_files(machine_, root_ + directory));
    if (std::ranges::none_of(logs, shows_crash_loop)) continue;
    CO_TRY(const bool runs, co_await is_running());
    co_return !runs;
  }
  co_return false;
}

Task<Result<bool>> StaticMember::resume() {
  const auto waiting = co_await backend_.read_file(machine_, set_aside("etcd"));
  if (!waiting && waiting.error().code == ErrorCode::not_found) co_return true;
  if (!waiting) co_return waiting.error();
  // The two pods have different names, so the kubelet would run them side by side.
  CO_TRY(const bool has_ended, co_await stop());
  if (!has_ended) co_return false;
  CO_TRY(const Json pod, co_await own_pod());
  CO_TRY(const bool is_restored, co_await holds_log(work_path(pod, "")));
  if (is_restored) {
    const std::string data = etcd_flag(pod, "data-dir") + "/member";
    CO_TRY(co_await move_if_there(data, work_path(pod, "/replaced")));
    CO_TRY(co_await backend_.move_path(machine_, work_path(pod, "/member"), data));
  }
  CO_TRY(co_await move_if_there(set_aside("etcd"), manifest("etcd")));
  co_return true;
}

Task<Result<void>> StaticMember::stop_api_server() {
  CO_TRY(co_await move_if_there(manifest("kube-apiserver"), set_aside("kube-apiserver")));
  co_return co_await kill_api_server();
}

Task<Result<void>> StaticMember::restart_api_server() {
  CO_TRY(co_await kill_api_server());
  co_return co_await move_if_there(set_aside("kube-apiserver"), manifest("kube-apiserver"));
}

std::string StaticMember::manifest(const std::string& pod) const { return root_ + static_pod_directory + "/" + pod + ".yaml"; }
std::string StaticMember::set_aside(const std::string& pod) const { return root_ + "/etc/kubernetes/" + pod + ".yaml.before-repair"; }
std::string StaticMember::work_path(const Json& pod, const std::string& suffix) const {
  return etcd_flag(pod, "data-dir") + "/" + repair_name_ + suffix;
}

Task<Result<Json>> StaticMember::own_pod() {
  const std::string where = "etcd's manifest on machine " + machine_;
  auto text = co_await backend_.read_file(machine_, set_aside("etcd"));
  if (!text && text.error().code == ErrorCode::not_found) text = co_await backend_.read_file(machine_, manifest("etcd"));
  if (!text) co_return runtime::wrap(text.error(), where);
  auto pod = runtime::parse_yaml(text.value());
  if (!pod) co_return runtime::wrap(pod.error(), where);
  for (const char* flag : {"name", "data-dir", "advertise-client-urls", "initial-advertise-peer-urls"}) {
    if (etcd_flag(pod.value(), flag).empty()) co_return Error(ErrorCode::unsupported, where + " has no --" + flag);
  }
  if (!etcd_flag(pod.value(), "wal-dir").empty()) {
    co_return Error(ErrorCode::unsupported, where + " has --wal-dir; expected all data in one directory");
  }
  co_return pod;
}

/// On skidpad's own machines an image is a program, and its tools lie beside it.
Task<Result<RestoreTool>> StaticMember::restore_tool(std::string image, runtime::Version etcd_version) {
  const auto table = co_await backend_.read_file(machine_, root_ + image_table_path);
  if (!table && table.error().code == ErrorCode::not_found) co_return restore_tool_for_image(image, etcd_version);
  if (!table) co_return table.error();
  CO_TRY(const Json images, runtime::parse_json(table.value()));
  const std::string etcd = runtime::text_at(images, {image, "executable"});
  RestoreTool tool{image, "etcdctl"};  // for etcd 3.4, the host's etcdctl works
  if (etcd_version.minor >= 5) tool.program = etcd.empty() ? "etcdutl" : runtime::parent_path(etcd) + "/etcdutl";
  co_return tool;
}

/// Other etcd clusters may have members on the machine.
Task<Result<bool>> StaticMember::is_running() {
  CO_TRY(const Json pod, co_await own_pod());
  CO_TRY(const auto processes, co_await backend_.processes(machine_));
  const std::string mark = "--initial-advertise-peer-urls=" + etcd_flag(pod, "initial-advertise-peer-urls");
  co_return std::ranges::any_of(processes, [&mark](const MachineProcess& process) { return std::ranges::count(process.argv, mark) > 0; });
}

Task<Result<bool>> StaticMember::holds_log(std::string data_directory) {
  CO_TRY(const auto files, co_await backend_.list_files(machine_, data_directory + "/member/wal"));
  co_return std::ranges::any_of(files, [](const MachineFile& file) { return file.path.ends_with(".wal"); });
}

Task<Result<void>> StaticMember::store(std::string path, std::string content) {
  return backend_.store_file(machine_, MachineFile{std::move(path), std::move(content), 0600});
}

Task<Result<void>> StaticMember::move_if_there(std::string from, std::string to) {
  const auto moved = co_await backend_.move_path(machine_, std::move(from), std::move(to));
  if (!moved && moved.error().code != ErrorCode::not_found) co_return moved;
  co_return runtime::success();
}

Task<Result<void>> StaticMember::kill_api_server() {
  CO_TRY(const auto processes, co_await backend_.processes(machine_));
  for (const MachineProcess& process : processes) {
    if (process.name() != "kube-apiserver") continue;
    const auto killed =
        co_await backend_.signal_process(machine_, process.pid, process.start_time, static_cast<int>(runtime::Signal::kill));
    if (!killed && killed.error().code != ErrorCode::not_found) co_return killed;
  }
  co_return runtime::success();
}

}  // namespace skidpad::machines
