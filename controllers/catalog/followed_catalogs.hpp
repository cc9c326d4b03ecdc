/// @file followed_catalogs.hpp
/// The Catalog objects of the cluster, each with its source, which is polled at the interval that the object specifies.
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
  /// @param directory  for copies of remote catalogs, and for sources without a leading slash
  /// @param changed  notified when there is something new
  FollowedCatalogs(runtime::Runtime& runtime, client::KubernetesClient& client, std::string directory, runtime::Event& changed);

  /// Polls each catalog that is due, and writes the result to its object.
  Task<Result<void>> look();
  /// Whether all catalogs have been polled once.
  bool has_looked() const { return has_looked_; }
  /// Finds a catalog by name; "" means the only one. If there is none, returns null and sets `why_not`.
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
