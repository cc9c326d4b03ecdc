/// @file blueprint_store.hpp
/// The Blueprints at both ends of the last upgrade, in a ConfigMap.
/// Promise: an upgrade and its rollback go by what was rendered when it began, whatever becomes of the catalog or the answers.
#pragma once

#include "controllers/catalog/rollout/layout.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::controllers::catalog {

inline constexpr char blueprint_store_name[] = "cluster-template";

/// For a cluster that is made from this Blueprint. @param images  patterns of those that its kubelets can run
Json blueprint_store_object(const templates::Blueprint& first, const std::vector<std::string>& images);

class BlueprintStore {
 public:
  explicit BlueprintStore(client::KubernetesClient& client) : client_(client) {}

  /// Before anything else.
  runtime::Task<runtime::Result<void>> load();
  /// By version: one, or two once an upgrade has begun.
  const std::map<std::string, Layout>& layouts() const { return layouts_; }
  const Layout& running() const;

  /// Renders the next version, and forgets any but the running one.
  /// @param release  that the cluster runs
  runtime::Task<runtime::Result<void>> add(const templates::TemplateVersion& next, templates::Answers answers, std::string release);
  /// So that a ClusterTemplate which is deleted comes back with the right version.
  runtime::Task<runtime::Result<void>> set_running(std::string version);

 private:
  runtime::Result<void> take(Json object);

  client::KubernetesClient& client_;
  Json object_;
  std::map<std::string, Layout> layouts_;
};

}  // namespace skidpad::controllers::catalog
