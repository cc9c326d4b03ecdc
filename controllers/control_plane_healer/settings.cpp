#include "controllers/control_plane_healer/settings.hpp"

namespace skidpad::controllers::control_plane_healer {

void Settings::add_to(runtime::Flags& flags) {
  host.add_to(flags);
  flags.add("provider", provider, "ADDRESS:PORT of the machine provider's API");
  flags.add("provider-token-file", provider_token_file, "file with the token for it");
  flags.add("templates", templates_file, "file with a list of machines; each describes the replacements of the machine of its name");
  flags.add("follow-topology", follows_topology,
            "the ClusterTopology lists the machines, and --templates is the plane mover's machine kit");
  flags.add("etcd-cafile", etcd_ca_file, "CA of etcd's servers");
  flags.add("etcd-certfile", etcd_certificate_file, "client certificate for etcd");
  flags.add("etcd-keyfile", etcd_key_file, "its key");
  flags.add("poll-interval", poll_interval, "time between health checks");
  flags.add("unhealthy-after", policy.unhealthy_after, "a machine that is unhealthy for this long is replaced");
  flags.add("never-joined-after", policy.never_joined_after, "a new machine that is not healthy by then has failed");
  flags.add("node-monitor-grace-period", policy.monitor_grace,
            "as kube-controller-manager's; nodes get this long to report after an outage");
  flags.add("drain-timeout", policy.drain_timeout, "longest wait for pods to leave a node");
  flags.add("handover-timeout", policy.handover_timeout, "longest wait for etcd's leadership to move");
  flags.add("min-healthy-period", policy.healthy_min, "replacing a replacement sooner counts as a retry");
  flags.add("retry-period", policy.retry_period, "wait before a retry");
  flags.add("max-retry", policy.retry_count_max, "most retries in a row for one machine");
  flags.add("paused", policy.paused, "report, but do not act");
  for (const char* name : {"provider", "templates", "etcd-cafile", "etcd-certfile", "etcd-keyfile"}) flags.require(name);
}

Result<void> Settings::validate() const {
  const std::pair<bool, const char*> rules[] = {
      {poll_interval > Duration::zero(), "--poll-interval must be more than 0"},
      {policy.unhealthy_after >= Duration::zero(), "--unhealthy-after must not be negative"},
      {policy.never_joined_after > Duration::zero(), "--never-joined-after must be more than 0"},
      {policy.monitor_grace >= Duration::zero(), "--node-monitor-grace-period must not be negative"},
      {policy.drain_timeout >= Duration::zero(), "--drain-timeout must not be negative"},
      {policy.handover_timeout > Duration::zero(), "--handover-timeout must be more than 0"},
      {policy.healthy_min >= Duration::zero(), "--min-healthy-period must not be negative"},
      {policy.retry_period >= Duration::zero(), "--retry-period must not be negative"},
      {policy.retry_count_max >= 0, "--max-retry must not be negative"},
      {host.metrics_port >= 0 && host.metrics_port <= 65535, "--metrics-port must be from 0 to 65535"},
  };
  for (const auto& [holds, text] : rules) {
    if (!holds) return runtime::Error(runtime::ErrorCode::invalid, text);
  }
  return runtime::success();
}

}  // namespace skidpad::controllers::control_plane_healer
