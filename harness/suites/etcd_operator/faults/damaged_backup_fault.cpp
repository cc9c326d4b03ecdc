/// The newest backup of the etcd operator's cluster is corrupted after it was verified.
/// Promise: one bit of that one object is flipped, and is restored when the fault ends, unless the object has been deleted.
/// Witness: the object, read again.
#include "harness/suites/etcd_operator/faults/backup_store.hpp"
#include "harness/suites/etcd_operator/faults/etcd_operator_fault.hpp"

namespace skidpad::fault {
namespace {

class DamagedBackup final : public Fault {
 public:
  explicit DamagedBackup(Scene scene) : scene_(scene) {}

  Task<Result<void>> inject() override {
    CO_TRY(store_, co_await reach_backup_store(scene_));
    CO_TRY(const std::vector<client::StoredObject> objects, co_await own_backups_in(*store_));
    if (objects.size() < 2) co_return runtime::Error(runtime::ErrorCode::not_found, "there is no older backup to fall back on yet");
    name_ = objects.back().name;
    CO_TRY(whole_, co_await store_->get(name_));
    std::string damaged = whole_;
    damaged[damaged.size() / 2] ^= 1;
    co_return co_await store_->put(name_, std::move(damaged));
  }

  bool can_heal() const override { return !whole_.empty(); }
  Task<Result<void>> heal() override {
    if (!can_heal()) co_return runtime::success();
    const auto there = co_await store_->get(name_);
    if (!there && there.error().code == runtime::ErrorCode::not_found) co_return runtime::success();
    co_return co_await store_->put(name_, whole_);
  }

  Task<Confirmation> witness() override {
    const auto read = co_await store_->get(name_);
    Confirmation confirmation{.witness = "S3 API", .independent = true, .confirmed = read && read.value() != whole_};
    confirmation.evidence = read ? name_ + (confirmation.confirmed ? " is altered" : " is as before") : read.error().message;
    co_return confirmation;
  }

 private:
  Scene scene_;
  std::unique_ptr<client::ObjectStore> store_;
  std::string name_, whole_;
};

}  // namespace

namespace types {

FaultType damage_backup() {
  return {.word = "damage_backup",
          .about = "a bit flips in the newest backup of the etcd operator's cluster, after it was verified; needs an older one",
          .witness = "a request to the object store",
          .lasts = Lasts::always_for_a_time,
          .overlap = Overlap::refused_in_the_cluster,
          .needs_in_cluster = "the etcd operator",
          .default_controller = "etcd_operator",
          .effects = {history::Effect::member_hit, history::Effect::backups_troubled, history::Effect::backup_damaged},
          .object = needs_backups,
          .make = [](Order order) -> std::unique_ptr<Fault> { return std::make_unique<DamagedBackup>(order.scene); }};
}

}  // namespace types

}  // namespace skidpad::fault
