#include "controllers/control_plane_healer/survey.hpp"

#include "harness/client/machines/replacement_name.hpp"

namespace skidpad::controllers::control_plane_healer {
namespace {

bool carries(const MachineSpec& machine, const std::string& label, const std::string& value) {
  const auto found = machine.labels.find(label);
  return found != machine.labels.end() && found->second == value;
}

Seat seat_for(const MachineSpec& wanted, const std::vector<Machine>& machines, const State& state) {
  Seat seat{.name = wanted.name,
            .runs_etcd = carries(wanted, "etcd", "true"),
            .runs_api = carries(wanted, "role", "control-plane"),
            .occupant = wanted.name};
  seat.is_joining = state.open && state.open->seat == seat.name && state.open->created;
  if (const auto known = state.seats.find(seat.name); known != state.seats.end()) {
    seat.occupant = known->second.machine;
    seat.address = known->second.address;
  }
  for (const Machine& machine : machines) {
    const auto generation = client::machines::generation_in(seat.name, machine.spec.name);
    if (!generation) continue;
    seat.generation = std::max(seat.generation, *generation);
    const bool is_ours = *generation == 0 || carries(machine.spec, "role", wanted.labels.at("role"));
    if (is_ours && (!seat.machine || machine.spec.name == seat.occupant)) seat.machine = machine;
  }
  if (!seat.machine) return seat;
  seat.occupant = seat.machine->spec.name;
  seat.address = seat.machine->spec.address;
  return seat;
}

}  // namespace

const Seat* Survey::seat(const std::string& name) const {
  const auto found = std::ranges::find(seats, name, &Seat::name);
  return found == seats.end() ? nullptr : &*found;
}

const SurveyedMember* Survey::member_of(const Seat& seat) const {
  const bool has_lost_address =
      !seat.machine && std::ranges::any_of(seats, [&](const Seat& other) { return other.machine && other.address == seat.address; });
  for (const SurveyedMember& member : members) {
    if (client::machines::generation_in(seat.name, member.name)) return &member;
    if (std::ranges::any_of(seats,
                            [&](const Seat& other) { return client::machines::generation_in(other.name, member.name).has_value(); })) {
      continue;
    }
    // A member that never started has no name, and would stay behind and block every later join (cluster-api issue 13221).
    if (member.address == seat.address && !has_lost_address) return &member;
    // Some providers learn the address only when the join succeeds. There was no learner when the replacement began.
    if (seat.is_joining && seat.runs_etcd && seat.address.empty() && member.is_learner && member.name.empty()) return &member;
  }
  return nullptr;
}

const SurveyedMember* Survey::voter_of(const Seat& seat) const {
  const SurveyedMember* const member = member_of(seat);
  return member != nullptr && !member->is_learner ? member : nullptr;
}

Task<Result<Survey>> Surveyor::survey(const std::vector<MachineSpec>& templates, const State& state) {
  CO_TRY(const std::vector<Machine> machines, co_await provider_.list());
  if (machines.empty()) co_return runtime::Error(runtime::ErrorCode::unavailable, "the machine provider lists no machine at all");
  Survey seen;
  for (const MachineSpec& wanted : templates) seen.seats.push_back(seat_for(wanted, machines, state));
  CO_TRY(co_await add_nodes(seen));
  co_await add_members(seen);  // last, because the quorum depends on it being fresh
  co_return seen;
}

Task<Result<void>> Surveyor::add_nodes(Survey& seen) {
  client::ListOptions components;
  components.namespace_name = "kube-system";
  components.label_selector = "tier=control-plane";
  CO_TRY(const client::ObjectList pods, co_await api_.list(client::types::pods, std::move(components)));
  for (Seat& seat : seen.seats) {
    auto node = co_await api_.get_shared(client::types::nodes, "", seat.occupant);
    if (node) seat.node = std::move(node.value());
    else if (node.error().code != runtime::ErrorCode::not_found) co_return node.error();
    for (const client::ObjectPointer& pod : pods.items) {
      if (runtime::text_at(*pod, {"spec", "nodeName"}) == seat.occupant && client::is_pod_ready(*pod)) {
        seat.ready_pods.insert(runtime::text_at(client::labels_of(*pod), {"component"}));
      }
    }
  }
  co_return runtime::success();
}

Task<void> Surveyor::add_members(Survey& seen) {
  std::vector<std::string> addresses;
  for (const Seat& seat : seen.seats) {
    // While the planes move, a machine can have an etcd member although its slot has none yet, or none any more.
    if (seat.machine && (seat.runs_etcd || carries(seat.machine->spec, "etcd", "true")) && !seat.address.empty() &&
        !seat.is(MachineState::off)) {
      addresses.push_back(seat.address);
    }
  }
  seen.members = co_await etcd_.survey(std::move(addresses));
}

}  // namespace skidpad::controllers::control_plane_healer
