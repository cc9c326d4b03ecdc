#include "controllers/etcd_operator/step_tools.hpp"

#include "controllers/etcd_operator/certificates.hpp"
#include "controllers/etcd_operator/decision.hpp"

namespace skidpad::controllers::etcd_operator {

using runtime::ErrorCode;
using runtime::success;

Task<Result<void>> StepTools::create_pod(MemberPod pod) const {
  const std::string name = pod.member.name;
  if (seen.spec.tls && seen.spec.tls->generated) {
    CO_TRY(co_await issue_member_certificates(around.client, memory.object(), pod.member));
  }
  ClusterSpec spec = seen.spec;
  spec.version = version_of_new_pod(seen.spec, seen.observation, runtime::text_at(seen.status.rest, {"currentVersion"}));
  auto created = co_await around.client.create(client::types::pods, member_pod(memory.object(), spec, around.settings.pods, pod));
  if (!created && created.error().code != ErrorCode::already_exists) co_return runtime::wrap(created.error(), "creating pod " + name);
  co_return success();
}

Task<Result<void>> StepTools::delete_pod(std::string name, bool at_once) const {
  const auto pod = seen.pods.find(name);
  if (pod == seen.pods.end()) co_return success();
  client::DeleteOptions options;
  options.uid = pod->second.uid;
  if (at_once) options.grace_period_seconds = 0;
  auto removed = co_await around.client.remove(client::types::pods, client::namespace_of(seen.object), name, options);
  if (!removed && removed.error().code != ErrorCode::not_found) co_return runtime::wrap(removed.error(), "deleting pod " + name);
  co_return success();
}

Task<Result<void>> StepTools::note_data(std::string member) const {
  const std::string map_name = identity_name(seen.object), namespace_name = client::namespace_of(seen.object);
  Json patch;
  patch["data"][member] = memory.status.cluster_id;
  auto patched = co_await around.client.patch(client::types::config_maps, namespace_name, map_name, client::PatchType::merge, patch);
  if (patched) co_return success();
  if (patched.error().code != ErrorCode::not_found) co_return patched.error();
  Json map;
  map["apiVersion"] = "v1";
  map["kind"] = "ConfigMap";
  map["metadata"]["name"] = map_name;
  map["metadata"]["namespace"] = namespace_name;
  map["metadata"]["ownerReferences"] = Json::array({client::controller_reference(seen.object, types::clusters)});
  map["data"][member] = memory.status.cluster_id;
  auto created = co_await around.client.create(client::types::config_maps, std::move(map));
  if (!created) co_return created.error();
  co_return success();
}

Task<void> StepTools::drop_certificates(std::string member) const {
  if (!seen.spec.tls || !seen.spec.tls->generated) co_return;
  constexpr int tries_max = 5;  // a Secret that cannot be deleted must not block a repair
  for (int tries = 0; tries < tries_max; ++tries) {
    auto removed = co_await around.client.remove(client::types::secrets, client::namespace_of(seen.object), member_secret_name(member));
    if (removed || removed.error().code == ErrorCode::not_found) co_return;
  }
  memory.may_have_secrets_left = true;
}

Task<void> StepTools::drop_certificates_left() const {
  if (!memory.may_have_secrets_left || !seen.spec.tls || !seen.spec.tls->generated) co_return;
  const auto certified = co_await certified_members(around.client, seen.object);
  if (!certified) co_return;
  memory.may_have_secrets_left = false;
  for (const std::string& member : certified.value()) {
    if (memory.record(member) == nullptr) co_await drop_certificates(member);
  }
}

}  // namespace skidpad::controllers::etcd_operator
