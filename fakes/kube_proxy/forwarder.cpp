#include "fakes/kube_proxy/forwarder.hpp"

namespace skidpad::fakes::kube_proxy {

using runtime::Connection;
using runtime::Endpoint;
using runtime::Task;

Forwarder::Forwarder(runtime::Runtime& runtime, ForwarderOptions options)
    : runtime_(runtime), options_(std::move(options)), chooser_(runtime.random().split(to_text(options_.at))), tasks_(runtime.stop()) {}

Forwarder::~Forwarder() = default;

void Forwarder::set_endpoints(std::vector<Endpoint> endpoints) {
  for (const Endpoint& gone : chooser_.replace(std::move(endpoints))) close_sessions(gone);
}

Task<void> Forwarder::run() {
  return accept_connections(runtime_, options_.at, [this](std::unique_ptr<Connection> client) {
    if (sessions_.size() < connections_max) tasks_.spawn("forward", serve(std::move(client)));
  });
}

/// Endpoints that are dialled for one client.
struct Forwarder::Race {
  std::unique_ptr<Connection> winner;
  Endpoint endpoint;
  std::size_t dialling = 0;
  runtime::Event changed;
};

Task<void> Forwarder::dial(Endpoint endpoint, std::shared_ptr<Race> race) {
  runtime::ConnectOptions to;
  to.to = endpoint;
  to.timeout = options_.connect_timeout;
  auto connection = co_await runtime_.network().connect(to);
  --race->dialling;
  if (connection) {
    chooser_.answered(endpoint);
    if (!race->winner) {
      race->winner = std::move(connection.value());
      race->endpoint = endpoint;
    }
  } else {
    ++counts_.failed;
    if (chooser_.failed(endpoint)) {
      runtime_.log().info("endpoint_failed", {{"at", to_text(options_.at)}, {"endpoint", to_text(endpoint)}, {"error", connection.error().message}});
      close_sessions(endpoint);
    }
    if (!chooser_.failed().empty() && !retesting_) {
      retesting_ = true;
      tasks_.spawn("retest", retest());
    }
  }
  race->changed.notify_all();
}

/// The first endpoint that answers, or null.
Task<std::unique_ptr<Connection>> Forwarder::connect(Endpoint& chosen) {
  const auto race = std::make_shared<Race>();
  for (const Endpoint& endpoint : chooser_.order()) {
    ++race->dialling;
    tasks_.spawn("dial", dial(endpoint, race));
    if (!race->winner && race->dialling > 0) co_await race->changed.wait_for(runtime_, options_.patience);
    if (race->winner) break;
  }
  while (!race->winner && race->dialling > 0) co_await race->changed.wait();
  chosen = race->endpoint;
  co_return std::move(race->winner);
}

Task<void> Forwarder::serve(std::unique_ptr<Connection> client) {
  Endpoint backend;
  std::unique_ptr<Connection> server = co_await connect(backend);
  if (!server) co_return;
  ++counts_.forwarded;
  sessions_.emplace_back();
  const auto session = std::prev(sessions_.end());
  struct Remove {
    std::list<Session>& sessions;
    std::list<Session>::iterator session;
    ~Remove() { sessions.erase(session); }
  } remove{sessions_, session};
  session->backend = backend;
  session->client = client.get();
  session->server = server.get();
  co_await relay(runtime_, *client, *server);
}

void Forwarder::close_sessions(const Endpoint& backend) {
  for (Session& session : sessions_) {
    if (session.backend != backend) continue;
    session.client->close();
    session.server->close();
  }
}

/// Asks failed endpoints whether they answer again, while there are any.
Task<void> Forwarder::retest() {
  while (!chooser_.failed().empty()) {
    co_await runtime_.sleep_for(options_.retest_interval);
    const std::set<Endpoint> failed = chooser_.failed();
    for (const Endpoint& endpoint : failed) {
      runtime::ConnectOptions to;
      to.to = endpoint;
      to.timeout = options_.connect_timeout;
      const auto connection = co_await runtime_.network().connect(to);
      if (!connection) continue;
      chooser_.answered(endpoint);
      runtime_.log().info("endpoint_answers_again", {{"at", to_text(options_.at)}, {"endpoint", to_text(endpoint)}});
    }
  }
  retesting_ = false;
}

}  // namespace skidpad::fakes::kube_proxy
