/// @file call.hpp
/// One call of a program, as rules see it. A host fills in what it knows.
#pragma once

#include "harness/runtime/http/http.hpp"

namespace skidpad::calls {

struct Call {
  std::string program;  ///< set if the host knows it for certain
  std::string address;  ///< of the caller; behind a proxy, the name of its pod
  std::string line;     ///< "PATCH /api/v1/nodes/worker-2", "WRITE /etc/kubernetes/pki/ca.key"
  // The following fields describe a call to the Kubernetes API.
  std::string verb;  ///< as in RBAC
  std::string group, resource, subresource, namespace_name, name;
  std::string generate_name;                ///< of a create that leaves the name to the server
  bool is_routine = false;                  ///< a Lease or an Event, which programs write all the time
  std::vector<std::string> changed_fields;  ///< by an update or a patch, once it has been served or tried
  const runtime::HttpRequest* request = nullptr;  ///< set if the host serves HTTP

  bool edits() const { return verb == "update" || verb == "patch"; }
  bool is_write() const { return edits() || verb == "create" || verb == "delete" || verb == "deletecollection"; }
  bool is_work() const { return is_write() && !is_routine; }
  /// "patch nodes", "create pods/eviction"
  std::string action() const { return verb + " " + resource + (subresource.empty() ? "" : "/" + subresource); }
  /// "pods", "statefulsets.apps"
  std::string resource_in_group() const { return group.empty() ? resource : resource + "." + group; }
};

}  // namespace skidpad::calls
