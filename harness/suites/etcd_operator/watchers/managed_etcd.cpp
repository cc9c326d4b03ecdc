#include "harness/suites/etcd_operator/watchers/managed_etcd.hpp"

#include "harness/cluster/managed_etcd.hpp"
#include "harness/history/etcd_events.hpp"
#include "harness/history/etcd_patience.hpp"
#include "harness/scenario/running/api_news.hpp"
#include "harness/suites/etcd_operator/events.hpp"
#include "harness/suites/etcd_operator/faults/etcd_operator_fault.hpp"
#include "harness/suites/etcd_operator/faults/member_certificates.hpp"

namespace skidpad::scenario {
namespace {

using runtime::Result;
using runtime::success;
using namespace std::chrono_literals;

constexpr const auto& namespace_name = cluster::managed_etcd_namespace;
constexpr const auto& cluster_name = cluster::managed_etcd_cluster;
constexpr const auto& backup_name = cluster::managed_etcd_backup;
constexpr std::uint16_t client_port = 2379;
constexpr Duration ask_operator_time_max = 1s;
const client::ResourceType restores{"etcd.database.coreos.com", "v1beta2", "etcdrestores", "EtcdRestore", client::Scope::namespaced};

std::string flag(const char* name, Duration duration) {
  return std::string(name) + std::to_string(std::chrono::duration_cast<std::chrono::milliseconds>(duration).count());
}

}  // namespace

ManagedEtcdWatch::ManagedEtcdWatch(runtime::Runtime& runtime, client::KubernetesClient& admin, const cluster::ClusterAssets& assets,
                                   history::Recorder& recorder, Instant start, client::machines::MachineProviderClient& machines,
                                   ManagedEtcdSettings settings, const history::Timers& timers, Duration poll_interval, Duration grace,
                                   Duration backup_every, const ClusterView& view)
    : runtime_(runtime),
      admin_(admin),
      assets_(assets),
      recorder_(recorder),
      start_(start),
      machines_(machines),
      settings_(settings),
      timers_(timers),
      poll_interval_(poll_interval),
      grace_(grace),
      backup_every_(backup_every),
      view_(view),
      backups_(admin, view, recorder, start),
      log_(runtime, recorder, start) {
  health_.wanted = settings_.size;
}

client::EtcdClientOptions ManagedEtcdWatch::client_options() const {
  client::EtcdClientOptions options;
  options.tls = tls_;
  for (const cluster::NodePlan& node : assets_.plan.nodes) {
    if (node.worker && !node.etcd) options.endpoints.push_back(runtime::Endpoint{node.address, client_port});
  }
  return options;
}

bool ManagedEtcdWatch::has_work_left() const {
  if (!members_.serves || !status_ || status_->paused) return false;
  return is_pod_ending_ || backups_.is_overdue() ||
         (members_.members.size() > 1 && !status_->degraded &&
          std::ranges::any_of(members_.members, &history::EtcdMembers::Member::fragmented));
}

Task<Result<void>> ManagedEtcdWatch::read_certificates(Instant due) {
  auto tls = co_await fault::read_member_certificates(admin_);
  while (!tls && runtime_.now() < due) {
    co_await runtime_.sleep_for(200ms);
    tls = co_await fault::read_member_certificates(admin_);
  }
  if (!tls) co_return tls.error();
  tls_ = std::move(tls.value());
  co_return success();
}

Task<Result<void>> ManagedEtcdWatch::create(std::string version, Instant due, const cluster::ExistingCluster* existing) {
  std::vector<std::pair<client::ResourceType, Json>> objects;
  Json object;
  object["metadata"] = {{"name", cluster_name}, {"namespace", namespace_name}};
  object["spec"] = {
      {"size", settings_.size},
      {"version", std::move(version)},
      {"pod",
       {{"nodeSelector", {{"node-role.kubernetes.io/worker", ""}}},
        {"etcdArguments",
         {flag("--heartbeat-interval=", timers_.etcd_heartbeat_interval), flag("--election-timeout=", timers_.etcd_election_timeout)}}}},
      {"recovery", {{"grace", runtime::format_go_duration(grace_)}, {"autoRecover", settings_.auto_recover}}}};
  if (existing != nullptr)
    object["spec"]["pod"].erase("nodeSelector");  // its workers have no such label; taints keep members off the other nodes
  if (settings_.tls) object["spec"]["TLS"] = Json::object();
  objects.emplace_back(fault::etcd_clusters, object);
  if (backup_every_ > Duration::zero()) {
    const auto seconds = std::max<std::int64_t>(1, std::chrono::duration_cast<std::chrono::seconds>(backup_every_).count());
    std::string store = cluster::object_store_address;
    if (existing != nullptr) {
      CO_TRY(const Json service, co_await admin_.get(client::types::services, namespace_name, "object-store"));
      store = runtime::text_at(service, {"spec", "clusterIP"});
    }
    object["metadata"]["name"] = backup_name;
    object["spec"] = {{"clusterName", cluster_name},
                      {"storageType", "S3"},
                      {"s3",
                       {{"path", std::string(cluster::object_store_bucket) + "/etcd"},
                        {"endpoint", "http://" + store + ":" + std::to_string(cluster::object_store_port)},
                        {"awsSecret", "object-store"}}},
                      {"backupPolicy", {{"backupIntervalInSecond", seconds}, {"maxBackups", 5}}}};
    objects.emplace_back(fault::etcd_backups, object);
  }
  for (auto& [type, wanted] : objects) {
    wanted["apiVersion"] = type.api_version();
    wanted["kind"] = type.kind;
    cluster::ObjectUndo undo = cluster::undo_of_creation(existing, type, wanted);
    auto noted = co_await cluster::write_down(admin_, existing, std::move(undo));
    if (!noted) co_return noted;
    for (;;) {
      auto created = co_await admin_.create(type, wanted);
      if (created || created.error().code == runtime::ErrorCode::already_exists) break;
      // The operator makes the definitions when it first leads.
      if (runtime_.now() >= due) co_return runtime::wrap(created.error(), "creating " + type.kind);
      co_await runtime_.sleep_for(200ms);
    }
  }
  if (settings_.tls) co_return co_await read_certificates(due);
  co_return success();
}

Task<void> ManagedEtcdWatch::ask(std::string address) {
  auto& client = clients_[address];
  if (!client) {
    client::EtcdClientOptions options;
    options.endpoints = {runtime::Endpoint{address, client_port}};
    options.tls = tls_;
    options.connect_timeout = options.request_timeout = ask_operator_time_max;
    client = std::make_unique<client::EtcdClient>(runtime_, std::move(options));
  }
  Seen seen;
  auto status = co_await client->status(runtime::Endpoint(client->options().endpoints.front()));
  if (status) {
    seen.status = std::move(status.value());
    client::RangeRequest question = client::RangeRequest::one("traffic/health");
    auto read = co_await client->range(std::move(question));
    seen.healthy = read.has_value();
    if (read) seen.status.header.revision = read.value().header.revision;
    seen_[address] = std::move(seen);
  } else {
    seen_.erase(address);
  }
}

Task<bool> ManagedEtcdWatch::look() {
  const client::Revision newest_before = revision_newest_;
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup group(stop);
  std::map<std::string, std::string> node_at, zone_of;
  for (const cluster::NodePlan& node : assets_.plan.nodes) {
    if (!node.worker || node.etcd) continue;
    node_at[node.address] = node.name;
    zone_of[node.name] = node.zone;
    group.spawn("ask", ask(node.address));
  }
  for (const std::string& name : view_.worker_names()) {  // a healer brings some that no plan has
    const auto is_planned = [&name](const cluster::NodePlan& node) { return node.name == name; };
    if (std::any_of(assets_.plan.nodes.begin(), assets_.plan.nodes.end(), is_planned)) continue;
    const std::string address = view_.node_address(name);
    if (!address.empty() && node_at.insert_or_assign(address, name).second) group.spawn("ask", ask(address));
  }
  co_await group.join();
  // A copy beside it is another cluster, but one that is begun again has another ID, too.
  const bool same = std::any_of(seen_.begin(), seen_.end(),
                                [&](const auto& one) { return one.second.healthy && one.second.status.header.cluster_id == cluster_id_; });
  std::string from;
  for (const auto& [address, seen] : seen_) {
    if (!seen.healthy || (same && seen.status.header.cluster_id != cluster_id_)) continue;
    if (from.empty() || seen.status.leader == seen.status.header.member_id) from = address;
  }
  leader_node_.reset();
  const history::EtcdMembers nobody_serves{.wanted = settings_.size};
  history::EtcdMembers told = nobody_serves;
  std::size_t healthy = 0;
  if (from.empty()) {
    list_from_.clear();
    listed_.clear();
  } else {
    auto list = co_await clients_[from]->member_list();
    if (!list) co_return true;
    std::set<std::pair<client::MemberId, bool>> listed;
    for (const client::Member& member : list.value().members) listed.emplace(member.id, member.is_learner);
    // After an outage there is nothing to compare with, and one more look would wait for the members that are still off.
    const bool changed = !list_from_.empty() && (list_from_ != from || listed != last_list_);
    last_list_ = std::move(listed);
    list_from_ = from;
    if (changed) co_return false;
    note_joined(list.value());
    lead_watcher_to(from);
    cluster_id_ = list.value().header.cluster_id;
    nodes_.clear();
    told.serves = true;
    told.cluster_id = std::to_string(list.value().header.cluster_id);
    for (const client::Member& member : list.value().members) {
      bool answers = false, fragmented = false;
      std::string on, version;
      for (const auto& [address, node] : node_at) {
        if (std::none_of(member.peer_urls.begin(), member.peer_urls.end(),
                         [&](const std::string& url) { return url.find("//" + address + ":") != std::string::npos; }))
          continue;
        on = node;
        const auto seen = seen_.find(address);
        if (seen == seen_.end() || seen->second.status.header.member_id != member.id) continue;
        answers = seen->second.healthy;
        version = seen->second.status.version;
        const std::int64_t file = seen->second.status.db_size_bytes, used = seen->second.status.db_size_in_use_bytes;
        fragmented = file >= history::etcd_defragment_bytes_min && (file - used) * 100 >= history::etcd_defragment_percent * file;
        if (answers && seen->second.status.leader == member.id) leader_node_ = node;
        if (answers) note_revision(newest_before, seen->second.status.header.revision);
      }
      if (!on.empty()) nodes_.push_back(on);
      if (answers && !member.is_learner && (wanted_version_.empty() || version == wanted_version_)) ++healthy;
      told.members.push_back({.id = client::to_text(member.id),
                              .name = member.name,
                              .node = on,
                              .zone = zone_of[on],
                              .version = version,
                              .voter = !member.is_learner,
                              .healthy = answers,
                              .leader = leader_node_ == on,
                              .fragmented = fragmented,
                              .unlearned = unlearned_.contains(member.id)});
    }
    std::set<std::string> zones;
    for (const auto& [node, zone] : zone_of) zones.insert(zone);
    if (!zones.contains("")) told.zones = std::ssize(zones);
    for (const std::string& alarm : seen_[from].status.errors) {  // "memberID:1234 alarm:CORRUPT ", or since 3.5.7 "alarm:CORRUPT "
      if (alarm.find("CORRUPT") == std::string::npos) continue;
      told.alarm = true;
      if (!alarm.starts_with("memberID:")) continue;
      const auto& members = list.value().members;
      if (std::none_of(members.begin(), members.end(), [&](const client::Member& member) {
        return alarm.find(":" + std::to_string(static_cast<std::uint64_t>(member.id)) + " ") != std::string::npos;
      }))
        told.alarm_of_nobody = true;
    }
  }
  health_.healthy = restoring_ ? 0 : healthy;
  // A restore may be over between two looks, and nobody has served during it.
  if (!from.empty() && members_.serves && members_.cluster_id != told.cluster_id) tell_members(nobody_serves);
  tell_members(std::move(told));
  co_return true;
}

void ManagedEtcdWatch::tell_members(history::EtcdMembers told) {
  if (!told.serves && members_.serves) members_before_ = members_.members;
  members_ = told;
  log_.tell(cluster_name, std::move(told));
}

/// It knows the first workers, all of which may have been replaced.
void ManagedEtcdWatch::lead_watcher_to(const std::string& address) {
  if (!watcher_) return;
  client::EtcdClientOptions options = watcher_->options();
  const auto serves = [this](const runtime::Endpoint& known) { return seen_.contains(known.address) && seen_.at(known.address).healthy; };
  if (std::any_of(options.endpoints.begin(), options.endpoints.end(), serves)) return;
  options.endpoints.insert(options.endpoints.begin(), runtime::Endpoint{address, client_port});
  watcher_->replace_options(std::move(options));
}

/// Two steps of an operator are a tenth of its beat apart: whoever looks more often sees each learner.
void ManagedEtcdWatch::note_joined(const client::MemberList& list) {
  const bool looked_lately = !listed_.empty() && runtime_.now() - listed_at_ < timers_.healer_poll_interval / 10;
  std::set<client::MemberId> listed;
  for (const client::Member& member : list.members) {
    listed.insert(member.id);
    if (looked_lately && !member.is_learner && !listed_.contains(member.id)) unlearned_.insert(member.id);
  }
  listed_ = std::move(listed);
  listed_at_ = runtime_.now();
}

/// Reads are linearizable: one that began after another ended cannot show less than that one did.
void ManagedEtcdWatch::note_revision(client::Revision newest_before, client::Revision seen) {
  if (seen < newest_before) {
    recorder_.event(now(), cluster_name, history::EtcdRevisionBack{.from = newest_before, .to = seen});
    revision_newest_ = seen;
    return;
  }
  revision_newest_ = std::max(revision_newest_, seen);
}

/// A watcher as any client has one: it goes on from where it was, and lists again when it is told that this is gone.
Task<void> ManagedEtcdWatch::watch() {
  client::EtcdClientOptions options = client_options();
  options.connect_timeout = options.request_timeout = ask_operator_time_max;
  options.watch_probe_interval = 2s;
  options.watch_probe_timeout = ask_operator_time_max;
  watcher_ = std::make_unique<client::EtcdClient>(runtime_, std::move(options));
  client::Revision next = 0;
  for (;;) {
    client::WatchRequest request = client::WatchRequest::prefix("traffic/");
    request.start_revision = next;
    client::EtcdWatch watch = watcher_->watch(std::move(request));
    for (;;) {
      auto batch = co_await watch.next();
      if (batch) continue;
      if (batch.error().code == runtime::ErrorCode::gone) {
        recorder_.event(now(), cluster_name,
                        history::EtcdRelist{.newest = watch.next_revision() - 1, .compacted = watch.compact_revision()});
        next = watch.compact_revision();
      }
      break;
    }
    co_await runtime_.sleep_for(200ms);
  }
}

Task<std::optional<suites::etcd_operator::MemberPods>> ManagedEtcdWatch::list_objects() {
  client::ListOptions options;
  options.namespace_name = namespace_name;
  options.label_selector = std::string("etcd_cluster=") + cluster_name;
  auto pods = co_await admin_.list_all(client::types::pods, std::move(options));
  if (!pods) co_return std::nullopt;
  suites::etcd_operator::MemberPods told;
  for (const client::ObjectPointer& pod : pods.value().items) {
    told.pods.push_back({client::name_of(*pod), client::uid_of(*pod), runtime::text_at(*pod, {"spec", "nodeName"}),
                         runtime::text_at(*pod, {"status", "phase"}), client::is_deleting(*pod)});
  }
  if (!settings_.tls) co_return told;
  client::ListOptions beside_it;
  beside_it.namespace_name = namespace_name;
  auto secrets = co_await admin_.list_all(client::types::secrets, std::move(beside_it));
  if (!secrets) co_return std::nullopt;
  for (const client::ObjectPointer& secret : secrets.value().items) {
    if (client::name_of(*secret).starts_with(std::string(cluster_name) + "-")) told.secrets.push_back(client::name_of(*secret));
  }
  co_return told;
}

Task<bool> ManagedEtcdWatch::look_at_objects() {
  const auto objects = co_await list_objects();  // before the status: a recovery is written there before it stops a pod
  is_pod_ending_ = objects && std::ranges::any_of(objects->pods, &suites::etcd_operator::MemberPods::Pod::deleting);
  auto object = co_await admin_.get(fault::etcd_clusters, namespace_name, cluster_name);
  if (object) {
    settings_.size = static_cast<std::uint32_t>(runtime::integer_at(object.value(), {"spec", "size"}, settings_.size));
    health_.wanted = settings_.size;
    wanted_version_ = runtime::text_at(object.value(), {"spec", "version"});
    tell_status(object.value());
    const Json& done = runtime::find(object.value(), {"status", "lastRecovery"});
    if (done.is_object() && done != told_recovery_) {
      told_recovery_ = done;
      history::EtcdRecovery recovery;
      history::EventFields::read(done, recovery);
      recovered_for_.insert(recovery.requested_by);
      recorder_.event(now(), history::EtcdRecovery::kind, cluster_name, done);  // with what else the operator says of it
      co_await look_at_old_data(std::move(recovery));
    }
  }
  if (!object && status_) {  // while no API answers nothing is claimed
    status_->available = false;
    status_->ready = 0;
    if (status_->phase == "Running") status_->phase = "";
    log_.tell(cluster_name, *status_);
  }
  if (objects) log_.tell(cluster_name, *objects);
  const bool has_restores = co_await look_at_restores();
  co_return has_restores&& object&& objects.has_value();
}

Task<void> ManagedEtcdWatch::look_at_old_data(history::EtcdRecovery recovery) {
  const std::string& id = recovery.id;
  suites::etcd_operator::OldData told{.recovery = id};
  for (const history::EtcdMembers::Member& member : members_before_) {
    const std::string name = member.name, node = member.node;
    if (name.empty()) continue;  // it has never run
    const std::string data = std::string(cluster::managed_etcd_data_directory) + "/" + namespace_name + "/" + cluster_name;
    auto files = co_await machines_.list_files(node, data);
    if (!files) continue;
    // The survivor goes on with its data, so that only a copy is as it was.
    const bool goes_on = name == recovery.member;
    if (goes_on && recovery.from_backup) continue;  // a new one, which fell silent before we heard of the recovery
    const std::string kept_in = data + "/" + name + (goes_on ? ".before-" : "/member/");
    bool kept = false;
    for (const auto& [path, mode] : files.value()) {
      if (!path.starts_with(kept_in)) continue;
      const std::string copy = path.substr(0, path.find('/', kept_in.size()));
      kept |= !goes_on || copy_made_for_.try_emplace(node + copy, id).first->second == id || copy.ends_with(id);
    }
    told.members.push_back({name, node, kept});
  }
  recorder_.event(now(), cluster_name, std::move(told));
}

/// What the operator says of it, which people and other controllers go by.
void ManagedEtcdWatch::tell_status(const Json& object) {
  const bool available = client::condition_status(object, "Available") == "True";
  const bool recovering = runtime::find(object, {"status", "recovery"}).is_object();
  const std::string episode = "r" + std::to_string(runtime::integer_at(object, {"status", "recoveryCount"}) + (recovering ? 0 : 1));
  const bool approved = client::annotation(object, fault::annotation_approve) == episode;
  status_ = {.generation = runtime::integer_at(object, {"metadata", "generation"}),
             .paused = runtime::bool_at(object, {"spec", "paused"}),
             .may_recover = approved || runtime::bool_at(object, {"spec", "recovery", "autoRecover"}),
             .grace = runtime::text_at(object, {"spec", "recovery", "grace"}),
             .wanted_version = runtime::text_at(object, {"spec", "version"}),
             .available = available,
             .degraded = client::condition_status(object, "Degraded") == "True",
             .progressing = client::condition_status(object, "Progressing") == "True",
             .said_paused = runtime::bool_at(object, {"status", "controlPaused"}),
             .phase = runtime::text_at(object, {"status", "phase"}),
             .version = runtime::text_at(object, {"status", "currentVersion"}),
             .ready = runtime::integer_at(object, {"status", "readyCount"}),
             .voters = runtime::integer_at(object, {"status", "size"}),
             .ready_members = runtime::list_at(object, {"status", "members", "ready"}).get<std::vector<std::string>>(),
             .defragments = runtime::find(object, {"status", "defragmentation"}).contains("silentUntil"),
             .defragment_failures = runtime::integer_at(object, {"status", "defragmentation", "failures"})};
  log_.tell(cluster_name, *status_);
}

Task<bool> ManagedEtcdWatch::look_at_restores() {
  client::ListOptions options;
  options.namespace_name = namespace_name;
  auto listed = co_await admin_.list_all(restores, std::move(options));
  if (!listed) co_return false;
  restoring_ = false;
  for (const client::ObjectPointer& restore : listed.value().items) {
    const std::string name = client::name_of(*restore), phase = runtime::text_at(*restore, {"status", "phase"});
    const std::string uid = client::uid_of(*restore);
    const std::int64_t revision = runtime::integer_at(*restore, {"status", "snapshotRevision"});
    const std::string cluster = runtime::text_at(*restore, {"spec", "etcdCluster", "name"});
    // Without a backup it has not begun, and that recovery was a namesake's. The recoveries of a copy are not watched.
    const bool has_run = revision > 0 && (cluster != cluster_name || recovered_for_.contains("EtcdRestore/" + name));
    restoring_ |= phase != "Finished" && !(phase == "Failed" && has_run);
    const auto known = restore_phases_.find(uid);
    if (known != restore_phases_.end() && known->second == phase) continue;
    restore_phases_[uid] = phase;
    recorder_.event(now(), name,
                    suites::etcd_operator::RestoreStatus{.uid = uid,
                                                         .phase = phase,
                                                         .cluster = cluster,
                                                         .reason = runtime::text_at(*restore, {"status", "reason"}),
                                                         .revision = revision});
  }
  co_return true;
}

Task<void> ManagedEtcdWatch::run() {
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup group(stop);
  group.spawn("watch", watch());
  if (backup_every_ > Duration::zero()) group.spawn("watch_backups", backups_.run(poll_interval_));  // beside the rest: a store may be slow
  ApiNews news(admin_, [this] { return view_.is_api_sound(); }, stop);
  news.follow(client::types::pods, namespace_name, std::string("etcd_cluster=") + cluster_name);
  news.follow(fault::etcd_clusters, namespace_name);
  news.follow(restores, namespace_name);
  if (settings_.tls) news.follow(client::types::secrets, namespace_name);
  for (;;) {
    for (int tries = 0; tries < 3; ++tries) {
      const bool settled = co_await look();
      if (settled) break;
    }
    if (news.take()) {
      const bool is_read = co_await look_at_objects();
      if (!is_read) news.put_back();
    }
    co_await runtime_.sleep_for(poll_interval_);
  }
}

}  // namespace skidpad::scenario
