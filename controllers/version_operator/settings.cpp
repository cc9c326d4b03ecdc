#include "controllers/version_operator/settings.hpp"

namespace skidpad::controllers::version_operator {

void Settings::add_to(runtime::Flags& flags) {
  host.add_to(flags);
  flags.add("provider", provider,
            "ADDRESS:PORT of the machine provider's API, which exchanges kubelets; without it only the control plane is upgraded");
  flags.add("provider-token-file", provider_token_file, "file with the token for it");
  flags.add("static-pods", static_pods,
            "the control plane is static pods, whose files the machine provider changes; otherwise it hosts itself");
  flags.add("proxies-one-by-one", proxies_one_by_one,
            "the operator deletes the pods of kube-proxy itself, so that a template's health check gates each");
  flags.add("controller-manager-scale", scales["kube-controller-manager"],
            "how many control-plane nodes run one, until a template says otherwise; 0: all");
  flags.add("scheduler-scale", scales["kube-scheduler"], "likewise");
  flags.add("poll-interval", poll_interval, "how often to look when nothing happens; ten times as often during an upgrade");
  flags.add("min-ready-period", policy.ready_min,
            "an exchanged API server or member of etcd must have been well for so long before the next one is exchanged");
  flags.add("settle-period", settle_period,
            "the static pods of a control-plane node must have run for so long under its new kubelet, which may restart them, before the "
            "next node follows");
  flags.add("probe-timeout", answer_time_max, "an API server that does not say its version by then does not serve");
  flags.add("progress-deadline", policy.progress_deadline, "a release of which no further instance serves by then has failed");
  flags.add("etcd-cafile", etcd.ca_file,
            "of the cluster's own etcd, which goes to the release that a Kubernetes release brings; without it etcd is left alone");
  flags.add("etcd-certfile", etcd.certificate_file, "the certificate to show to it");
  flags.add("etcd-keyfile", etcd.key_file, "its key");
  flags.add("etcd-backup-dir", etcd.backup_directory, "where a backup is put before etcd is touched");
  flags.add("proving-time", policy.proving_time,
            "how long a new minor version behaves as the one before at first, and can be taken back whatever it stores; 0: not at all. A "
            "ClusterVersion may say otherwise");
  flags.add("max-restarts", policy.restarts_max, "a release whose instance restarts more often without serving has failed");
}

std::string Settings::mistake() const {
  if (static_pods && provider.empty()) return "--static-pods needs --provider";
  if (!etcd.ca_file.empty() && (provider.empty() || etcd.certificate_file.empty() || etcd.key_file.empty())) {
    return "--etcd-cafile needs --etcd-certfile, --etcd-keyfile and --provider";
  }
  if (poll_interval <= Duration::zero()) return "--poll-interval must be more than 0";
  if (policy.ready_min < Duration::zero()) return "--min-ready-period must not be negative";
  if (settle_period < Duration::zero()) return "--settle-period must not be negative";
  if (answer_time_max <= Duration::zero()) return "--probe-timeout must be more than 0";
  if (policy.progress_deadline <= Duration::zero()) return "--progress-deadline must be more than 0";
  if (policy.proving_time < Duration::zero()) return "--proving-time must not be negative";
  if (policy.restarts_max < 0) return "--max-restarts must not be negative";
  if (host.metrics_port < 0 || host.metrics_port > 65535) return "--metrics-port must be from 0 to 65535";
  return "";
}

}  // namespace skidpad::controllers::version_operator
