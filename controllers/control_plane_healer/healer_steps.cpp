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
  const Seat& seat = *seen_.seat(decision.seat);
  if (decision.action == Action::move_leader || decision.action == Action::remove_machine) {
    CO_TRY(const bool is_drained, co_await drain(seat));
    if (!is_drained) co_return false;
  }
  Result<void> done = runtime::success();
  switch (decision.action) {
    case Action::wait: break;
    case Action::begin: done = co_await begin(seat, decision.why); break;
    case Action::withdraw: done = co_await withdraw(seat, decision.why); break;
    case Action::move_leader: done = co_await move_leader(seat, decision); break;
    case Action::remove_member: done = co_await remove_member(seat); break;
    case Action::remove_machine: done = co_await remove_machine(seat); break;
    case Action::create_machine: done = co_await create_machine(seat); break;
    case Action::abandon: open().failure = decision.why; break;
    case Action::close: done = co_await close(seat); break;
  }
  if (!done) co_return done.error();
  CO_TRY(co_await save());
  co_return decision.action != Action::move_leader;  // wait one poll interval to see whether etcd's new leader lasts
}

Task<Result<void>> Healer::begin(const Seat& seat, std::string cause) {
  const std::string name = client::machines::replacement_name(seat.name, ++state_.seats.at(seat.name).generation);
  state_.open =
      Replacement{.seat = seat.name, .old_machine = seat.occupant, .new_machine = name, .cause = std::move(cause), .started = now()};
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

Task<Result<void>> Healer::withdraw(const Seat& seat, std::string why) {
  if (seat.is_marked(cordon_mark)) {
    CO_TRY(unless_gone(
        co_await api_.patch(client::types::nodes, "", seat.occupant, client::PatchType::merge, uncordon_patch(*seat.node, cordon_mark))));
  }
  CO_TRY(co_await report("RemediationWithdrawn", "Not replaced after all: " + why));
  state_.open.reset();
  CO_TRY(co_await save());
  count("withdrawn");
  co_return runtime::success();
}

Task<Result<bool>> Healer::drain(const Seat& seat) {
  // Skip the drain if it cannot work. The pods of a silent node cannot terminate gracefully, and a kubeadm kubelet may have no API server
  // left once its etcd member is gone.
  if (!seat.is_ready() || open().created || (seat.runs_etcd && seen_.voter_of(seat) == nullptr)) co_return true;
  if (!seat.is_marked(cordon_mark)) {
    CO_TRY(co_await api_.patch(client::types::nodes, "", seat.occupant, client::PatchType::merge, cordon_patch(*seat.node, cordon_mark)));
  }
  CO_TRY(PodList pods, co_await pods_to_drain(api_, seat.occupant));
  if (pods.empty()) co_return true;
  if (now() - open().started >= settings_.policy.drain_timeout) {
    CO_TRY(co_await report(drain_timed_out, "Its pods did not leave within " + runtime::format_go_duration(settings_.policy.drain_timeout),
                           Severity::warning));
    co_return true;
  }
  CO_TRY(co_await evict_pods(api_, std::move(pods)));
  co_return false;
}

Task<Result<void>> Healer::move_leader(const Seat& seat, Decision decision) {
  if (!open().handover_began) open().handover_began = now();
  CO_TRY(co_await save());
  CO_TRY(require_lease());
  const auto moved = co_await hand_over_leadership(surveyor_.etcd_at(seat.address), decision.successor);
  if (moved) co_return co_await report("LeadershipMoved", "etcd's leadership moved to " + decision.why);
  co_return co_await report("LeadershipNotMoved", "Moving etcd's leadership to " + decision.why + ": " + moved.error().message,
                            Severity::warning);
}

Task<Result<void>> Healer::remove_member(const Seat& seat) {
  const SurveyedMember* const member = seen_.member_of(seat);
  if (member == nullptr) co_return runtime::success();
  const auto other = std::ranges::find_if(seen_.members, [member](const SurveyedMember& one) { return one.is_healthy && &one != member; });
  if (other == seen_.members.end()) {
    co_return runtime::Error(runtime::ErrorCode::unavailable,
                             "removing the etcd member of " + seat.occupant + ": no other member is healthy");
  }
  CO_TRY(require_lease());
  CO_TRY(co_await remove_etcd_member(surveyor_.etcd_at(other->address), member->id));
  runtime_.log().info("member_removed", {{"machine", seat.occupant}, {"member", client::to_text(member->id)}});
  co_return runtime::success();
}

Task<Result<void>> Healer::remove_machine(const Seat& seat) {
  CO_TRY(co_await remove_member(seat));
  // A removed member stops by itself and closes its connections. If its machine were deleted sooner, the other API servers would wait for a
  // timeout.
  if (const SurveyedMember* const voter = seen_.voter_of(seat); voter != nullptr && voter->is_healthy) {
    co_await runtime_.sleep_for(member_stop_time);
  }
  if (seat.machine) {
    CO_TRY(unless_gone(co_await provider_.remove(seat.occupant)));
  }
  // Only now may its pods start elsewhere (N10).
  co_return co_await delete_node(seat.occupant);
}

Task<Result<void>> Healer::delete_node(std::string name) {
  CO_TRY(unless_gone(co_await api_.remove(client::types::nodes, "", name)));
  co_return co_await delete_pods_of(api_, std::move(name));
}

Task<Result<void>> Healer::create_machine(const Seat& seat) {
  SeatRecord& record = state_.seats.at(seat.name);
  if (client::machines::generation_in(seat.name, open().new_machine) <= seat.generation) {  // somebody else has taken the name
    open().new_machine = client::machines::replacement_name(seat.name, ++record.generation);
    CO_TRY(co_await save());
  }
  MachineSpec spec = *std::ranges::find(templates_, seat.name, &MachineSpec::name);
  if (kit_) {
    CO_TRY(spec,
           co_await kit_->machine_for(runtime_, provider_, *std::ranges::find(seats_, seat.name, &client::TopologySeat::name), seats_));
  }
  spec.name = open().new_machine;
  CO_TRY(co_await provider_.create(std::move(spec)));
  open().created = now();
  co_return runtime::success();
}

/// The healer labels the Node, because a kubelet may not give itself a role.
Task<Result<void>> Healer::label_new_node() {
  const Seat& seat = *seen_.seat(open().seat);
  if (!open().created || !seat.node) co_return runtime::success();
  Json labels = state_.seats.at(seat.name).labels;
  labels.emplace(seat.runs_api ? "node-role.kubernetes.io/control-plane" : "node-role.kubernetes.io/etcd", "");
  for (const auto& [key, value] : client::labels_of(*seat.node).items()) labels.erase(key);
  if (labels.empty()) co_return runtime::success();
  Json patch = {{"metadata", {{"labels", std::move(labels)}}}};
  co_return unless_gone(co_await api_.patch(client::types::nodes, "", seat.occupant, client::PatchType::merge, std::move(patch)));
}

Task<Result<void>> Healer::close(const Seat& seat) {
  const bool has_joined = open().failure.empty();
  if (has_joined) {
    CO_TRY(co_await report("RemediationFinished", open().new_machine + " has joined and is healthy in its place"));
  } else {
    CO_TRY(co_await report("RemediationFailed", "Its replacement " + open().new_machine + " failed: " + open().failure, Severity::warning));
  }
  SeatRecord& record = state_.seats.at(seat.name);
  record.attempts = attempts_before(settings_.policy, record, open().started) + 1;
  record.attempt_ended = now();
  state_.open.reset();
  CO_TRY(co_await save());
  count(has_joined ? "finished" : "failed");
  co_return runtime::success();
}

}  // namespace skidpad::controllers::control_plane_healer
