/// The administrator asks for one backup of the etcd operator's cluster by creating a second EtcdBackup, without a policy, and later
/// deletes that object.
/// Promise: the backup goes to a folder of its own. Before the deletion each backup that the status lists is read from the store and
/// checked.
#include "harness/client/etcd/snapshot_check.hpp"
#include "harness/cluster/managed_etcd.hpp"
#include "harness/suites/etcd_operator/faults/asked_object_fault.hpp"
#include "harness/suites/etcd_operator/faults/backup_store.hpp"
#include "harness/suites/etcd_operator/faults/etcd_operator_fault.hpp"

namespace skidpad::fault {
namespace {

class SingleBackup final : public AskedObjectFault {
 public:
  explicit SingleBackup(Scene scene) : AskedObjectFault(scene, etcd_backups, cluster::managed_etcd_backup, "single") {}

 private:
  void adapt(Json& spec) const override {
    spec.erase("backupPolicy");
    spec["s3"]["path"] = std::string(cluster::object_store_bucket) + "/" + std::string(single_backups_folder);
  }

  Task<Result<Json>> outcome_of(Json object) override {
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
    const auto store = co_await reach_backup_store(scene());
    if (!store) co_return false;
    const std::string object = runtime::text_at(backup, {"object"});
    const auto bytes = co_await store.value()->get(object);
    const bool is_whole = bytes && client::check_snapshot(bytes.value(), runtime::text_at(backup, {"sha256"}));
    co_return is_whole;
  }
};

}  // namespace

namespace types {

FaultType back_up_etcd() {
  return {
      .word = "back_up_etcd",
      .about =
          "an administrator's action: an EtcdBackup for a one-time backup is created, and deleted after `duration`; the target is ignored",
      .witness = "the object as stored in etcd",
      .lasts = Lasts::always_for_a_time,
      .overlap = Overlap::refused_in_the_cluster,
      .needs_in_cluster = "the etcd operator",
      .default_controller = "etcd_operator",
      .effects = {history::Effect::object_asked},
      .object = needs_backups,
      .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<SingleBackup>(order.scene); }};
}

}  // namespace types

}  // namespace skidpad::fault
