#include "fakes/kube_proxy/connections.hpp"

namespace skidpad::fakes::kube_proxy {

using runtime::Connection;
using runtime::Task;
using namespace std::chrono_literals;

namespace {

constexpr runtime::Duration idle_timeout = 24h;

struct Relayed {
  runtime::Runtime& runtime;
  Connection& client;
  Connection& server;
  runtime::Instant active_at;

  Task<void> copy(Connection& from, Connection& to) {
    while (true) {
      auto bytes = co_await from.read_some();
      active_at = runtime.now();
      if (!bytes) break;
      if (bytes.value().empty()) {
        to.shutdown_write();
        co_return;
      }
      const auto written = co_await to.write(std::move(bytes.value()));
      if (!written) break;
    }
    from.close();
    to.close();
  }

  Task<void> close_when_idle() {
    while (runtime.now() - active_at < idle_timeout) co_await runtime.sleep_until(active_at + idle_timeout);
    client.close();
    server.close();
  }
};

}  // namespace

Task<void> accept_connections(runtime::Runtime& runtime, runtime::Endpoint at, std::function<void(std::unique_ptr<Connection>)> accepted) {
  runtime::Duration wait = 200ms;
  while (true) {
    runtime::ListenOptions listen;
    listen.at = at;
    auto listener = runtime.network().listen(listen);
    if (!listener) {
      runtime.log().warning("cannot_listen", {{"at", to_text(at)}, {"error", listener.error().message}});
      co_await runtime.sleep_for(wait);
      wait = std::min<runtime::Duration>(wait * 2, 10s);
      continue;
    }
    wait = 200ms;
    while (true) {
      auto connection = co_await listener.value()->accept();
      if (!connection) break;
      accepted(std::move(connection.value()));
    }
    co_await runtime.sleep_for(wait);
  }
}

Task<void> relay(runtime::Runtime& runtime, Connection& client, Connection& server) {
  Relayed relayed{runtime, client, server, runtime.now()};
  runtime::TaskGroup idle(co_await runtime::CurrentStop());
  idle.spawn("idle", relayed.close_when_idle());
  runtime::TaskGroup directions(co_await runtime::CurrentStop());
  directions.spawn("to_server", relayed.copy(client, server));
  directions.spawn("to_client", relayed.copy(server, client));
  co_await directions.join();
}

Task<std::unique_ptr<runtime::DatagramSocket>> open_datagram_port(runtime::Runtime& runtime, runtime::Endpoint at) {
  while (true) {
    auto socket = runtime.network().open_datagram(at);
    if (socket) co_return std::move(socket.value());
    runtime.log().warning("udp_port_not_opened", {{"at", to_text(at)}, {"error", socket.error().message}});
    co_await runtime.sleep_for(std::chrono::seconds(5));
  }
}

}  // namespace skidpad::fakes::kube_proxy
