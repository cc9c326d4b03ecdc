/// @file followed_catalogs.hpp
/// The Catalog objects of the cluster, each with its source, looked at as often as it says.
#pragma once

#include "controllers/catalog/cluster_template.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::controllers::catalog {

using runtime::Task;

struct FollowedCatalog {
  CatalogSpec spec;
  std::shared_ptr<templates::CatalogSource> source;  ///< null: its address is wrong
  std::string mistake;
  runtime::Instant next_look{};
};

class FollowedCatalogs {
 public:
  /// @param directory  for copies of what is elsewhere, and for sources without a leading slash
  /// @param changed  told when there is something new
  FollowedCatalogs(runtime::Runtime& runtime, client::KubernetesClient& client, std::string directory, runtime::Event& changed);

  /// Looks at each that is due, and says in its object how that went.
  Task<Result<void>> look();
  /// Whether it has been through all of them once.
  bool has_looked() const { return has_looked_; }
  /// By name; "" is the only one. Null, and why, if there is none.
  const FollowedCatalog* find(const std::string& name, std::string& why_not) const;

 private:
  Task<Result<void>> look_at(std::string name, Json object);

  runtime::Runtime& runtime_;
  client::KubernetesClient& client_;
  std::string directory_;
  runtime::Event& changed_;
  std::map<std::string, FollowedCatalog> followed_;
  bool has_looked_ = false;
};

}  // namespace skidpad::controllers::catalog
