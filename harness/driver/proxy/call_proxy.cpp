#include "harness/driver/proxy/call_proxy.hpp"

#include "fakes/kube_apiserver/api/protobuf.hpp"
#include "fakes/kube_apiserver/server/described_call.hpp"
#include "fakes/kube_apiserver/server/direct_calls.hpp"
#include "fakes/kube_apiserver/server/web_socket_watch.hpp"
#include "harness/calls/orders.hpp"
#include "harness/driver/proxy/passing_call.hpp"
#include "harness/driver/proxy/routed_listener.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/http/upgrade.hpp"

namespace skidpad::driver::proxy {
namespace {

namespace api = fakes::kube_apiserver;
using runtime::HttpRequest;
using runtime::HttpResponder;
using namespace std::chrono_literals;

constexpr Duration certificate_lifetime = 24h * 365 * 50;  // scenarios skip years
constexpr std::size_t known_tokens_max = 1000;
/// Generous, so that the API server is the one to refuse oversized requests.
constexpr runtime::HttpServerLimits proxy_limits{.body_bytes_max = 64 << 20};

history::ControllerCall call_of(const api::RequestInfo& info, const api::Query& query) {
  history::ControllerCall call;
  call.verb = info.verb;
  call.group = info.group;
  call.resource = info.resource;
  call.subresource = info.subresource;
  if (info.resource != "namespaces") call.namespace_name = info.object_namespace;
  call.name = info.is_resource ? info.name : info.path;
  for (const auto& [key, value] : query) {
    if (key.ends_with("Selector") && !value.empty()) call.selector += (call.selector.empty() ? "" : ",") + value;
  }
  call.dry_run = !api::query_value(query, "dryRun").empty();
  return call;
}

/// A review stores nothing, so it is as routine as a Lease.
calls::Call described_at_proxy(const HttpRequest& request) {
  calls::Call call = api::described_call(request);
  const history::ControllerCall same{.verb = call.verb, .group = call.group, .resource = call.resource, .subresource = call.subresource};
  call.is_routine = call.is_routine || (call.verb == "create" && !same.is_write());
  return call;
}

/// Writes are distinguished by their text with the numbers removed. That needs JSON, because protobuf does not encode numbers as digits.
std::string body_as_json(const HttpRequest& request) {
  if (!request.body.starts_with("k8s")) return request.body;
  try {
    return api::decode_protobuf(request.body, nullptr).dump();
  } catch (const std::exception&) {
    return std::string(request.path());
  }
}

std::string without_any_version(const HttpRequest& request) {
  const api::Query query = runtime::parse_query(request.query());
  if (api::query_value(query, "resourceVersion") != "0") return request.target;
  std::string kept;
  for (const auto& [key, value] : query) {
    if (!key.starts_with("resourceVersion")) {
      kept += (kept.empty() ? "?" : "&") + runtime::percent_encode(key) + "=" + runtime::percent_encode(value);
    }
  }
  return std::string(request.path()) + kept;
}

class ListeningProxy final : public CallProxy {
 public:
  ListeningProxy(client::KubernetesClient& admin, CallProxyOptions options)
      : admin_(admin),
        runtime_(admin.runtime()),
        options_(std::move(options)),
        upstream_{runtime_, admin.config(), options_.link, runtime::Random(options_.seed)} {}

