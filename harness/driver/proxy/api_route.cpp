#include "harness/driver/proxy/api_route.hpp"

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/client/proxy.hpp"

namespace skidpad::driver::proxy {

using client::machines::LinkRule;
using runtime::Endpoint;
using runtime::Error;
using runtime::ErrorCode;
using runtime::Event;
using runtime::HttpRequest;
using runtime::HttpResponse;
using runtime::HttpStream;
using namespace std::chrono_literals;

namespace {

constexpr Duration ping_after = 30s, ping_timeout = 15s;                     // of client-go
constexpr Duration retransmission_first = 200ms, retransmission_max = 120s;  // of Linux
constexpr Duration server_avoided_for = 15s;
constexpr Duration answer_wait_max = 10min;  // API servers give up sooner

int status_of(const HttpResponse& answer) { return answer.status; }
int status_of(const HttpStream& answer) { return answer.status(); }

}  // namespace

std::vector<Endpoint> Upstream::servers() const {
  std::vector<Endpoint> endpoints;
  for (const std::string& url : config.servers) {
    bool tls = false;
    if (const auto endpoint = client::parse_server_url(url, tls)) endpoints.push_back(endpoint.value());
  }
  ASSERT(!endpoints.empty());
  return endpoints;
}

Task<Result<std::unique_ptr<runtime::Connection>>> Upstream::dial(runtime::ConnectOptions to) const {
  return config.proxy_url.empty() ? runtime.network().connect(std::move(to))
                                  : client::connect_through_proxy(runtime, config.proxy_url, std::move(to));
}

ApiRoute::ApiRoute(Upstream& upstream, runtime::Connection& caller, Certificate certificate)
    : upstream_(upstream), caller_(&caller), certificate_(certificate), http2_(caller.protocol() == "h2") {}

void ApiRoute::hang_up() {
  if (caller_ != nullptr) caller_->close();
}

void ApiRoute::forget_caller() {
  caller_ = nullptr;
  health_check_.kill();
}

LinkRule ApiRoute::rule(const Endpoint& server, Direction direction) const {
  return upstream_.link && certificate_ == Certificate::none ? upstream_.link(node_, server, direction) : LinkRule();
}

void ApiRoute::order_servers() {
  servers_ = upstream_.servers();
  upstream_.random.shuffle(servers_);
  heard_at_ = upstream_.runtime.now();
  std::ranges::stable_partition(servers_, [this](const Endpoint& server) { return upstream_.avoided_until[server] <= heard_at_; });
  std::ranges::stable_partition(servers_, [this](const Endpoint& server) {
    return !rule(server, Direction::to_server).cut && !rule(server, Direction::to_caller).cut;
  });
  health_check_.spawn("health check", hang_up_when_silent());
}

runtime::HttpClient& ApiRoute::client() {
  const Endpoint& server = servers_[current_];
  if (const auto known = clients_.find(server); known != clients_.end()) return known->second;
  const client::Kubeconfig& config = upstream_.config;
  runtime::HttpClientOptions options{
      .servers = {server}, .request_timeout = answer_wait_max, .http2 = http2_, .dial = std::bind_front(&Upstream::dial, &upstream_)};
  if (!config.servers.front().starts_with("http://")) {
    options.tls = {.ca_pem = config.ca_pem, .server_name = config.server_name, .insecure = config.insecure};
  }
  if (options.tls && certificate_ == Certificate::administrators) {
    options.tls->certificate_pem = config.certificate_pem;
    options.tls->key_pem = config.key_pem;
  }
  return clients_.try_emplace(server, upstream_.runtime, std::move(options)).first->second;
}

Task<bool> ApiRoute::cross(Direction direction, std::size_t bytes, Event& caller_gone) {
  for (Duration retry = retransmission_first;; retry = std::min(2 * retry, retransmission_max)) {
    const LinkRule link = rule(servers_[current_], direction);
    const bool lacks_handshake = !is_settled_ && rule(servers_[current_], Direction::to_caller).cut;
    const bool is_lost = link.cut || lacks_handshake || (link.loss.numerator > 0 && upstream_.random.chance(link.loss));
    Duration takes = link.delay + upstream_.random.between(Duration::zero(), link.jitter);
    if (link.bytes_per_second_max > 0) takes += std::chrono::microseconds(bytes * 1'000'000 / link.bytes_per_second_max);
    if (is_lost) takes = retry;
    if (takes > Duration::zero()) {
      const bool is_gone = co_await caller_gone.wait_for(upstream_.runtime, takes);
      if (is_gone) co_return false;
    }
    if (!is_lost) break;
  }
  if (direction == Direction::to_caller) heard_at_ = upstream_.runtime.now();
  co_return true;
}

template <class Answer>
Task<Result<Answer>> ApiRoute::exchange(const HttpRequest& request, Event& caller_gone) {
  if (servers_.empty()) order_servers();
  for (;;) {
    const bool has_crossed = co_await cross(Direction::to_server, request.body.size(), caller_gone);
    if (!has_crossed) co_return Error(ErrorCode::unavailable, "the request did not get through");
    const std::size_t tried = current_;
    Result<Answer> answer = Error();
    if constexpr (std::is_same_v<Answer, HttpStream>) answer = co_await client().open_stream(request);
    else answer = co_await client().request(request);
    if (!answer || status_of(answer.value()) >= 500) {
      upstream_.avoided_until[servers_[tried]] = upstream_.runtime.now() + server_avoided_for;
    }
    is_settled_ = is_settled_ || answer.has_value();
    if (answer || answer.error().code != ErrorCode::refused) co_return answer;
    if (tried != current_) continue;  // another call has already switched servers
    if (is_settled_) co_return Error(ErrorCode::connection_lost, answer.error().message);
    if (current_ + 1 == servers_.size()) co_return answer;
    ++current_;
  }
}

Task<Result<HttpResponse>> ApiRoute::request(const HttpRequest& request, Event& caller_gone) {
  return exchange<HttpResponse>(request, caller_gone);
}

Task<Result<HttpStream>> ApiRoute::open_stream(const HttpRequest& request, Event& caller_gone) {
  return exchange<HttpStream>(request, caller_gone);
}

/// Any answer will do, also a refusal.
Task<Result<void>> ApiRoute::ping() {
  const HttpRequest asking{.target = "/version"};
  Event never;
  CO_TRY(co_await request(asking, never));
  (void)co_await cross(Direction::to_caller, 0, never);
  co_return runtime::success();
}

/// The caller's own pings end at the proxy, so it would never notice that its server has fallen silent.
Task<void> ApiRoute::hang_up_when_silent() {
  for (;;) {
    while (upstream_.runtime.now() < heard_at_ + ping_after) co_await upstream_.runtime.sleep_until(heard_at_ + ping_after);
    const auto answered = co_await runtime::with_timeout(upstream_.runtime, ping_timeout, ping());
    if (!answered) co_return hang_up();
  }
}

}  // namespace skidpad::driver::proxy
