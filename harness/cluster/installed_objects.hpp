/// @file installed_objects.hpp
/// The user's objects in an existing cluster, for the duration of one run.
/// Promise: each is noted on the run's Namespace before it is created, so that it is also removed after a killed run. An object is deleted
/// only if it has the run's mark, or was absent when it was noted for Helm. That includes the contents of such a Namespace and the
/// instances of such a CustomResourceDefinition.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::cluster {

/// Also marks the claims that a StatefulSet will make.
void mark_as_installed(Json& object, const std::string& run_namespace);
bool is_installed_by(const Json& object, const std::string& run_namespace);

/// Objects that are about to be created together.
class InstallNote {
 public:
  void add(const client::ResourceType& type, const Json& object);
  /// Adds an object that does not exist yet, and that another program will create without the mark.
  void add_unmarked(const client::ResourceType& type, const Json& object);
  /// @param time  the time within the run; later notes are undone first
  runtime::Task<runtime::Result<void>> write_down(client::KubernetesClient& api, std::string run_namespace, runtime::Duration time) const;

 private:
  Json names_ = Json::object();  ///< by the path of their collection
};

/// Deletes webhooks first, custom resources before the operators that finalize them, and the rest in reverse order.
/// @param undone  gets a line if something was removed
/// @return `invalid`, naming the objects that remain; after any other error, call it again
runtime::Task<runtime::Result<void>> remove_installed(client::KubernetesClient& api, Json run_namespace, std::vector<std::string>& undone);

}  // namespace skidpad::cluster
