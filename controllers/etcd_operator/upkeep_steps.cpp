#include "controllers/etcd_operator/upkeep_steps.hpp"

#include "controllers/common/etcd_membership.hpp"
#include "harness/client/message_codes.hpp"

namespace skidpad::controllers::etcd_operator {

using client::EventType;
using runtime::Error;
using runtime::ErrorCode;

namespace {

/// etcd copies all data in use, and answers no requests meanwhile. 200 MB took 4 s on a busy disk.
Duration defragment_time_max(const ObservedMember& member) {
  return std::chrono::minutes(1) + std::chrono::seconds(member.file_bytes / 10'000'000);
}

/// etcd's strict reconfiguration check: nothing was changed, and a retry will succeed some seconds later.
bool refused_for_now(const Error& error) { return error.message.find("etcdserver: unhealthy cluster") != std::string::npos; }

}  // namespace

Task<Result<bool>> UpkeepSteps::carry_out(Action action) {
  const std::string member = action.member, why = " (" + action.rule + ": " + action.reason + ")";
  switch (action.verb) {
    case Action::Verb::create_seed: CO_TRY(co_await create_seed(action.host)); break;
    case Action::Verb::start_pod:
      CO_TRY(co_await memory_.save());
      CO_TRY(co_await start_pod(member));
      // Adding this member was interrupted before its Event was recorded.
      if (const ObservedMember* observation = seen_.member(member);
          observation != nullptr && observation->learner && !observation->started) {
        tell_added(member, observation->host, why);
      }
      memory_.tell(EventType::normal, "MemberStarted", "Pod of member " + member + " created" + why);
      break;
    case Action::Verb::delete_pod:
      // The member's removal was interrupted.
      if (seen_.observation.leader_known && !seen_.member(member)->listed) co_await tools_.drop_certificates(member);
      CO_TRY(co_await tools_.delete_pod(member, !seen_.member(member)->host_exists));
      memory_.tell(EventType::normal, "PodDeleted", "Pod of member " + member + " deleted" + why);
      break;
    case Action::Verb::add_member: {
      auto added = co_await add_member(action.host);
      if (!added && refused_for_now(added.error())) {
        memory_.status.reason = too_young;
        co_return false;
      }
      if (!added) co_return added.error();
      tell_added(memory_.status.members.back().name, action.host.name, why);
      break;
    }
    case Action::Verb::promote: CO_TRY(co_await promote(member, why)); break;
    case Action::Verb::remove_member: {
      auto removed = co_await remove_member(member);
      if (!removed && refused_for_now(removed.error())) {
        memory_.status.reason = "etcd lets " + member + " go only when the others have been connected for 5 s";
        co_return false;
      }
      if (!removed) co_return removed.error();
      memory_.tell(EventType::normal, "MemberRemoved", client::message_code::about_member(member).text + "removed" + why);
      break;
    }
    case Action::Verb::move_leader:
      CO_TRY(co_await move_leader(member, action.other));
      memory_.tell(EventType::normal, "LeaderMoved", "Leadership moved from " + member + " to " + action.other + why);
      break;
    case Action::Verb::defragment:
      CO_TRY(co_await defragment(member));
      memory_.tell(EventType::normal, "Defragmented", "Database of member " + member + why);
      break;
    case Action::Verb::disarm_alarm: CO_TRY(co_await disarm_alarm(why)); break;
    default: ASSERT(!"a step of a cluster's normal life");
  }
  co_return true;
}

void UpkeepSteps::tell_added(const std::string& member, const std::string& host, const std::string& why) {
  memory_.tell(EventType::normal, "NewMemberAdded", "Member " + member + " added as a learner on " + host + why);
}

Result<client::EtcdClient*> UpkeepSteps::membership_client(const std::string& leaving) {
  if (!tools_.around.may_act()) return Error(ErrorCode::conflict, "the Lease has ended");
  const auto source =
      std::find_if(seen_.sources.begin(), seen_.sources.end(), [&](const Source& one) { return one.at.address != leaving; });
  if (source == seen_.sources.end()) return Error(ErrorCode::unavailable, "no member is in touch with a quorum");
  return &tools_.contacts.client(source->at);
}

Task<Result<void>> UpkeepSteps::create_seed(ObservedHost host) {
  const MemberRecord record = memory_.add_member(host, true);
  CO_TRY(co_await memory_.save());
  CO_TRY(co_await start_pod(record.name));
  memory_.tell(EventType::normal, "NewMemberAdded", "Member " + record.name + " begins the cluster on " + record.host);
  co_return runtime::success();
}

/// Starts the pod of a member that etcd lists, or that is in the status while etcd cannot be asked.
Task<Result<void>> UpkeepSteps::start_pod(std::string member) {
  MemberPod pod;
  pod.member = *memory_.record(member);
  pod.token = client::uid_of(memory_.object());
  const bool first = memory_.status.cluster_id.empty();
  if (first) pod.state = "new";
  for (const ObservedMember& other : seen_.observation.members) {
    const MemberRecord* const record = memory_.record(other.name);
    const bool belongs = other.name == member || (!first && (other.listed || !seen_.observation.leader_known));
    if (record != nullptr && belongs) pod.initial_cluster.push_back(tools_.initial_peer(*record));
  }
  // A member that was just added is not in the observation yet.
  if (seen_.member(member) == nullptr) pod.initial_cluster.push_back(tools_.initial_peer(pod.member));
  co_return co_await tools_.create_pod(std::move(pod));
}

Task<Result<void>> UpkeepSteps::add_member(ObservedHost host) {
  const std::int64_t number = memory_.status.next_member;
  const MemberRecord record = memory_.add_member(host, false);
  memory_.status.rest["adding"] = record.name;  // until etcd is known to list it
  CO_TRY(co_await memory_.save());
  Result<client::MemberAdded> added = Error(ErrorCode::unavailable, "no member is in touch with a quorum");
  // Try every voter: each judges by its own connections, and one may be configured to be less strict.
  for (const Source& voter : seen_.sources) {
    if (!tools_.around.may_act()) co_return Error(ErrorCode::conflict, "the Lease has ended");
    const std::vector<std::string> urls{peer_url(seen_.spec, record)};
    added = co_await tools_.contacts.client(voter.at).member_add(urls, true);
    if (added || !refused_for_now(added.error())) break;
  }
  if (added || refused_for_now(added.error())) memory_.status.rest.erase("adding");
  if (!added && refused_for_now(added.error())) {
    // Neither etcd nor the API has seen the name, so it can be reused.
    memory_.drop_member(record.name);
    memory_.status.next_member = number;
    observer_.note_refused_member();
  }
  if (!added) co_return runtime::wrap(added.error(), "adding " + record.name);
  co_return co_await start_pod(record.name);
}

Task<Result<void>> UpkeepSteps::promote(std::string member, std::string why) {
  CO_TRY(co_await tools_.note_data(member));
  CO_TRY(client::EtcdClient* const etcd, membership_client());
  auto promoted = co_await etcd->member_promote(seen_.member(member)->id);
  if (!promoted && promoted.error().code != ErrorCode::conflict) co_return runtime::wrap(promoted.error(), "promoting " + member);
  if (promoted) {
    memory_.tell(EventType::normal, "MemberPromoted", client::message_code::about_member(member).text + "votes from now on" + why);
  }
  // A member syncs an entry's commit only with the next entry, so after a power cut it would come back as a learner. Listing the alarms
  // adds such an entry.
  if (promoted) (void)co_await etcd->alarms(seen_.sources.front().at);
  co_return runtime::success();
}

Task<Result<void>> UpkeepSteps::remove_member(std::string name) {
  const ObservedMember& member = *seen_.member(name);
  if (member.listed) {
    CO_TRY(client::EtcdClient* const etcd, membership_client(memory_.record(name)->address));
    auto removed = co_await remove_etcd_member(*etcd, member.id);
    if (!removed) co_return runtime::wrap(removed.error(), "removing " + name);
  }
  if (member.learner && !member.started) observer_.note_failed_host(member.host);
  co_await tools_.drop_certificates(name);  // first, while its pod can still trigger a retry
  memory_.drop_member(name);
  CO_TRY(co_await tools_.delete_pod(name, !member.host_exists));
  co_return runtime::success();
}

Task<Result<void>> UpkeepSteps::move_leader(std::string from, std::string to) {
  CO_TRY(client::EtcdClient* const etcd, membership_client());
  co_return co_await hand_over_leadership(*etcd, tools_.endpoint_of(*memory_.record(from)), seen_.member(to)->id);
}

/// Records the attempt first, so that the next leader also keeps the pause.
Task<Result<void>> UpkeepSteps::defragment(std::string member) {
  runtime::Runtime& runtime = tools_.around.client.runtime();
  Json& note = memory_.status.rest["defragmentation"];
  const Duration time_max = defragment_time_max(*seen_.member(member));
  note["lastAttempt"] = runtime::format_rfc3339(runtime.wall_now());
  note["member"] = member;
  note["silentUntil"] = runtime::format_rfc3339(runtime.wall_now() + time_max);
  CO_TRY(co_await memory_.save());
  if (!tools_.around.may_act()) co_return Error(ErrorCode::conflict, "the Lease has ended");
  const runtime::Endpoint at = tools_.endpoint_of(*memory_.record(member));
  client::EtcdClient etcd(runtime, tools_.contacts.options(at, time_max));
  auto done = co_await etcd.defragment(at);
  memory_.status.rest["defragmentation"].erase("silentUntil");
  memory_.status.rest["defragmentation"]["failures"] = done ? 0 : seen_.observation.defragment_failures + 1;
  if (!done) memory_.tell(EventType::warning, "DefragmentationFailed", done.error().message);
  co_return done;
}

Task<Result<void>> UpkeepSteps::disarm_alarm(std::string why) {
  CO_TRY(client::EtcdClient* const etcd, membership_client());
  client::Alarm alarm;
  alarm.member = *seen_.observation.stale_alarm;
  alarm.type = "CORRUPT";
  const std::string whose = alarm.member == MemberId{} ? "no member by name" : "member " + client::to_text(alarm.member);
  CO_TRY(co_await etcd->disarm_alarm(seen_.sources.front().at, std::move(alarm)));
  memory_.tell(EventType::normal, "AlarmDisarmed", "CORRUPT of " + whose + why);
  co_return runtime::success();
}

}  // namespace skidpad::controllers::etcd_operator
