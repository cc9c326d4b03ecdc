#include "controllers/etcd_operator/known_backups.hpp"

#include "controllers/etcd_operator/backup_controller.hpp"
#include "controllers/etcd_operator/snapshot_file.hpp"

namespace skidpad::controllers::etcd_operator {

using client::StoredObject;
using runtime::Error;
using runtime::ErrorCode;
using runtime::find;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

namespace {

Task<Result<std::vector<client::ObjectPointer>>> backups_of(client::KubernetesClient& client, std::string namespace_name,
                                                            std::string cluster) {
  client::ListOptions options;
  options.namespace_name = std::move(namespace_name);
  auto listed = co_await client.list_all(types::backups, options);
  if (!listed) co_return listed.error();
  std::vector<client::ObjectPointer> backups = std::move(listed.value().items);
  std::erase_if(backups, [&](const client::ObjectPointer& backup) { return text_at(*backup, {"spec", "clusterName"}) != cluster; });
  co_return backups;
}

}  // namespace

Task<Result<KnownBackups>> known_backups(client::KubernetesClient& client, std::string namespace_name, std::string cluster) {
  auto backups = co_await backups_of(client, std::move(namespace_name), std::move(cluster));
  if (!backups) co_return backups.error();
  KnownBackups known;
  for (const client::ObjectPointer& backup : backups.value()) {
    known.any_wanted |= find(*backup, {"spec", "backupPolicy"}).is_object();
    known.any_verified |= !list_at(*backup, {"status", "backups"}).empty();
    WallTime time;
    // Ignore a date in the future: a backup dated by a clock that was ahead may be of any age.
    const bool is_dated =
        runtime::parse_rfc3339(text_at(*backup, {"status", "lastSuccessDate"}), time) && time <= client.runtime().wall_now();
    if (is_dated && (!known.newest || time > *known.newest)) known.newest = time;
  }
  co_return known;
}

namespace {

/// The backups, intact or not, that were stored after the newest one in the status and whose verification was interrupted. Earlier ones may
/// belong to a previous cluster of the same name.
Task<Result<std::vector<Json>>> uncounted_backups(client::KubernetesClient& client, Json backup) {
  std::vector<Json> found;
  const Json& counted = list_at(backup, {"status", "backups"});
  if (counted.empty()) co_return found;
  auto place = co_await open_place(client, backup);
  if (!place) co_return place.error();
  const std::string prefix = place.value().prefix;
  BackupName newest;
  if (!BackupName::parse(text_at(counted.back(), {"object"}), prefix, newest)) co_return found;
  // A date from a clock that was ahead must not hide the backups stored after the clock was corrected.
  const bool is_misdated = newest.time > client::amz_date(client.runtime().wall_now());
  const std::string since = is_misdated ? client::amz_date(client::created_at(backup).value_or(WallTime())) : newest.time;
  auto objects = co_await place.value().store->list(prefix);
  if (!objects) co_return objects.error();
  for (const StoredObject& object : objects.value()) {
    BackupName name;
    if (!BackupName::parse(object.name, prefix, name) || name.revision <= newest.revision || name.time < since) continue;
    found.push_back({{"object", object.name}, {"revision", name.revision}, {"time", name.time}});
  }
  co_return found;
}

}  // namespace

Task<Result<Json>> best_backup(client::KubernetesClient& client, std::string namespace_name, std::string cluster) {
  auto backups = co_await backups_of(client, std::move(namespace_name), std::move(cluster));
  if (!backups) co_return backups.error();
  // Skip only backups that are missing or damaged: a brief outage of the store must not cost the newest data.
  const auto is_lost = [](const Error& error) {
    return error.code == ErrorCode::not_found || error.code == ErrorCode::corrupt || error.code == ErrorCode::invalid;
  };
  std::vector<std::pair<Json, client::ObjectPointer>> candidates;
  for (const client::ObjectPointer& backup : backups.value()) {
    for (const Json& one : list_at(*backup, {"status", "backups"})) candidates.emplace_back(one, backup);
    auto uncounted = co_await uncounted_backups(client, *backup);
    if (!uncounted && !is_lost(uncounted.error())) co_return uncounted.error();
    if (!uncounted) continue;
    for (Json& one : uncounted.value()) candidates.emplace_back(std::move(one), backup);
  }
  std::stable_sort(candidates.begin(), candidates.end(),
                   [](const auto& a, const auto& b) { return integer_at(a.first, {"revision"}) > integer_at(b.first, {"revision"}); });
  Error why(ErrorCode::not_found, "there is no verified backup");
  for (const auto& [one, from] : candidates) {
    auto place = co_await open_place(client, *from);
    if (!place) {
      if (!is_lost(place.error())) co_return place.error();
      why = place.error();
      continue;
    }
    const std::string object = text_at(one, {"object"}), sha256 = text_at(one, {"sha256"});
    auto bytes = co_await place.value().store->get(object);
    const Result<void> whole = bytes ? check_snapshot(bytes.value(), sha256) : Result<void>(bytes.error());
    if (!whole) {
      if (!is_lost(whole.error())) co_return runtime::wrap(whole.error(), object);
      why = runtime::wrap(whole.error(), object);
      continue;
    }
    Json source = place.value().source;
    source["object"] = object;
    source["sha256"] = sha256;
    source["snapshotRevision"] = integer_at(one, {"revision"});
    source["snapshotTime"] = text_at(one, {"time"});
    source["keysHash"] = text_at(one, {"keysHash"});
    co_return source;
  }
  co_return why;
}

}  // namespace skidpad::controllers::etcd_operator
