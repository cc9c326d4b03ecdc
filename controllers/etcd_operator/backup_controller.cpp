#include "controllers/etcd_operator/backup_controller.hpp"

#include <cmath>

#include "controllers/etcd_operator/snapshot_file.hpp"
#include "harness/client/etcd/keys_hash.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/sha256.hpp"

namespace skidpad::controllers::etcd_operator {

using client::StoredObject;
using runtime::Error;
using runtime::ErrorCode;
using runtime::find;
using runtime::integer_at;
using runtime::list_at;
using runtime::success;
using runtime::text_at;
using std::chrono::seconds;

namespace {

constexpr std::int64_t interval_seconds_default = 900;

std::optional<WallTime> wall_time_at(const Json& object, std::initializer_list<std::string_view> path) {
  WallTime time;
  if (!runtime::parse_rfc3339(text_at(object, path), time)) return std::nullopt;
  return time;
}

bool is_periodic(const Json& backup) { return find(backup, {"spec", "backupPolicy"}).is_object(); }
Duration interval_of(const Json& backup) { return seconds(integer_at(backup, {"spec", "backupPolicy", "backupIntervalInSecond"}, interval_seconds_default)); }
Duration timeout_of(const Json& backup) { return seconds(integer_at(backup, {"spec", "backupPolicy", "timeoutInSecond"}, 60)); }

Task<Result<std::string>> read_secret(client::KubernetesClient& client, std::string namespace_name, std::string name, std::string key) {
  auto secret = co_await client.get(client::types::secrets, namespace_name, name);
  if (!secret) co_return runtime::wrap(secret.error(), "spec.s3.awsSecret");
  std::string value;
  const std::string encoded = text_at(secret.value(), {"data", key});
  if (encoded.empty() || !runtime::base64_decode(encoded, value)) co_return Error(ErrorCode::invalid, "spec.s3.awsSecret: Secret " + name + " has no readable key " + key);
  co_return value;
}

}  // namespace

Task<Result<BackupPlace>> open_place(client::KubernetesClient& client, Json backup) {
  BackupPlace place;
  const std::string own = client::namespace_of(backup) + "." + text_at(backup, {"spec", "clusterName"});
  if (text_at(backup, {"spec", "storageType"}) == "Directory") {
    const std::string path = text_at(backup, {"spec", "directory", "path"});
    if (path.empty()) co_return Error(ErrorCode::invalid, "spec.directory.path is missing");
    place.store = client::open_directory(client.runtime(), path);
    place.prefix = own;
    place.source["directory"]["path"] = path;
    co_return place;
  }
  const Json& s3 = find(backup, {"spec", "s3"});
  if (!s3.is_object()) co_return Error(ErrorCode::invalid, "spec.s3 is missing");
  const std::string path = text_at(s3, {"path"}), secret = text_at(s3, {"awsSecret"}), namespace_name = client::namespace_of(backup);
  client::S3Options options;
  options.endpoint = text_at(s3, {"endpoint"});
  options.region = text_at(s3, {"region"}, "us-east-1");
  options.bucket = path.substr(0, path.find('/'));
  options.timeout = timeout_of(backup);
  CO_TRY(options.credentials.access_key_id, co_await read_secret(client, namespace_name, secret, "accessKeyID"));
  CO_TRY(options.credentials.secret_access_key, co_await read_secret(client, namespace_name, secret, "secretAccessKey"));
  std::string folder = path.find('/') == std::string::npos ? "" : path.substr(path.find('/') + 1);
  if (!folder.empty() && folder.back() != '/') folder += '/';
  place.prefix = folder + own;
  place.source["s3"] = {{"endpoint", options.endpoint}, {"region", options.region}, {"bucket", options.bucket}, {"awsSecret", secret}};
  auto store = co_await client::open_s3(client.runtime(), options);
  if (!store) co_return store.error();
  place.store = std::move(store.value());
  co_return place;
}

std::optional<Duration> due_in(const Json& backup, WallTime now) {
  const auto attempt = wall_time_at(backup, {"status", "lastAttemptDate"});
  const bool succeeded = runtime::bool_at(backup, {"status", "succeeded"});
  if (succeeded && !is_periodic(backup)) return std::nullopt;
  // A clock that was set back must not put the next backup off for ever.
  if (!attempt || *attempt > now) return Duration::zero();
  if (!is_periodic(backup)) {
    // A one-shot that failed is tried again, ever more seldom.
    const auto failures = std::clamp<std::int64_t>(integer_at(backup, {"status", "consecutiveFailures"}), 1, 6);
    return std::max<Duration>(Duration::zero(), *attempt + seconds(5) * (std::int64_t{1} << (failures - 1)) - now);
  }
  // Counted from the object's creation: however long a backup takes, those after it keep to the schedule (K3).
  const Duration interval = interval_of(backup), before = *attempt - client::created_at(backup).value_or(*attempt);
  Duration wait = interval - std::max<Duration>(Duration::zero(), before) % interval;
  if (!succeeded) {
    // A missed backup is made good within a minute, but a store that is down is not hammered.
    const auto failures = std::clamp<std::int64_t>(integer_at(backup, {"status", "consecutiveFailures"}), 1, 4);
    wait = std::min<Duration>(wait, seconds(5) * (std::int64_t{1} << (failures - 1)));
  }
  return std::max<Duration>(Duration::zero(), *attempt + wait - now);
}

std::vector<std::string> to_prune(const std::vector<StoredObject>& objects, const std::string& prefix, std::size_t keep_count, const std::string& keep) {
  std::vector<BackupName> ours;
  for (const StoredObject& object : objects) {
    BackupName name;
    if (BackupName::parse(object.name, prefix, name)) ours.push_back(std::move(name));
  }
  std::sort(ours.begin(), ours.end(), [](const BackupName& a, const BackupName& b) { return std::tie(a.revision, a.time) < std::tie(b.revision, b.time); });
  std::vector<std::string> names;
  if (ours.size() <= keep_count) return names;
  for (std::size_t i = 0; i + keep_count < ours.size(); ++i) {
    if (ours[i].text() != keep) names.push_back(ours[i].text());
  }
  return names;
}

Task<Result<std::string>> BackupController::snapshot(client::EtcdClientOptions options, std::string path, Taken& taken) {
  const runtime::Endpoint at = options.endpoints.front();
  client::EtcdClient etcd(runtime_, std::move(options));
  auto status = co_await etcd.status(at);
  if (!status) co_return runtime::wrap(status.error(), "asking " + runtime::to_text(at));
  CO_TRY(runtime_.disk().make_directories(runtime::parent_path(path)));
  auto size = co_await etcd.save_snapshot(at, path);
  if (!size) co_return size.error();
  auto bytes = runtime_.disk().read(path);
  (void)runtime_.disk().remove(path);
  if (!bytes) co_return bytes.error();
  CO_TRY(check_snapshot(bytes.value()));
  // The status was read before the snapshot: it holds at least this revision.
  taken.revision = status.value().header.revision;
  taken.version = status.value().version;
  auto hash = co_await hash_of_keys(etcd, taken.revision);
  if (hash) taken.keys_hash = std::move(hash.value());
  co_return std::move(bytes.value());
}

Task<Result<BackupController::Taken>> BackupController::take(Json backup, Cluster controller) {
  const std::string cluster_name = text_at(backup, {"spec", "clusterName"});
  auto cluster = co_await around_.client.get(types::clusters, namespace_, cluster_name);
  if (!cluster) co_return runtime::wrap(cluster.error(), "spec.clusterName");
  auto place = co_await open_place(around_.client, backup);
  if (!place) co_return place.error();

  Taken taken;
  Result<std::string> bytes = Error(ErrorCode::unavailable, "no healthy member to take a backup from");
  // The newest first; a member that does not deliver fails no backup while another does (K2).
  const std::vector<Source> sources = controller ? controller->contacts().sources : std::vector<Source>();
  for (const Source& source : sources) {
    client::EtcdClientOptions options = controller->contacts().options(source.at, timeout_of(backup) / static_cast<std::int64_t>(sources.size() + 1));
    bytes = co_await snapshot(std::move(options), "/tmp/etcd-operator-" + client::uid_of(backup) + ".db", taken);
    if (bytes) break;
  }
  if (!bytes) co_return bytes.error();
  taken.sha256 = runtime::to_hex(runtime::sha256(bytes.value()));
  taken.size_bytes = bytes.value().size();
  taken.cluster_spec = find(cluster.value(), {"spec"});
  BackupName name;
  name.prefix = place.value().prefix;
  name.revision = taken.revision;
  name.time = client::amz_date(runtime_.wall_now());
  taken.object = name.text();
  // Whoever deleted the EtcdBackup meanwhile finds nothing new in the store (K7).
  auto wanted = co_await around_.client.get(types::backups, namespace_, name_);
  if (!wanted) co_return wanted.error();
  if (client::is_deleting(wanted.value()) || !around_.may_act()) co_return Error(ErrorCode::conflict, "the backup is not wanted any more");
  auto stored = co_await place.value().store->put(taken.object, std::move(bytes.value()));
  if (!stored) co_return runtime::wrap(stored.error(), "storing the backup");
  auto again = co_await place.value().store->get(taken.object);
  if (!again) co_return runtime::wrap(again.error(), "reading the backup again");
  if (auto whole = check_snapshot(again.value(), taken.sha256); !whole) {
    // What cannot be trusted must not look like a backup.
    (void)co_await place.value().store->remove(taken.object);
    co_return runtime::wrap(whole.error(), "the stored backup " + taken.object);
  }
  co_return taken;
}

/// What the policy keeps no longer, now that there is a newer one (K5).
Task<Result<std::vector<std::string>>> BackupController::outdated(Json backup, Taken taken) {
  const auto count_max = static_cast<std::size_t>(integer_at(backup, {"spec", "backupPolicy", "maxBackups"}, 0));
  if (count_max == 0) co_return std::vector<std::string>();
  const auto keep = std::max(count_max, static_cast<std::size_t>(integer_at(backup, {"spec", "backupPolicy", "minKeep"}, 1)));
  auto place = co_await open_place(around_.client, backup);
  if (!place) co_return place.error();
  auto objects = co_await place.value().store->list(place.value().prefix);
  if (!objects) co_return objects.error();
  // Those of a former cluster with this name would hold their places for good, by their higher revisions.
  const std::string created = client::amz_date(client::created_at(backup).value_or(WallTime()));
  std::erase_if(objects.value(), [&](const StoredObject& object) {
    BackupName name;
    return BackupName::parse(object.name, place.value().prefix, name) && name.revision > taken.revision && name.time < created;
  });
  std::vector<std::string> old = to_prune(objects.value(), place.value().prefix, keep, taken.object);
  if (old.empty()) co_return old;
  // Backups go on while one is restored into another cluster, and that may take long.
  client::ListOptions here;
  here.namespace_name = namespace_;
  CO_TRY(const client::ObjectList restores, co_await around_.client.list_all(types::restores, std::move(here)));
  for (const client::ObjectPointer& restore : restores.items) {
    const std::string phase = text_at(*restore, {"status", "phase"});
    if (phase != "Finished" && phase != "Failed") std::erase(old, text_at(*restore, {"status", "object"}));
  }
  // A cluster knows of its restore first, and the restore may not have been able to write that down.
  for (const auto& [key, cluster] : around_.clusters.store().objects()) {
    if (const auto recovery = cluster_status_of(*cluster).recovery) std::erase(old, text_at(recovery->source, {"object"}));
  }
  co_return old;
}

Task<Result<void>> BackupController::prune(Json backup, std::vector<std::string> names) {
  auto place = co_await open_place(around_.client, std::move(backup));
  if (!place) co_return place.error();
  for (const std::string& name : names) {
    if (!around_.may_act()) co_return success();
    CO_TRY(co_await place.value().store->remove(name));
  }
  co_return success();
}

/// By its schedule, or since an upgrade waits for it (U15).
bool BackupController::is_due(const Json& backup, const Cluster& controller) const {
  const auto due = due_in(backup, runtime_.wall_now());
  if (due && *due <= Duration::zero()) return true;
  const auto asked = controller ? upgrade_asked(controller->status()) : std::nullopt;
  const auto attempt = wall_time_at(backup, {"status", "lastAttemptDate"});
  return is_periodic(backup) && asked && attempt && *attempt < *asked;
}

/// The whole of it within the time that the policy gives, and never two of one cluster at once (K1, K3).
Task<Result<BackupController::Taken>> BackupController::take_in_time(Json backup, Cluster cluster) {
  struct Mark {
    explicit Mark(Cluster marked) : cluster(std::move(marked)) {
      if (cluster) cluster->being_backed_up = true;
    }
    ~Mark() {
      if (cluster) cluster->being_backed_up = false;
    }
    Cluster cluster;
  };
  const Mark mark(cluster);
  const Duration timeout = timeout_of(backup);
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup meanwhile(stop);
  meanwhile.spawn("age", keep_telling_age(backup));
  auto taken = co_await runtime::with_timeout(runtime_, timeout, take(std::move(backup), std::move(cluster)), "the backup");
  co_await meanwhile.stop_and_join();
  co_return taken;
}

Duration BackupController::tell_age(const Json& backup, const Json& status) {
  const WallTime now = runtime_.wall_now();
  client::Metrics::Labels labels;
  labels["backup"] = namespace_ + "/" + name_;
  const auto success_time = wall_time_at(status, {"lastSuccessDate"});
  const auto created = client::created_at(backup);
  const WallTime since = success_time ? *success_time : created.value_or(now);
  around_.metrics.set("etcd_operator_backup_age_seconds", runtime::seconds(now - since), labels);
  return now - since;
}

/// While a backup hangs is when somebody looks.
Task<void> BackupController::keep_telling_age(Json backup) {
  for (;;) {
    co_await runtime_.sleep_for(around_.settings.poll_interval);
    tell_age(backup, find(backup, {"status"}));
  }
}

void BackupController::judge_age(const Json& backup, Json& status) {
  const WallTime now = runtime_.wall_now();
  const Duration age = tell_age(backup, status);
  if (!is_periodic(backup)) return;
  if (!status["conditions"].is_array()) status["conditions"] = Json::array();
  const bool stale = age > 2 * interval_of(backup);
  const bool was_stale = text_at(client::condition_of(backup, "BackupStale"), {"status"}) == "True";
  if (stale && !was_stale) around_.events.record(backup, types::backups, client::EventType::warning, "BackupStale", "No verified backup for more than two periods");
  client::set_condition(status["conditions"], "BackupStale", stale ? "True" : "False", stale ? "NoRecentBackup" : "Recent", "", now);
}

Task<Result<std::optional<Duration>>> BackupController::reconcile() {
  std::optional<Duration> next;
  auto read = co_await around_.client.get(types::backups, namespace_, name_);
  if (!read && read.error().code == ErrorCode::not_found) {
    // Who watches it must not take the last age for that of a backup that is still taken.
    around_.metrics.set("etcd_operator_backup_age_seconds", std::nan(""), {{"backup", namespace_ + "/" + name_}});
    co_return next;
  }
  if (!read) co_return read.error();
  Json backup = std::move(read.value());
  if (client::is_deleting(backup)) co_return next;
  if (!around_.may_act()) {
    next = around_.settings.poll_interval;
    co_return next;
  }
  Json status = find(backup, {"status"}).is_object() ? backup["status"] : Json::object();
  const Cluster controller = find_cluster_(namespace_, text_at(backup, {"spec", "clusterName"}));
  std::vector<std::string> old;
  if (is_due(backup, controller)) {
    const Instant began = runtime_.now();
    if (controller && controller->being_backed_up) {
      next = around_.settings.poll_interval / 8;
      co_return next;
    }
    status["lastAttemptDate"] = runtime::format_rfc3339(runtime_.wall_now());
    auto taken = co_await take_in_time(backup, controller);
    const std::string now = runtime::format_rfc3339(runtime_.wall_now());
    status["succeeded"] = taken.has_value();
    client::Metrics::Labels labels;
    labels["backup"] = namespace_ + "/" + name_;
    labels["result"] = taken ? "success" : "error";
    around_.metrics.count("etcd_operator_backups_total", labels);
    around_.metrics.observe("etcd_operator_backup_duration_seconds", runtime::seconds(runtime_.now() - began), {});
    if (taken) {
      const Taken& it = taken.value();
      status["reason"] = "";
      status["consecutiveFailures"] = 0;
      status["lastSuccessDate"] = now;
      status["etcdRevision"] = it.revision;
      status["etcdVersion"] = it.version;
      status["clusterSpec"] = it.cluster_spec;
      if (!status["backups"].is_array()) status["backups"] = Json::array();
      // It may have overwritten a backup that was dated in the future.
      std::erase_if(status["backups"].get_ref<Json::array_t&>(), [&it](const Json& one) { return text_at(one, {"object"}) == it.object; });
      status["backups"].push_back({{"object", it.object}, {"revision", it.revision}, {"sha256", it.sha256}, {"sizeBytes", it.size_bytes}, {"time", now}, {"version", it.version}, {"keysHash", it.keys_hash}});
      around_.events.record(backup, types::backups, client::EventType::normal, "BackupSucceeded", it.object + " at revision " + std::to_string(it.revision) + ", verified");
      auto found = co_await outdated(backup, it);
      if (found) old = std::move(found.value());
      else status["reason"] = "pruning: " + found.error().message;
      std::erase_if(status["backups"].get_ref<Json::array_t&>(), [&old](const Json& one) { return std::find(old.begin(), old.end(), text_at(one, {"object"})) != old.end(); });
    } else {
      status["reason"] = taken.error().message;
      status["consecutiveFailures"] = integer_at(status, {"consecutiveFailures"}) + 1;
      around_.events.record(backup, types::backups, client::EventType::warning, "BackupFailed", taken.error().message);
    }
  }
  judge_age(backup, status);
  if (status != find(backup, {"status"})) {
    Json object = backup;
    object["status"] = status;
    auto written = co_await around_.client.update_status(types::backups, std::move(object));
    if (!written) co_return runtime::wrap(written.error(), "status of EtcdBackup " + namespace_ + "/" + name_);
    backup = std::move(written.value());
  }
  // Only what the status does not count any more: an object that stays is found again after the next backup.
  if (!old.empty()) {
    auto pruned = co_await prune(backup, std::move(old));
    if (!pruned) {
      backup["status"]["reason"] = "pruning: " + pruned.error().message;
      auto written = co_await around_.client.update_status(types::backups, std::move(backup));
      if (!written) co_return written.error();
      backup = std::move(written.value());
    }
  }
  const auto due = due_in(backup, runtime_.wall_now());
  if (due) next = std::min(std::max<Duration>(*due, std::chrono::milliseconds(50)), around_.settings.poll_interval);
  co_return next;
}

}  // namespace skidpad::controllers::etcd_operator
