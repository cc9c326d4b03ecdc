/// @file managed_objects.hpp
/// Objects that come with a release or a template: applied from its list, and pruned once a later list lacks them (behaviour U16).
/// Promise: an object without the label of its set is never changed or deleted, nor is one that a controller owns. Fields that the list
/// does not name are kept. Every call may be repeated after a crash.
#pragma once

#include <span>

#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::controllers {

/// Its value names the set: "release" or "template".
inline constexpr char managed_label[] = "skidpad.dev/managed";
inline constexpr std::size_t managed_objects_max = 500;

std::span<const client::ResourceType> managed_types();
/// The RBAC rules that a controller needs to manage these objects.
Json managed_objects_rules();
/// What is wrong with a list of manifests, such as "[2].kind: ..."; "" if nothing is.
std::string managed_list_problem(const Json& list, const std::string& namespace_name = "kube-system");
/// "Deployment/dns"
std::string managed_title(const Json& object);

/// How a cluster differs from a list.
struct ManagedDifference {
  ManagedDifference() {}
  std::vector<Json> outdated;        ///< manifests that are yet to be applied, in the order of the list
  std::vector<std::string> unready;  ///< titles of applied workloads that have not rolled out
  std::vector<std::string> foreign;  ///< titles in the list whose live objects do not belong to this set
  std::vector<Json> surplus;         ///< objects of the set that the list lacks
};

/// Pure. @param live  objects of the managed types, each with its kind
ManagedDifference managed_difference(const std::string& set, const Json& list, const std::vector<Json>& live);

class ManagedObjects {
 public:
  ManagedObjects(client::KubernetesClient& client, std::string set, std::string namespace_name = "kube-system")
      : client_(client), set_(std::move(set)), namespace_(std::move(namespace_name)) {}

  /// Compares the list with the API itself, with one request for each type. The list must pass managed_list_problem().
  runtime::Task<runtime::Result<ManagedDifference>> compare(Json list);
  /// Applies manifests from ManagedDifference::outdated.
  runtime::Task<runtime::Result<void>> apply(std::vector<Json> manifests);
  /// Deletes objects from ManagedDifference::surplus. An object that has changed since the comparison is a conflict.
  runtime::Task<runtime::Result<void>> prune(std::vector<Json> objects);

 private:
  client::KubernetesClient& client_;
  std::string set_;
  std::string namespace_;
};

}  // namespace skidpad::controllers
