/// @file observation.hpp
/// A snapshot of the cluster: machines, Nodes, static pods, API servers, etcd's members, and what the healers are doing.
/// Promise: nothing comes from a cache. Members and API servers are asked directly, because their pods stay Ready for a while after a power
/// loss.
#pragma once

#include "controllers/common/member_survey.hpp"
#include "controllers/plane_mover/status.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/client/machines/configuration.hpp"

namespace skidpad::controllers::plane_mover {

using client::machines::Machine;
using runtime::Task;
namespace machine_label = client::machines::machine_label;

/// A slot, and what is in it.
struct Host {
  Slot slot;
  std::optional<Machine> machine{};
  client::ObjectPointer node{};
  std::map<std::string, client::ObjectPointer> pods{};  ///< static pods, by component
  bool api_answers = false;

  const std::string& name() const { return machine ? machine->spec.name : (node ? client::name_of(*node) : slot.name); }
  const std::string& address() const { return machine ? machine->spec.address : slot.address; }
  bool is_marked(const char* label) const { return machine && client::machines::is_marked(*machine, label); }
  bool is_running() const { return machine && machine->state == client::machines::MachineState::running; }
  bool is_ready() const { return is_running() && node && client::is_node_ready(*node); }
  /// Whether its API server has exactly these endpoints, in any order.
  bool points_at(const std::string& etcd_servers) const;
};

struct Observation {
  std::vector<Host> hosts;  ///< the slots, the open step's slot, and the workers, oldest first
  std::vector<SurveyedMember> members;  ///< empty if the list is unreadable
  std::set<std::string> addresses;  ///< of all machines
  std::string busy_healer;  ///< a healer that is replacing a machine
  std::set<std::string> healed_workers;  ///< workers that the node healer would replace if they were removed

  /// The slot must be among the hosts.
  const Host& host(const std::string& slot) const;
  /// Null if there is none.
  const SurveyedMember* member_of(const Host& host) const;
  const SurveyedMember* leader() const;
  std::int64_t workers() const;
};

/// The slots of the planes, oldest first, for a cluster that has no status yet.
std::vector<Slot> slots_among(std::vector<Machine> machines);

class Observer {
 public:
  Observer(client::KubernetesClient& api, client::Kubeconfig kubeconfig, client::machines::MachineProviderClient& provider,
           MemberSurveyor& etcd)
      : api_(api), kubeconfig_(std::move(kubeconfig)), provider_(provider), etcd_(etcd) {}

  Task<Result<Observation>> look(Status status);

 private:
  Task<Result<void>> add_nodes(Observation& seen);
  Task<Result<void>> add_healer(Observation& seen, std::string healer);
  Task<bool> is_api_ready(std::string address);

  client::KubernetesClient& api_;
  client::Kubeconfig kubeconfig_;
  client::machines::MachineProviderClient& provider_;
  MemberSurveyor& etcd_;
  std::map<std::string, client::KubernetesClient> api_servers_;  ///< by address
};

}  // namespace skidpad::controllers::plane_mover
