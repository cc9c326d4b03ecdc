#include "controllers/plane_mover/observation.hpp"

#include <sstream>

#include "harness/client/machines/replacement_name.hpp"

namespace skidpad::controllers::plane_mover {
namespace {

using client::machines::generation_in;

constexpr char worker_prefix[] = "worker-";

std::set<std::string> endpoints_in(const std::string& list) {
  std::set<std::string> endpoints;
  std::istringstream stream(list);
  for (std::string one; std::getline(stream, one, ',');) endpoints.insert(one);
  return endpoints;
}

/// "worker-2-r1" -> "worker-2"
std::string slot_name_of(const std::string& machine) {
  const std::string first = machine.substr(0, machine.rfind("-r"));
  return generation_in(first, machine) ? first : machine;
}

/// Numbers are assigned in ascending order, and node-1 is the first of the control plane.
bool is_older(const Machine& one, const Machine& other) {
  const std::string a = slot_name_of(one.spec.name), b = slot_name_of(other.spec.name);
  return std::pair(a.size(), a) < std::pair(b.size(), b);
}

/// Adds a Host if the machine is a worker that has none yet. Null for a machine that the mover does not manage.
Host* host_for(Observation& seen, const std::string& machine) {
  const std::string slot = slot_name_of(machine);
  const auto known = std::ranges::find_if(seen.hosts, [&slot](const Host& host) { return host.slot.name == slot; });
  if (known != seen.hosts.end()) return &*known;
  return slot.starts_with(worker_prefix) ? &seen.hosts.emplace_back(Host{Slot{.name = slot, .role = "worker", .workload = true}}) : nullptr;
}

}  // namespace

bool Host::points_at(const std::string& etcd_servers) const {
  const auto pod = pods.find("kube-apiserver");
  return pod != pods.end() && endpoints_in(client::machines::flag_of_pod(*pod->second, "etcd-servers")) == endpoints_in(etcd_servers);
}

const Host& Observation::host(const std::string& slot) const {
  const auto found = std::ranges::find_if(hosts, [&slot](const Host& host) { return host.slot.name == slot; });
  ASSERT(found != hosts.end());
  return *found;
}

const SurveyedMember* Observation::member_of(const Host& host) const {
  const auto found = std::ranges::find_if(members, [&host](const SurveyedMember& member) {
    return member.address == host.address() || generation_in(host.slot.name, member.name);
  });
  return found == members.end() ? nullptr : &*found;
}

const SurveyedMember* Observation::leader() const {
  const auto found = std::ranges::find_if(members, &SurveyedMember::leads);
  return found == members.end() ? nullptr : &*found;
}

std::int64_t Observation::workers() const {
  return std::ranges::count_if(hosts, [](const Host& host) { return host.slot.role == "worker"; });
}

std::vector<Slot> slots_among(std::vector<Machine> machines) {
  std::ranges::stable_sort(machines, is_older);
  std::vector<Slot> slots;
  for (const Machine& machine : machines) {
    const std::string role = label_of(machine, machine_label::role);
    if (role == "control-plane" || role == "etcd") {
      slots.push_back({slot_name_of(machine.spec.name), machine.spec.address, role, is_marked(machine, machine_label::etcd)});
    }
  }
  return slots;
}

Task<Result<Observation>> Observer::look(Status status) {
  CO_TRY(std::vector<Machine> machines, co_await provider_.list());
  if (machines.empty()) co_return runtime::Error(runtime::ErrorCode::unavailable, "the machine provider lists no machine at all");
  std::ranges::stable_sort(machines, is_older);
  Observation seen;
  for (const Slot& slot : status.slots) seen.hosts.push_back({slot});
  if (status.step && std::ranges::count(status.slots, status.step->slot.name, &Slot::name) == 0) seen.hosts.push_back({status.step->slot});
  for (Machine& machine : machines) {
    seen.addresses.insert(machine.spec.address);
    if (Host* const host = host_for(seen, machine.spec.name)) host->machine = std::move(machine);
  }
  CO_TRY(co_await add_nodes(seen));
  CO_TRY(co_await add_healer(seen, "node-healer"));
  CO_TRY(co_await add_healer(seen, "control-plane-healer"));
  std::vector<std::string> members;
  for (Host& host : seen.hosts) {
    if (host.is_running() && host.slot.runs_api()) host.api_answers = co_await is_api_ready(host.address());
    if (host.is_running() && host.is_marked(machine_label::etcd)) members.push_back(host.address());
  }
  seen.members = co_await etcd_.survey(std::move(members));  // last, because the quorum depends on it being fresh
  co_return seen;
}

Task<Result<void>> Observer::add_nodes(Observation& seen) {
  CO_TRY(const client::ObjectList nodes, co_await api_.list(client::types::nodes));
  for (const client::ObjectPointer& node : nodes.items) {
    Host* const host = host_for(seen, client::name_of(*node));
    if (host != nullptr && (!host->machine || host->name() == client::name_of(*node))) host->node = node;
  }
  client::ListOptions components;
  components.namespace_name = "kube-system";
  components.label_selector = "tier=control-plane";
  CO_TRY(const client::ObjectList pods, co_await api_.list(client::types::pods, std::move(components)));
  for (const client::ObjectPointer& pod : pods.items) {
    const auto host = std::ranges::find(seen.hosts, runtime::text_at(*pod, {"spec", "nodeName"}), &Host::name);
    if (host != seen.hosts.end()) host->pods[runtime::text_at(client::labels_of(*pod), {"component"})] = pod;
  }
  co_return runtime::success();
}

Task<Result<void>> Observer::add_healer(Observation& seen, std::string healer) {
  const auto stored = co_await api_.get(client::types::config_maps, "kube-system", healer + "-state");
  if (!stored && stored.error().code == runtime::ErrorCode::not_found) co_return runtime::success();
  if (!stored) co_return stored.error();
  const std::string text = runtime::text_at(stored.value(), {"data", "state.json"});
  CO_TRY(const Json state, runtime::parse_json(text));
  if (state.contains("open") || state.contains("replacement")) seen.busy_healer = healer;
  for (const auto& [worker, has_joined] : runtime::find(state, {"workers"}).items()) {
    if (has_joined == true) seen.healed_workers.insert(worker);
  }
  for (const Json& worker : runtime::list_at(state, {"retired"})) seen.healed_workers.erase(runtime::text_at(worker, {}));
  co_return runtime::success();
}

Task<bool> Observer::is_api_ready(std::string address) {
  client::Kubeconfig config = kubeconfig_;
  config.servers = {"https://" + address + ":6443"};
  client::ClientOptions options;
  options.connect_timeout = options.request_timeout = std::chrono::seconds(2);
  client::KubernetesClient& server = api_servers_.try_emplace(address, api_.runtime(), std::move(config), options).first->second;
  const auto answer = co_await server.raw("GET", "/readyz");
  co_return answer.has_value();
}

}  // namespace skidpad::controllers::plane_mover
