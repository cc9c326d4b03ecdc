#include "controllers/etcd_operator/recovery_steps.hpp"

#include "controllers/common/etcd_membership.hpp"
#include "controllers/etcd_operator/known_backups.hpp"
#include "harness/client/etcd/keys_hash.hpp"
#include "harness/client/message_codes.hpp"

namespace skidpad::controllers::etcd_operator {

using client::EtcdClient;
using client::EventType;
using runtime::Error;
using runtime::ErrorCode;
using runtime::integer_at;
using runtime::success;
using runtime::text_at;
using Phase = Recovery::Phase;
using Step = RecoveryStep::Verb;

namespace {

/// Sorts below every key that Kubernetes or a sane program uses, and is deleted afterwards.
constexpr char revision_key[] =
    "\x01"
    "etcd-operator/raise-revision";
constexpr std::size_t writes_at_once = 64;
constexpr Revision writes_per_step_max = 20000;
constexpr Duration shutdown_counted_max = std::chrono::minutes(15);  ///< each revision has to be written, and the clock may be wrong

/// Remembers the previous restore: if its own status was never written, it would otherwise run again.
void note_as_overtaken(ClusterStatus& status) {
  constexpr std::size_t overtaken_max = 16;
  if (status.finished_restore.empty()) return;
  const Json last = last_restore(status);
  Json& overtaken = status.rest["overtakenRestores"];
  if (!overtaken.is_array()) overtaken = Json::array();
  overtaken.push_back({{"uid", status.finished_restore},
                       {"object", text_at(last, {"object"})},
                       {"snapshotRevision", integer_at(last, {"snapshotRevision"})}});
  if (overtaken.size() > overtaken_max) overtaken.erase(0);
}

/// Raises the revision by two.
Task<void> write_and_remove(EtcdClient& etcd, std::size_t number, std::size_t& failures) {
  const std::string key = std::string(revision_key) + "-" + std::to_string(number);
  client::PutRequest request(key, "");
  const auto put = co_await etcd.put(std::move(request));
  if (!put) {
    ++failures;
    co_return;
  }
  const auto removed = co_await etcd.remove(client::DeleteRequest::one(key));
  if (!removed) ++failures;
}

/// A new token gives a new cluster ID, so old members cannot join. The token includes the member's name, because recovery numbers restart
/// after the status was emptied, but member numbers do not.
std::string token_of(const Json& cluster, const Recovery& recovery, const std::string& member) {
  return client::uid_of(cluster) + "-" + recovery.id + "-" + member;
}

}  // namespace

Task<Result<bool>> RecoverySteps::begin(Action action, bool being_backed_up) {
  ClusterStatus& status = memory_.status;
  if (action.verb == Action::Verb::fail_no_backup) {
    if (status.reason != "NoBackup") memory_.tell(EventType::warning, "NoBackup", action.reason);
    status.phase = "Failed";
    status.reason = "NoBackup";
    co_return false;
  }
  Recovery recovery;
  recovery.id = "r" + std::to_string(status.recovery_count + 1);
  recovery.member = action.member;
  recovery.from_backup = action.verb == Action::Verb::recover_from_backup;
  recovery.started = runtime::format_rfc3339(tools_.around.client.runtime().wall_now());
  if (recovery.from_backup) {
    if (being_backed_up) {
      status.reason = "waiting for a backup that was taken before and is not stored yet";
      co_return false;
    }
    auto backup = co_await best_backup(tools_.around.client, client::namespace_of(seen_.object), client::name_of(seen_.object));
    if (!backup) {
      status.reason = backup.error().message;
      co_return backup.error();
    }
    recovery.source = std::move(backup.value());
  }
  memory_.tell(EventType::warning, "RecoveryStarted", "Recovery " + recovery.id + ": " + action.reason);
  ++status.recovery_count;
  status.recovery = std::move(recovery);
  CO_TRY(co_await memory_.save());
  co_return true;
}

Task<Result<void>> RecoverySteps::go_on() {
  const Phase before = memory_.status.recovery->phase;
  // From the restart phase on, the remaining member must not start without its data.
  const RecoveryStep step = next_recovery_step(seen_);
  if (before == Phase::restart && step.verb != Step::fail && step.verb != Step::forget_survivor) {
    CO_TRY(co_await tools_.note_data(step.member));
  }
  CO_TRY(co_await take(step));
  const std::optional<Recovery>& recovery = memory_.status.recovery;
  if (!recovery || recovery->phase == before) co_return success();
  const std::string phase(to_text(recovery->phase));
  Json fields = Json::object();
  fields["cluster"] = memory_.key();
  fields["recovery"] = recovery->id;
  fields["phase"] = phase;
  fields["member"] = recovery->member;
  tools_.around.client.runtime().log().info("recovery_step", fields);
  memory_.tell(EventType::normal, "RecoveryStep", "Recovery " + recovery->id + client::message_code::recovery_step(phase).text);
  co_return success();
}

Task<Result<void>> RecoverySteps::take(RecoveryStep step) {
  std::optional<Recovery>& recovery = memory_.status.recovery;
  switch (step.verb) {
    case Step::wait:
      if (recovery->phase == Phase::shutdown) co_return co_await stop_members();
      break;
    case Step::note_revision:
      recovery->revision_min = newest_revision_possible();
      recovery->phase = Phase::shutdown;
      break;
    case Step::stop_members: co_return co_await stop_members();
    case Step::forget_members:
      recovery->revision_min += revisions_since_start();
      co_await forget_members();
      recovery->phase = Phase::restore;
      break;
    case Step::forget_survivor:
      memory_.tell(EventType::warning, "RecoveryRestarted",
                   "Recovery " + recovery->id + ": the host or the disk of " + step.member + " is gone");
      memory_.drop_member(step.member);
      co_await tools_.drop_certificates(step.member);
      // The lost member may already have served clients and been backed up, so note the revision and choose the backup again.
      if (recovery->phase == Phase::restart && recovery->from_backup && recovery->requested_by.empty()) {
        recovery->source["mayBeOutdated"] = true;
      }
      recovery->phase = Phase::started;
      recovery->member.clear();
      if (recovery->from_backup) recovery->source.erase("raiseTo");
      else recovery.reset();
      break;
    case Step::give_up: recovery.reset(); break;
    case Step::choose_host: co_return co_await choose_host(step.host);
    case Step::begin_cluster: co_return co_await begin_cluster(step.member);
    case Step::delete_pod: co_return co_await tools_.delete_pod(step.member, false);
    case Step::take_identity: {
      char text[32];
      std::snprintf(text, sizeof text, "%llx", static_cast<unsigned long long>(seen_.answer(step.member)->status.header.cluster_id));
      memory_.status.cluster_id = text;
      recovery->phase = Phase::bump;
      break;
    }
    case Step::raise_revision: co_return co_await raise_revision(step.member);
    case Step::start_normally: co_return co_await start_normally(step.member);
    case Step::finish: finish(*seen_.answer(step.member)); break;
    case Step::fail: co_return Error(ErrorCode::corrupt, "recovery " + recovery->id + " has no member");
  }
  co_return success();
}

/// Allows for clients that kept writing after the last answer from a member, and that keep writing until their member is stopped.
Revision RecoverySteps::newest_revision_possible() const {
  const auto seconds = static_cast<Revision>(runtime::seconds(2 * tools_.around.settings.poll_interval)) + 1;
  return memory_.status.revision_seen + seconds * integer_at(memory_.status.rest, {"revisionsPerSecond"});
}

/// Estimates the writes since a requested restore began. Such a restore stops members that still serve, and their last revisions may not
/// have been observed or saved.
Revision RecoverySteps::revisions_since_start() const {
  const Recovery& recovery = *memory_.status.recovery;
  runtime::WallTime started;
  if (recovery.requested_by.empty() || !runtime::parse_rfc3339(recovery.started, started)) return 0;
  const Duration lasted = std::clamp<Duration>(tools_.around.client.runtime().wall_now() - started, Duration::zero(), shutdown_counted_max);
  return static_cast<Revision>(runtime::seconds(lasted)) * integer_at(memory_.status.rest, {"revisionsPerSecond"});
}

Task<Result<void>> RecoverySteps::stop_members() {
  // An earlier attempt, or a kubelet that is slow to stop the members, may have left a quorum running.
  Revision& revision_min = memory_.status.recovery->revision_min;
  if (memory_.status.revision_seen > revision_min) {
    revision_min = newest_revision_possible();
    CO_TRY(co_await memory_.save());
  }
  for (const auto& [name, pod] : seen_.pods) {
    if (!is_to_be_stopped(pod)) continue;
    CO_TRY(co_await tools_.delete_pod(name, !pod.host_exists));
  }
  co_return success();
}

Task<void> RecoverySteps::forget_members() {
  const std::string survivor = memory_.status.recovery->member;
  std::vector<MemberRecord> kept;
  for (MemberRecord& member : memory_.status.members) {
    if (member.name != survivor) {
      co_await tools_.drop_certificates(member.name);
      continue;
    }
    member.seed = member.voter = true;
    kept.push_back(member);
  }
  memory_.status.members = std::move(kept);
}

Task<Result<void>> RecoverySteps::look_for_newer_backup() {
  auto backup = co_await best_backup(tools_.around.client, client::namespace_of(seen_.object), client::name_of(seen_.object));
  if (!backup && backup.error().code != ErrorCode::not_found) co_return backup.error();
  Json& source = memory_.status.recovery->source;
  source.erase("mayBeOutdated");
  if (backup && text_at(backup.value(), {"object"}) != text_at(source, {"object"})) source = std::move(backup.value());
  co_return success();
}

Task<Result<void>> RecoverySteps::choose_host(ObservedHost host) {
  if (runtime::bool_at(memory_.status.recovery->source, {"mayBeOutdated"})) {
    CO_TRY(co_await look_for_newer_backup());
  }
  const MemberRecord seed = memory_.add_member(host, true);
  memory_.status.members.back().voter = true;
  memory_.status.recovery->member = seed.name;
  CO_TRY(co_await memory_.save());
  co_return co_await begin_cluster(seed.name);
}

Task<Result<void>> RecoverySteps::begin_cluster(std::string member) {
  const Recovery& recovery = *memory_.status.recovery;
  MemberPod pod;
  pod.member = *memory_.record(member);
  pod.initial_cluster = {tools_.initial_peer(pod.member)};
  pod.token = token_of(seen_.object, recovery, member);
  if (recovery.from_backup) {
    pod.state = "new";
    pod.restore = recovery.source;
  } else {
    pod.force_new_cluster = true;
    pod.keep_aside = "before-" + recovery.id;
  }
  co_return co_await tools_.create_pod(std::move(pod));
}

Task<Result<Revision>> RecoverySteps::fix_aim(EtcdClient& etcd, Revision now) {
  Json& source = memory_.status.recovery->source;
  if (!source.is_object()) source = Json::object();
  if (const Revision known = integer_at(source, {"raiseTo"}); known != 0) co_return known;
  if (const std::string wanted = text_at(source, {"keysHash"}); !wanted.empty()) {
    const Revision snapshot = integer_at(source, {"snapshotRevision"});
    auto hash = co_await hash_of_keys(etcd, snapshot);
    if (!hash && hash.error().code != ErrorCode::gone) co_return hash.error();
    if (hash && hash.value() != wanted) source["dataDiffers"] = true;
  }
  const Revision aim = std::max(memory_.status.recovery->revision_min, now) + tools_.around.settings.revision_slack;
  source["raiseTo"] = aim;
  source["restoredRevision"] = now;
  CO_TRY(co_await memory_.save());
  co_return aim;
}

Task<Result<Revision>> RecoverySteps::write_until(EtcdClient& etcd, Revision now, Revision end) {
  runtime::StopState& stop = co_await runtime::CurrentStop();
  while (now < end) {
    std::size_t failures = 0;
    runtime::TaskGroup group(stop);
    const std::size_t count = std::min<std::size_t>(writes_at_once, static_cast<std::size_t>((end - now + 1) / 2));
    for (std::size_t number = 0; number < count; ++number) group.spawn("raise", write_and_remove(etcd, number, failures));
    co_await group.join();
    if (failures > 0) co_return Error(ErrorCode::unavailable, "raising the revision of " + memory_.status.recovery->member);
    now += static_cast<Revision>(2 * count);
  }
  co_return now;
}

/// Raises the revision above any that a client may have seen, and compacts there. A watch from an older revision then has to list again.
Task<Result<void>> RecoverySteps::raise_revision(std::string member) {
  const runtime::Endpoint at = tools_.endpoint_of(*memory_.record(member));
  EtcdClient& etcd = tools_.contacts.client(at);
  auto status = co_await etcd.status(at);
  if (!status) {
    // The pod may have failed meanwhile; the previous phase starts it again.
    memory_.status.recovery->phase = Phase::restore;
    co_return success();
  }
  CO_TRY(co_await remove_other_etcd_members(etcd));
  const Revision now = status.value().header.revision;
  CO_TRY(const Revision aim, co_await fix_aim(etcd, now));
  CO_TRY(const Revision reached, co_await write_until(etcd, now, std::min(aim, now + writes_per_step_max)));
  if (reached < aim) co_return success();
  auto compacted = co_await etcd.compact(aim, false);
  if (!compacted && compacted.error().code != ErrorCode::gone) co_return runtime::wrap(compacted.error(), "compacting after the recovery");
  // Save this together with the phase: clients may be served before the next observation is saved.
  memory_.status.revision_seen = std::max(memory_.status.revision_seen, reached);
  memory_.status.recovery->phase = Phase::restart;
  co_return success();
}

Task<Result<void>> RecoverySteps::start_normally(std::string member) {
  MemberPod pod;
  pod.member = *memory_.record(member);
  pod.initial_cluster = {tools_.initial_peer(pod.member)};
  pod.token = token_of(seen_.object, *memory_.status.recovery, member);
  pod.grows_at_once = true;
  co_return co_await tools_.create_pod(std::move(pod));
}

void RecoverySteps::finish(const MemberAnswer& answer) {
  ClusterStatus& status = memory_.status;
  const Recovery& recovery = *status.recovery;
  Json done = Json::object();
  done["id"] = recovery.id;
  done["member"] = recovery.member;
  done["fromBackup"] = recovery.from_backup;
  done["restoredRevision"] = integer_at(recovery.source, {"restoredRevision"});
  done["revision"] = answer.status.header.revision;
  done["raisedTo"] = integer_at(recovery.source, {"raiseTo"});
  done["snapshotRevision"] = integer_at(recovery.source, {"snapshotRevision"});
  done["object"] = text_at(recovery.source, {"object"});
  if (runtime::bool_at(recovery.source, {"dataDiffers"})) done["dataDiffers"] = true;
  done["requestedBy"] = recovery.requested_by;
  done["startedAt"] = recovery.started;
  done["finishedAt"] = runtime::format_rfc3339(tools_.around.client.runtime().wall_now());
  // Keep a restore's result separately: its EtcdRestore may not read it until another recovery has ended.
  if (const std::string restore = text_at(recovery.source, {"restoreUID"}); !restore.empty()) {
    note_as_overtaken(status);
    status.finished_restore = restore;
    status.rest["lastRestore"] = done;
  } else if (!status.rest.contains("lastRestore")) {
    note_as_overtaken(status);
    status.finished_restore.clear();  // set by an older release, which used only lastRecovery
  }
  status.rest["lastRecovery"] = std::move(done);
  status.phase = "Running";
  status.reason.clear();
  memory_.tell(
      EventType::normal, "RecoveryFinished",
      "Recovery " + recovery.id + " goes on with " + recovery.member + " at revision " + std::to_string(answer.status.header.revision));
  status.recovery.reset();
}

}  // namespace skidpad::controllers::etcd_operator