  Result<void> listen() {
    TRY(const runtime::KeyPair authority, runtime_.pki().make_ca("skidpad-proxy-ca", certificate_lifetime));
    TRY(const runtime::KeyPair serving, runtime_.pki().issue(authority, {.common_name = "skidpad-proxy",
                                                                         .dns_names = options_.names,
                                                                         .ip_addresses = {options_.address},
                                                                         .server = true,
                                                                         .lifetime = certificate_lifetime}));
    TRY(const runtime::KeyPair ordering,
        runtime_.pki().issue(
            authority, {.common_name = "skidpad", .organizations = {"system:masters"}, .client = true, .lifetime = certificate_lifetime}));
    port_ = {.at = {options_.address, 0},
             .tls = runtime::TlsServerOptions{
                 .certificate_pem = serving.certificate_pem, .key_pem = serving.key_pem, .http2 = runtime_.network().has_http2()}};
    runtime::ListenOptions guarded = port_;
    guarded.tls->client_ca_pem = authority.certificate_pem;
    guarded.tls->client_certificate_required = true;
    TRY(auto for_pods, runtime_.network().listen(port_));
    TRY(auto for_faults, runtime_.network().listen(guarded));
    port_.at = for_pods->local();
    for_faults_ = {.servers = {"https://" + to_text(for_faults->local())},
                   .ca_pem = authority.certificate_pem,
                   .certificate_pem = ordering.certificate_pem,
                   .key_pem = ordering.key_pem};
    tasks_.spawn("proxy for pods", accept_pods(std::move(for_pods)));
    tasks_.spawn("proxy for faults",
                 fault_server_.serve(with_routes(std::move(for_faults), upstream_, Certificate::administrators, fault_routes_)));
    return runtime::success();
  }

  runtime::Endpoint endpoint() const override { return port_.at; }
  const std::string& ca_pem() const override { return for_faults_.ca_pem; }
  const client::Kubeconfig& for_faults() const override { return for_faults_; }

  void defer_writes_for(std::string fault_id) override {
    awaited_fault_ = std::move(fault_id);
    deferred_until_ = runtime_.now() + 10s;
    ordered_.reset();
  }

  std::vector<std::string> end_reports() override {
    for (OpenCall& open : open_calls_) report(open, open.met.status, "");
    options_.report = nullptr;
    return {failures_.begin(), failures_.end()};
  }

 private:
  struct OpenCall {
    HttpRequest request;  ///< the request to forward, with the pod's name as its remote address
    api::RequestInfo info;
    history::ControllerCall call;
    Instant arrived;
    std::shared_ptr<ApiRoute> route;
    calls::Orders::Met met;
    bool is_reported = false;
  };

  calls::Orders::Host host() {
    const auto is_also_at = [this](const HttpRequest& request, const std::string& address) {
      const auto node = node_addresses_.find(request.remote.address);
      if (node == node_addresses_.end()) return false;
      // The address may mean the leader on any node, or the leader on this pod's node.
      const bool means_leader = address == leading_pod || address == std::string(leading_pod) + "@" + node->second;
      return means_leader ? !options_.leads || options_.leads(node->first) : address == node->second;
    };
    return {described_at_proxy, [this] { return revision_; }, [](const HttpRequest&, const std::string&) { return true; }, is_also_at,
            body_as_json};
  }

  /// While no API server accepts connections, neither does the proxy: clients treat a refused connection differently from a broken one.
  Task<void> accept_pods(std::unique_ptr<runtime::Listener> listener) {
    for (;;) {
      runtime::TaskGroup accepting(unstoppable_);
      if (listener) {
        accepting.spawn("accept",
                        pod_server_.serve(with_routes(std::exchange(listener, nullptr), upstream_, Certificate::none, pod_routes_)));
      }
      co_await servers_down_.wait();
      accepting.kill();
      co_await await_any_server();
      if (auto again = runtime_.network().listen(port_)) {
        listener = std::move(again.value());
        servers_down_.reset();
      } else {
        failures_.insert("the proxy could not listen: " + again.error().message);
      }
    }
  }

  Task<void> await_any_server() {
    for (;;) {
      co_await runtime_.sleep_for(100ms);
      for (const runtime::Endpoint& server : upstream_.servers()) {
        const runtime::ConnectOptions to{.to = server, .timeout = 1s};
        const auto connection = co_await upstream_.dial(to);
        if (connection) co_return;
      }
    }
  }

