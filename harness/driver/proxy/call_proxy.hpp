/// @file call_proxy.hpp
/// A proxy between the pods of one controller and any API server. It reports every call, and injects faults between calls as skidpad's own
/// API server does (harness/calls/orders.hpp).
/// It runs in the harness: calls and faults then share one clock, no record is lost with a node, and the cluster needs no further image.
/// Promise: a call reaches the server with the caller's own token and no other credential. Broken links and servers affect the caller: see
/// api_route.hpp.
/// Limits: client certificates cannot be passed on.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/driver/proxy/api_route.hpp"
#include "harness/history/controller_calls.hpp"

namespace skidpad::driver::proxy {

/// A special address in an order, which means the leading pod. The other addresses are pod names and node addresses.
inline constexpr char leading_pod[] = "(leader)";

/// Unknown fields are "".
struct Caller {
  std::string pod, node, node_address;
};

struct PassingCall;
using CallServer = std::function<Task<void>(const PassingCall&)>;

struct CallProxyOptions {
  std::string address;  ///< of this machine, as pods reach it
  /// DNS names by which pods may also dial the proxy. If there are any, it identifies itself to the server in the Via header.
  std::vector<std::string> names;
  std::uint64_t seed = 0;
  /// @param claimed  pod and node as the call's token names them
  std::function<Caller(Caller claimed, const std::string& source_address)> identify;
  /// Whether a pod is the leader. Null: every pod counts as the leader.
  std::function<bool(const std::string& pod)> leads;
  decltype(Upstream::link) link;
  /// Called once for each call. `call` lacks the details that only the bodies show.
  std::function<void(history::ControllerCall call, std::string_view request_body, std::string_view answer_body)> report;
  /// Serves the calls of pods that no fault has answered. Null: they are passed on.
  CallServer intercept;
};

class CallProxy {
 public:
  /// It serves until it is destroyed. @param admin  knows the servers
  static Result<std::unique_ptr<CallProxy>> start(client::KubernetesClient& admin, CallProxyOptions options);
  virtual ~CallProxy() = default;

  virtual runtime::Endpoint endpoint() const = 0;
  /// The CA that callers must trust. Its key is discarded at startup.
  virtual const std::string& ca_pem() const = 0;
  /// Access for orders and for witnesses' calls, which are not reported. It uses a separate port, which requires a certificate that never
  /// leaves this process.
  virtual const client::Kubeconfig& for_faults() const = 0;
  /// Holds writes, except those of Leases and Events, until this fault's order has arrived, so that none slips through before it. They wait
  /// at most 10 s.
  virtual void defer_writes_for(std::string fault_id) = 0;
  /// Reports the calls that have no answer yet, and then stops reporting. @return  the ways in which the proxy itself has failed callers
  virtual std::vector<std::string> end_reports() = 0;
};

/// The pod and node that a service account's token is bound to. It is for the API server to check the signature.
Caller claims_of(std::string_view authorization);

}  // namespace skidpad::driver::proxy
