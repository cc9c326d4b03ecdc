#include "harness/fault/stored_object.hpp"

#include "harness/cluster/existing_cluster.hpp"
#include "harness/fault/written_object.hpp"
#include "harness/runtime/json_text.hpp"

namespace skidpad::fault {
namespace {

using StoredObject = std::optional<client::KeyValue>;

bool can_ask_etcd(const Scene& scene) { return scene.driver.existing() == nullptr || scene.driver.existing()->lacks_etcd.empty(); }

Task<Result<Json>> get_by_key(client::KubernetesClient& api, const std::string& key) {
  const std::string name = runtime::file_name(key), folder = runtime::parent_path(key);
  if (folder == "/registry/minions") return api.get(client::types::nodes, "", name);
  const bool is_pod = key.starts_with("/registry/pods/");
  ASSERT(is_pod || key.starts_with("/registry/deployments/"));
  return api.get(is_pod ? client::types::pods : client::types::deployments, runtime::file_name(folder), name);
}

Task<Result<StoredObject>> read_through_api(client::KubernetesClient& api, std::string key) {
  const auto object = co_await get_by_key(api, key);
  if (!object && object.error().reason == "NotFound") co_return StoredObject();  // a gateway's own 404 proves nothing
  if (!object) co_return object.error();
  client::KeyValue stored;
  stored.key = std::move(key);
  stored.value = runtime::json_text(object.value());
  stored.mod_revision = revision_of(object.value());
  co_return StoredObject(std::move(stored));
}

Task<Result<StoredObject>> read_at_revision(client::EtcdClient& etcd, std::string key, client::Revision revision) {
  client::RangeRequest then = client::RangeRequest::one(std::move(key));
  then.revision = revision;
  CO_TRY(const auto found, co_await etcd.range(then));
  co_return found.kvs.empty() ? StoredObject() : StoredObject(found.kvs.front());
}

}  // namespace

std::string store_name(const Scene& scene) { return can_ask_etcd(scene) ? "etcd" : "API"; }

Task<Result<StoredObject>> read_stored(Scene scene, std::string key, client::Revision revision) {
  if (!can_ask_etcd(scene)) return read_through_api(scene.admin, std::move(key));
  return revision == client::Revision{} ? scene.etcd.get(std::move(key)) : read_at_revision(scene.etcd, std::move(key), revision);
}

}  // namespace skidpad::fault
