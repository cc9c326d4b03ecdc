/// @file blueprint_store.hpp
/// Stores the Blueprints of the old and the new version of the last upgrade in a ConfigMap.
/// Promise: an upgrade and its rollback use what was rendered when the upgrade began, even if the catalog or the answers change.
#pragma once

#include "controllers/catalog/rollout/layout.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::controllers::catalog {

inline constexpr char blueprint_store_name[] = "cluster-template";

/// The ConfigMap for a cluster that is made from this Blueprint.
/// @param images  patterns of the images that its kubelets can run
Json blueprint_store_object(const templates::Blueprint& first, const std::vector<std::string>& images);

class BlueprintStore {
 public:
  explicit BlueprintStore(client::KubernetesClient& client) : client_(client) {}

  /// Call this before any other method.
  runtime::Task<runtime::Result<void>> load();
  /// By version: one, or two once an upgrade has begun.
  const std::map<std::string, Layout>& layouts() const { return layouts_; }
  const Layout& running() const;

  /// Renders the next version, and forgets all others except the running one.
  /// @param release  the release that the cluster runs
  runtime::Task<runtime::Result<void>> add(const templates::TemplateVersion& next, templates::Answers answers, std::string release);
  /// Records the running version, so that a deleted ClusterTemplate is recreated with the right one.
  runtime::Task<runtime::Result<void>> set_running(std::string version);

 private:
  runtime::Result<void> take(Json object);

  client::KubernetesClient& client_;
  Json object_;
  std::map<std::string, Layout> layouts_;
};

}  // namespace skidpad::controllers::catalog
