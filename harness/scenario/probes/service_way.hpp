/// @file service_way.hpp
/// Finds routes to one port of any Service, and follows its EndpointSlices. Requests go through a node's kube-proxy, so that they see the
/// same failures as pods do. If the Service has no node port, a mirror of the Service gets one.
/// Promise: no port is opened on the nodes of a remote cluster. Requests there go to each ready endpoint in turn, forwarded by the API
/// server.
#pragma once

#include "harness/scenario/probes/route.hpp"

namespace skidpad::scenario::probes {

class ServiceWay {
 public:
  /// @param port  a number or a name; "" for its only one
  ServiceWay(Setting setting, client::NamespacedName service, std::string port);

  const client::NamespacedName& service() const { return service_; }
  std::string host() const { return service_.name + "." + service_.namespace_name + ".svc"; }

  Task<Result<Route>> through_node();
  /// The last route through a node has led to an answer, so the next is the same.
  void confirm() { is_confirmed_ = true; }
  /// A route to the next endpoint, in round-robin order.
  Result<Route> to_endpoint();
  /// By the keys of the pods.
  std::map<std::string, Route> to_each_pod() const;
  /// By name, through the client pod.
  Result<Route> from_pod() const;

 private:
  struct Backend {
    runtime::Endpoint at;
    std::string pod;  ///< "NAMESPACE/NAME"; "" if it is not a pod
    friend auto operator<=>(const Backend&, const Backend&) = default;
  };

  std::string title() const { return "Service " + client::make_key(service_.namespace_name, service_.name); }
  const Json& spec() const;
  Result<Json> find_port() const;
  std::vector<Backend> backends() const;
  /// The port, if a ready backend that is not a stand-in is behind it.
  Result<Json> served_port() const;
  Json mirror_metadata() const;
  Task<Result<void>> create_mirror();
  Json mirrored_slice() const;
  Task<void> keep_mirror();
  Task<void> leave_broken_node();

  Setting setting_;
  client::NamespacedName service_;
  std::string port_;
  client::Informer services_, slices_;
  std::vector<std::string> nodes_;  ///< addresses; the first is in use
  std::uint16_t mirror_port_ = 0;
  runtime::Event mirror_due_;
  std::size_t turn_ = 0;
  bool is_confirmed_ = true;
};

}  // namespace skidpad::scenario::probes
