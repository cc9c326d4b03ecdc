// The steps that change etcd's members, and the API servers' list of them. Each pass observes first, and then changes one thing.
#include "controllers/common/etcd_membership.hpp"
#include "controllers/plane_mover/mover.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::controllers::plane_mover {
namespace {

using client::machines::Reconfiguration;

std::string peer_url_at(const std::string& address) { return "https://" + address + ":2380"; }

/// etcd refuses for a few seconds after each change, and while a learner is behind. That is a reason to wait, not an error.
template <class Answer>
std::string outcome_of(const Result<Answer>& answer, const char* success) {
  return answer ? success : answer.error().message;
}

}  // namespace

Mover::Wait Mover::add_member(const Host& host) {
  const SurveyedMember* const member = seen_.member_of(host);
  if (member != nullptr && !member->is_learner) {
    // Otherwise the control-plane healer would find the etcd pod missing.
    if (!host.pods.contains("etcd") && !is_late()) co_return "its etcd pod is not listed yet";
    status_.put(step().slot);
    co_return over;
  }
  if (seen_.leader() == nullptr) co_return "etcd has no leader";
  // A leftover learner would also block the control-plane healer.
  if (is_late()) co_return co_await turn_back(Action::remove_member, "its member did not get a vote in time");
  if (is_unwanted()) co_return co_await turn_back(Action::remove_member, "the spec has changed");
  if (member == nullptr && host.is_marked(machine_label::etcd)) {
    co_return co_await turn_back(Action::remove_member, "its learner was removed");
  }
  if (std::string trouble = trouble_beside(seen_, host.slot.name); !trouble.empty()) co_return trouble;
  if (!host.is_ready()) co_return trouble_of(seen_, host);
  if (!host.is_marked(machine_label::etcd)) co_return co_await start_learner(host);

  // etcd would promote a learner that has just died, and with two voters that ends the quorum.
  client::EtcdClient& learner = etcd_.etcd_at(host.address());
  const auto answer = co_await learner.status(learner.options().endpoints.front());
  if (!answer || answer.value().leader != seen_.leader()->id) co_return "its learner does not follow the leader yet";
  CO_TRY(require_lease());
  co_return outcome_of(co_await etcd_.etcd_at(seen_.leader()->address).member_promote(member->id), "its learner was promoted");
}

Mover::Wait Mover::start_learner(const Host& host) {
  const SurveyedMember* const own = seen_.member_of(host);
  if (own == nullptr) {
    const std::vector<std::string> urls{peer_url_at(host.address())};
    CO_TRY(require_lease());
    co_return outcome_of(co_await etcd_.etcd_at(seen_.leader()->address).member_add(urls, true), "its learner was added");
  }
  CO_TRY(co_await report("LearnerAdded", "etcd lists a learner at " + host.address()));
  CO_TRY(co_await give_roles(host, step().slot));
  std::vector<std::string> peers;
  for (const SurveyedMember& member : seen_.members) {
    peers.push_back((&member == own ? host.name() : member.name) + "=" + peer_url_at(member.address));
  }
  Reconfiguration change{.labels = {{machine_label::etcd, "true"}}};
  CO_TRY(change.start_etcd, co_await kit_.member_for(runtime_, provider_, host.slot, runtime::joined(peers)));
  CO_TRY(co_await configuration_.change(host.name(), std::move(change)));
  co_return "its learner is starting";
}

Mover::Wait Mover::remove_member(const Host& host) {
  if (seen_.leader() == nullptr) co_return "etcd has no leader";
  if (const SurveyedMember* const member = seen_.member_of(host)) {
    if (std::string trouble = trouble_beside(seen_, host.slot.name); !member->is_learner && !trouble.empty()) co_return trouble;
    if (member->leads) co_return co_await move_leader(host);
    CO_TRY(require_lease());
    co_return outcome_of(co_await remove_etcd_member(etcd_.etcd_at(seen_.leader()->address), member->id), "its member was removed");
  }
  if (host.is_marked(machine_label::etcd)) {
    const Reconfiguration change{.stop = {"etcd"}, .labels = {{machine_label::etcd, ""}}};
    CO_TRY(co_await configuration_.change(host.name(), change));
  }
  // Wait until the kubelet has dropped the old pod. It could otherwise start on a later member's empty data folder, as a separate cluster.
  if (host.pods.contains("etcd")) co_return "its etcd pod is stopping";
  CO_TRY(co_await give_roles(host, step().slot));
  co_return over;
}

/// Hands over to a member that stays, so that the whole move needs only one handover.
Mover::Wait Mover::move_leader(const Host& host) {
  const std::vector<Slot> lasting = with_lasting_members(goal_, status_.slots);
  const auto heir = std::ranges::find_if(lasting, &Slot::etcd);
  const SurveyedMember* const successor = heir == lasting.end() ? nullptr : seen_.member_of(seen_.host(heir->name));
  if (successor == nullptr) co_return "no other member could lead";
  CO_TRY(require_lease());
  CO_TRY(co_await hand_over_leadership(etcd_.etcd_at(host.address()), successor->id));
  CO_TRY(co_await report("LeadershipMoved", "etcd's leadership moved to " + heir->name));
  co_await runtime_.sleep_for(settings_.poll_interval);  // wait to see whether the new leader lasts
  co_return "its leadership has moved";
}

Mover::Wait Mover::repoint_api_server(const Host& host) {
  if (host.points_at(step().etcd_servers)) {
    if (std::string trouble = trouble_of(seen_, host); !trouble.empty()) co_return trouble;
    CO_TRY(co_await mark_machine(host, machine_label::standby, ""));
    co_await runtime_.sleep_for(settings_.balancer_delay);
    co_return over;
  }
  if (std::string trouble = trouble_beside(seen_, host.slot.name); !trouble.empty()) {
    if (host.api_answers) {  // the cluster may need this API server
      CO_TRY(co_await mark_machine(host, machine_label::standby, ""));
    }
    co_return trouble;
  }
  if (!host.is_running()) co_return trouble_of(seen_, host);
  if (!host.is_marked(machine_label::standby)) {
    CO_TRY(co_await mark_machine(host, machine_label::standby, "true"));
    co_await runtime_.sleep_for(settings_.balancer_delay);
    co_return "the balancers are leaving it";
  }
  const Reconfiguration change{.etcd_servers = step().etcd_servers};
  CO_TRY(co_await configuration_.change(host.name(), change));
  co_return "its API server is restarting";
}

}  // namespace skidpad::controllers::plane_mover
