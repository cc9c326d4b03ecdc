/// @file audit_log.hpp
/// Audit lines for what the agent did on its own. They are queued on disk until the API is back, and then become Events on the HealthCheck.
/// Promise: the Events come in order, once each, and are dated when they happened. Limit: only the newest 300 are queued.
#pragma once

#include "controllers/health_agent/outage_decision.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::controllers::health_agent {

enum class AuditStep {
  removing,
  creating,
  reconciled,
  failed
};

class AuditLog {
 public:
  AuditLog(client::KubernetesClient& api, const Settings& settings);
  /// Sends until stopped.
  Task<void> run();

  /// @param instance  the one that is replaced
  void add(AuditStep step, const AssignedCheck& check, const std::string& member, const std::string& instance, const Census& census);

  struct OpenReplacement {
    std::string instance;
    bool is_created = false;
  };
  /// A replacement is open from `removing` until `reconciled` or `failed`, also across a restart.
  std::optional<OpenReplacement> open_replacement(const TargetKey& target) const;

 private:
  void save();
  std::string path() const { return settings_.state_directory + "/audit.json"; }

  client::KubernetesClient& api_;
  const Settings& settings_;
  std::vector<Json> waiting_;
  Json open_ = Json::object();  ///< by "NAMESPACE/CHECK/MEMBER"
  runtime::Event added_;
};

}  // namespace skidpad::controllers::health_agent
