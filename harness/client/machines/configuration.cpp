#include "harness/client/machines/configuration.hpp"

#include "harness/client/machines/json_reader.hpp"
#include "harness/client/machines/unit_program.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::client::machines {

std::string label_of(const Machine& machine, const std::string& label) {
  const auto found = machine.spec.labels.find(label);
  return found == machine.spec.labels.end() ? "" : found->second;
}

Result<Reconfiguration> reconfiguration_from_json(const Json& json) {
  JsonReader reader(json, "");
  Reconfiguration change{
      .etcd_servers = reader.text("etcd_servers"), .stop = reader.text_list("stop"), .labels = reader.text_map("labels")};
  for (const std::string& pod : change.stop) {
    if (pod.empty() || pod.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") != std::string::npos) {
      reader.refuse("stop", "names of static pods");
    }
  }
  change.start = reader.text_map("start");
  if (change.start.size() > change.start.count("kube-scheduler") + change.start.count("kube-controller-manager")) {
    reader.refuse("start", "kube-scheduler or kube-controller-manager");
  }
  if (change.labels.contains(machine_label::role)) reader.refuse("labels", "no role, which never changes");
  const Json files = {{"files", reader.list("start_etcd")}};
  TRY(reader.finish());
  TRY(InstallRequest install, install_request_from_json(files));
  change.start_etcd = std::move(install.files);
  return change;
}

std::string static_pod_path(const std::string& pod) { return std::string(static_pod_directory) + "/" + pod + ".yaml"; }

std::string flag_of_pod(const Json& pod, const std::string& name) {
  const Json& containers = runtime::list_at(pod, {"spec", "containers"});
  if (containers.empty()) return "";
  const std::string prefix = "--" + name + "=";
  for (const Json& word : runtime::list_at(containers.front(), {"command"})) {
    if (const std::string text = runtime::text_at(word, {}); text.starts_with(prefix)) return text.substr(prefix.size());
  }
  return "";
}

Result<std::string> with_pod_flags(std::string_view manifest, const std::map<std::string, std::string>& flags) {
  TRY(Json pod, runtime::parse_yaml(manifest));
  const Json& containers = runtime::find(pod, {"spec", "containers"});
  if (!containers.is_array() || containers.empty() || !runtime::find(containers.front(), {"command"}).is_array()) {
    return invalid_field("spec.containers", "a container with a command");
  }
  auto& command = pod["spec"]["containers"][0]["command"].get_ref<Json::array_t&>();
  for (const auto& [name, value] : flags) {
    const std::string prefix = "--" + name + "=";
    const auto present =
        std::ranges::find_if(command, [&prefix](const Json& word) { return runtime::text_at(word, {}).starts_with(prefix); });
    (present == command.end() ? command.emplace_back() : *present) = prefix + value;
  }
  return pod.dump(2);
}

Task<Result<std::vector<MachineFile>>> ConfigurationClient::programs(std::string machine) {
  CO_TRY(const Json answer, co_await provider_.send_json("GET", "/v1/machines/" + machine + "/configuration", ""));
  CO_TRY(InstallRequest installed, install_request_from_json(answer));
  co_return std::move(installed.files);
}

Task<Result<void>> ConfigurationClient::change(std::string machine, Reconfiguration change) {
  const Json install = to_json(InstallRequest{std::move(change.start_etcd), {}});
  const Json body = {{"start_etcd", runtime::list_at(install, {"files"})},
                     {"etcd_servers", change.etcd_servers},
                     {"start", change.start},
                     {"stop", change.stop},
                     {"labels", change.labels}};
  CO_TRY(co_await provider_.send_json("POST", "/v1/machines/" + machine + "/configuration", body.dump()));
  co_return runtime::success();
}

Task<Result<ApiServerList>> ConfigurationClient::api_servers() {
  CO_TRY(const Json answer, co_await provider_.send_json("GET", "/v1/api-servers", ""));
  JsonReader reader(answer, "");
  ApiServerList list{reader.text_list("serving"), reader.text_list("standby")};
  CO_TRY(reader.finish());
  co_return list;
}

}  // namespace skidpad::client::machines
