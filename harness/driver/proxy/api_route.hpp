/// @file api_route.hpp
/// The route from one connection of a controller to one API server.
/// Promise: it behaves as the direct connection would. It stays with one server and breaks when that server does. Faults on the link
/// between the caller's node and that server delay its messages, although they do not really cross that link.
/// Not modelled: duplicated or reordered packets, which TCP hides.
#pragma once

#include "harness/client/kubernetes/kubeconfig.hpp"
#include "harness/client/machines/link_rule.hpp"
#include "harness/runtime/http/http_client.hpp"

namespace skidpad::driver::proxy {

using runtime::Duration;
using runtime::Instant;
using runtime::Result;
using runtime::Task;

enum class Direction {
  to_server,
  to_caller
};

/// The API servers, as all routes of a proxy know them.
struct Upstream {
  runtime::Runtime& runtime;
  const client::Kubeconfig& config;
  /// Null: all links are healthy.
  std::function<client::machines::LinkRule(const std::string& node, const runtime::Endpoint& server, Direction)> link;
  runtime::Random random;
  std::map<runtime::Endpoint, Instant> avoided_until = {};  ///< as a Service drops an endpoint that fails

  std::vector<runtime::Endpoint> servers() const;
  Task<Result<std::unique_ptr<runtime::Connection>>> dial(runtime::ConnectOptions to) const;
};

/// The client certificate that is presented to the server.
enum class Certificate {
  none,
  administrators
};

class ApiRoute {
 public:
  ApiRoute(Upstream& upstream, runtime::Connection& caller, Certificate certificate);

  /// Call before the first request.
  void set_node(const std::string& node) { node_ = node; }
  /// The error `refused` means that no server could be reached, and `unavailable` that the caller gave up before its request had crossed
  /// the link.
  Task<Result<runtime::HttpResponse>> request(const runtime::HttpRequest& request, runtime::Event& caller_gone);
  Task<Result<runtime::HttpStream>> open_stream(const runtime::HttpRequest& request, runtime::Event& caller_gone);
  /// Waits as long as a message takes to cross the link. False if the caller disconnected first.
  Task<bool> cross(Direction direction, std::size_t bytes, runtime::Event& caller_gone);
  /// Closes the caller's connection.
  void hang_up();
  /// Call when the caller's connection no longer exists.
  void forget_caller();

 private:
  template <class Answer>
  Task<Result<Answer>> exchange(const runtime::HttpRequest& request, runtime::Event& caller_gone);
  void order_servers();
  runtime::HttpClient& client();
  client::machines::LinkRule rule(const runtime::Endpoint& server, Direction direction) const;
  Task<Result<void>> ping();
  Task<void> hang_up_when_silent();

  Upstream& upstream_;
  runtime::Connection* caller_;
  const Certificate certificate_;
  const bool http2_;
  std::string node_;
  std::vector<runtime::Endpoint> servers_;  ///< in the order in which they are tried
  std::size_t current_ = 0;
  bool is_settled_ = false;  ///< the current server has answered
  Instant heard_at_;
  std::map<runtime::Endpoint, runtime::HttpClient> clients_;
  runtime::StopState unstoppable_;
  runtime::TaskGroup health_check_{unstoppable_};
};

}  // namespace skidpad::driver::proxy
