/// @file forwarder.hpp
/// The API balancer: listens on one address and forwards each connection to one of the API servers. Services use service_port.hpp instead.
/// Promise: an endpoint that does not answer costs a client a moment, as the next is dialled beside it, and is then passed over until it answers again;
/// connections to an endpoint that is gone or failed are closed, so that clients turn to another one at once.
#pragma once

#include <list>

#include "fakes/kube_proxy/connections.hpp"
#include "fakes/kube_proxy/endpoint_chooser.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::fakes::kube_proxy {

struct ForwarderOptions {
  runtime::Endpoint at;
  runtime::Duration connect_timeout = std::chrono::seconds(2);   ///< a lost SYN is sent again after one second
  runtime::Duration patience = std::chrono::milliseconds(250);   ///< with one endpoint, before the next is dialled, too
  runtime::Duration retest_interval = std::chrono::seconds(1);   ///< of failed endpoints
};

class Forwarder {
 public:
  Forwarder(runtime::Runtime& runtime, ForwarderOptions options);
  ~Forwarder();
  void set_endpoints(std::vector<runtime::Endpoint> endpoints);
  /// Until stopped. An address that cannot be listened on is tried again.
  runtime::Task<void> run();
  const ConnectionCounts& counts() const { return counts_; }
  const EndpointChooser& chooser() const { return chooser_; }

 private:
  struct Session {
    runtime::Endpoint backend;
    runtime::Connection* client = nullptr;
    runtime::Connection* server = nullptr;
  };
  runtime::Task<void> serve(std::unique_ptr<runtime::Connection> client);
  struct Race;
  runtime::Task<void> dial(runtime::Endpoint endpoint, std::shared_ptr<Race> race);
  runtime::Task<std::unique_ptr<runtime::Connection>> connect(runtime::Endpoint& chosen);
  runtime::Task<void> retest();
  void close_sessions(const runtime::Endpoint& backend);

  runtime::Runtime& runtime_;
  ForwarderOptions options_;
  EndpointChooser chooser_;
  std::list<Session> sessions_;
  runtime::TaskGroup tasks_;
  bool retesting_ = false;
  ConnectionCounts counts_;
};

}  // namespace skidpad::fakes::kube_proxy
