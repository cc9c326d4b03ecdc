#include "fakes/kube_controller_manager/account_tokens.hpp"

#include "harness/runtime/base64.hpp"

namespace skidpad::fakes::kube_controller_manager {

namespace {

const std::string account_annotation = "kubernetes.io/service-account.name";
const std::string uid_annotation = "kubernetes.io/service-account.uid";

bool is_token_secret(const Json& secret) { return text_at(secret, {"type"}) == "kubernetes.io/service-account-token"; }

}  // namespace

AccountTokenController::AccountTokenController(Surroundings& surroundings, std::string signing_key, std::string root_ca_pem)
    : QueueController(surroundings, "serviceaccount_tokens_secret", "serviceaccount-token-controller", 1),
      signing_key_(std::move(signing_key)),
      root_ca_pem_(std::move(root_ca_pem)),
      secrets_(surroundings.informers.informer(types::secrets)),
      accounts_(surroundings.informers.informer(types::service_accounts)) {
  secrets_.add_handler(client::on_any_change([this](const ObjectPointer& secret) {
    if (is_token_secret(*secret)) enqueue(*secret);
  }));
  accounts_.add_handler(client::on_any_change([this](const ObjectPointer& account) {
    for (const ObjectPointer& secret : secrets_.store().in_namespace(client::namespace_of(*account))) {
      if (is_token_secret(*secret) && client::annotation(*secret, account_annotation) == client::name_of(*account)) enqueue(*secret);
    }
  }));
}

Result<Json> AccountTokenController::filled(Json secret, const Json& account) const {
  const std::string& home = client::namespace_of(secret);
  Json& data = secret["data"];
  if (!data.is_object()) data = Json::object();
  if (!data.contains("token")) {
    const std::string start = "kubernetes.io/serviceaccount/";
    const Json claims = {{"iss", "kubernetes/serviceaccount"},
                         {start + "namespace", home},
                         {start + "secret.name", client::name_of(secret)},
                         {start + "service-account.name", client::name_of(account)},
                         {start + "service-account.uid", client::uid_of(account)},
                         {"sub", "system:serviceaccount:" + home + ":" + client::name_of(account)}};
    TRY(const std::string token, runtime_.pki().sign_jwt(signing_key_, claims.dump()));
    data["token"] = runtime::base64_encode(token);
  }
  data["namespace"] = runtime::base64_encode(home);
  if (!root_ca_pem_.empty()) data["ca.crt"] = runtime::base64_encode(root_ca_pem_);
  secret["metadata"]["annotations"][uid_annotation] = client::uid_of(account);
  return secret;
}

Task<Result<void>> AccountTokenController::reconcile(std::string key) {
  const ObjectPointer secret = secrets_.store().find(key);
  if (secret == nullptr || !is_token_secret(*secret)) co_return success();
  const std::string& home = client::namespace_of(*secret);
  const std::string name = client::annotation(*secret, account_annotation);
  ObjectPointer account = accounts_.store().find(home, name);
  if (account == nullptr) {  // the cache may lag: only the API's own word counts
    auto fresh = co_await client_.get(types::service_accounts, home, name);
    if (!fresh && fresh.error().code != ErrorCode::not_found) co_return fresh.error();
    if (fresh) account = std::make_shared<const Json>(std::move(fresh.value()));
  }
  const std::string uid = client::annotation(*secret, uid_annotation);
  if (account == nullptr || (!uid.empty() && uid != client::uid_of(*account))) {
    client::DeleteOptions options;
    options.uid = client::uid_of(*secret);
    auto removed = co_await client_.remove(types::secrets, home, client::name_of(*secret), options);
    if (!removed && removed.error().code != ErrorCode::not_found) co_return removed.error();
    co_return success();
  }
  auto wanted = filled(*secret, *account);
  if (!wanted) co_return wanted.error();
  if (wanted.value() == *secret) co_return success();
  auto updated = co_await client_.update(types::secrets, std::move(wanted.value()));
  if (!updated && updated.error().code != ErrorCode::not_found) co_return updated.error();
  co_return success();
}

}  // namespace skidpad::fakes::kube_controller_manager
