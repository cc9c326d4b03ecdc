/// @file proxied_controller.hpp
/// What faults need to know about a controller that calls the API through a proxy (harness/driver/proxy). The proxy identifies callers by
/// pod name.
#pragma once

#include "harness/fault/fault.hpp"

namespace skidpad::fault {

class ProxiedController {
 public:
  virtual ~ProxiedController() = default;
  /// Access to the proxy, which accepts the same fault orders as skidpad's own API server.
  virtual const client::Kubeconfig& proxy() const = 0;
  /// Null if the controller has no such pod.
  virtual client::ObjectPointer find_pod(const std::string& name) const = 0;
  /// How much later than a bundled controller this one may act, since no timer profile shortens its waits.
  virtual Duration own_delay() const = 0;
  /// Zero if it has no Lease.
  virtual Duration lease_duration() const = 0;
};

}  // namespace skidpad::fault
