/// @file blueprint_testing.hpp
/// Blueprints from the text of one Compose file.
#pragma once

#include "harness/catalog/blueprint.hpp"

namespace skidpad::catalog {

inline TemplateVersion version_with_compose(const std::string& compose, const std::string& release = "v1.12.7") {
  return {.folder = "k8s", .version = release + "-1", .files = {{"compose.yml", compose}}};
}

/// Throws if the text has mistakes.
inline Blueprint blueprint_of_compose(const std::string& compose, const std::string& release = "v1.12.7",
                                      const BlueprintOptions& options = {}) {
  Problems problems;
  Blueprint blueprint = make_blueprint(version_with_compose(compose, release), {}, options, problems);
  if (has_errors(problems)) throw std::invalid_argument(to_text(problems.front()));
  return blueprint;
}

/// As in Rancher's catalog: three etcd members, one of everything else, and separated planes.
inline constexpr char separated_compose[] = R"(
etcd:
  image: rancher/etcd:v2.3.7-17
  labels: {"io.rancher.scheduler.affinity:host_label": etcd=true}
  environment: {ETCD_ELECTION_TIMEOUT: 2000, BACKUP_PERIOD: 15m}
  scale_policy: {min: 1, max: 3}
  health_check: {port: 2378, strategy: recreateOnQuorum, recreate_on_quorum_strategy_config: {quorum: 2}}
master:
  image: rancher/k8s:v1.12.7
  labels: ["io.rancher.scheduler.affinity:host_label=orchestration=true"]
  command: kube-apiserver --event_ttl 2h --cloud-provider=rancher
  health_check: {port: 6443}
shell:
  image: rancher/kubectld:v0.8.10
  labels: {"io.rancher.scheduler.affinity:host_label": orchestration=true}
  health_check: {port: 10240}
)";

}  // namespace skidpad::catalog
