#include "fakes/kube_controller_manager/accounts.hpp"

#include "harness/runtime/release.hpp"

namespace skidpad::fakes::kube_controller_manager {

namespace {

constexpr std::int64_t token_seconds = 3600;
constexpr Duration renew_interval = std::chrono::minutes(40);
constexpr Duration retry_interval = std::chrono::milliseconds(100);
constexpr int refreshed_together = 8;
const std::string account_namespace = "kube-system";

}  // namespace

client::KubernetesClient& Accounts::client(const std::string& name) {
  for (Account& account : accounts_) {
    if (account.name == name) return *account.client;
  }
  client::ClientOptions options;
  options.user_agent = "kube-controller-manager/" + runtime::release_of(own_.runtime()) + " (linux/amd64) skidpad/" + name;
  options.rate_limit = rate_limit_;
  accounts_.emplace_back();
  accounts_.back().name = name;
  accounts_.back().client = std::make_unique<client::KubernetesClient>(own_.runtime(), own_.config(), options);
  return *accounts_.back().client;
}

void Accounts::set_write_deadline(std::function<runtime::Instant()> deadline) {
  for (Account& account : accounts_) account.client->set_write_deadline(deadline);
}

Task<Result<void>> Accounts::create(std::string name) {
  found_missing_ = true;
  Json object = Json::object();
  object["metadata"]["name"] = std::move(name);
  object["metadata"]["namespace"] = account_namespace;
  auto created = co_await own_.create(types::service_accounts, std::move(object));
  if (!created && created.error().code != ErrorCode::already_exists) co_return created.error();
  co_return success();
}

Task<Result<void>> Accounts::refresh(Account& account) {
  Json request = Json::object();
  request["apiVersion"] = "authentication.k8s.io/v1";
  request["kind"] = "TokenRequest";
  request["spec"]["expirationSeconds"] = token_seconds;
  if (found_missing_ && !account.ready.is_set()) {
    CO_TRY(co_await create(account.name));
  }
  auto issued = co_await own_.subresource("POST", types::service_accounts, account_namespace, account.name, "token", request);
  if (!issued && issued.error().code == ErrorCode::not_found) {
    CO_TRY(co_await create(account.name));
    issued = co_await own_.subresource("POST", types::service_accounts, account_namespace, account.name, "token", request);
  }
  if (!issued) co_return issued.error();
  client::Kubeconfig config = own_.config();
  config.certificate_pem.clear();
  config.key_pem.clear();
  config.token_file.clear();
  config.token = text_at(issued.value(), {"status", "token"});
  account.client->replace_config(std::move(config));
  account.ready.set();
  co_return success();
}

Task<void> Accounts::refresh_until_done(Account& account) {
  for (;;) {
    auto refreshed = co_await refresh(account);
    if (refreshed) break;
    Json fields = Json::object();
    fields["account"] = account.name;
    fields["error"] = refreshed.error().message;
    own_.runtime().log().info("account_not_ready", fields);
    co_await own_.runtime().sleep_for(retry_interval);
  }
}

Task<void> Accounts::refresh_next(std::list<Account>::iterator& next) {
  while (next != accounts_.end()) co_await refresh_until_done(*next++);
}

Task<void> Accounts::refresh_all() {
  // A few at a time: one after the other they would make a new leader late, all at once would take a connection each.
  auto next = accounts_.begin();
  runtime::TaskGroup group(co_await runtime::CurrentStop());
  for (int i = 0; i < refreshed_together; ++i) group.spawn("account", refresh_next(next));
  co_await group.join();
}

Task<void> Accounts::run() {
  for (;;) {
    co_await refresh_all();
    co_await own_.runtime().sleep_for(renew_interval);
  }
}

Task<void> Accounts::wait_until_ready(const client::KubernetesClient& client) {
  for (Account& account : accounts_) {
    if (account.client.get() == &client) co_await account.ready.wait();
  }
}

}  // namespace skidpad::fakes::kube_controller_manager
