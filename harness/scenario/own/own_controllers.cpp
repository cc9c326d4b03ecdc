#include "harness/scenario/own/own_controllers.hpp"

#include "harness/client/kubernetes/pod_trouble.hpp"
#include "harness/cluster/existing_cluster.hpp"
#include "harness/cluster/object_undo.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/own/controllers_under_trial.hpp"
#include "harness/scenario/own/own_metrics.hpp"
#include "harness/scenario/own/own_rules.hpp"

namespace skidpad::scenario {

using client::machines::LinkRule;
using runtime::text_at;
using namespace std::chrono_literals;

namespace {

constexpr Duration own_election_max = 1min, own_first_call_max = 1min, own_poll_interval = 100ms;

bool is_apps_deployment(const Json& object) {
  return text_at(object, {"kind"}) == "Deployment" && text_at(object, {"apiVersion"}).starts_with("apps/");
}

std::string account_of_deployment(const Json& deployment) {
  return text_at(deployment, {"spec", "template", "spec", "serviceAccountName"}, "default");
}

bool refuses_token(const Json& account) { return runtime::find(account, {"automountServiceAccountToken"}) == false; }

/// NAMESPACE/NAME; only NAME where the manifest leaves the namespace open.
std::vector<std::string> deployments_to_install(const Scenario& scenario) {
  std::vector<std::string> keys;
  if (!scenario.loaded.files) return keys;
  for (const std::vector<Manifest>& entry : scenario.loaded.files->install) {
    for (const Manifest& manifest : entry) {
      if (is_apps_deployment(manifest.object)) keys.push_back(client::key_of(manifest.object));
    }
  }
  return keys;
}

}  // namespace

bool OwnControllers::is_needed(const RunPlan& plan) {
  const Controllers& controllers = plan.scenario.controllers;
  return !controllers.own.empty() ||
         std::ranges::any_of(controllers.settings, [&plan](const auto& named) { return calls_through_proxy(plan, named.first); });
}

const WatchedController* OwnControllers::find(std::string_view process) const {
  const auto found = std::ranges::find_if(controllers_, [process](const WatchedController& each) { return each.named().name == process; });
  return found == controllers_.end() ? nullptr : &*found;
}

WatchedController& OwnControllers::at(std::string_view process) {
  const auto found = std::ranges::find(controllers_, find(process), [](const WatchedController& each) { return &each; });
  ASSERT(found != controllers_.end());
  return *found;
}

WatchedController& OwnControllers::add(OwnDeployment named, WatchedController::Calls calls, const std::string& address) {
  driver::proxy::CallProxyOptions options{.address = address, .link = std::bind_front(&OwnControllers::link_of, this)};
  if (are_programs_real() && run_.plan.scenario.controllers.find_own(named.name) != nullptr) options.names = cluster::api_service_names();
  if (interceptor_of_) options.intercept = interceptor_of_(named.name);
  return controllers_.emplace_back(run_, std::move(named), calls, std::move(options));
}

/// A server that is not known by a node's address is a load balancer, which any control-plane node may be behind.
LinkRule OwnControllers::link_of(const std::string& node, const runtime::Endpoint& server, driver::proxy::Direction direction) const {
  if (links_ == nullptr) return {};
  std::vector<const cluster::NodePlan*> hosts = run_.assets.plan.control_plane_nodes();
  if (const auto known = std::ranges::find(hosts, server.address, &cluster::NodePlan::address); known != hosts.end()) hosts = {*known};
  LinkRule rule;
  for (const cluster::NodePlan* host : hosts) {
    rule = direction == driver::proxy::Direction::to_server ? links_->rule_on({node, host->name}) : links_->rule_on({host->name, node});
    if (!rule.cut) break;
  }
  return rule;
}

void OwnControllers::begin_before_creation() {
  for (Json& object : run_.assets.objects) {
    const cluster::Addon* const addon = is_apps_deployment(object) ? cluster::find_addon(client::name_of(object)) : nullptr;
    if (addon == nullptr || !calls_through_proxy(run_.plan, addon->word)) continue;
    const auto calls =
        addon->main == nullptr || run_.plan.scenario.trial ? WatchedController::Calls::recorded : WatchedController::Calls::unrecorded;
    WatchedController& controller =
        add({.name = std::string(addon->word), .deployment = client::key_of(object)}, calls, run_.provider.server.address);
    controller.follow(object);
    controller.demand_route();
    cluster::route_addon_through_proxy(object, controller.access());
  }
}

/// The address of this machine that its connections to the cluster come from.
Task<std::string> OwnControllers::address_for_pods() const {
  if (run_.driver.existing() == nullptr) co_return run_.provider.server.address;
  constexpr std::uint16_t kubelet_port = 10250;
  const cluster::ClusterPlan& plan = run_.assets.plan;
  std::vector<runtime::Endpoint> peers;
  if (!plan.nodes.empty()) peers = {{plan.nodes.front().address, plan.apiserver_port}, {plan.nodes.front().address, kubelet_port}};
  bool tls = false;
  if (const auto server = client::parse_server_url(run_.admin->config().servers.front(), tls)) peers.push_back(server.value());
  for (const runtime::Endpoint& peer : peers) {
    const runtime::ConnectOptions to{.to = peer, .timeout = 3s};
    const auto connection = co_await run_.runtime.network().connect(to);
    if (connection && !connection.value()->local().address.starts_with("127.")) co_return connection.value()->local().address;
  }
  throw RunAborted{"not_applicable",
                   "the pods of controllers.own must reach a proxy on this machine, which has no route to the cluster's nodes"};
}

void OwnControllers::refuse(const OwnDeployment& named, const std::string& what) const {
  const Controllers& all = run_.plan.scenario.controllers;
  if (all.find_own(named.name) == nullptr) run_.abort(what);
  run_.refuse("controllers.own[" + std::to_string(all.find_own(named.name) - all.own.data()) + "].deployment", what);
}

Task<Json> OwnControllers::existing_deployment(const OwnDeployment& named) const {
  const auto [namespace_name, name] = client::split_key(named.deployment);
  auto found = co_await run_.admin->get(client::types::deployments, std::string(namespace_name), std::string(name));
  if (found) co_return std::move(found.value());
  if (found.error().code != runtime::ErrorCode::not_found) {
    run_.abort("reading Deployment " + named.deployment + ": " + found.error().message);
  }
  std::vector<std::string> offered = deployments_to_install(run_.plan.scenario);
  offered.resize(std::min<std::size_t>(offered.size(), 5));
  for (std::string& key : offered) key = in_quotes(key);
  refuse(named, "there is no Deployment " + named.deployment + "; expected one that the cluster has or `install` creates" +
                    (offered.empty() ? "" : ", such as " + runtime::joined(offered, " or ")));
}

Task<void> OwnControllers::before_install() {
  const Scenario& scenario = run_.plan.scenario;
  if (scenario.controllers.own.empty()) co_return;
  const std::vector<std::string> coming = deployments_to_install(scenario);
  for (const OwnDeployment& named : scenario.controllers.own) {
    const bool may_come = std::ranges::any_of(
        coming, [&named](const std::string& key) { return key == named.deployment || named.deployment.ends_with("/" + key); });
    if (!may_come) (void)co_await existing_deployment(named);
  }
  const std::string address = co_await address_for_pods();
  for (const OwnDeployment& named : scenario.controllers.own) {
    WatchedController& controller = add(named, WatchedController::Calls::recorded, address);
    if (!are_programs_real()) continue;
    const auto service = co_await serve_proxy_by_name(run_, controllers_.size(), controller.access().at);
    if (service) controller.serve_by_name_at(service.value());
    else run_.observer.note("kubernetes.default.svc does not lead " + named.name + " to the proxy: " + service.error().message);
  }
}

void OwnControllers::adjust_manifest(Json& object) {
  if (text_at(object, {"kind"}) == "ServiceAccount" && refuses_token(object)) accounts_without_token_.insert(client::key_of(object));
  if (!is_apps_deployment(object)) return;
  // In an existing cluster, the run's own namespace stands for `default`.
  const std::string key = client::key_of(object),
                    alias = client::namespace_of(object) == run_.plan.workload_namespace ? "default/" + client::name_of(object) : key;
  for (WatchedController& controller : controllers_) {
    if (controller.named().deployment != key && controller.named().deployment != alias) continue;
    controller.follow(object);
    controller.demand_route();
    cluster::route_through_proxy(
        object, controller.access(),
        !accounts_without_token_.contains(client::make_key(client::namespace_of(object), account_of_deployment(object))));
  }
}

Task<void> OwnControllers::route_existing(WatchedController& controller) {
  const Json deployment = co_await existing_deployment(controller.named());
  const std::string& key = controller.named().deployment;
  if (runtime::bool_at(deployment, {"spec", "paused"}) || runtime::integer_at(deployment, {"spec", "replicas"}) == 0) {
    refuse(controller.named(), key + " is paused or has no replicas; expected a Deployment that can roll out pods");
  }
  const auto account =
      co_await run_.admin->get(client::types::service_accounts, client::namespace_of(deployment), account_of_deployment(deployment));
  const auto noted = co_await cluster::write_down(*run_.admin, run_.driver.existing(),
                                                  cluster::undo_of_proxy_route(deployment, to_text(controller.access().at)));
  if (!noted) run_.abort(noted.error().message);
  controller.follow(deployment);
  run_.observer.note("restarting Deployment " + key + " behind the proxy at " + to_text(controller.access().at));
  const client::KubernetesClient::Change route = [&](Json& now) {
    if (run_.plan.scenario.controllers.runs(controller.named().name)) cluster::route_addon_through_proxy(now, controller.access());
    else cluster::route_through_proxy(now, controller.access(), !account || !refuses_token(account.value()));
    return true;
  };
  const auto updated = co_await run_.admin->update_with_retry(client::types::deployments, client::namespace_of(deployment),
                                                              client::name_of(deployment), route);
  if (!updated) run_.abort("changing Deployment " + key + ": " + updated.error().message);
  co_await await_route(controller);
  controller.demand_route();
}

/// A controller that cannot reach the proxy is out of service, so no fault may follow.
Task<void> OwnControllers::await_route(const WatchedController& controller) const {
  const Instant due = run_.runtime.now() + run_.plan.resolved(run_.plan.scenario.steady_state.within);
  Instant first_call_due = due;
  while (controller.unrouted_pod() || !controller.has_called()) {
    if (!controller.unrouted_pod()) first_call_due = std::min(first_call_due, run_.runtime.now() + own_first_call_max);
    if (!controller.has_called() && run_.runtime.now() >= first_call_due) {
      const auto pods = controller.pods();
      const std::string trouble = pods.empty() || client::is_pod_ready(*pods.back())
                                      ? ""
                                      : " (" + client::name_of(*pods.back()) + ": " + client::pod_trouble(*pods.back()) + ")";
      run_.abort("no call of " + controller.named().name + " has reached the proxy" + trouble +
                 "; its pods must use the in-cluster configuration, and be able to connect to " + to_text(controller.access().at));
    }
    if (run_.runtime.now() >= due) {
      run_.abort("Deployment " + controller.named().deployment + " did not roll out: pod " + client::name_of(*controller.unrouted_pod()) +
                 " still runs without the proxy");
    }
    co_await run_.runtime.sleep_for(own_poll_interval);
  }
}

Task<void> OwnControllers::after_install() {
  // Where the control plane hosts itself, the bootstrapper has created the bundled controllers.
  for (const OwnDeployment& named : controllers_under_trial(run_.plan.scenario)) {
    if (run_.plan.scenario.trial && find(named.name) == nullptr) {
      add(named, WatchedController::Calls::recorded, run_.provider.server.address);
    }
  }
  for (WatchedController& controller : controllers_) {
    if (!controller.is_followed()) co_await route_existing(controller);
  }
}

Task<void> OwnControllers::await_leader(std::string name) const {
  const WatchedController* const controller = find(name);
  if (controller == nullptr) co_return;
  const Instant due = run_.runtime.now() + own_election_max + controller->lease_duration();
  while (controller->lacks_leader() && run_.runtime.now() < due) co_await run_.runtime.sleep_for(own_poll_interval);
}

Task<void> OwnControllers::prepare() {
  for (const OwnDeployment& named : run_.plan.scenario.controllers.own) {
    if (find(named.name)->has_called()) co_await await_leader(named.name);  // the Lease of a former pod has to expire first
  }
  if (!run_.plan.scenario.controllers.own.empty() && !run_.plan.scenario.trial) co_await start_scraper();
}

void OwnControllers::add_conditions(std::vector<Condition>& conditions) const {
  for (const WatchedController& controller : controllers_) {
    if (auto condition = controller.leadership()) conditions.push_back(std::move(*condition));
  }
}

void OwnControllers::begin_in_steady_state() {
  for (WatchedController& controller : controllers_) {
    if (run_.plan.scenario.trial || run_.plan.scenario.controllers.find_own(controller.named().name) != nullptr) controller.settle_lease();
  }
}

std::vector<workload::ScrapeTarget> OwnControllers::scrape_targets() const {
  std::vector<workload::ScrapeTarget> targets;
  for (const OwnDeployment& named : run_.plan.scenario.controllers.own) {
    for (const client::ObjectPointer& pod : find(named.name)->pods()) {
      if (auto target = client::is_pod_ready(*pod) ? metrics_of_pod(*pod) : std::nullopt) {
        targets.emplace_back(std::move(*target)).job = named.name;
      }
    }
  }
  return targets;
}

Task<void> OwnControllers::start_scraper() {
  scraper_ = {.interval = std::max<Duration>(scrape_interval(run_.plan.timers), 2s),
              .timeout = 1s,
              .prefixes = {""},
              .targets = std::bind_front(&OwnControllers::scrape_targets, this)};
  // Skip these metrics: the proxy shows the controller's calls and its leader, and no judge may rely on the controller's own report of
  // them.
  scraper_.skips = [](std::string_view name) {
    return name.ends_with("_bucket") || name.starts_with("go_") || name.starts_with("rest_client_") || name.starts_with("leader_election_");
  };
  if (run_.driver.existing() != nullptr) {
    if (!run_.driver.existing()->spec.components.empty()) scraper_.proxy = run_.admin.get();
  } else if (std::ranges::any_of(scrape_targets(), &workload::ScrapeTarget::tls)) {
    const auto token = co_await make_metrics_reader(*run_.admin);
    if (token) scraper_.token = token.value();
  }
  run_.tasks.spawn("scraper of own controllers", workload::scrape(run_.runtime, run_.recorder, run_.start, scraper_));
}

Task<void> OwnControllers::audit() {
  if (scraper_.targets) co_await workload::scrape_once(run_.runtime, run_.recorder, run_.start, scraper_);
  if (are_programs_real() && !run_.plan.scenario.controllers.own.empty()) {
    const auto direct = co_await ask_for_direct_calls(run_);
    for (const OwnDeployment& named : run_.plan.scenario.controllers.own) at(named.name).note_direct_calls(direct);
  }
  for (WatchedController& controller : controllers_) controller.end_record();
}

}  // namespace skidpad::scenario
