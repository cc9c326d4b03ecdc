/// @file identity.hpp
/// Maintains the server's identity Lease in kube-system, and deletes identity Leases that are no longer renewed.
#pragma once

#include "fakes/kube_apiserver/server/system_objects.hpp"

namespace skidpad::fakes::kube_apiserver {

class Identity {
 public:
  Identity(ServerContext& context, SystemObjects& objects) : context_(context), objects_(objects) {}
  /// Runs until stopped.
  Task<void> keep();

 private:
  Task<void> renew(std::string holder);
  Task<void> collect_expired();

  ServerContext& context_;
  SystemObjects& objects_;
};

}  // namespace skidpad::fakes::kube_apiserver
