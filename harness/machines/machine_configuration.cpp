// The provider's side of client/machines/configuration.hpp.
#include "harness/client/machines/configuration.hpp"
#include "harness/client/machines/unit_program.hpp"
#include "harness/machines/machine_provider.hpp"

namespace skidpad::machines {
namespace {

Task<Result<Json>> read_program_files(MachineBackend& backend, std::string name) {
  const std::string root = backend.root(name);
  const std::vector<std::string> directories = {static_pod_directory, runtime::parent_path(unit_program_path("any"))};
  InstallRequest installed;
  for (const std::string& directory : directories) {
    CO_TRY(std::vector<MachineFile> files, co_await backend.list_files(name, root + directory));
    for (MachineFile& file : files) {
      CO_TRY(file.content, co_await backend.read_file(name, root + file.path));
      installed.files.push_back(std::move(file));
    }
  }
  co_return to_json(installed);
}

/// Data left by a former member would make the new member take over its identity.
Task<Result<void>> start_empty_member(MachineBackend& backend, const Machine& machine, std::vector<MachineFile> files) {
  const std::string& name = machine.spec.name;
  for (MachineFile& file : files) {
    CO_TRY(file, expand(file, machine));
  }
  const auto pod = co_await backend.read_file(name, machine.root + static_pod_path("etcd"));
  if (pod) co_return runtime::success();
  if (pod.error().code != runtime::ErrorCode::not_found) co_return pod.error();
  CO_TRY(const std::vector<MachineFile> data, co_await backend.list_files(name, machine.root + "/var/lib/etcd"));
  for (const MachineFile& file : data) {
    CO_TRY(co_await backend.remove_file(name, machine.root + file.path));
  }
  for (const MachineFile& file : files) {
    CO_TRY(co_await backend.store_file(name, file));
  }
  co_return runtime::success();
}

Task<Result<void>> change_static_pods(MachineBackend& backend, const Machine& machine, const Reconfiguration& change) {
  const std::string& name = machine.spec.name;
  if (!change.start_etcd.empty()) {
    CO_TRY(co_await start_empty_member(backend, machine, change.start_etcd));
  }
  if (!change.etcd_servers.empty()) {
    MachineFile file{machine.root + static_pod_path("kube-apiserver"), ""};
    CO_TRY(const std::string before, co_await backend.read_file(name, file.path));
    const std::map<std::string, std::string> flags = {{"etcd-servers", change.etcd_servers}};
    CO_TRY(file.content, with_pod_flags(before, flags));
    if (file.content != before) {
      CO_TRY(co_await backend.store_file(name, file));
    }
  }
  for (const auto& pod : change.start) {
    const MachineFile file{machine.root + static_pod_path(pod.first), expand(pod.second, machine)};
    CO_TRY(co_await backend.store_file(name, file));
  }
  for (const std::string& pod : change.stop) {
    const auto removed = co_await backend.remove_file(name, machine.root + static_pod_path(pod));
    if (!removed && removed.error().code != runtime::ErrorCode::not_found) co_return removed;
  }
  co_return runtime::success();
}

}  // namespace

Json MachineProvider::api_servers() const {
  Json list = {{"serving", Json::array()}, {"standby", Json::array()}};
  for (const auto& [name, entry] : machines_) {
    const Machine& machine = entry->machine;
    if (label_of(machine, machine_label::role) == "control-plane") {
      list[is_marked(machine, machine_label::standby) ? "standby" : "serving"].push_back(machine.spec.address);
    }
  }
  return list;
}

Task<Result<Json>> MachineProvider::respond_configuration(const HttpRequest& request, std::string name, Json body) {
  CO_TRY(EntryPointer entry, find(name));
  if (entry->machine.spec.files.empty() || backend_.chosen_address(name)) {
    co_return runtime::Error(runtime::ErrorCode::unsupported, "machine " + name + ": this provider did not write its files");
  }
  if (request.method == "GET") co_return co_await read_program_files(backend_, name);
  Task<Result<void>> operation = configure_now(entry, std::move(body));
  CO_TRY(co_await carry_out("configure " + name, std::move(operation)));
  co_return to_json(entry->machine);
}

Task<Result<void>> MachineProvider::configure_now(EntryPointer entry, Json body) {
  CO_TRY(const Reconfiguration change, reconfiguration_from_json(body));
  Machine& machine = entry->machine;
  // A change of labels alone does not wait for a machine that is being provisioned.
  if (!change.start_etcd.empty() || !change.etcd_servers.empty() || !change.start.empty() || !change.stop.empty()) {
    const runtime::Mutex::Held held = co_await entry->operating.lock();
    if (entry->doomed.is_set()) {
      co_return runtime::Error(runtime::ErrorCode::conflict, "machine " + machine.spec.name + " is being deleted");
    }
    CO_TRY(co_await change_static_pods(backend_, machine, change));
  }
  for (const auto& [label, value] : change.labels) {
    if (value.empty()) machine.spec.labels.erase(label);
    else machine.spec.labels[label] = value;
  }
  co_return runtime::success();
}

}  // namespace skidpad::machines
