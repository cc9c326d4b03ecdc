// The steps of one replacement. Any leader may repeat each of them.
#include "controllers/common/drain.hpp"
#include "controllers/common/etcd_membership.hpp"
#include "controllers/control_plane_healer/healer.hpp"
#include "harness/client/machines/replacement_name.hpp"
#include "harness/client/message_codes.hpp"

namespace skidpad::controllers::control_plane_healer {
namespace {

constexpr const char* cordon_mark = "skidpad.dev/cordoned-for-replacement";
constexpr Duration member_stop_time = std::chrono::seconds(2);

template <class T>
Result<void> unless_gone(const Result<T>& result) {
  if (result || result.error().code == runtime::ErrorCode::not_found) return runtime::success();
  return result.error();
}

}  // namespace

Task<Result<bool>> Healer::act(Decision decision) {
  if (decision.action == Action::wait) co_return false;
  const Slot& slot = *seen_.slot(decision.slot);
  if (decision.action == Action::move_leader || decision.action == Action::remove_machine) {
    CO_TRY(const bool is_drained, co_await drain(slot));
    if (!is_drained) co_return false;
  }
  Result<void> done = runtime::success();
  switch (decision.action) {
    case Action::wait: break;
    case Action::begin: done = co_await begin(slot, decision.why); break;
    case Action::withdraw: done = co_await withdraw(slot, decision.why); break;
    case Action::move_leader: done = co_await move_leader(slot, decision); break;
    case Action::remove_member: done = co_await remove_member(slot); break;
    case Action::remove_machine: done = co_await remove_machine(slot); break;
    case Action::create_machine: done = co_await create_machine(slot); break;
    case Action::abandon: open().failure = decision.why; break;
    case Action::close: done = co_await close(slot); break;
  }
  if (!done) co_return done.error();
  CO_TRY(co_await save());
  co_return decision.action != Action::move_leader;  // wait one poll interval to see whether etcd's new leader lasts
}

Task<Result<void>> Healer::begin(const Slot& slot, std::string cause) {
  const std::string name = client::machines::replacement_name(slot.name, ++state_.slots.at(slot.name).generation);
  state_.open =
      Replacement{.slot = slot.name, .old_machine = slot.occupant, .new_machine = name, .cause = std::move(cause), .started = now()};
  reported_.clear();
  CO_TRY(co_await save());
  count("started");
  co_return co_await announce();
}

Task<Result<void>> Healer::announce() {
  CO_TRY(co_await report("RemediationStarted", "Replacing it by " + open().new_machine + ": " + open().cause));
  if (!open().created) co_return runtime::success();
  co_return co_await report("MachineCreated", client::message_code::about_machine(open().new_machine).text + "was created to replace it");
}

Task<Result<void>> Healer::withdraw(const Slot& slot, std::string why) {
  if (slot.is_marked(cordon_mark)) {
    CO_TRY(unless_gone(
        co_await api_.patch(client::types::nodes, "", slot.occupant, client::PatchType::merge, uncordon_patch(*slot.node, cordon_mark))));
  }
  CO_TRY(co_await report("RemediationWithdrawn", "Not replaced after all: " + why));
  state_.open.reset();
  CO_TRY(co_await save());
  count("withdrawn");
  co_return runtime::success();
}

Task<Result<bool>> Healer::drain(const Slot& slot) {
  // Skip the drain if it cannot work. The pods of a silent node cannot terminate gracefully, and a kubeadm kubelet may have no API server
  // left once its etcd member is gone.
  if (!slot.is_ready() || open().created || (slot.runs_etcd && seen_.voter_of(slot) == nullptr)) co_return true;
  if (!slot.is_marked(cordon_mark)) {
    CO_TRY(co_await api_.patch(client::types::nodes, "", slot.occupant, client::PatchType::merge, cordon_patch(*slot.node, cordon_mark)));
  }
  CO_TRY(PodList pods, co_await pods_to_drain(api_, slot.occupant));
  if (pods.empty()) co_return true;
  if (now() - open().started >= settings_.policy.drain_timeout) {
    CO_TRY(co_await report(drain_timed_out, "Its pods did not leave within " + runtime::format_go_duration(settings_.policy.drain_timeout),
                           Severity::warning));
    co_return true;
  }
  CO_TRY(co_await evict_pods(api_, std::move(pods)));
  co_return false;
}

Task<Result<void>> Healer::move_leader(const Slot& slot, Decision decision) {
  if (!open().handover_began) open().handover_began = now();
  CO_TRY(co_await save());
  CO_TRY(require_lease());
  const auto moved = co_await hand_over_leadership(surveyor_.etcd_at(slot.address), decision.successor);
  if (moved) co_return co_await report("LeadershipMoved", "etcd's leadership moved to " + decision.why);
  co_return co_await report("LeadershipNotMoved", "Moving etcd's leadership to " + decision.why + ": " + moved.error().message,
                            Severity::warning);
}

Task<Result<void>> Healer::remove_member(const Slot& slot) {
  const SurveyedMember* const member = seen_.member_of(slot);
  if (member == nullptr) co_return runtime::success();
  const auto other = std::ranges::find_if(seen_.members, [member](const SurveyedMember& one) { return one.is_healthy && &one != member; });
  if (other == seen_.members.end()) {
    co_return runtime::Error(runtime::ErrorCode::unavailable,
                             "removing the etcd member of " + slot.occupant + ": no other member is healthy");
  }
  CO_TRY(require_lease());
  CO_TRY(co_await remove_etcd_member(surveyor_.etcd_at(other->address), member->id));
  runtime_.log().info("member_removed", {{"machine", slot.occupant}, {"member", client::to_text(member->id)}});
  co_return runtime::success();
}

Task<Result<void>> Healer::remove_machine(const Slot& slot) {
  CO_TRY(co_await remove_member(slot));
  // A removed member stops by itself and closes its connections. If its machine were deleted sooner, the other API servers would wait for a
  // timeout.
  if (const SurveyedMember* const voter = seen_.voter_of(slot); voter != nullptr && voter->is_healthy) {
    co_await runtime_.sleep_for(member_stop_time);
  }
  if (slot.machine) {
    CO_TRY(unless_gone(co_await provider_.remove(slot.occupant)));
  }
  // Only now may its pods start elsewhere (N10).
  co_return co_await delete_node(slot.occupant);
}

Task<Result<void>> Healer::delete_node(std::string name) {
  CO_TRY(unless_gone(co_await api_.remove(client::types::nodes, "", name)));
  co_return co_await delete_pods_of(api_, std::move(name));
}

Task<Result<void>> Healer::create_machine(const Slot& slot) {
  SlotRecord& record = state_.slots.at(slot.name);
  if (client::machines::generation_in(slot.name, open().new_machine) <= slot.generation) {  // somebody else has taken the name
    open().new_machine = client::machines::replacement_name(slot.name, ++record.generation);
    CO_TRY(co_await save());
  }
  MachineSpec spec = *std::ranges::find(templates_, slot.name, &MachineSpec::name);
  if (kit_) {
    CO_TRY(spec,
           co_await kit_->machine_for(runtime_, provider_, *std::ranges::find(slots_, slot.name, &client::TopologySlot::name), slots_));
  }
  spec.name = open().new_machine;
  CO_TRY(co_await provider_.create(std::move(spec)));
  open().created = now();
  co_return runtime::success();
}

/// The healer labels the Node, because a kubelet may not give itself a role.
Task<Result<void>> Healer::label_new_node() {
  const Slot& slot = *seen_.slot(open().slot);
  if (!open().created || !slot.node) co_return runtime::success();
  Json labels = state_.slots.at(slot.name).labels;
  labels.emplace(slot.runs_api ? "node-role.kubernetes.io/control-plane" : "node-role.kubernetes.io/etcd", "");
  for (const auto& [key, value] : client::labels_of(*slot.node).items()) labels.erase(key);
  if (labels.empty()) co_return runtime::success();
  Json patch = {{"metadata", {{"labels", std::move(labels)}}}};
  co_return unless_gone(co_await api_.patch(client::types::nodes, "", slot.occupant, client::PatchType::merge, std::move(patch)));
}

Task<Result<void>> Healer::close(const Slot& slot) {
  const bool has_joined = open().failure.empty();
  if (has_joined) {
    CO_TRY(co_await report("RemediationFinished", open().new_machine + " has joined and is healthy in its place"));
  } else {
    CO_TRY(co_await report("RemediationFailed", "Its replacement " + open().new_machine + " failed: " + open().failure, Severity::warning));
  }
  SlotRecord& record = state_.slots.at(slot.name);
  record.attempts = attempts_before(settings_.policy, record, open().started) + 1;
  record.attempt_ended = now();
  state_.open.reset();
  CO_TRY(co_await save());
  count(has_joined ? "finished" : "failed");
  co_return runtime::success();
}

}  // namespace skidpad::controllers::control_plane_healer