  OpenCall open_call(const HttpRequest& request, std::shared_ptr<ApiRoute> route) const {
    const api::Query query = runtime::parse_query(request.query());
    OpenCall open{.request = request,
                  .info = api::parse_request_info(request.method, std::string(request.path()), query),
                  .arrived = runtime_.now(),
                  .route = std::move(route)};
    open.request.headers = headers_for_server(request);
    if (!options_.names.empty()) open.request.headers.set("Via", api::DirectCalls::proxy_mark);
    open.call = call_of(open.info, query);
    return open;
  }

  void identify(OpenCall& open) {
    if (claims_.size() > known_tokens_max) claims_.clear();
    const std::string_view authorization = open.request.headers.get("Authorization");
    auto claimed = claims_.find(authorization);
    if (claimed == claims_.end()) claimed = claims_.emplace(authorization, claims_of(authorization)).first;
    const Caller caller = options_.identify ? options_.identify(claimed->second, open.request.remote.address) : claimed->second;
    open.call.pod = open.request.remote.address = caller.pod;
    open.call.node = caller.node;
    open.route->set_node(caller.node);
    node_addresses_[caller.pod] = caller.node_address;
  }

  Task<void> serve_pod(const HttpRequest& request, HttpResponder& responder) {
    if (api::is_web_socket_watch(request)) {
      runtime::HttpHandler as_plain_watch = std::bind_front(&ListeningProxy::serve_pod, this);
      co_return co_await api::serve_web_socket_watch(request, responder, std::move(as_plain_watch));
    }
    if (!pod_routes_.contains(request.remote)) co_return;
    const auto open = open_calls_.insert(open_calls_.end(), open_call(request, pod_routes_.at(request.remote)));
    identify(*open);
    if (runtime_.now() < deferred_until_ && open->call.is_work()) (void)co_await ordered_.wait_until(runtime_, deferred_until_);
    const bool goes_on = co_await wait_behind_held_write(*open, responder.disconnected());
    if (goes_on) co_await serve(*open, responder);
    report(*open, open->met.status, "");
    open_calls_.erase(open);
  }

  /// A controller has several workers, and none may write between the held write and the signal. False if the caller went away.
  Task<bool> wait_behind_held_write(OpenCall& open, runtime::Event& caller_gone) {
    while (trouble_.overtakes_held_write(open.request)) {
      open.met.trouble = "hold_before";
      const bool is_gone = co_await caller_gone.wait_for(runtime_, 100ms);
      if (is_gone) co_return false;
    }
    co_return true;
  }

  Task<void> serve_fault(const HttpRequest& request, HttpResponder& responder) {
    if (!fault_routes_.contains(request.remote)) co_return;
    OpenCall open = open_call(request, fault_routes_.at(request.remote));
    open.is_reported = true;
    if (!admin_.config().token.empty()) open.request.headers.set("Authorization", "Bearer " + admin_.config().token);
    if (request.body.find("lists_late") != std::string::npos) co_await read_revision();
    co_await serve(open, responder);
    if (request.path().ends_with("/" + awaited_fault_)) ordered_.set();
  }

  Task<void> read_revision() {
    client::ListOptions one;
    one.limit = 1;
    const auto listed = co_await runtime::with_timeout(runtime_, 1s, admin_.list(client::types::namespaces, one));
    if (listed) revision_ = std::strtoll(listed.value().resource_version.c_str(), nullptr, 10);
  }

  Task<void> serve(OpenCall& open, HttpResponder& responder) {
    // The informers of client-go never send the plain lists that these faults hit.
    if (const std::string_view trouble = trouble_.trouble_of_lists(open.request); !trouble.empty()) {
      if (open.info.verb == "list") open.request.target = without_any_version(open.request);
      if (api::query_flag(runtime::parse_query(open.request.query()), "sendInitialEvents")) {
        runtime::HttpResponse refusal = no_streaming_lists();
        open.met = {trouble, refusal.status};
        (void)co_await responder.send(std::move(refusal));
        co_return;
      }
    }
    const runtime::HttpHandler pass_on = std::bind_front(&ListeningProxy::relay, this, std::ref(open));
    if (trouble_.concerns(open.request)) co_await trouble_.handle(open.request, responder, pass_on, &open.met);
    else co_await relay(open, open.request, responder);
  }

