#include "fakes/kube_proxy/dns_server.hpp"

#include "fakes/kube_proxy/connections.hpp"
#include "harness/runtime/flags.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::fakes::kube_proxy {

using runtime::Connection;
using runtime::Task;
using namespace std::chrono_literals;

namespace {

constexpr std::uint32_t dns_ttl_seconds = 5;  // as CoreDNS' kubernetes plugin
constexpr runtime::Duration dns_idle_timeout = 10s;

/// Over TCP, two bytes of length precede each message. None while it is incomplete.
std::optional<std::string> take_dns_message(std::string& received) {
  if (received.size() < 2) return std::nullopt;
  const std::size_t size = static_cast<unsigned char>(received[0]) * 256U + static_cast<unsigned char>(received[1]);
  if (received.size() < 2 + size) return std::nullopt;
  std::string message = received.substr(2, size);
  received.erase(0, 2 + size);
  return message;
}

std::string with_dns_length(const std::string& message) {
  return std::string{static_cast<char>(message.size() >> 8), static_cast<char>(message.size() & 255)} + message;
}

}  // namespace

std::string DnsServer::answer(std::string_view message, std::optional<std::uint16_t> bytes_max) {
  ++question_count_;
  std::uint16_t id = 0;
  DnsCode code = DnsCode::no_error;
  auto question = read_question(message, id, code);
  if (!question) return write_failure(id, code);
  if (bytes_max) question->answer_bytes_max = *bytes_max;
  DnsAnswer found;
  found.code = DnsCode::server_failure;
  if (services_.has_synced() && slices_.has_synced()) found = zone_.answer(*question);
  // Rotate the records, so that clients which take the first address spread over all of them.
  if (found.records.size() > 1) {
    std::ranges::rotate(found.records, found.records.begin() + static_cast<std::ptrdiff_t>(question_count_ % found.records.size()));
  }
  return write_answer(*question, found, zone_.zone(), dns_ttl_seconds);
}

Task<void> DnsServer::serve_udp(Endpoint at) {
  while (true) {
    const auto socket = co_await open_datagram_port(runtime_, at);
    while (const auto datagram = co_await socket->receive()) {
      (void)socket->send_to(datagram.value().from, answer(datagram.value().bytes, std::nullopt));
    }
    co_await runtime_.sleep_for(1s);
  }
}

Task<void> DnsServer::serve_tcp(Endpoint at) {
  runtime::TaskGroup clients(co_await runtime::CurrentStop());
  const auto accepted = [&](std::unique_ptr<Connection> client) {
    if (clients.running_count() < connections_max) clients.spawn("dns_client", converse(std::move(client)));
  };
  co_await accept_connections(runtime_, at, accepted);
}

Task<void> DnsServer::converse(std::unique_ptr<Connection> client) {
  std::string received;
  while (true) {
    const auto bytes = co_await runtime::with_timeout(runtime_, dns_idle_timeout, client->read_some(), "question");
    if (!bytes || bytes.value().empty()) co_return;
    received += bytes.value();
    while (const auto message = take_dns_message(received)) {
      const auto written = co_await client->write(with_dns_length(answer(*message, UINT16_MAX)));
      if (!written) co_return;
    }
  }
}

Task<int> coredns_main(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  std::string kubeconfig;
  Endpoint at{"", 53};
  runtime::Flags flags("coredns", "The cluster DNS of skidpad.");
  flags.add("kubeconfig", kubeconfig);
  flags.add("bind-address", at.address);
  if (!flags.parse(arguments)) co_return 0;
  const auto config = client::load_kubeconfig(runtime.disk(), kubeconfig);
  if (!config) throw UsageError("--kubeconfig: " + config.error().message);
  client::ClientOptions options;
  options.user_agent = "coredns";
  client::KubernetesClient client(runtime, config.value(), options);
  client::InformerSet informers(client);
  client::Informer& slices = informers.informer(client::types::endpoint_slices);
  add_service_index(slices.store());
  DnsServer server(runtime, informers.informer(client::types::services), slices, "cluster.local");
  runtime::TaskGroup tasks(runtime.stop());
  informers.start(tasks);
  co_await informers.wait_until_synced();
  tasks.spawn("udp", server.serve_udp(at));
  tasks.spawn("tcp", server.serve_tcp(at));
  co_await tasks.join();
  co_return 0;
}

}  // namespace skidpad::fakes::kube_proxy
