#include "harness/scenario/secrets/secret_watcher.hpp"

#include "harness/client/kubernetes/informer.hpp"
#include "harness/scenario/running/run_context.hpp"
#include "harness/scenario/secrets/secret_values.hpp"

namespace skidpad::scenario {
namespace {

class SecretWatcher final : public Watcher {
 public:
  using Watcher::Watcher;

  Task<void> before_install() override {
    const Scenario& scenario = run_.plan.scenario;
    if (run_.driver.existing() == nullptr && (!scenario.install.empty() || !scenario.controllers.own.empty())) watch_secrets_in("");
    co_return;
  }

  void adjust_manifest(Json& object) override {
    if (run_.driver.existing() != nullptr && !client::namespace_of(object).empty()) watch_secrets_in(client::namespace_of(object));
  }

 private:
  /// @param namespace_name  "" for all
  void watch_secrets_in(const std::string& namespace_name) {
    if (!run_.plan.options.hide_secret || informers_.contains(namespace_name)) return;
    const client::InformerOptions options{.namespace_name = namespace_name};
    client::Informer& informer = informers_.try_emplace(namespace_name, *run_.admin, client::types::secrets, options).first->second;
    informer.add_handler(client::on_any_change([this](const client::ObjectPointer& secret) { learn_from(*secret); }));
    run_.tasks.spawn("secrets", informer.run());
  }

  void learn_from(Json secret) const {
    if (runtime::text_at(secret, {"type"}).starts_with("helm.sh/")) return;  // a whole release, packed
    secret["kind"] = "Secret";
    for (const std::string& value : secret_values_in(secret)) run_.plan.options.hide_secret(value);
  }

  std::map<std::string, client::Informer> informers_;
};

}  // namespace

std::unique_ptr<Watcher> make_secret_watcher(RunContext& run) { return std::make_unique<SecretWatcher>(run); }

}  // namespace skidpad::scenario