  Task<void> relay(OpenCall& open, const HttpRequest& request, HttpResponder& responder) {
    const Answered answered = std::bind_front(&ListeningProxy::report, this, std::ref(open));
    const bool is_stream = open.info.verb == "watch" || open.info.subresource == "log" || open.info.subresource == "proxy" ||
                           runtime::is_upgrade_request(request);
    if (!options_.intercept || open.is_reported) co_return co_await carry(open, is_stream, request, responder, answered);
    const PassingCall passing{
        request, responder, open.call, is_stream, std::bind_front(&ListeningProxy::carry, this, std::ref(open), is_stream), answered};
    co_await options_.intercept(passing);
  }

  Task<void> carry(OpenCall& open, bool is_stream, const HttpRequest& request, HttpResponder& responder, const Answered& answered) {
    auto relaying =
        is_stream ? relay_stream(*open.route, request, responder, answered) : relay_whole(*open.route, request, responder, answered);
    const auto relayed = co_await relaying;
    if (relayed) co_return;
    if (relayed.error().code == runtime::ErrorCode::unavailable) {
      open.met.trouble = "cut_off";
      co_return;
    }
    if (relayed.error().code == runtime::ErrorCode::refused) servers_down_.set();
    open.route->hang_up();
  }

  void report(OpenCall& open, int status, std::string_view answer_body) const {
    if (std::exchange(open.is_reported, true) || !options_.report) return;
    open.call.status = status;
    if (open.call.injected.empty()) open.call.injected = open.met.trouble;
    open.call.took_us = (runtime_.now() - open.arrived) / 1us;
    options_.report(open.call, open.request.body, answer_body);
  }

  client::KubernetesClient& admin_;
  runtime::Runtime& runtime_;
  CallProxyOptions options_;
  Upstream upstream_;
  runtime::ListenOptions port_;
  client::Kubeconfig for_faults_;
  std::int64_t revision_ = 0;
  std::map<std::string, Caller, std::less<>> claims_;  ///< by Authorization header
  std::map<std::string, std::string> node_addresses_;  ///< by pod
  std::set<std::string> failures_;
  calls::Orders trouble_{runtime_, host()};
  Routes pod_routes_, fault_routes_;
  std::list<OpenCall> open_calls_;
  std::string awaited_fault_;
  Instant deferred_until_{};
  runtime::Event ordered_, servers_down_;
  runtime::StopState unstoppable_;  ///< controllers have finalizers to remove while an interrupted run cleans up
  runtime::HttpServer pod_server_{runtime_, std::bind_front(&ListeningProxy::serve_pod, this), proxy_limits, &unstoppable_};
  runtime::HttpServer fault_server_{runtime_, std::bind_front(&ListeningProxy::serve_fault, this), proxy_limits, &unstoppable_};
  runtime::TaskGroup tasks_{unstoppable_};
};

}  // namespace

Result<std::unique_ptr<CallProxy>> CallProxy::start(client::KubernetesClient& admin, CallProxyOptions options) {
  auto proxy = std::make_unique<ListeningProxy>(admin, std::move(options));
  TRY(proxy->listen());
  return std::unique_ptr<CallProxy>(std::move(proxy));
}

Caller claims_of(std::string_view authorization) {
  const std::size_t first = authorization.find('.'), last = authorization.rfind('.');
  if (first == last) return {};
  const auto claims =
      runtime::parse_json(runtime::base64_decoded(authorization.substr(first + 1, last - first - 1), runtime::Base64::url).value_or(""));
  if (!claims) return {};
  return {.pod = runtime::text_at(claims.value(), {"kubernetes.io", "pod", "name"}),
          .node = runtime::text_at(claims.value(), {"kubernetes.io", "node", "name"})};
}

}  // namespace skidpad::driver::proxy
