#include "controllers/etcd_operator/observer.hpp"

#include "controllers/etcd_operator/certificates.hpp"
#include "controllers/etcd_operator/known_backups.hpp"
#include "controllers/etcd_operator/member_pod.hpp"

namespace skidpad::controllers::etcd_operator {

using runtime::bool_at;
using runtime::find;
using runtime::integer_at;
using runtime::list_at;
using runtime::success;
using runtime::text_at;

namespace {

constexpr char annotation_approve[] = "etcd.database.coreos.com/approve-recovery";
constexpr Duration failed_host_time = std::chrono::minutes(10);

std::string address_of(const Json& node) {
  for (const Json& address : list_at(node, {"status", "addresses"})) {
    if (text_at(address, {"type"}) == "InternalIP") return text_at(address, {"address"});
  }
  return "";
}

/// Parses "memberID:1234 alarm:CORRUPT " in a status. Since 3.5.7 etcd reports "alarm:CORRUPT " without a member, which yields the ID 0.
std::set<MemberId> corrupt_members(const client::EtcdStatus& status) {
  std::set<MemberId> members;
  constexpr std::string_view before = "memberID:";
  for (const std::string& error : status.errors) {
    if (error.find("alarm:CORRUPT") == std::string::npos) continue;
    members.insert(MemberId{error.starts_with(before) ? std::strtoull(error.c_str() + before.size(), nullptr, 10) : 0});
  }
  return members;
}

std::string zone_of(const Json& node) { return text_at(client::labels_of(node), {"topology.kubernetes.io/zone"}); }

bool has_lost_data(const Json& pod) {
  for (const Json& container : list_at(pod, {"status", "initContainerStatuses"})) {
    if (const std::string name = text_at(container, {"name"}); name != "check-data" && name != "keep-aside") continue;
    for (const char* which : {"state", "lastState"}) {
      if (integer_at(container, {which, "terminated", "exitCode"}) == exit_data_lost && !bool_at(container, {"ready"})) return true;
    }
  }
  return false;
}

PodState state_of(const Json& pod) {
  if (client::is_deleting(pod)) return PodState::terminating;
  const std::string phase = text_at(pod, {"status", "phase"});
  if (phase == "Failed" || phase == "Succeeded") return PodState::failed;
  return phase == "Running" ? PodState::running : PodState::pending;
}

ObservedPod observation_of(const Json& pod, const client::Informer& nodes) {
  ObservedPod observation;
  observation.uid = client::uid_of(pod);
  observation.host = client::annotation(pod, annotation_host);
  observation.address = client::annotation(pod, annotation_address);
  observation.version = client::annotation(pod, "etcd.version");
  observation.start = client::annotation(pod, annotation_start);
  observation.state = state_of(pod);
  observation.host_exists = nodes.store().find(observation.host) != nullptr;
  observation.data_lost = has_lost_data(pod);
  return observation;
}

bool has_url(const client::Member& member, const ClusterSpec& spec, const MemberRecord& record) {
  return std::find(member.peer_urls.begin(), member.peer_urls.end(), peer_url(spec, record)) != member.peer_urls.end();
}

/// If the status was lost, rebuilds the member records from the host and address annotations of the pods (E23).
void recall_from_pods(Observation& seen) {
  if (!seen.status.members.empty()) return;
  for (const auto& [name, pod] : seen.pods) {
    if (pod.address.empty() || pod.state == PodState::terminating) continue;
    MemberRecord record;
    record.name = name;
    record.host = pod.host;
    record.address = pod.address;
    seen.status.members.push_back(std::move(record));
    std::int64_t number = 0;
    if (const std::size_t dash = name.rfind('-'); dash != std::string::npos) number = std::atoll(name.c_str() + dash + 1);
    seen.status.next_member = std::max(seen.status.next_member, number + 1);
  }
}

/// Restores the records of members that etcd lists but the status lacks, as after a manual edit.
void recall_from_list(Observation& seen, const client::MemberList& list, const client::Informer& nodes) {
  for (const client::Member& member : list.members) {
    const bool known = std::any_of(seen.status.members.begin(), seen.status.members.end(),
                                   [&](const MemberRecord& record) { return has_url(member, seen.spec, record); });
    if (known || member.name.empty()) continue;
    for (const auto& [key, node] : nodes.store().objects()) {
      MemberRecord record;
      record.name = member.name;
      record.host = client::name_of(*node);
      record.address = address_of(*node);
      if (has_url(member, seen.spec, record)) seen.status.members.push_back(record);
    }
  }
}

/// Whether the first member of a recovery listens on the port that clients do not know. In the last phase, that port is used only for a
/// member restored from a backup.
bool is_hidden_from_clients(const Observation& seen) {
  const auto& recovery = seen.status.recovery;
  if (!recovery || recovery->phase < Recovery::Phase::restore) return false;
  const auto pod = seen.pods.find(recovery->member);
  return recovery->phase != Recovery::Phase::restart || (pod != seen.pods.end() && pod->second.start == "restored");
}

}  // namespace

std::optional<WallTime> upgrade_asked(const ClusterStatus& status) {
  WallTime since;
  if (text_at(status.rest, {"targetVersion"}).empty() || !runtime::parse_rfc3339(text_at(status.rest, {"targetSince"}), since)) {
    return std::nullopt;
  }
  return since;
}

void Observer::note_refused_member() {
  no_member_before_ = runtime_.now() + std::min<Duration>(around_.settings.poll_interval, std::chrono::milliseconds(500));
}

Task<Result<Observation>> Observer::look(Json cluster) {
  Observation seen;
  seen.spec = cluster_spec_of(cluster);
  seen.status = cluster_status_of(cluster);
  seen.object = std::move(cluster);
  client::ListOptions options;
  options.namespace_name = client::namespace_of(seen.object);
  options.label_selector = "app=etcd,etcd_cluster=" + client::name_of(seen.object);
  auto listed = co_await around_.client.list_all(client::types::pods, options);
  if (!listed) co_return listed.error();
  if (seen.spec.tls) {
    CO_TRY(co_await read_certificates(seen));
  }
  for (const client::ObjectPointer& pod : listed.value().items) seen.pods[client::name_of(*pod)] = observation_of(*pod, around_.nodes);
  seen.client_port = is_hidden_from_clients(seen) ? seen.spec.recovery_port() : seen.spec.client_port;
  recall_from_pods(seen);
  co_await ask_members(seen);
  const Membership membership = co_await read_membership(seen);
  if (!membership.list) {
    CO_TRY(co_await look_for_promotions(seen));
  }
  see_members(seen, membership);
  note_times(seen);
  find_hosts(seen);
  const std::vector<ObservedMember>& members = seen.observation.members;
  const bool upgrade = std::any_of(members.begin(), members.end(),
                                   [&](const ObservedMember& member) { return member.listed && member.version != seen.spec.version; });
  if (seen.observation.created && (!seen.observation.leader_known || upgrade)) {
    CO_TRY(co_await look_for_backups(seen));
  }
  seen.observation.member_refused = no_member_before_ && runtime_.now() < *no_member_before_;
  co_return seen;
}

Task<Result<void>> Observer::look_for_backups(Observation& seen) {
  auto backups = co_await known_backups(around_.client, client::namespace_of(seen.object), client::name_of(seen.object));
  if (!backups) co_return backups.error();
  const KnownBackups& known = backups.value();
  seen.observation.backup_known = known.any_verified;
  // A new request has no targetSince yet.
  const auto asked = text_at(seen.status.rest, {"targetVersion"}) == seen.spec.version ? upgrade_asked(seen.status) : std::nullopt;
  seen.observation.backup_awaited = known.any_wanted && (!asked || !known.newest || *known.newest < *asked);
  co_return success();
}

Task<Result<void>> Observer::read_certificates(Observation& seen) {
  auto read = co_await client_certificates(around_.client, seen.object, *seen.spec.tls);
  if (!read) {
    around_.events.record(seen.object, types::clusters, client::EventType::warning, "CertificatesMissing", read.error().message);
    co_return read.error();
  }
  contacts_.show_certificate(std::move(read.value()));
  co_return success();
}

Task<void> Observer::ask(Observation& seen, std::string address) {
  runtime::Endpoint at{address, seen.client_port};
  MemberAnswer answer = co_await contacts_.ask(std::move(at), seen.spec.metrics_port, quorum_lost_since_.has_value());
  seen.answers[address] = std::move(answer);
}

Task<void> Observer::ask_members(Observation& seen) {
  // Members that are being stopped for a restore may serve until they terminate, and show which revision clients have reached.
  const auto& recovery = seen.status.recovery;
  const bool serves_still = recovery && !seen.pods.empty() && !recovery->requested_by.empty();
  if (recovery && recovery->phase < Recovery::Phase::restore && !serves_still) co_return;
  std::set<std::string> addresses;
  for (const MemberRecord& member : seen.status.members) addresses.insert(member.address);
  for (const auto& [name, pod] : seen.pods) {
    if (!pod.address.empty()) addresses.insert(pod.address);
  }
  contacts_.keep_only(addresses);
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup group(stop);
  for (const std::string& address : addresses) group.spawn("ask " + address, ask(seen, address));
  co_await group.join();
}

/// etcd blames any member that differs from the leader, but the leader may be the wrong one. No writes succeed under this alarm, so the
/// voters that report it can be compared. A voter that does not report it is behind, and its data may differ for that reason alone.
Task<void> Observer::compare_data(const Observation& seen, Membership& membership) {
  MembersByData by_data;
  std::size_t voters = 0;
  for (const client::Member& member : membership.list->members) {
    if (member.is_learner) continue;
    ++voters;
    const auto answer = std::find_if(seen.answers.begin(), seen.answers.end(), [&](const auto& entry) {
      return entry.second.answers && entry.second.status.header.member_id == member.id;
    });
    if (answer == seen.answers.end() || corrupt_members(answer->second.status).empty()) continue;
    const runtime::Endpoint at{answer->first, seen.client_port};
    auto hash = co_await contacts_.client(at).hash_kv(at);
    if (!hash) continue;
    by_data[{hash.value().header.revision, hash.value().hash}].push_back(member.id);
  }
  if (auto suspects = members_with_other_data(by_data, voters)) membership.corrupt = std::move(*suspects);
}

/// Reads the list from a member that just proved to be in contact with the quorum: others may have an older list.
Task<Observer::Membership> Observer::read_membership(Observation& seen) {
  Membership membership;
  ClusterStatus& status = seen.status;
  std::string from;
  for (const auto& [address, answer] : seen.answers) {
    char expected[32];
    std::snprintf(expected, sizeof expected, "%llx", static_cast<unsigned long long>(answer.status.header.cluster_id));
    if (!answer.linearizable || (!status.cluster_id.empty() && !status.recovery && status.cluster_id != expected)) continue;
    if (from.empty() || answer.status.leader == answer.status.header.member_id) from = address;
    status.revision_seen = std::max(status.revision_seen, answer.status.header.revision);
    Source source;
    source.at = runtime::Endpoint{address, seen.spec.client_port};
    source.revision = answer.status.header.revision;
    seen.sources.push_back(std::move(source));
  }
  if (status.recovery) revision_seen_at_.reset();  // the recovery's own writes do not count as clients' writes
  else if (!seen.sources.empty()) note_write_rate(status);
  std::stable_sort(seen.sources.begin(), seen.sources.end(), [](const Source& a, const Source& b) { return a.revision > b.revision; });
  if (!from.empty()) {
    const runtime::Endpoint at{from, seen.client_port};
    auto list = co_await contacts_.client(at).member_list();
    if (list) membership.list = std::move(list.value());
    membership.corrupt = corrupt_members(seen.answers[from].status);
    data_differs_ = !membership.corrupt.empty();
    if (data_differs_ && membership.list) co_await compare_data(seen, membership);
  }
  if (membership.list) seen.cluster_id = membership.list->header.cluster_id;
  else seen.sources.clear();
  // Publish the list only when it is complete: a backup may be choosing a member meanwhile.
  contacts_.sources = seen.sources;
  seen.data_differs = data_differs_;
  co_return membership;
}

void Observer::note_write_rate(ClusterStatus& status) {
  const Instant now = runtime_.beat_now();
  // Two observations may be only a millisecond apart, which is too short to see any writes.
  if (revision_seen_at_ && now - *revision_seen_at_ < around_.settings.poll_interval / 4) return;
  const Revision seen_before = std::min(std::exchange(revision_seen_, status.revision_seen), status.revision_seen);
  if (revision_seen_at_) {
    status.rest["revisionsPerSecond"] =
        static_cast<std::int64_t>(static_cast<double>(status.revision_seen - seen_before) / runtime::seconds(now - *revision_seen_at_));
  }
  revision_seen_at_ = now;
}

/// The operator may have crashed after promoting a learner but before recording that, and without a quorum there is no member list to
/// check. But before a promotion it notes in the identity ConfigMap that the member has data.
Task<Result<void>> Observer::look_for_promotions(Observation& seen) {
  const std::vector<MemberRecord>& members = seen.status.members;
  if (std::all_of(members.begin(), members.end(), [](const MemberRecord& record) { return record.voter; })) co_return runtime::success();
  const auto noted = co_await around_.client.get(client::types::config_maps, client::namespace_of(seen.object), identity_name(seen.object));
  if (!noted && noted.error().code != runtime::ErrorCode::not_found) co_return noted.error();
  for (const MemberRecord& record : members) {
    if (noted && !record.voter && find(noted.value(), {"data"}).contains(record.name)) seen.maybe_promoted.insert(record.name);
    // If the status was emptied, the ConfigMap also shows that the cluster was already created (E16, E23).
    if (noted && !record.seed && seen.status.cluster_id.empty()) seen.status.cluster_id = text_at(noted.value(), {"data", record.name});
  }
  co_return runtime::success();
}

ObservedMember Observer::see_member(const Observation& seen, const MemberRecord& record, const client::Member* entry,
                                    const std::set<MemberId>& corrupt) {
  ObservedMember member;
  member.name = record.name;
  member.host = record.host;
  member.recorded = true;
  member.learner = !record.voter && !seen.maybe_promoted.contains(record.name);
  const auto node = around_.nodes.store().find(record.host);
  member.host_exists = node != nullptr;
  if (node) member.zone = zone_of(*node);
  if (const auto pod = seen.pods.find(record.name); pod != seen.pods.end()) {
    member.pod = pod->second.state;
    member.data_lost = pod->second.data_lost;
    member.version = pod->second.version;
  }
  if (const auto found = seen.answers.find(record.address); found != seen.answers.end()) {
    const MemberAnswer& answer = found->second;
    // An old and a new member may have had the same address; the member ID shows which one answers.
    const bool is_it = entry == nullptr || entry->id == answer.status.header.member_id;
    member.answers = answer.answers && is_it;
    member.healthy = (answer.linearizable || answer.serializable) && is_it;
    if (member.answers && answer.status.is_learner && seen.maybe_promoted.contains(record.name)) member.learner = true;
    member.index = answer.status.raft_index;
    member.file_bytes = answer.status.db_size_bytes;
    member.used_bytes = answer.status.db_size_in_use_bytes;
    member.leader = member.healthy && answer.status.leader == answer.status.header.member_id;
    if (answer.answers && member.version.empty()) member.version = answer.status.version;
  }
  if (entry != nullptr) {
    member.listed = true;
    member.id = entry->id;
    member.started = !entry->name.empty();
    member.corrupt = corrupt.contains(entry->id);
  }
  return member;
}

void Observer::see_members(Observation& seen, const Membership& membership) {
  ClusterStatus& status = seen.status;
  ObservedCluster& observation = seen.observation;
  observation.created = !status.cluster_id.empty();
  observation.leader_known = membership.list.has_value();
  const auto entry_of = [&](const MemberRecord& record) -> const client::Member* {
    if (!membership.list) return nullptr;
    for (const client::Member& member : membership.list->members) {
      if (has_url(member, seen.spec, record) && (member.name.empty() || member.name == record.name)) return &member;
    }
    return nullptr;
  };
  if (membership.list) {
    recall_from_list(seen, *membership.list, around_.nodes);
    // Forget a member that was recorded but never added to etcd's list: the operator crashed in between.
    if (!status.recovery) {
      const auto is_forgotten = [&](const MemberRecord& record) {
        return observation.created && entry_of(record) == nullptr && !seen.pods.contains(record.name);
      };
      // It never had a pod, so its name is still unused.
      if (!status.members.empty() && status.members.back().name == text_at(status.rest, {"adding"}) &&
          is_forgotten(status.members.back())) {
        --status.next_member;
      }
      std::erase_if(status.members, is_forgotten);
    }
    status.rest.erase("adding");
    for (const MemberId id : membership.corrupt) {
      const std::vector<client::Member>& members = membership.list->members;
      if (std::none_of(members.begin(), members.end(), [&](const client::Member& member) { return member.id == id; })) {
        observation.stale_alarm = id;
      }
    }
  }
  for (MemberRecord& record : status.members) {
    const client::Member* const entry = entry_of(record);
    if (entry != nullptr) record.voter = !entry->is_learner;
    observation.members.push_back(see_member(seen, record, entry, membership.corrupt));
  }
  for (const auto& [name, pod] : seen.pods) {
    if (seen.member(name) != nullptr) continue;
    ObservedMember stray;
    stray.name = name;
    stray.host = pod.host;
    stray.pod = pod.state;
    observation.members.push_back(std::move(stray));
  }
}

/// Tracks how long each condition has lasted.
void Observer::note_times(Observation& seen) {
  ObservedCluster& observation = seen.observation;
  const Instant now = runtime_.now();
  // Members may have been back between two observations that are far apart, so restart the timers as a new leader would.
  const Duration gap_max =
      std::max(around_.settings.policy.unhealthy_after, 2 * around_.settings.poll_interval + 4 * around_.settings.probe_timeout);
  if (now - std::exchange(looked_, now) > gap_max) {
    unhealthy_since_.clear();
    quorum_lost_since_.reset();
  }
  // After a lost quorum, every member gets the full time to come back: its silence during the loss does not count (E12).
  if (observation.leader_known && quorum_lost_since_) unhealthy_since_.clear();
  // An earlier leader may have started a defragmentation that is still running.
  const Json& defragmentation = find(seen.status.rest, {"defragmentation"});
  WallTime silent_until;
  const bool one_is_silent =
      runtime::parse_rfc3339(text_at(defragmentation, {"silentUntil"}), silent_until) && runtime_.wall_now() < silent_until;
  for (ObservedMember& member : observation.members) {
    if (!member.recorded) continue;
    if (member.healthy || (one_is_silent && member.name == text_at(defragmentation, {"member"}))) unhealthy_since_.erase(member.name);
    else member.unhealthy_for = now - unhealthy_since_.try_emplace(member.name, now).first->second;
    if (member.listed && !member.started) member.unstarted_for = now - unstarted_since_.try_emplace(member.name, now).first->second;
  }
  std::erase_if(unhealthy_since_, [&](const auto& entry) { return seen.member(entry.first) == nullptr; });
  std::erase_if(unstarted_since_, [&](const auto& entry) { return seen.member(entry.first) == nullptr; });
  if (WallTime last; runtime::parse_rfc3339(text_at(defragmentation, {"lastAttempt"}), last)) {
    observation.defragmented_for = runtime_.wall_now() - last;
  }
  // A jump of the wall clock must not end the pause, so count it from when the attempt was first observed. Dates are in whole seconds.
  const std::string attempt = text_at(defragmentation, {"lastAttempt"});
  if (std::exchange(defragmentation_seen_, attempt) != attempt) defragmented_after_ = now;
  if (observation.defragmented_for && defragmented_after_) {
    observation.defragmented_for = std::min(*observation.defragmented_for, now - *defragmented_after_ + std::chrono::seconds(1));
  }
  // Dated by a clock that was ahead: the pause, and the member's silence, count from now.
  if (observation.defragmented_for && *observation.defragmented_for < Duration::zero()) {
    Json& note = seen.status.rest["defragmentation"];
    note["lastAttempt"] = runtime::format_rfc3339(runtime_.wall_now());
    if (one_is_silent) note["silentUntil"] = runtime::format_rfc3339(silent_until + *observation.defragmented_for);
  }
  observation.defragment_failures = static_cast<int>(integer_at(defragmentation, {"failures"}));
  if (!observation.created || observation.leader_known) {
    quorum_lost_since_.reset();
  } else if (!quorum_lost_since_) {
    // The loss may have begun before this operator started, so continue its grace period. The status holds a duration rather than a time,
    // since the clocks of two hosts may be far apart.
    quorum_lost_since_ = now - std::chrono::seconds(integer_at(seen.object, {"status", "quorumLostSeconds"}));
  }
  if (quorum_lost_since_) observation.quorum_lost_for = now - *quorum_lost_since_;
  const std::string episode = "r" + std::to_string(seen.status.recovery_count + 1);
  observation.recovery_approved = seen.spec.auto_recover || client::annotation(seen.object, annotation_approve) == episode;
}

void Observer::find_hosts(Observation& seen) {
  const ClusterSpec& spec = seen.spec;
  std::vector<ObservedHost>& hosts = seen.observation.hosts;
  std::map<std::string, std::size_t> crowd;
  std::set<std::string> taken;
  for (const ObservedMember& member : seen.observation.members) {
    if (!member.recorded && member.pod == PodState::none) continue;
    taken.insert(member.host);
    if (member.recorded && member.listed) ++crowd[member.zone];  // a record remains if the response to a removal was lost
  }
  for (const auto& [key, pod] : around_.members.store().objects()) {
    const Json& containers = list_at(*pod, {"spec", "containers"});
    if (containers.empty()) continue;
    for (const Json& port : list_at(containers.front(), {"ports"})) {
      const auto number = integer_at(port, {"containerPort"});
      if (number == spec.client_port || number == spec.peer_port) taken.insert(client::annotation(*pod, annotation_host));
    }
  }
  for (const auto& [key, node] : around_.nodes.store().objects()) {
    const std::string name = client::name_of(*node);
    if (taken.contains(name) || client::is_deleting(*node) || !client::is_node_ready(*node) || bool_at(*node, {"spec", "unschedulable"})) {
      continue;
    }
    const Json& labels = client::labels_of(*node);
    const bool chosen = std::all_of(spec.node_selector.items().begin(), spec.node_selector.items().end(), [&](const auto& wanted) {
      return wanted.value().is_string() && text_at(labels, {wanted.key()}, "\n") == wanted.value().template get<std::string>();
    });
    if (!chosen) continue;
    const Json& taints = list_at(*node, {"spec", "taints"});
    const bool open = std::all_of(taints.begin(), taints.end(), [&](const Json& taint) {
      return text_at(taint, {"effect"}) == "PreferNoSchedule" || client::tolerates(spec.tolerations, taint);
    });
    ObservedHost host;
    host.name = name;
    host.address = address_of(*node);
    host.zone = zone_of(*node);
    if (open && !host.address.empty()) hosts.push_back(std::move(host));
  }
  const Instant now = runtime_.now();
  std::erase_if(failed_hosts_, [&](const auto& entry) { return now - entry.second > failed_host_time; });
  std::stable_sort(hosts.begin(), hosts.end(), [&](const ObservedHost& a, const ObservedHost& b) {
    return std::pair(failed_hosts_.count(a.name), crowd[a.zone]) < std::pair(failed_hosts_.count(b.name), crowd[b.zone]);
  });
}

}  // namespace skidpad::controllers::etcd_operator
