#include "harness/suites/etcd_operator/faults/backup_store.hpp"

#include <algorithm>

#include "harness/cluster/existing_cluster.hpp"
#include "harness/cluster/managed_etcd.hpp"

namespace skidpad::fault {

Task<Result<runtime::Endpoint>> find_backup_store(client::KubernetesClient& admin) {
  client::ListOptions options;
  options.namespace_name = cluster::managed_etcd_namespace;
  options.label_selector = "app=object-store";
  CO_TRY(const client::ObjectList pods, co_await admin.list_all(client::types::pods, std::move(options)));
  if (pods.items.empty()) co_return runtime::Error(runtime::ErrorCode::not_found, "no pod of the object store");
  runtime::Endpoint at{runtime::text_at(*pods.items.front(), {"status", "podIP"}), cluster::object_store_port};
  if (client::annotation(*pods.items.front(), cluster::run_label).empty()) co_return at;
  // The store was installed into an existing cluster, whose pod network is not routed to this machine.
  CO_TRY(const Json service, co_await admin.get(client::types::services, cluster::managed_etcd_namespace, "object-store"));
  for (const Json& port : runtime::list_at(service, {"spec", "ports"})) {
    at = {runtime::text_at(*pods.items.front(), {"status", "hostIP"}), static_cast<std::uint16_t>(runtime::integer_at(port, {"nodePort"}))};
  }
  co_return at;
}

Task<Result<std::unique_ptr<client::ObjectStore>>> open_backup_store(runtime::Runtime& runtime, runtime::Endpoint at, Duration timeout) {
  client::S3Options s3;
  s3.endpoint = "http://" + runtime::to_text(at);
  s3.bucket = cluster::object_store_bucket;
  s3.credentials.access_key_id = cluster::object_store_key;
  s3.credentials.secret_access_key = cluster::object_store_secret;
  s3.timeout = timeout;
  co_return co_await client::open_s3(runtime, std::move(s3));
}

Task<Result<std::unique_ptr<client::ObjectStore>>> reach_backup_store(Scene scene) {
  constexpr Duration store_time_max = std::chrono::seconds(10);
  CO_TRY(const runtime::Endpoint at, co_await find_backup_store(scene.admin));
  co_return co_await open_backup_store(scene.driver.runtime(), at, store_time_max);
}

Task<Result<std::vector<client::StoredObject>>> own_backups_in(client::ObjectStore& store) {
  CO_TRY(std::vector<client::StoredObject> objects, co_await store.list(""));
  std::erase_if(objects, [](const client::StoredObject& object) {
    return !object.name.ends_with(".db") || object.name.ends_with(former_backup_ending) || object.name.starts_with(single_backups_folder) ||
           object.size_bytes == 0;
  });
  // Names end with the time: "kube-system.data_v12_20260101T000016Z.db".
  std::ranges::stable_sort(objects, {}, [](const client::StoredObject& object) { return object.name.substr(object.name.rfind('_') + 1); });
  co_return objects;
}

}  // namespace skidpad::fault
