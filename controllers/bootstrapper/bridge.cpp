#include "controllers/bootstrapper/bridge.hpp"

namespace skidpad::controllers::bootstrapper {

using runtime::Connection;
using runtime::Task;
using namespace std::chrono_literals;

namespace {

/// Copies one direction until it ends. An error closes both directions; a clean close leaves the other one open.
Task<void> copy(Connection& from, Connection& to) {
  for (;;) {
    auto bytes = co_await from.read_some();
    if (bytes && bytes.value().empty()) {
      to.shutdown_write();
      co_return;
    }
    if (!bytes) break;
    const auto written = co_await to.write(std::move(bytes.value()));
    if (!written) break;
  }
  from.close();
  to.close();
}

}  // namespace

Task<void> Bridge::run() {
  for (;;) {
    (void)runtime_.network().add_local_address(former_.address);  // if this fails, listen() reports it
    runtime::ListenOptions listen;
    listen.at = former_;
    auto listener = runtime_.network().listen(std::move(listen));
    while (listener) {
      auto client = co_await listener.value()->accept();
      if (!client) break;
      sessions_.spawn("bridge", serve(std::move(client.value())));
    }
    if (!listener) runtime_.log().info("bridge_not_built", {{"at", to_text(former_)}, {"error", listener.error().message}});
    co_await runtime_.sleep_for(1s);
  }
}

Task<void> Bridge::serve(std::unique_ptr<Connection> client) {
  runtime::ConnectOptions options;
  options.to = runtime::Endpoint{now_, former_.port};
  options.timeout = 2s;
  auto server = co_await runtime_.network().connect(std::move(options));
  if (!server) co_return;
  runtime::TaskGroup directions(co_await runtime::CurrentStop());
  directions.spawn("there", copy(*client, *server.value()));
  directions.spawn("back", copy(*server.value(), *client));
  co_await directions.join();
}

}  // namespace skidpad::controllers::bootstrapper
