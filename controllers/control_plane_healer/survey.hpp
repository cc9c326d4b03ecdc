/// @file survey.hpp
/// A snapshot of the control plane: the provider's machines, their Nodes and pods, and etcd's members.
/// Promise: nothing comes from a cache, and the member list comes from a leader with a quorum.
#pragma once

#include <set>

#include "controllers/common/member_survey.hpp"
#include "controllers/control_plane_healer/state.hpp"
#include "harness/client/etcd/etcd_client.hpp"
#include "harness/client/machines/machine_provider_client.hpp"

namespace skidpad::controllers::control_plane_healer {

using client::machines::Machine;
using client::machines::MachineSpec;
using client::machines::MachineState;

struct Slot {
  std::string name;
  bool runs_etcd = false;
  bool runs_api = false;
  bool is_joining = false;
  std::string occupant;  ///< the name and address of its machine, or of the last one
  std::string address;
  std::int64_t generation = 0;  ///< the highest generation whose machine name is in use
  std::optional<Machine> machine;
  client::ObjectPointer node;
  std::set<std::string> ready_pods;  ///< by the label `component`

  bool is(MachineState state) const { return machine && machine->state == state; }
  bool is_ready() const { return is(MachineState::running) && node && client::is_node_ready(*node); }
  bool is_marked(const char* annotation) const { return node && client::annotations_of(*node).contains(annotation); }
};

struct Survey {
  std::vector<Slot> slots;
  std::vector<SurveyedMember> members;  ///< empty if the list is unreadable

  /// Null if there is none.
  const Slot* slot(const std::string& name) const;
  const SurveyedMember* member_of(const Slot& slot) const;
  const SurveyedMember* voter_of(const Slot& slot) const;
};

class Surveyor {
 public:
  Surveyor(client::KubernetesClient& api, client::machines::MachineProviderClient& provider, runtime::TlsClientOptions etcd_tls)
      : api_(api), provider_(provider), etcd_(api.runtime(), std::move(etcd_tls)) {}

  /// Returns one slot for each template. Both arguments must outlive the call.
  Task<Result<Survey>> survey(const std::vector<MachineSpec>& templates, const State& state);
  /// A client that talks only to the member at this address.
  client::EtcdClient& etcd_at(const std::string& address) { return etcd_.etcd_at(address); }

 private:
  Task<Result<void>> add_nodes(Survey& seen);
  Task<void> add_members(Survey& seen);

  client::KubernetesClient& api_;
  client::machines::MachineProviderClient& provider_;
  MemberSurveyor etcd_;
};

}  // namespace skidpad::controllers::control_plane_healer
