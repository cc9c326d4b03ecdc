#include "fakes/kube_proxy/service_port.hpp"

namespace skidpad::fakes::kube_proxy {

using runtime::Connection;
using runtime::Endpoint;
using runtime::Task;
using namespace std::chrono_literals;

namespace {

constexpr runtime::Duration handshake_timeout = 127s;  // Linux's tcp_syn_retries = 6
constexpr runtime::Duration first_retransmission = 1s;
constexpr std::size_t early_bytes_max = 65536;

/// The handshake with an endpoint. It lasts only while the client waits: behind iptables, a client that gives up has sent nothing, so its
/// request must not reach an endpoint that returns later.
class Handshake {
 public:
  Handshake(runtime::Runtime& runtime, runtime::StopState& stop) : runtime_(runtime), tasks_(stop) {}

  /// Connects to the endpoint, and sends it what the client has written in the meantime. Null if no connection was made.
  Task<std::unique_ptr<Connection>> run(Connection& client, Endpoint endpoint) {
    tasks_.spawn("dial", dial(std::move(endpoint)));
    tasks_.spawn("client", wait_for_client_to_leave(client));
    co_await ended_.wait();
    tasks_.kill();
    if (server_ == nullptr || early_bytes_.empty()) co_return std::move(server_);
    const auto written = co_await server_->write(std::move(early_bytes_));
    if (!written) server_.reset();
    co_return std::move(server_);
  }

 private:
  Task<void> dial(Endpoint endpoint) {
    runtime::ConnectOptions options;
    options.to = std::move(endpoint);
    options.timeout = handshake_timeout;
    auto connection = co_await runtime_.network().connect(std::move(options));
    if (connection) server_ = std::move(connection.value());
    ended_.set();
  }

  Task<void> wait_for_client_to_leave(Connection& client) {
    const runtime::Instant begun = runtime_.now();
    while (true) {
      if (early_bytes_.size() >= early_bytes_max) co_return;
      auto bytes = co_await client.read_some();
      if (!bytes || bytes.value().empty()) break;
      early_bytes_ += bytes.value();
    }
    // The client may have closed only its sending direction, and still be waiting for an answer.
    co_await runtime_.sleep_until(begun + first_retransmission);
    ended_.set();
  }

  runtime::Runtime& runtime_;
  std::string early_bytes_;
  std::unique_ptr<Connection> server_;
  runtime::Event ended_;
  runtime::TaskGroup tasks_;
};

}  // namespace

ServicePort::ServicePort(runtime::Runtime& runtime, Endpoint at, ConnectionCounts& counts)
    : runtime_(runtime), at_(std::move(at)), counts_(counts), random_(runtime.random().split(to_text(at_))), connections_(runtime.stop()) {}

void ServicePort::set_endpoints(std::vector<Endpoint> endpoints) {
  endpoints_ = std::move(endpoints);
  if (endpoints_.empty()) {
    listening_.reset();
  } else if (!listening_) {
    listening_.emplace(runtime_.stop());
    listening_->spawn("listen", accept_connections(runtime_, at_, std::bind_front(&ServicePort::accept, this)));
  }
}

void ServicePort::accept(std::unique_ptr<Connection> client) {
  ASSERT(!endpoints_.empty());
  if (connections_.running_count() >= connections_max) return;
  connections_.spawn("forward", forward(std::move(client), endpoints_[random_.below(endpoints_.size())]));
}

Task<void> ServicePort::forward(std::unique_ptr<Connection> client, Endpoint endpoint) {
  Handshake handshake(runtime_, co_await runtime::CurrentStop());
  const std::unique_ptr<Connection> server = co_await handshake.run(*client, std::move(endpoint));
  if (server == nullptr) {
    ++counts_.failed;
    co_return;
  }
  ++counts_.forwarded;
  co_await relay(runtime_, *client, *server);
}

}  // namespace skidpad::fakes::kube_proxy
