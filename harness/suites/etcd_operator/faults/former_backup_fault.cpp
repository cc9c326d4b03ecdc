/// The store holds a backup that a former cluster of the same name has left: old, intact, and at a higher revision than any of this
/// cluster.
/// Promise: one object is added, with the bytes of the oldest backup, and nothing else is touched.
/// Witness: the object, read again.
#include "harness/suites/etcd_operator/faults/backup_store.hpp"
#include "harness/suites/etcd_operator/faults/etcd_operator_fault.hpp"

namespace skidpad::fault {
namespace {

class FormerBackup final : public LastingFault {
 public:
  explicit FormerBackup(Scene scene) : scene_(scene) {}

  Task<Result<void>> inject() override {
    CO_TRY(store_, co_await reach_backup_store(scene_));
    CO_TRY(const std::vector<client::StoredObject> backups, co_await own_backups_in(*store_));
    if (backups.empty()) co_return runtime::Error(runtime::ErrorCode::not_found, "there is no backup yet whose name could be copied");
    const std::string& oldest = backups.front().name;
    name_ = oldest.substr(0, oldest.rfind("_v")).append(former_backup_ending);
    CO_TRY(bytes_, co_await store_->get(oldest));
    co_return co_await store_->put(name_, bytes_);
  }

  Task<Confirmation> witness() override {
    const auto read = co_await store_->get(name_);
    Confirmation confirmation{.witness = "S3 API", .independent = true, .confirmed = read && read.value() == bytes_};
    confirmation.evidence = read ? name_ + (confirmation.confirmed ? " is stored" : " is altered") : read.error().message;
    co_return confirmation;
  }

 private:
  Scene scene_;
  std::unique_ptr<client::ObjectStore> store_;
  std::string name_, bytes_;
};

}  // namespace

namespace types {

FaultType former_backup() {
  return {.word = "former_backup",
          .about =
              "an old backup with a much higher revision appears in the store, as if left by an earlier cluster of the same name; needs a "
              "backup to copy",
          .witness = "a request to the object store",
          .needs_in_cluster = "the etcd operator",
          .default_controller = "etcd_operator",
          .object = needs_backups,
          .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<FormerBackup>(order.scene); }};
}

}  // namespace types

}  // namespace skidpad::fault
