#include "harness/scenario/redfish/redfish_watcher.hpp"

#include "harness/client/kubernetes/fixed_service.hpp"
#include "harness/client/redfish_server.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/scenario/install/object_applier.hpp"

namespace skidpad::scenario {
namespace {

class RedfishWatcher final : public Watcher {
 public:
  using Watcher::Watcher;

  Task<void> before_install() override {
    if (const std::string why = run_.driver.lacks(driver::Capability::power_machines); !why.empty()) {
      throw RunAborted{"not_applicable", "redfish needs the power of the machines: " + why};
    }
    const std::string address = co_await address_for_pods();
    if (run_.provider.token.empty()) run_.provider = run_.driver.user_access();
    const Json space = {{"apiVersion", "v1"}, {"kind", "Namespace"}, {"metadata", {{"name", settings().namespace_name}}}};
    co_await apply(space);
    const Json stored = co_await apply(client::fixed_service(settings().namespace_name, service_name, service_port));
    const auto objects = begin_serving(address, runtime::text_at(stored, {"spec", "clusterIP"}));
    if (!objects) run_.abort("serving Redfish: " + objects.error().message);
    for (const Json& object : objects.value()) co_await apply(object);
  }

 private:
  static constexpr char service_name[] = "skidpad-redfish", user[] = "skidpad";
  static constexpr std::uint16_t service_port = 443, kubelet_port = 10250;

  const RedfishSettings& settings() const { return *run_.plan.scenario.redfish; }

  /// This machine's address, as nodes see it.
  Task<std::string> address_for_pods() {
    std::string address = run_.provider.server.address;
    for (const cluster::NodePlan& node : run_.assets.plan.nodes) {
      if (!address.empty() || run_.driver.existing()->nodes_without_access.contains(node.name)) continue;
      runtime::ConnectOptions options;
      options.to = {node.address, kubelet_port};
      const auto connection = co_await run_.runtime.network().connect(std::move(options));
      if (connection) address = connection.value()->local().address;
      break;
    }
    if (address.empty() || address.starts_with("127.")) {
      throw RunAborted{"not_applicable", "redfish needs an address other than loopback at which the nodes reach this machine"};
    }
    co_return address;
  }

  Task<Json> apply(Json object) {
    ObjectApplier applier(run_);
    auto stored = co_await applier.apply(object);
    if (!stored) run_.refuse("redfish", manifest_title(object) + ": " + answer_in(stored.error()));
    co_return std::move(stored.value());
  }

  Json named(const char* api_version, const char* kind, const std::string& name) const {
    return {{"apiVersion", api_version}, {"kind", kind}, {"metadata", {{"name", name}, {"namespace", settings().namespace_name}}}};
  }

  Json secret(const std::string& name, const std::map<std::string, std::string>& values) const {
    Json object = named("v1", "Secret", name);
    for (const auto& [key, value] : values) object["data"][key] = runtime::base64_encode(value);
    return object;
  }

  /// Returns the objects that lead to the Redfish server. They name the cluster IP, because the cluster's DNS may be on the node that is to
  /// be fenced.
  runtime::Result<std::vector<Json>> begin_serving(const std::string& address, const std::string& cluster_ip) {
    const std::string host = std::string(service_name) + "." + settings().namespace_name;
    runtime::CertificateSpec names;
    names.common_name = service_name;
    names.dns_names = {service_name, host, host + ".svc", host + ".svc.cluster.local"};
    names.ip_addresses = {address, cluster_ip};
    names.server = true;
    TRY(const runtime::KeyPair authority, run_.runtime.pki().make_ca("skidpad-redfish-ca", names.lifetime));
    TRY(const runtime::KeyPair pair, run_.runtime.pki().issue(authority, names));
    runtime::ListenOptions options;
    options.at.address = address;
    options.tls = runtime::TlsServerOptions{.certificate_pem = pair.certificate_pem, .key_pem = pair.key_pem, .client_ca_pem = ""};
    TRY(auto listener, run_.runtime.network().listen(std::move(options)));
    const runtime::Endpoint at{address, listener->local().port};
    // Not drawn from the run's random numbers, which follow from its public seed.
    const std::string password = runtime::to_hex(runtime::sha256(authority.key_pem)).substr(0, 32);
    run_.tasks.spawn("redfish", serve(std::move(listener), password));
    return std::vector<Json>{
        client::fixed_endpoint_slice(settings().namespace_name, service_name, at.address, at.port),
        secret(settings().secret, {{"--ip", cluster_ip},
                                   {"--ipport", std::to_string(service_port)},
                                   {"--username", user},
                                   {"--password", password},
                                   {"--ssl-insecure", ""}}),
        secret(settings().secret + "-login",
               {{"url", "https://" + cluster_ip}, {"username", user}, {"password", password}, {"ca.crt", authority.certificate_pem}})};
  }

  void note_reset(const std::string& machine, const std::string& type, const runtime::Result<void>& done) {
    const std::string text = "Redfish " + type + " of " + machine + (done ? "" : " failed: " + done.error().message);
    run_.recorder.event(run_.now(), history::event_kind::note, "redfish/" + machine, {{"text", text}});
    run_.observer.note(text);
  }

  Task<void> serve(std::unique_ptr<runtime::Listener> listener, std::string password) {
    const cluster::ExistingCluster* existing = run_.driver.existing();
    client::RedfishServerOptions options{
        .provider = existing != nullptr ? run_.driver.user_access() : run_.provider, .user = user, .password = std::move(password)};
    if (existing != nullptr && !existing->is_disposable) options.switched_off_max = existing->touched_max;
    options.on_reset = std::bind_front(&RedfishWatcher::note_reset, this);
    client::RedfishServer redfish(run_.runtime, std::move(options));
    const runtime::HttpServerLimits limits{.head_bytes_max = 64 << 10, .body_bytes_max = 64 << 10, .connections_max = 256};
    runtime::HttpServer server(run_.runtime, std::bind_front(&client::RedfishServer::handle, &redfish), limits, &run_.background);
    co_await server.serve(std::move(listener));
  }
};

}  // namespace

std::unique_ptr<Watcher> make_redfish_watcher(RunContext& run) { return std::make_unique<RedfishWatcher>(run); }

}  // namespace skidpad::scenario
