/// @file kinds.hpp
/// Resolves a kind, as people write it for kubectl, to the resource that a cluster serves.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::scenario {

/// Asks the discovery API, and remembers the answers. It asks again before it says that a kind is not served.
class KindResolver {
 public:
  explicit KindResolver(client::KubernetesClient& api) : api_(api) {}

  /// @param kind  "StatefulSet", "statefulsets", "sts", "StatefulSet.apps" or "statefulsets.v1.apps", in any case
  /// @param api_version  "" for the most preferred one that has the kind
  /// @return not_found or invalid (several custom groups have it), with a message that ends "; expected ...". Other errors are the API's.
  runtime::Task<runtime::Result<client::ResourceType>> resolve(std::string kind, std::string api_version);

 private:
  using Document = std::shared_ptr<const Json>;
  runtime::Task<runtime::Result<Document>> read(std::string path);
  runtime::Task<runtime::Result<std::vector<std::string>>> api_versions();
  runtime::Task<runtime::Result<client::ResourceType>> search(std::string kind, std::string api_version);

  client::KubernetesClient& api_;
  std::map<std::string, Document> documents_;  ///< by path
};

/// Whether the error is the scenario's, and not the API's.
inline bool is_bad_kind(const runtime::Error& error) {
  return error.code == runtime::ErrorCode::not_found || error.code == runtime::ErrorCode::invalid;
}

}  // namespace skidpad::scenario
