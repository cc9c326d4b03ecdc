#include "fakes/kube_apiserver/server/kubernetes_service.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using namespace std::chrono_literals;

constexpr std::string_view master_prefix = "/registry/masterleases/";
constexpr auto master_ttl = 15s;
constexpr runtime::Duration reconcile_interval = 10s;
constexpr runtime::Duration reconcile_retry = 500ms;

}  // namespace

Task<void> KubernetesService::keep() {
  for (;;) {
    std::string failure;
    try {
      co_await reconcile(false);
    } catch (const ApiError& error) {
      failure = error.message;
    }
    if (!failure.empty()) context_.runtime.log().warning("endpoints_not_reconciled", {{"error", failure}});
    co_await context_.runtime.sleep_for(failure.empty() ? reconcile_interval : reconcile_retry);
  }
}

Task<runtime::Result<void>> KubernetesService::leave() {
  if (lease_ == client::no_etcd_lease) co_return runtime::success();
  std::string failure;
  try {
    co_await reconcile(true);
  } catch (const ApiError& error) {
    failure = error.message;
  }
  if (failure.empty()) co_return runtime::success();
  runtime::Error error(runtime::ErrorCode::unavailable, failure);
  co_return error;
}

Task<void> KubernetesService::reconcile(bool leaving) {
  const std::string own_key = std::string(master_prefix) + context_.options.advertise_address;
  client::EtcdClient& etcd = context_.store.etcd();
  if (leaving) {
    // Revoking the lease deletes the key, unless another server with this address has since written it under its own lease.
    (void)co_await etcd.lease_revoke(lease_);
  } else {
    bool alive = false;
    if (lease_ != client::no_etcd_lease) {
      auto kept = co_await etcd.lease_keep_alive(lease_);
      auto there = co_await etcd.get(own_key);
      alive = kept.has_value() && kept.value().ttl > 0s && there && there.value();
    }
    if (!alive) {
      auto granted = co_await etcd.lease_grant(master_ttl);
      if (!granted) throw plain_error(granted.error().message);
      lease_ = granted.value().id;
      const Json record = {{"kind", "Endpoints"},
                           {"apiVersion", "v1"},
                           {"metadata", {{"creationTimestamp", nullptr}}},
                           {"subsets", Json::array({{{"addresses", Json::array({{{"ip", context_.options.advertise_address}}})}}})}};
      client::PutRequest put(own_key, record.dump(), lease_);
      auto stored = co_await etcd.put(std::move(put));
      if (!stored) throw plain_error(stored.error().message);
    }
  }
  client::RangeRequest range = client::RangeRequest::prefix(master_prefix);
  range.keys_only = true;
  auto masters = co_await etcd.range(std::move(range));
  if (!masters) throw plain_error(masters.error().message);
  std::vector<std::string> addresses;
  for (const client::KeyValue& kv : masters.value().kvs) addresses.push_back(kv.key.substr(master_prefix.size()));
  std::sort(addresses.begin(), addresses.end());
  Json listed = Json::array();
  Json sliced = Json::array();
  for (const std::string& address : addresses) {
    listed.push_back({{"ip", address}});
    sliced.push_back({{"addresses", Json::array({address})}, {"conditions", {{"ready", true}}}});
  }
  Json subsets = Json::array();
  if (!listed.empty()) {
    subsets.push_back({{"addresses", listed},
                       {"ports", Json::array({{{"name", "https"}, {"port", context_.options.secure_port}, {"protocol", "TCP"}}})}});
  }
  const Json ports = Json::array({{{"name", "https"}, {"port", context_.options.secure_port}, {"protocol", "TCP"}}});
  const std::string now = context_.now_text();
  const std::string endpoints_uid = context_.random.uuid();
  const std::string slice_uid = context_.random.uuid();
  Mutation set_endpoints = [&](const ObjectPtr& present) -> Change {
    Json object = present ? present->value()
                          : Json{{"kind", "Endpoints"},
                                 {"apiVersion", "v1"},
                                 {"metadata",
                                  {{"name", "kubernetes"},
                                   {"namespace", "default"},
                                   {"uid", endpoints_uid},
                                   {"creationTimestamp", now},
                                   {"labels", {{"endpointslice.kubernetes.io/skip-mirror", "true"}}}}}};
    if (subsets.empty()) {
      object.erase("subsets");
    } else {
      object["subsets"] = subsets;
    }
    return Change(std::move(object));
  };
  WriteExtras none;
  (void)co_await context_.store.update("/registry/services/endpoints/default/kubernetes", std::move(set_endpoints), std::move(none));
  Mutation set_slice = [&](const ObjectPtr& present) -> Change {
    Json object = present ? present->value()
                          : Json{{"kind", "EndpointSlice"},
                                 {"apiVersion", "discovery.k8s.io/v1"},
                                 {"addressType", "IPv4"},
                                 {"metadata",
                                  {{"name", "kubernetes"},
                                   {"namespace", "default"},
                                   {"uid", slice_uid},
                                   {"creationTimestamp", now},
                                   {"generation", 1},
                                   {"labels", {{"kubernetes.io/service-name", "kubernetes"}}}}}};
    object["endpoints"] = sliced;
    object["ports"] = ports;
    return Change(std::move(object));
  };
  WriteExtras also_none;
  (void)co_await context_.store.update("/registry/endpointslices/default/kubernetes", std::move(set_slice), std::move(also_none));
}

}  // namespace skidpad::fakes::kube_apiserver
