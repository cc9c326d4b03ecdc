#include "harness/machines/node_tunnel.hpp"

#include "harness/machines/node_command.hpp"

namespace skidpad::machines {

namespace {

/// A login may take longer than its client waits. It is still completed, so that the next client finds the connection ready.
constexpr Duration relay_end_time = std::chrono::seconds(10);
constexpr Duration relay_search_time = std::chrono::seconds(20);

constexpr const char* find_relay_script =
    R"SH(for program in socat bash nc; do ! command -v "$program" >/dev/null || exec printf %s "$program"; done)SH";

std::vector<std::string> relay_command(const std::string& program, const std::string& port) {
  if (program == "socat") return {"socat", "-", "TCP:127.0.0.1:" + port + ",nodelay"};
  if (program == "bash") {
    return {"bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/" + port + " 4<&0 || exit; cat <&3 & cat <&4 >&3 & wait -n; kill $(jobs -p)"};
  }
  if (program == "nc") return {"nc", "127.0.0.1", port};
  return {};
}

Task<void> copy_to_client(runtime::InteractiveProcess& relay, runtime::Connection& client, runtime::Event& ended) {
  for (;;) {
    std::string bytes = co_await relay.read_output();
    if (bytes.empty()) break;
    const auto written = co_await client.write(std::move(bytes));
    if (!written) break;
  }
  client.close();
  ended.set();
}

}  // namespace

Task<Result<std::unique_ptr<NodeTunnel>>> NodeTunnel::open(runtime::Runtime& runtime, InventoryNode node, std::uint16_t port,
                                                           std::string state_directory) {
  const std::string sockets = state_directory + "/tunnels";
  CO_TRY(runtime.disk().make_directories(sockets, 0700));
  std::unique_ptr<NodeTunnel> tunnel(new NodeTunnel(runtime));
  tunnel->access_ = make_node_access(runtime, node, sockets);
  CO_TRY(const CommandOutput found, co_await tunnel->access_->run(words("/bin/sh", "-c", find_relay_script), "", relay_search_time));
  tunnel->relay_ = relay_command(found.output, std::to_string(port));
  if (tunnel->relay_.empty()) {
    co_return runtime::Error(runtime::ErrorCode::unsupported,
                             "node " + node.name + ": a tunnel to its port " + std::to_string(port) + " needs socat, bash or nc there");
  }
  runtime::ListenOptions listen;
  listen.at.address = "127.0.0.1";
  CO_TRY(tunnel->listener_, runtime.network().listen(std::move(listen)));
  tunnel->tasks_.spawn("tunnel to " + node.name, tunnel->accept());
  co_return tunnel;
}

Task<void> NodeTunnel::accept() {
  for (;;) {
    auto client = co_await listener_->accept();
    if (!client) co_return;
    tasks_.spawn("connection", forward(std::move(client.value())));
  }
}

Task<void> NodeTunnel::forward(std::unique_ptr<runtime::Connection> client) {
  const auto started = access_->start(relay_);
  if (!started) co_return;
  runtime::InteractiveProcess& relay = *started.value();
  runtime::Event ended;
  runtime::TaskGroup answers(never_stopped_);
  answers.spawn("answers", copy_to_client(relay, *client, ended));
  for (;;) {
    auto bytes = co_await client->read_some();
    if (!bytes || bytes.value().empty()) break;
    const auto written = co_await relay.write_input(std::move(bytes.value()));
    if (!written) break;
  }
  relay.close_input();
  (void)co_await ended.wait_for(runtime_, relay_end_time);
  answers.kill();
}

}  // namespace skidpad::machines
