/// @file stored_object.hpp
/// Reads Nodes, pods or Deployments for the witness of a fault: from etcd or, on an existing cluster whose etcd cannot be reached, with a
/// consistent read through the API. Either way the witness does not rely on the response to the request that injected the fault.
#pragma once

#include "harness/fault/fault.hpp"

namespace skidpad::fault {

/// The witness's name: "etcd" or "API".
std::string store_name(const Scene& scene);

/// None if there is no such object.
/// @param key  as in etcd: "/registry/pods/NAMESPACE/NAME"
/// @param revision  0 = the newest, which is the only one that the API serves
Task<Result<std::optional<client::KeyValue>>> read_stored(Scene scene, std::string key, client::Revision revision = {});

}  // namespace skidpad::fault
