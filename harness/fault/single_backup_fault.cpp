/// The owner asks for one backup of the etcd operator's cluster, by an EtcdBackup without a policy beside the one that has one, and later deletes it.
/// Promise: it goes to a folder of its own. Before the deletion each backup that its status names is read from the store and checked.
/// Witness: what the API server's own store holds.
#include "harness/client/etcd/snapshot_check.hpp"
#include "harness/cluster/managed_etcd.hpp"
#include "harness/fault/backup_store.hpp"
#include "harness/fault/etcd_operator_fault.hpp"

namespace skidpad::fault {
namespace {

constexpr char single_backup_name[] = "single";

class SingleBackup final : public Fault {
 public:
  explicit SingleBackup(Scene scene) : scene_(scene) {}

  Task<Result<void>> inject() override {
    CO_TRY(Json periodic, co_await scene_.admin.get(etcd_backups, cluster::managed_etcd_namespace, cluster::managed_etcd_backup));
    Json object = {{"apiVersion", etcd_backups.api_version()}, {"kind", etcd_backups.kind}, {"spec", periodic["spec"]}};
    object["metadata"] = {{"name", single_backup_name}, {"namespace", cluster::managed_etcd_namespace}};
    object["spec"].erase("backupPolicy");
    object["spec"]["s3"]["path"] = std::string(cluster::object_store_bucket) + "/" + std::string(single_backups_folder);
    CO_TRY(co_await scene_.admin.create(etcd_backups, std::move(object)));
    is_made_ = true;
    co_return runtime::success();
  }

  bool can_heal() const override { return is_made_; }
  Task<Result<void>> heal() override {
    if (outcome_.is_null()) {
      CO_TRY(outcome_, co_await look());
    }
    const auto removed = co_await scene_.admin.remove(etcd_backups, cluster::managed_etcd_namespace, single_backup_name);
    if (!removed && removed.error().code != runtime::ErrorCode::not_found) co_return removed.error();
    co_return runtime::success();
  }
  Json outcome() const override { return outcome_; }

  Task<Sighting> witness() override {
    const auto object = co_await stored(scene_.etcd, etcd_backups, cluster::managed_etcd_namespace, single_backup_name);
    Sighting sighting{.witness = "etcd", .independent = true, .confirmed = object.has_value()};
    sighting.evidence = object ? "EtcdBackup " + std::string(single_backup_name) + " is stored" : object.error().message;
    co_return sighting;
  }

 private:
  Task<Result<Json>> look() {
    CO_TRY(const Json object, co_await scene_.admin.get(etcd_backups, cluster::managed_etcd_namespace, single_backup_name));
    const Json& claimed = runtime::list_at(object, {"status", "backups"});
    std::size_t whole = 0;
    for (const Json& backup : claimed) {
      const bool is_whole = co_await is_stored_whole(backup);
      whole += is_whole ? 1 : 0;
    }
    Json outcome = {{"claimed", claimed.size()}, {"whole", whole}, {"reason", runtime::text_at(object, {"status", "reason"})}};
    co_return outcome;
  }

  Task<bool> is_stored_whole(Json backup) {
    const auto store = co_await reach_backup_store(scene_);
    if (!store) co_return false;
    const std::string object = runtime::text_at(backup, {"object"});
    const auto bytes = co_await store.value()->get(object);
    co_return bytes&& client::check_snapshot(bytes.value(), runtime::text_at(backup, {"sha256"}));
  }

  Scene scene_;
  bool is_made_ = false;
  Json outcome_;
};

}  // namespace

namespace types {

FaultType back_up_etcd() {
  return {.word = "back_up_etcd",
          .about = "an owner's action, not a fault: a second EtcdBackup asks for a single backup of the etcd operator's cluster, whatever the target; it is deleted when the time is over",
          .lasts = Lasts::always_for_a_time,
          .needs_in_cluster = "the etcd operator",
          .object = needs_backups,
          .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<SingleBackup>(order.scene); }};
}

}  // namespace types

}  // namespace skidpad::fault
