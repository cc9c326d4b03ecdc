#include "fakes/kube_proxy/datagram_port.hpp"

#include "fakes/kube_proxy/connections.hpp"

namespace skidpad::fakes::kube_proxy {

using runtime::DatagramSocket;
using runtime::Endpoint;
using runtime::Task;

namespace {

constexpr runtime::Duration flow_timeout = std::chrono::seconds(30);  // Linux's nf_conntrack_udp_timeout
constexpr std::size_t flows_max = 256;  // each flow has a socket; the least recently used is evicted

Task<void> return_answers(DatagramSocket& from, DatagramSocket& port, Endpoint client) {
  while (auto answer = co_await from.receive()) (void)port.send_to(client, std::move(answer.value().bytes));
}

}  // namespace

DatagramPort::DatagramPort(runtime::Runtime& runtime, Endpoint at)
    : runtime_(runtime), at_(std::move(at)), random_(runtime.random().split("udp " + to_text(at_))) {}

void DatagramPort::set_endpoints(std::vector<Endpoint> endpoints) {
  endpoints_ = std::move(endpoints);
  if (endpoints_.empty()) serving_.reset();
  else if (!serving_) serving_.emplace(runtime_.stop()).spawn("datagrams", serve());
}

Task<void> DatagramPort::serve() {
  while (true) {
    const auto port = co_await open_datagram_port(runtime_, at_);
    Flows flows;
    while (auto datagram = co_await port->receive()) forward(*port, flows, std::move(datagram.value()));
    co_await runtime_.sleep_for(std::chrono::seconds(1));
  }
}

void DatagramPort::forward(DatagramSocket& port, Flows& flows, runtime::Datagram datagram) {
  const runtime::Instant now = runtime_.now();
  std::erase_if(flows, [now](const auto& flow) { return now - flow.second.used_at > flow_timeout; });
  if (!flows.contains(datagram.from)) {
    if (flows.size() >= flows_max) flows.erase(std::ranges::min_element(flows, {}, [](const auto& flow) { return flow.second.used_at; }));
    auto socket = runtime_.network().open_datagram(Endpoint());
    if (!socket) return;
    Flow& added = flows[datagram.from];
    added.socket = std::move(socket.value());
    added.answering.emplace(runtime_.stop()).spawn("answers", return_answers(*added.socket, port, datagram.from));
  }
  Flow& flow = flows.at(datagram.from);
  if (std::ranges::count(endpoints_, flow.endpoint) == 0) flow.endpoint = endpoints_[random_.below(endpoints_.size())];
  flow.used_at = now;
  (void)flow.socket->send_to(flow.endpoint, std::move(datagram.bytes));
}

}  // namespace skidpad::fakes::kube_proxy
