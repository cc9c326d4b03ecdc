#include "fakes/volume_provisioner/provisioner.hpp"

#include "harness/client/kubernetes/provisioned_volumes.hpp"
#include "harness/client/kubernetes/quantity.hpp"
#include "harness/client/machines/volume_requests.hpp"

namespace skidpad::fakes::volume_provisioner {

using client::EventType;
using client::ObjectPointer;
using runtime::ErrorCode;
using runtime::find;
using runtime::Result;
using runtime::success;
using runtime::Task;
using runtime::text_at;
namespace types = client::types;

namespace {

const Json& requested_size(const Json& claim) { return find(claim, {"spec", "resources", "requests", "storage"}); }

/// "" if the claim can be served.
std::string unsupported_part(const Json& claim) {
  if (text_at(claim, {"spec", "volumeMode"}) == "Block") return "volumeMode Block";
  for (const char* field : {"selector", "dataSource", "dataSourceRef"}) {
    if (find(claim, {"spec", field}).is_object()) return field;
  }
  return "";
}

Json new_volume(const std::string& name, const Json& claim, const Json& storage_class) {
  return {{"apiVersion", "v1"},
          {"kind", "PersistentVolume"},
          {"metadata", {{"name", name}, {"annotations", {{"pv.kubernetes.io/provisioned-by", client::volume_driver}}}}},
          {"spec",
           {{"accessModes", find(claim, {"spec", "accessModes"})},
            {"capacity", {{"storage", requested_size(claim)}}},
            {"claimRef", client::object_reference(claim, types::persistent_volume_claims)},
            {"csi", {{"driver", client::volume_driver}, {"volumeHandle", name}}},
            {"persistentVolumeReclaimPolicy", text_at(storage_class, {"reclaimPolicy"}, "Delete")},
            {"storageClassName", client::name_of(storage_class)}}}};
}

bool is_to_be_deleted(const Json& volume) {
  return text_at(volume, {"status", "phase"}) == "Released" && text_at(volume, {"spec", "persistentVolumeReclaimPolicy"}) == "Delete" &&
         !client::volume_handle(find(volume, {"spec"})).empty();
}

}  // namespace

Provisioner::Provisioner(client::InformerSet& informers, client::EventRecorder& events, std::string directory)
    : client_(informers.client()),
      events_(events),
      directory_(std::move(directory)),
      claims_(informers.informer(types::persistent_volume_claims)),
      volumes_(informers.informer(types::persistent_volumes)),
      queue_(client_.runtime()) {
  const auto enqueue = [this](const ObjectPointer& object) { queue_.add(client::key_of(*object)); };
  claims_.add_handler(client::on_any_change(enqueue));
  volumes_.add_handler(client::on_any_change(enqueue));
}

Task<void> Provisioner::run() { return queue_.work(std::bind_front(&Provisioner::reconcile, this)); }

Task<Result<void>> Provisioner::reconcile(std::string key) {
  if (const ObjectPointer volume = volumes_.store().find(key); volume && is_to_be_deleted(*volume)) co_return co_await reclaim(key);
  const ObjectPointer claim = claims_.store().find(key);
  if (!claim || client::is_deleting(*claim)) co_return success();
  if (text_at(*claim, {"status", "phase"}) == "Bound") co_return co_await expand(*claim);
  // The controller-manager names the provisioner once no existing volume fits.
  const bool is_asked = client::annotation(*claim, "volume.kubernetes.io/storage-provisioner") == client::volume_driver;
  if (is_asked && text_at(*claim, {"spec", "volumeName"}).empty()) co_return co_await provision(*claim);
  co_return success();
}

Task<Result<void>> Provisioner::provision(Json claim) {
  const std::string name = "pvc-" + client::uid_of(claim);
  if (volumes_.store().find(name)) co_return success();
  if (const std::string part = unsupported_part(claim); !part.empty()) {
    events_.record(claim, types::persistent_volume_claims, EventType::warning, "ProvisioningFailed",
                   std::string(client::volume_driver) + " does not support " + part);
    co_return success();
  }
  const std::string class_name = text_at(claim, {"spec", "storageClassName"});
  CO_TRY(const Json storage_class, co_await client_.get(types::storage_classes, "", class_name));
  CO_TRY(co_await make_storage(name, requested_size(claim)));
  const auto created = co_await client_.create(types::persistent_volumes, new_volume(name, claim, storage_class));
  if (!created && created.error().code != ErrorCode::already_exists) co_return created.error();
  events_.record(claim, types::persistent_volume_claims, EventType::normal, "ProvisioningSucceeded",
                 "Successfully provisioned volume " + name);
  co_return success();
}

Task<Result<void>> Provisioner::make_storage(std::string handle, Json size) {
  constexpr int looks_max = 500;
  runtime::Disk& disk = client_.runtime().disk();
  const std::string sizes = client::machines::volume_sizes_folder(directory_), place = directory_ + "/" + handle;
  if (!disk.exists(sizes)) co_return disk.make_directories(place, 0777);
  CO_TRY(disk.write_atomically(sizes + "/" + handle, std::to_string(client::quantity_units(size))));
  for (int look = 0; look < looks_max; ++look) {
    if (const auto status = disk.status(place); status && status.value().mode != 0) co_return success();
    co_await client_.runtime().sleep_for(std::chrono::milliseconds(20));
  }
  co_return runtime::Error(ErrorCode::timeout, "no file system appeared at " + place);
}

Task<Result<void>> Provisioner::expand(Json claim) {
  const Json size = requested_size(claim);
  if (client::quantity_units(size) <= client::quantity_units(find(claim, {"status", "capacity", "storage"}))) co_return success();
  const std::string name = text_at(claim, {"spec", "volumeName"});
  CO_TRY(Json volume, co_await client_.get(types::persistent_volumes, "", name));
  if (client::volume_handle(volume["spec"]).empty()) co_return success();
  CO_TRY(co_await make_storage(client::volume_handle(volume["spec"]), size));
  volume["spec"]["capacity"]["storage"] = size;
  CO_TRY(co_await client_.update(types::persistent_volumes, volume));
  claim["status"]["capacity"]["storage"] = size;
  CO_TRY(co_await client_.update_status(types::persistent_volume_claims, claim));
  events_.record(claim, types::persistent_volume_claims, EventType::normal, "VolumeResizeSuccessful", "Resize volume succeeded");
  co_return success();
}

Task<Result<void>> Provisioner::reclaim(std::string volume_name) {
  // Read the volume again: never delete data based only on a cache.
  CO_TRY(const Json volume, co_await client_.get(types::persistent_volumes, "", volume_name));
  if (!is_to_be_deleted(volume)) co_return success();
  runtime::Disk& disk = client_.runtime().disk();
  const std::string sizes = client::machines::volume_sizes_folder(directory_);
  const auto removed = disk.remove_recursively((disk.exists(sizes) ? sizes : directory_) + "/" + client::volume_handle(volume["spec"]));
  if (!removed && removed.error().code != ErrorCode::not_found) co_return removed;
  if (client::is_deleting(volume)) co_return success();
  CO_TRY(co_await client_.remove(types::persistent_volumes, "", volume_name));
  co_return success();
}

}  // namespace skidpad::fakes::volume_provisioner
