#include "controllers/reboot_coordinator/control_plane_guard.hpp"

#include "controllers/common/etcd_membership.hpp"
#include "controllers/reboot_coordinator/rules.hpp"

namespace skidpad::controllers::reboot_coordinator {
namespace {

bool is_worker(const Machine& machine) {
  const auto role = machine.spec.labels.find("role");
  return role != machine.spec.labels.end() && role->second == "worker";
}

runtime::Endpoint etcd_on(const Machine& machine) { return {machine.spec.address, 2379}; }

}  // namespace

Task<Result<std::string>> ControlPlaneGuard::why_needed(Machine machine, std::vector<Machine> all) {
  if (is_worker(machine)) co_return std::string();
  if (files_.authority.empty()) co_return std::string("etcd cannot be checked without --etcd-cafile");
  CO_TRY(const ObservedEtcd etcd, co_await look_at_etcd(std::move(all)));
  if (etcd.members.empty()) co_return std::string("no etcd member is healthy");
  std::set<std::string> healthy;
  for (const auto& [name, id] : etcd.healthy) healthy.insert(name);
  if (std::string why = why_etcd_needs(machine.spec.name, healthy, etcd.members.size()); !why.empty()) co_return why;
  CO_TRY(const bool is_served, co_await has_other_api_server(machine.spec.name));
  co_return std::string(is_served ? "" : "no other API server is Ready");
}

Task<Result<void>> ControlPlaneGuard::move_leadership_from(Machine machine, std::vector<Machine> all) {
  if (is_worker(machine)) co_return runtime::success();
  CO_TRY(ObservedEtcd etcd, co_await look_at_etcd(std::move(all)));
  const auto own = etcd.healthy.extract(machine.spec.name);
  if (!own || own.mapped() != etcd.leader || etcd.healthy.empty()) co_return runtime::success();
  CO_TRY(auto options, options_for(machine));
  client::EtcdClient leader(client_.runtime(), std::move(options));
  co_return co_await hand_over_leadership(leader, etcd.healthy.begin()->second);
}

Result<client::EtcdClientOptions> ControlPlaneGuard::options_for(const Machine& machine) const {
  client::EtcdClientOptions options;
  options.endpoints = {etcd_on(machine)};
  options.request_timeout = options.connect_timeout = std::chrono::seconds(2);
  options.tls.emplace();
  runtime::Disk& disk = client_.runtime().disk();
  TRY(options.tls->ca_pem, disk.read(files_.authority));
  TRY(options.tls->certificate_pem, disk.read(files_.certificate));
  TRY(options.tls->key_pem, disk.read(files_.key));
  return options;
}

Task<Result<ControlPlaneGuard::ObservedEtcd>> ControlPlaneGuard::look_at_etcd(std::vector<Machine> all) {
  ObservedEtcd observation;
  for (const Machine& machine : all) {
    if (is_worker(machine) || machine.state != client::machines::MachineState::running) continue;
    CO_TRY(auto options, options_for(machine));
    client::EtcdClient member(client_.runtime(), std::move(options));
    const auto status = co_await member.status(etcd_on(machine));
    if (!status || status.value().is_learner || !status.value().errors.empty()) continue;
    // Only a linearizable read shows that it takes part in the consensus.
    const auto read = co_await member.get("health");
    if (!read) continue;
    auto listed = co_await member.member_list();
    if (!listed) continue;
    observation.members = std::move(listed.value().members);
    observation.healthy[machine.spec.name] = status.value().header.member_id;
    observation.leader = status.value().leader;
  }
  co_return observation;
}

Task<Result<bool>> ControlPlaneGuard::has_other_api_server(std::string node) {
  client::ListOptions servers;
  servers.namespace_name = "kube-system";
  servers.label_selector = "component=kube-apiserver";
  CO_TRY(const auto pods, co_await client_.list(client::types::pods, std::move(servers)));
  co_return std::ranges::any_of(
      pods.items, [&](const auto& pod) { return client::is_pod_ready(*pod) && runtime::text_at(*pod, {"spec", "nodeName"}) != node; });
}

}  // namespace skidpad::controllers::reboot_coordinator
