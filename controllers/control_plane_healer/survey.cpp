#include "controllers/control_plane_healer/survey.hpp"

#include "harness/client/machines/replacement_name.hpp"

namespace skidpad::controllers::control_plane_healer {
namespace {

bool carries(const MachineSpec& machine, const std::string& label, const std::string& value) {
  const auto found = machine.labels.find(label);
  return found != machine.labels.end() && found->second == value;
}

Slot slot_for(const MachineSpec& wanted, const std::vector<Machine>& machines, const State& state) {
  Slot slot{.name = wanted.name,
            .runs_etcd = carries(wanted, "etcd", "true"),
            .runs_api = carries(wanted, "role", "control-plane"),
            .occupant = wanted.name};
  slot.is_joining = state.open && state.open->slot == slot.name && state.open->created;
  if (const auto known = state.slots.find(slot.name); known != state.slots.end()) {
    slot.occupant = known->second.machine;
    slot.address = known->second.address;
  }
  for (const Machine& machine : machines) {
    const auto generation = client::machines::generation_in(slot.name, machine.spec.name);
    if (!generation) continue;
    slot.generation = std::max(slot.generation, *generation);
    const bool is_ours = *generation == 0 || carries(machine.spec, "role", wanted.labels.at("role"));
    if (is_ours && (!slot.machine || machine.spec.name == slot.occupant)) slot.machine = machine;
  }
  if (!slot.machine) return slot;
  slot.occupant = slot.machine->spec.name;
  slot.address = slot.machine->spec.address;
  return slot;
}

}  // namespace

const Slot* Survey::slot(const std::string& name) const {
  const auto found = std::ranges::find(slots, name, &Slot::name);
  return found == slots.end() ? nullptr : &*found;
}

const SurveyedMember* Survey::member_of(const Slot& slot) const {
  const bool has_lost_address =
      !slot.machine && std::ranges::any_of(slots, [&](const Slot& other) { return other.machine && other.address == slot.address; });
  for (const SurveyedMember& member : members) {
    if (client::machines::generation_in(slot.name, member.name)) return &member;
    if (std::ranges::any_of(slots,
                            [&](const Slot& other) { return client::machines::generation_in(other.name, member.name).has_value(); })) {
      continue;
    }
    // A member that never started has no name, and would stay behind and block every later join (cluster-api issue 13221).
    if (member.address == slot.address && !has_lost_address) return &member;
    // Some providers learn the address only when the join succeeds. There was no learner when the replacement began.
    if (slot.is_joining && slot.runs_etcd && slot.address.empty() && member.is_learner && member.name.empty()) return &member;
  }
  return nullptr;
}

const SurveyedMember* Survey::voter_of(const Slot& slot) const {
  const SurveyedMember* const member = member_of(slot);
  return member != nullptr && !member->is_learner ? member : nullptr;
}

Task<Result<Survey>> Surveyor::survey(const std::vector<MachineSpec>& templates, const State& state) {
  CO_TRY(const std::vector<Machine> machines, co_await provider_.list());
  if (machines.empty()) co_return runtime::Error(runtime::ErrorCode::unavailable, "the machine provider lists no machine at all");
  Survey seen;
  for (const MachineSpec& wanted : templates) seen.slots.push_back(slot_for(wanted, machines, state));
  CO_TRY(co_await add_nodes(seen));
  co_await add_members(seen);  // last, because the quorum depends on it being fresh
  co_return seen;
}

Task<Result<void>> Surveyor::add_nodes(Survey& seen) {
  client::ListOptions components;
  components.namespace_name = "kube-system";
  components.label_selector = "tier=control-plane";
  CO_TRY(const client::ObjectList pods, co_await api_.list(client::types::pods, std::move(components)));
  for (Slot& slot : seen.slots) {
    auto node = co_await api_.get_shared(client::types::nodes, "", slot.occupant);
    if (node) slot.node = std::move(node.value());
    else if (node.error().code != runtime::ErrorCode::not_found) co_return node.error();
    for (const client::ObjectPointer& pod : pods.items) {
      if (runtime::text_at(*pod, {"spec", "nodeName"}) == slot.occupant && client::is_pod_ready(*pod)) {
        slot.ready_pods.insert(runtime::text_at(client::labels_of(*pod), {"component"}));
      }
    }
  }
  co_return runtime::success();
}

Task<void> Surveyor::add_members(Survey& seen) {
  std::vector<std::string> addresses;
  for (const Slot& slot : seen.slots) {
    // While the planes move, a machine can have an etcd member although its slot has none yet, or none any more.
    if (slot.machine && (slot.runs_etcd || carries(slot.machine->spec, "etcd", "true")) && !slot.address.empty() &&
        !slot.is(MachineState::off)) {
      addresses.push_back(slot.address);
    }
  }
  seen.members = co_await etcd_.survey(std::move(addresses));
}

}  // namespace skidpad::controllers::control_plane_healer
