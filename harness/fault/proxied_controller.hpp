/// @file proxied_controller.hpp
/// What faults need of a controller that calls the API through a proxy (harness/driver/proxy). The proxy knows callers by the names of
/// their pods.
#pragma once

#include "harness/fault/fault.hpp"

namespace skidpad::fault {

class ProxiedController {
 public:
  virtual ~ProxiedController() = default;
  /// Where the proxy takes orders, as skidpad's own API server does.
  virtual const client::Kubeconfig& proxy() const = 0;
  /// Null if it has no such pod.
  virtual client::ObjectPointer find_pod(const std::string& name) const = 0;
  /// How much later than a bundled controller it may act, since no timer profile shortens its waits.
  virtual Duration own_delay() const = 0;
  /// Zero if it has no Lease.
  virtual Duration lease_duration() const = 0;
};

}  // namespace skidpad::fault
