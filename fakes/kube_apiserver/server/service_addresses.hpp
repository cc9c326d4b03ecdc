/// @file service_addresses.hpp
/// Cluster IPs and node ports: two bitmaps in etcd, changed in the same transaction as the Service, so that several servers never give out
/// one address twice and no address is lost.
#pragma once

#include "fakes/kube_apiserver/server/context.hpp"
#include "fakes/kube_apiserver/server/request.hpp"

namespace skidpad::fakes::kube_apiserver {

class ServiceAddresses {
 public:
  explicit ServiceAddresses(ServerContext& context) : context_(context) {}
  /// Null if a Service of this name exists.
  Task<ObjectPtr> create(Request& request, Json object);
  Task<ObjectPtr> update(Request& request, Mutation mutation);
  /// The extra writes for a Service: allocates the addresses and ports of `object`, and releases those of `old`. Fills the allocated ones
  /// into `object`.
  /// @param dry_run  does not check whether other Services use the requested ones
  Task<WriteExtras> extras(Json* object, const Json* old, bool dry_run = false);

 private:
  ServerContext& context_;
};

}  // namespace skidpad::fakes::kube_apiserver
