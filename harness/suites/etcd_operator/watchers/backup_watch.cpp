#include "harness/suites/etcd_operator/watchers/backup_watch.hpp"

#include "harness/client/etcd/snapshot_check.hpp"
#include "harness/cluster/managed_etcd.hpp"
#include "harness/scenario/running/api_news.hpp"
#include "harness/suites/etcd_operator/events.hpp"
#include "harness/suites/etcd_operator/faults/backup_store.hpp"
#include "harness/suites/etcd_operator/faults/etcd_operator_fault.hpp"

namespace skidpad::scenario {

using namespace std::chrono_literals;

namespace {

/// "etcd/kube-system.data_v1234_20261122T220320Z.db" -> 1234
std::int64_t revision_in_name(const std::string& name) {
  const std::size_t at = name.rfind("_v");
  return at == std::string::npos ? 0 : std::atoll(name.c_str() + at + 2);
}

}  // namespace

Task<void> BackupWatch::run(Duration poll_interval) {
  runtime::StopState& stop = co_await runtime::CurrentStop();
  ApiNews news(admin_, [this] { return view_.is_api_sound(); }, stop);
  news.follow(fault::etcd_backups, cluster::managed_etcd_namespace);
  runtime::Result<Json> backup = Json::object();
  std::unique_ptr<client::ObjectStore> store;
  for (;;) {
    if (news.take() || !backup) {
      backup = co_await admin_.get(fault::etcd_backups, cluster::managed_etcd_namespace, cluster::managed_etcd_backup);
      // The administrator no longer wants backups.
      if (!backup && backup.error().code == runtime::ErrorCode::not_found) backup = Json::object();
    }
    if (backup) {
      has_backup_ |= !runtime::list_at(backup.value(), {"status", "backups"}).empty();
      if (!answers_) store = co_await open_store();  // the store's pod may have moved
      co_await look_at(backup.value(), store.get());
    }
    co_await runtime_.sleep_for(poll_interval);
  }
}

Task<std::unique_ptr<client::ObjectStore>> BackupWatch::open_store() {
  auto at = co_await fault::find_backup_store(admin_);
  std::unique_ptr<client::ObjectStore> none;
  if (!at) co_return none;
  auto store = co_await fault::open_backup_store(runtime_, std::move(at.value()), 5s);
  if (!store) co_return none;
  co_return std::move(store.value());
}

Task<void> BackupWatch::look_at(const Json& backup, client::ObjectStore* store) {
  const Duration last_look = std::exchange(looked_at_, now());
  suites::etcd_operator::Backups seen{.answers = false,
                                      .every_seconds = runtime::integer_at(backup, {"spec", "backupPolicy", "backupIntervalInSecond"}),
                                      .count_max = runtime::integer_at(backup, {"spec", "backupPolicy", "maxBackups"}),
                                      .unwanted = backup.empty(),
                                      .said_stale = client::condition_status(backup, "BackupStale") == "True",
                                      .failures = runtime::integer_at(backup, {"status", "consecutiveFailures"})};
  for (const Json& one : runtime::list_at(backup, {"status", "backups"})) seen.claimed.push_back(runtime::text_at(one, {"object"}));
  if (store != nullptr) {
    auto listed = co_await store->list("");
    seen.answers = listed.has_value();
    if (!listed) listed = std::vector<client::StoredObject>();
    for (const client::StoredObject& object : listed.value()) {
      if (object.name.starts_with(fault::single_backups_folder)) continue;
      if (object.name.ends_with(fault::former_backup_ending)) {
        seen.of_former_cluster = object.name;
        continue;
      }
      if (!whole_backups_.contains(object.name)) {
        auto bytes = co_await store->get(object.name);
        if (!bytes || !client::check_snapshot(bytes.value())) {
          seen.objects.push_back({.name = object.name, .damaged = bytes && revision_in_name(object.name) > 0});
          continue;
        }
        whole_backups_.insert(object.name);
        newest_at_ = now();
      }
      seen.objects.push_back({.name = object.name, .revision = revision_in_name(object.name), .whole = true});
    }
  }
  answers_ = seen.answers;
  every_ = std::chrono::seconds(seen.every_seconds);
  if (!log_.note(cluster::managed_etcd_cluster, seen)) co_return;
  seen.since_last_look = now() - last_look;
  recorder_.event(now(), cluster::managed_etcd_cluster, std::move(seen));
}

}  // namespace skidpad::scenario
