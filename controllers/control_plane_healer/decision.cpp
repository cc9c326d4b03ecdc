#include "controllers/control_plane_healer/decision.hpp"

#include "controllers/common/node_tracker.hpp"

namespace skidpad::controllers::control_plane_healer {
namespace {

// --- health ---

/// The most urgent first (N12).
enum class Symptom {
  requested,
  no_node,
  etcd_member,
  etcd_pod,
  api_server,
  controller_manager,
  scheduler,
  not_ready,
  none
};

std::string text_of(Symptom symptom) {
  switch (symptom) {
    case Symptom::requested: return "an administrator asked for it";
    case Symptom::no_node: return "it has no Node";
    case Symptom::etcd_member: return "it has no healthy voting etcd member";
    case Symptom::etcd_pod: return "its etcd pod is not Ready";
    case Symptom::api_server: return "its API server is not Ready";
    case Symptom::controller_manager: return "its controller-manager is not Ready";
    case Symptom::scheduler: return "its scheduler is not Ready";
    case Symptom::not_ready: return "its Node is not Ready";
    case Symptom::none: break;
  }
  return "it is healthy";
}

bool has_healthy_voter(const Survey& seen, const Slot& slot) {
  const SurveyedMember* const voter = seen.voter_of(slot);
  return voter != nullptr && voter->is_healthy;
}

Symptom health_of(const Survey& seen, const Slot& slot) {
  if (!slot.node) return Symptom::no_node;
  if (slot.runs_etcd && !seen.members.empty() && !has_healthy_voter(seen, slot)) return Symptom::etcd_member;
  if (slot.runs_etcd && !slot.ready_pods.contains("etcd")) return Symptom::etcd_pod;
  if (slot.runs_api && !slot.ready_pods.contains("kube-apiserver")) return Symptom::api_server;
  if (slot.runs_api && !slot.ready_pods.contains("kube-controller-manager")) return Symptom::controller_manager;
  if (slot.runs_api && !slot.ready_pods.contains("kube-scheduler")) return Symptom::scheduler;
  return slot.is_ready() ? Symptom::none : Symptom::not_ready;
}

Symptom symptom_of(const Survey& seen, const Slot& slot) {
  return slot.is_marked(annotations::remediate) ? Symptom::requested : health_of(seen, slot);
}

/// Also requires a Ready Node: without its kubelet, nothing would restart the member.
bool is_dependable(const Survey& seen, const Slot& slot) { return has_healthy_voter(seen, slot) && slot.is_ready(); }

bool is_due(const Situation& it, const Slot& slot) {
  const SlotRecord& record = it.state.slots.at(slot.name);
  if (slot.is_marked(annotations::remediate)) return true;
  if (!record.unhealthy_since) return false;
  // A missing machine, Node or member does not come back by itself. But do not rely on the provider alone while the Node still reports.
  if (!slot.machine) return !record.was_ready;
  const bool lacks_member = slot.runs_etcd && !it.seen.members.empty() && it.seen.member_of(slot) == nullptr;
  if (record.had_node && (!slot.node || lacks_member)) return true;
  const Duration patience = record.had_node ? it.policy.unhealthy_after : it.policy.never_joined_after;
  return it.now - *record.unhealthy_since >= patience && it.now - it.watching_since >= it.policy.monitor_grace;
}

std::vector<const Slot*> due_by_urgency(const Situation& it) {
  std::vector<const Slot*> due;
  for (const Slot& slot : it.seen.slots) {
    if (is_due(it, slot)) due.push_back(&slot);
  }
  std::ranges::sort(due, {}, [&](const Slot* slot) {
    return std::tuple(symptom_of(it.seen, *slot), slot->machine ? slot->machine->created : WallTime{}, slot->name);
  });
  return due;
}

// --- gates ---

using Gate = std::optional<Refusal>;

Refusal deferred(std::string why) { return {"Deferred", std::move(why)}; }
Refusal impossible(std::string why) { return {"CannotBeRemediated", std::move(why)}; }

template <class Predicate>
std::int64_t count_others(const Situation& it, const Slot& slot, Predicate counts) {
  return std::ranges::count_if(it.seen.slots, [&](const Slot& other) { return other.name != slot.name && std::invoke(counts, other); });
}

Gate not_held(const Situation& it, const Slot& slot) {
  if (it.policy.paused) return deferred("the healer is paused");
  if (slot.is_marked(annotations::paused)) return deferred("the node is paused");
  if (it.state.slots.at(slot.name).skip) return impossible("the node is marked to be skipped");
  return std::nullopt;
}

Gate no_other_replacement(const Situation& it, const Slot& slot) {
  if (it.state.open && it.state.open->slot != slot.name) return deferred(it.state.open->old_machine + " is being replaced");
  return std::nullopt;
}

Gate within_retry_limits(const Situation& it, const Slot& slot) {
  const SlotRecord& record = it.state.slots.at(slot.name);
  const std::int64_t attempts = attempts_before(it.policy, record, it.now);
  if (attempts > it.policy.retry_count_max) {
    return impossible("the retry limit of " + std::to_string(it.policy.retry_count_max) + " is reached");
  }
  if (attempts > 0 && record.attempt_ended > it.now - it.policy.retry_period) return deferred("the retry period has not passed");
  return std::nullopt;
}

Gate has_other_replicas(const Situation& it, const Slot& slot) {
  if (slot.runs_api && count_others(it, slot, &Slot::runs_api) == 0) return impossible("it is the only control-plane machine");
  if (slot.runs_etcd && count_others(it, slot, &Slot::runs_etcd) == 0) return impossible("it is the only etcd machine");
  return std::nullopt;
}

Gate no_machine_in_transit(const Situation& it, const Slot& slot) {
  if (count_others(it, slot, [](const Slot& other) { return other.is(MachineState::provisioning); }) > 0) {
    return deferred("another machine is being provisioned");
  }
  if (count_others(it, slot, [](const Slot& other) { return other.is(MachineState::deleting); }) > 0) {
    return deferred("another machine is being deleted");
  }
  return std::nullopt;
}

Gate members_known(const Situation& it, const Slot& slot) {
  if (slot.runs_etcd && it.seen.members.empty()) return deferred("etcd's member list is unreadable");
  return std::nullopt;
}

Gate components_remain(const Situation& it, const Slot& slot) {
  const auto serves = [&](const Slot& other) { return other.runs_api && health_of(it.seen, other) == Symptom::none; };
  if (slot.runs_api && slot.machine && count_others(it, slot, serves) == 0) {
    return impossible("no other machine has a healthy API server, controller-manager and scheduler");
  }
  return std::nullopt;
}

Gate quorum_remains(const Situation& it, const Slot& slot) {
  if (!slot.runs_etcd) return std::nullopt;
  const auto is_other_learner = [&](const SurveyedMember& member) { return member.is_learner && &member != it.seen.member_of(slot); };
  if (std::ranges::any_of(it.seen.members, is_other_learner)) return deferred("etcd has a learner");
  if (it.seen.voter_of(slot) == nullptr) return std::nullopt;
  std::int64_t remaining = std::ssize(it.seen.members) - 1;
  // Do not remove a working member from a cluster that is already short of members.
  if (has_healthy_voter(it.seen, slot)) remaining = std::max(remaining, count_others(it, slot, &Slot::runs_etcd));
  const std::int64_t healthy = count_others(it, slot, [&](const Slot& other) { return is_dependable(it.seen, other); });
  if (healthy >= remaining / 2 + 1) return std::nullopt;
  return impossible("etcd could lose its quorum: " + std::to_string(healthy) + " of the other " + std::to_string(remaining) +
                    " members would be healthy");
}

/// Checks the gates in the order of N4. N4's last gate, etcd's leadership, is a step of the replacement instead.
Gate first_closed_gate(const Situation& it, const Slot& slot) {
  for (const auto gate : {not_held, no_other_replacement, within_retry_limits, has_other_replicas, no_machine_in_transit, members_known,
                          components_remain, quorum_remains}) {
    if (Gate closed = gate(it, slot)) return closed;
  }
  return std::nullopt;
}

// --- the steps of a replacement ---

Decision waiting(const Slot& slot, Refusal why) { return {.refusals = {{slot.name, std::move(why)}}}; }

bool is_vacant(const Survey& seen, const Slot& slot) { return !slot.machine && !slot.node && seen.member_of(slot) == nullptr; }

Decision vacate(const Situation& it, const Replacement& open, const Slot& slot) {
  const SurveyedMember* const voter = it.seen.voter_of(slot);
  const bool can_turn_back = slot.runs_etcd ? voter != nullptr : slot.is(MachineState::running);
  if (can_turn_back) {
    if (symptom_of(it.seen, slot) == Symptom::none) return {Action::withdraw, slot.name, "it is healthy again"};
    if (const Gate closed = first_closed_gate(it, slot)) return {Action::withdraw, slot.name, closed->message};
  }
  const bool has_tried_enough = it.now - open.handover_began.value_or(it.now) >= it.policy.handover_timeout;
  if (voter != nullptr && voter->leads && !has_tried_enough) {
    const auto successor =
        std::ranges::find_if(it.seen.slots, [&](const Slot& other) { return &other != &slot && is_dependable(it.seen, other); });
    if (successor != it.seen.slots.end()) return {Action::move_leader, slot.name, successor->occupant, it.seen.voter_of(*successor)->id};
  }
  return {Action::remove_machine, slot.name};
}

/// etcd accepts no new member while a voter is down. Removing such a voter never endangers the quorum.
std::optional<Decision> make_way(const Situation& it, const Slot& slot) {
  if (!slot.runs_etcd || it.seen.member_of(slot) != nullptr) return std::nullopt;
  for (const Slot& other : it.seen.slots) {
    if (it.seen.voter_of(other) == nullptr || has_healthy_voter(it.seen, other)) continue;
    if (is_due(it, other) && !not_held(it, other) && !quorum_remains(it, other)) return Decision{Action::remove_member, other.name};
    return waiting(slot, deferred("etcd accepts no new member while that of " + other.occupant + " is down"));
  }
  return std::nullopt;
}

/// Only a timeout distinguishes a slow machine from a failed one: its Node can be Ready long before its learner has a name (cluster-api
/// issue 14197).
Decision await_join(const Situation& it, const Slot& slot, WallTime created) {
  const Symptom symptom = health_of(it.seen, slot);
  if (symptom == Symptom::none) return {Action::close, slot.name};
  if (!slot.machine) return {Action::abandon, slot.name, "it was deleted"};
  if (slot.is(MachineState::off) && !slot.machine->last_error.empty()) {
    return {Action::abandon, slot.name, "it is off: " + slot.machine->last_error};
  }
  const bool is_late = it.now - created >= it.policy.never_joined_after && it.now - it.watching_since >= it.policy.monitor_grace;
  if (is_late) {
    return {Action::abandon, slot.name, text_of(symptom) + " after " + runtime::format_go_duration(it.policy.never_joined_after)};
  }
  return make_way(it, slot).value_or(Decision());
}

Decision next_step(const Situation& it, const Replacement& open) {
  const Slot& slot = *it.seen.slot(open.slot);
  if (const Gate held = not_held(it, slot)) {
    const bool is_untouched = !open.created && it.seen.voter_of(slot) != nullptr;
    return is_untouched && !it.policy.paused ? Decision{Action::withdraw, slot.name, held->message} : waiting(slot, *held);
  }
  if (const Gate closed = members_known(it, slot)) return waiting(slot, *closed);
  if (!open.failure.empty()) {
    // Once the new machine's member votes, it may only be removed through the gates.
    const bool is_settled = is_vacant(it.seen, slot) || it.seen.voter_of(slot) != nullptr;
    return {is_settled ? Action::close : Action::remove_machine, slot.name};
  }
  if (open.created) return await_join(it, slot, *open.created);
  if (!is_vacant(it.seen, slot)) return vacate(it, open, slot);
  return make_way(it, slot).value_or(Decision{Action::create_machine, slot.name});
}

}  // namespace

bool has_node_returned(const State& state, const Survey& seen) {
  return std::ranges::any_of(seen.slots, [&](const Slot& slot) {
    const auto known = state.slots.find(slot.name);
    return known != state.slots.end() && !known->second.was_ready && slot.is_ready() && !slot.is_joining;
  });
}

void remember(State& state, const Survey& seen, WallTime now) {
  std::erase_if(state.slots, [&](const auto& record) { return seen.slot(record.first) == nullptr; });
  if (state.open && seen.slot(state.open->slot) == nullptr) state.open.reset();
  for (const Slot& slot : seen.slots) {
    SlotRecord& record = state.slots[slot.name];
    const bool is_new = std::exchange(record.machine, slot.occupant) != slot.occupant;
    const bool is_ready = slot.node && client::is_node_ready(*slot.node);
    record.address = slot.address;
    record.generation = std::max(record.generation, slot.generation);
    record.had_node = slot.node || (record.had_node && !is_new);
    if (slot.node) record.skip = slot.is_marked(annotations::skip_remediation);
    // Restart the timer when a Node goes silent or comes back.
    if (std::exchange(record.was_ready, is_ready) != is_ready || is_new || !record.unhealthy_since) record.unhealthy_since = now;
    if (health_of(seen, slot) == Symptom::none && (!slot.runs_etcd || !seen.members.empty())) record.unhealthy_since.reset();
    const bool is_being_replaced = state.open && state.open->slot == slot.name;
    if (slot.node && !is_being_replaced) record.labels = labels_to_hand_on(*slot.node);
    // The response to the create request may have been lost.
    if (is_being_replaced && !state.open->created && slot.occupant == state.open->new_machine) state.open->created = now;
  }
}

Decision decide(const Situation& it) {
  Decision decision = it.state.open ? next_step(it, *it.state.open) : Decision();
  for (const Slot* const slot : due_by_urgency(it)) {
    if (it.state.open && it.state.open->slot == slot->name) continue;
    if (const Gate closed = first_closed_gate(it, *slot)) {
      decision.refusals[slot->name] = *closed;
    } else if (decision.action == Action::wait) {
      decision.action = Action::begin;
      decision.slot = slot->name;
      decision.why = slot->machine ? text_of(symptom_of(it.seen, *slot)) : "its machine is gone";
    }
  }
  return decision;
}

std::int64_t attempts_before(const Policy& policy, const SlotRecord& slot, WallTime now) {
  return slot.attempt_ended && now - *slot.attempt_ended < policy.healthy_min ? slot.attempts : 0;
}

}  // namespace skidpad::controllers::control_plane_healer
