// Sources: the flag definitions of each minor release of Kubernetes (but 1.7, which is taken to have those of 1.6 and 1.8) and of etcd, and
// --help of Kubernetes 1.33 and 1.34. The spans of flags that libraries define (logging, metrics, cAdvisor) are approximate.
#include "harness/catalog/flag_facts.hpp"

#include <algorithm>
#include <span>

namespace skidpad::catalog {
namespace {

struct FlagSpan {
  MinorRelease first;
  MinorRelease last;
  std::string_view names;  ///< space-separated; each is followed by a colon and its FlagType, unless it takes text
};

constexpr FlagSpan apiserver_flag_spans[] = {
    {102, 0,
     "admission-control admission-control-config-file advertise-address allow-privileged:b apiserver-count:i authorization-mode "
     "authorization-policy-file "
     "authorization-webhook-config-file bind-address cert-dir client-ca-file cors-allowed-origins delete-collection-workers:i etcd-cafile "
     "etcd-certfile etcd-keyfile etcd-prefix "
     "etcd-servers etcd-servers-overrides event-ttl:d external-hostname help:b kubelet-certificate-authority kubelet-client-certificate "
     "kubelet-client-key kubelet-port:i "
     "kubelet-timeout:d kubernetes-service-node-port:i log-flush-frequency:d max-connection-bytes-per-sec:i max-requests-inflight:i "
     "min-request-timeout:i oidc-ca-file "
     "oidc-client-id oidc-groups-claim oidc-issuer-url oidc-username-claim profiling:b runtime-config secure-port:i "
     "service-account-key-file service-account-lookup:b "
     "service-cluster-ip-range service-node-port-range tls-cert-file tls-private-key-file token-auth-file v:i version:? vmodule "
     "watch-cache-sizes watch-cache:b"},
    {102, 102, "api-prefix google-json-key:?"},
    {102, 107, "long-running-request-regexp"},
    {102, 108, "portal-net service-node-ports:?"},
    {102, 109, "experimental-keystone-url public-address-override"},
    {102, 110,
     "ir-data-source ir-dbname ir-hawkular ir-influxdb-host ir-namespace-only:b ir-password ir-percentile:i ir-user storage-version"},
    {102, 112, "etcd-quorum-read:b"},
    {102, 113, "repair-malformed-updates:b storage-versions"},
    {102, 118, "basic-auth-file"},
    {102, 121, "kubelet-https:b ssh-keyfile ssh-user"},
    {102, 123, "address insecure-bind-address insecure-port:i port:i"},
    {102, 125, "alsologtostderr:b log-backtrace-at log-dir logtostderr:b stderrthreshold"},
    {102, 126, "master-service-namespace"},
    {102, 132, "cloud-config cloud-provider"},
    {103, 0,
     "authentication-token-webhook-cache-ttl:d authentication-token-webhook-config-file authorization-webhook-cache-authorized-ttl:d "
     "authorization-webhook-cache-unauthorized-ttl:d enable-garbage-collector:b storage-backend storage-media-type"},
    {103, 110, "authorization-rbac-super-user"},
    {103, 123, "deserialization-cache-size:i enable-swagger-ui:b"},
    {104, 0, "audit-log-maxage:i audit-log-maxbackup:i audit-log-maxsize:i audit-log-path feature-gates"},
    {104, 123, "target-ram-mb:i"},
    {105, 0,
     "anonymous-auth:b contention-profiling:b kubelet-preferred-address-types requestheader-allowed-names requestheader-client-ca-file "
     "requestheader-username-headers "
     "tls-sni-cert-key"},
    {105, 107, "insecure-allow-any-token:b"},
    {105, 109, "experimental-keystone-ca-file"},
    {105, 110, "tls-ca-file"},
    {106, 0,
     "default-not-ready-toleration-seconds:i default-unreachable-toleration-seconds:i kubelet-read-only-port:i "
     "max-mutating-requests-inflight:i request-timeout:d "
     "requestheader-extra-headers-prefix requestheader-group-headers"},
    {106, 108, "experimental-bootstrap-token-auth:b"},
    {107, 0,
     "audit-log-format audit-policy-file audit-webhook-config-file audit-webhook-mode default-watch-cache-size:i "
     "enable-aggregator-routing:b enable-bootstrap-token-auth:b "
     "enable-logs-handler:b etcd-compaction-interval:d http2-max-streams-per-connection:i oidc-groups-prefix oidc-username-prefix "
     "proxy-client-cert-file proxy-client-key-file"},
    {107, 123, "experimental-encryption-provider-config"},
    {107, 130, "cloud-provider-gce-lb-src-cidrs:?"},
    {109, 0,
     "audit-webhook-batch-buffer-size:i audit-webhook-batch-initial-backoff:d audit-webhook-batch-max-size:i "
     "audit-webhook-batch-max-wait:d audit-webhook-batch-throttle-burst:i "
     "audit-webhook-batch-throttle-qps:f endpoint-reconciler-type"},
    {110, 0,
     "audit-log-batch-buffer-size:i audit-log-batch-max-size:i audit-log-batch-max-wait:d audit-log-batch-throttle-burst:i "
     "audit-log-batch-throttle-enable:b "
     "audit-log-batch-throttle-qps:f audit-log-mode audit-log-truncate-enabled:b audit-log-truncate-max-batch-size:i "
     "audit-log-truncate-max-event-size:i "
     "audit-webhook-batch-throttle-enable:b audit-webhook-initial-backoff:d audit-webhook-truncate-enabled:b "
     "audit-webhook-truncate-max-batch-size:i "
     "audit-webhook-truncate-max-event-size:i disable-admission-plugins enable-admission-plugins etcd-count-metric-poll-period:d "
     "oidc-signing-algs service-account-issuer "
     "service-account-signing-key-file tls-cipher-suites tls-min-version"},
    {110, 124, "service-account-api-audiences"},
    {111, 0, "audit-log-version audit-webhook-version oidc-required-claim"},
    {112, 0, "service-account-max-token-expiration:d"},
    {113, 0, "api-audiences encryption-provider-config"},
    {113, 118, "audit-dynamic-configuration:b"},
    {113, 125, "add-dir-header:b log-file log-file-max-size:i one-output:b skip-headers:b skip-log-headers:b"},
    {115, 118, "enable-inflight-quota-handler:b"},
    {116, 0, "egress-selector-config-file livez-grace-period:d shutdown-delay-duration:d"},
    {117, 0, "authentication-token-webhook-version authorization-webhook-version show-hidden-metrics-for-version"},
    {117, 130, "cloud-provider-gce-l7lb-src-cidrs:?"},
    {118, 0,
     "enable-priority-and-fairness:b etcd-db-metric-poll-interval:d goaway-chance:f lease-reuse-duration-seconds:i permit-port-sharing:b "
     "service-account-jwks-uri"},
    {119, 0, "logging-format service-account-extend-token-expiration:b"},
    {120, 0, "audit-log-compress:b etcd-healthcheck-timeout:d"},
    {120, 123, "experimental-logging-sanitization:b"},
    {120, 125, "identity-lease-duration-seconds:i identity-lease-renew-interval-seconds:i"},
    {121, 0, "allow-metric-labels disabled-metrics permit-address-sharing:b strict-transport-security-directives"},
    {122, 0, "aggregator-reject-forwarding-redirect:b tracing-config-file"},
    {123, 0, "log-json-info-buffer-size log-json-split-stream:b shutdown-send-retry-after:b"},
    {125, 0, "etcd-readycheck-timeout:d"},
    {126, 0, "encryption-provider-config-automatic-reload:b"},
    {127, 0, "debug-socket-path shutdown-watch-termination-grace-period:d"},
    {128, 0, "peer-advertise-ip peer-advertise-port peer-ca-file"},
    {129, 0, "allow-metric-labels-manifest authentication-config authorization-config"},
    {130, 0, "log-text-info-buffer-size log-text-split-stream:b"},
    {131, 0, "disable-http2-serving:b emulated-version storage-initialization-timeout:d"},
    {132, 0, "requestheader-uid-headers service-account-signing-endpoint"},
    {133, 0, "emulation-forward-compatible:b runtime-config-emulation-forward-compatible:b"},
    {134, 0, "coordinated-leadership-lease-duration:d coordinated-leadership-renew-deadline:d coordinated-leadership-retry-period:d"},
    {135, 0, "min-compatibility-version:?"},
    {136, 0, "tls-curve-preferences"},
};

constexpr FlagSpan manager_flag_spans[] = {
    {102, 0,
     "allocate-node-cidrs:b cloud-config cloud-provider cluster-cidr cluster-name concurrent-deployment-syncs:i "
     "concurrent-endpoint-syncs:i concurrent-namespace-syncs:i "
     "concurrent-rc-syncs:i concurrent-replicaset-syncs:i concurrent-resource-quota-syncs:i enable-hostpath-provisioner:b help:b "
     "horizontal-pod-autoscaler-sync-period:d "
     "kube-api-burst:i kube-api-qps:f kubeconfig leader-elect-lease-duration:d leader-elect-renew-deadline:d leader-elect-retry-period:d "
     "leader-elect:b log-flush-frequency:d "
     "master min-resync-period:d namespace-sync-period:d node-monitor-grace-period:d node-monitor-period:d node-startup-grace-period:d "
     "node-sync-period:d profiling:b "
     "pv-recycler-increment-timeout-nfs:i pv-recycler-minimum-timeout-hostpath:i pv-recycler-minimum-timeout-nfs:i "
     "pv-recycler-pod-template-filepath-hostpath "
     "pv-recycler-pod-template-filepath-nfs pv-recycler-timeout-increment-hostpath:i pvclaimbinder-sync-period:d "
     "resource-quota-sync-period:d root-ca-file "
     "service-account-private-key-file terminated-pod-gc-threshold:i v:i version:? vmodule"},
    {102, 102, "google-json-key:?"},
    {102, 107, "daemonset-lookup-cache-size:i replicaset-lookup-cache-size:i replication-controller-lookup-cache-size:i"},
    {102, 109, "service-sync-period:d"},
    {102, 123, "address deployment-controller-sync-period:d port:i"},
    {102, 124, "deleting-pods-burst:i deleting-pods-qps:f register-retry-count:i"},
    {102, 125, "alsologtostderr:b log-backtrace-at log-dir logtostderr:b stderrthreshold"},
    {102, 126, "pod-eviction-timeout:d"},
    {103, 0,
     "configure-cloud-routes:b controller-start-interval:d enable-dynamic-provisioning:b enable-garbage-collector:b flex-volume-plugin-dir "
     "kube-api-content-type "
     "node-cidr-mask-size:i service-cluster-ip-range"},
    {104, 0,
     "attach-detach-reconcile-sync-period:d cluster-signing-cert-file cluster-signing-key-file concurrent-gc-syncs:i "
     "concurrent-service-syncs:i "
     "concurrent-serviceaccount-token-syncs:i disable-attach-detach-reconcile-sync:b feature-gates large-cluster-size-threshold:i "
     "node-eviction-rate:f "
     "secondary-node-eviction-rate:f unhealthy-zone-threshold:f"},
    {104, 112, "insecure-experimental-approve-all-kubelet-csrs-for-group"},
    {105, 0, "route-reconciliation-period:d use-service-account-credentials:b"},
    {106, 0, "contention-profiling:b controllers"},
    {106, 123, "horizontal-pod-autoscaler-use-rest-clients:b"},
    {106, 126, "enable-taint-manager:b"},
    {107, 0, "allow-untagged-cloud:b cidr-allocator-type leader-elect-resource-lock"},
    {107, 124, "experimental-cluster-signing-duration:d"},
    {107, 130, "cloud-provider-gce-lb-src-cidrs:? horizontal-pod-autoscaler-downscale-delay:d horizontal-pod-autoscaler-upscale-delay:d"},
    {109, 0, "horizontal-pod-autoscaler-tolerance:f"},
    {110, 0,
     "authentication-kubeconfig authentication-skip-lookup:b authentication-token-webhook-cache-ttl:d authorization-kubeconfig "
     "authorization-webhook-cache-authorized-ttl:d "
     "authorization-webhook-cache-unauthorized-ttl:d bind-address cert-dir client-ca-file external-cloud-volume-plugin "
     "http2-max-streams-per-connection:i "
     "requestheader-allowed-names requestheader-client-ca-file requestheader-extra-headers-prefix requestheader-group-headers "
     "requestheader-username-headers secure-port:i "
     "tls-cert-file tls-cipher-suites tls-min-version tls-private-key-file tls-sni-cert-key"},
    {110, 110, "tls-ca-file"},
    {112, 0,
     "authorization-always-allow-paths concurrent-ttl-after-finished-syncs:i horizontal-pod-autoscaler-cpu-initialization-period:d "
     "horizontal-pod-autoscaler-downscale-stabilization:d horizontal-pod-autoscaler-initial-readiness-delay:d"},
    {113, 0, "authentication-tolerate-lookup-failure:b"},
    {113, 125, "add-dir-header:b log-file log-file-max-size:i one-output:b skip-headers:b skip-log-headers:b"},
    {116, 0,
     "concurrent-service-endpoint-syncs:i concurrent-statefulset-syncs:i endpoint-updates-batch-period:d leader-elect-resource-name "
     "leader-elect-resource-namespace "
     "max-endpoints-per-slice:i"},
    {117, 0, "node-cidr-mask-size-ipv4:i node-cidr-mask-size-ipv6:i show-hidden-metrics-for-version"},
    {118, 0, "endpointslice-updates-batch-period:d permit-port-sharing:b"},
    {119, 0,
     "cluster-signing-duration:d cluster-signing-kube-apiserver-client-cert-file cluster-signing-kube-apiserver-client-key-file "
     "cluster-signing-kubelet-client-cert-file "
     "cluster-signing-kubelet-client-key-file cluster-signing-kubelet-serving-cert-file cluster-signing-kubelet-serving-key-file "
     "cluster-signing-legacy-unknown-cert-file "
     "cluster-signing-legacy-unknown-key-file logging-format mirroring-concurrent-service-endpoint-syncs:i "
     "mirroring-endpointslice-updates-batch-period:d "
     "mirroring-max-endpoints-per-subset:i"},
    {120, 123, "experimental-logging-sanitization:b"},
    {120, 130, "volume-host-allow-local-loopback:b volume-host-cidr-denylist"},
    {121, 0, "allow-metric-labels disabled-metrics enable-leader-migration:b leader-migration-config permit-address-sharing:b"},
    {123, 0, "concurrent-ephemeralvolume-syncs:i log-json-info-buffer-size log-json-split-stream:b"},
    {126, 0, "concurrent-horizontal-pod-autoscaler-syncs:i"},
    {128, 0,
     "concurrent-cron-job-syncs:i concurrent-job-syncs:i concurrent-validating-admission-policy-status-syncs:i "
     "legacy-service-account-token-clean-up-period:d"},
    {129, 0, "allow-metric-labels-manifest"},
    {130, 0, "disable-force-detach-on-timeout:b log-text-info-buffer-size log-text-split-stream:b"},
    {131, 0, "disable-http2-serving:b emulated-version"},
    {132, 0, "concurrent-daemonset-syncs:i requestheader-uid-headers"},
    {135, 0, "concurrent-device-taint-eviction-syncs:i controller-shutdown-timeout:d min-compatibility-version:?"},
    {136, 0, "concurrent-resourceclaim-syncs:i tls-curve-preferences"},
    {137, 0, "concurrent-disruption-syncs:i"},
};

constexpr FlagSpan scheduler_flag_spans[] = {
    {102, 0,
     "help:b kube-api-burst:i kube-api-qps:f kubeconfig leader-elect-lease-duration:d leader-elect-renew-deadline:d "
     "leader-elect-retry-period:d leader-elect:b "
     "log-flush-frequency:d master profiling:b v:i version:? vmodule"},
    {102, 102, "google-json-key:?"},
    {102, 104, "bind-pods-burst:i bind-pods-qps:f"},
    {102, 121, "algorithm-provider scheduler-name"},
    {102, 122, "policy-config-file"},
    {102, 123, "address port:i"},
    {102, 125, "alsologtostderr:b log-backtrace-at log-dir logtostderr:b stderrthreshold"},
    {103, 0, "kube-api-content-type"},
    {103, 114, "failure-domains"},
    {103, 121, "hard-pod-affinity-symmetric-weight:i"},
    {104, 0, "feature-gates"},
    {106, 0, "contention-profiling:b"},
    {107, 0, "leader-elect-resource-lock"},
    {107, 122, "policy-configmap policy-configmap-namespace use-legacy-policy-config:b"},
    {107, 127, "lock-object-name lock-object-namespace"},
    {109, 0, "config"},
    {111, 0, "write-config-to"},
    {112, 0,
     "authentication-kubeconfig authentication-skip-lookup:b authentication-token-webhook-cache-ttl:d authorization-always-allow-paths "
     "authorization-kubeconfig "
     "authorization-webhook-cache-authorized-ttl:d authorization-webhook-cache-unauthorized-ttl:d bind-address cert-dir client-ca-file "
     "http2-max-streams-per-connection:i "
     "requestheader-allowed-names requestheader-client-ca-file requestheader-extra-headers-prefix requestheader-group-headers "
     "requestheader-username-headers secure-port:i "
     "tls-cert-file tls-cipher-suites tls-min-version tls-private-key-file tls-sni-cert-key"},
    {113, 0, "authentication-tolerate-lookup-failure:b"},
    {113, 125, "add-dir-header:b log-file log-file-max-size:i one-output:b skip-headers:b skip-log-headers:b"},
    {116, 0, "leader-elect-resource-name leader-elect-resource-namespace"},
    {117, 0, "show-hidden-metrics-for-version"},
    {118, 0, "permit-port-sharing:b"},
    {119, 0, "logging-format"},
    {120, 123, "experimental-logging-sanitization:b"},
    {121, 0, "allow-metric-labels disabled-metrics permit-address-sharing:b"},
    {123, 0, "log-json-info-buffer-size log-json-split-stream:b"},
    {124, 0, "pod-max-in-unschedulable-pods-duration:d"},
    {129, 0, "allow-metric-labels-manifest"},
    {130, 0, "log-text-info-buffer-size log-text-split-stream:b"},
    {131, 0, "disable-http2-serving:b emulated-version"},
    {132, 0, "requestheader-uid-headers"},
    {135, 0, "min-compatibility-version:?"},
    {136, 0, "tls-curve-preferences"},
};

constexpr FlagSpan kubelet_flag_spans[] = {
    {102, 0,
     "address cert-dir cgroup-root cloud-provider cluster-dns cluster-domain config cpu-cfs-quota:b enable-debugging-handlers:b "
     "enable-server:b event-burst:i event-qps:f "
     "file-check-frequency:d hairpin-mode healthz-bind-address healthz-port:i help:b hostname-override http-check-frequency:d "
     "image-gc-high-threshold:i image-gc-low-threshold:i "
     "kube-api-burst:i kube-api-qps:f kube-reserved kubeconfig kubelet-cgroups lock-file log-flush-frequency:d manifest-url "
     "manifest-url-header max-open-files:i max-pods:i "
     "maximum-dead-containers-per-container:i maximum-dead-containers:i minimum-container-ttl-duration:d minimum-image-ttl-duration:d "
     "node-ip node-labels "
     "node-status-update-frequency:d oom-score-adj:i pod-cidr port:i read-only-port:i register-node:b registry-burst:i registry-qps:f "
     "resolv-conf root-dir runonce:b "
     "runtime-cgroups serialize-image-pulls:b streaming-connection-idle-timeout:d sync-frequency:d system-cgroups system-reserved "
     "tls-cert-file tls-private-key-file v:i "
     "version:? vmodule volume-plugin-dir volume-stats-agg-period:d"},
    {102, 104, "configure-cbr0:b experimental-flannel-overlay:b"},
    {102, 105, "auth-path:? reconcile-cidr:b resource-container system-container"},
    {102, 107, "api-servers babysit-daemons:b low-diskspace-threshold-mb:i outofdisk-transition-frequency:d"},
    {102, 108, "docker-exec-handler network-plugin-dir"},
    {102, 110, "enable-custom-metrics:b rkt-path rkt-stage1-image"},
    {102, 111, "cadvisor-port:i"},
    {102, 112, "google-json-key"},
    {102, 114, "allow-privileged:b host-ipc-sources host-network-sources host-pid-sources"},
    {102, 115, "containerized:b"},
    {102, 121, "chaos-chance:f"},
    {102, 123,
     "docker-endpoint docker-env-metadata-whitelist:? docker-only:? docker-root:? docker-tls-ca:? docker-tls-cert:? docker-tls-key:? "
     "docker-tls:? docker:? network-plugin "
     "non-masquerade-cidr really-crash-for-testing:b"},
    {102, 125, "alsologtostderr:b log-backtrace-at log-dir logtostderr:b stderrthreshold"},
    {102, 126, "container-runtime master-service-namespace"},
    {102, 133, "cloud-config register-schedulable:b"},
    {102, 134, "pod-infra-container-image"},
    {102, 136,
     "application-metrics-count-limit:i boot-id-file container-hints containerd enable-load-reader:b event-storage-age-limit "
     "event-storage-event-limit "
     "global-housekeeping-interval:d housekeeping-interval:d log-cadvisor-usage:b machine-id-file storage-driver-buffer-duration:d "
     "storage-driver-db storage-driver-host "
     "storage-driver-password storage-driver-secure:b storage-driver-table storage-driver-user"},
    {103, 0,
     "enable-controller-attach-detach:b eviction-hard eviction-max-pod-grace-period:i eviction-pressure-transition-period:d eviction-soft "
     "eviction-soft-grace-period "
     "exit-on-lock-contention:b kube-api-content-type make-iptables-util-chains:b pods-per-core:i runtime-request-timeout:d"},
    {103, 105, "experimental-nvidia-gpus:i"},
    {103, 110, "rkt-api-endpoint"},
    {103, 122, "seccomp-profile-root"},
    {103, 130, "iptables-drop-bit:i iptables-masquerade-bit:i"},
    {104, 0,
     "container-runtime-endpoint eviction-minimum-reclaim experimental-mounter-path feature-gates image-service-endpoint pod-manifest-path "
     "protect-kernel-defaults:b"},
    {104, 109, "require-kubeconfig:b"},
    {104, 110, "experimental-allowed-unsafe-sysctls"},
    {104, 122, "experimental-bootstrap-kubeconfig"},
    {104, 123, "cni-bin-dir cni-conf-dir experimental-check-node-capabilities-before-mount:b network-plugin-mtu:i"},
    {105, 0,
     "anonymous-auth:b authentication-token-webhook-cache-ttl:d authentication-token-webhook:b authorization-mode "
     "authorization-webhook-cache-authorized-ttl:d "
     "authorization-webhook-cache-unauthorized-ttl:d cgroup-driver client-ca-file"},
    {105, 105, "experimental-cgroups-per-qos:b"},
    {105, 107, "experimental-cri:b"},
    {105, 113, "experimental-fail-swap-on:b"},
    {105, 124, "experimental-kernel-memcg-notification:b"},
    {105, 129, "azure-container-registry-config"},
    {106, 0,
     "cgroups-per-qos:b contention-profiling:b enforce-node-allocatable experimental-allocatable-ignore-eviction:b kube-reserved-cgroup "
     "register-with-taints "
     "system-reserved-cgroup"},
    {106, 107, "enable-cri:b"},
    {106, 110, "experimental-qos-reserved:?"},
    {106, 123, "image-pull-progress-deadline:d"},
    {106, 130, "keep-terminated-pod-volumes:b"},
    {107, 0, "bootstrap-kubeconfig cpu-manager-policy cpu-manager-reconcile-period:d fail-swap-on:b provider-id rotate-certificates:b"},
    {107, 109, "init-config-dir:?"},
    {107, 111, "docker-disable-shared-pid:b"},
    {107, 113, "cloud-provider-gce-lb-src-cidrs:?"},
    {107, 118, "experimental-dockershim:b"},
    {107, 123, "dynamic-config-dir:? experimental-dockershim-root-directory"},
    {109, 118, "bootstrap-checkpoint-path"},
    {110, 0, "container-log-max-files:i container-log-max-size pod-max-pids:i tls-cipher-suites tls-min-version windows-service:b"},
    {111, 0, "allowed-unsafe-sysctls node-status-max-images:i qos-reserved"},
    {111, 121, "redirect-container-streaming:b"},
    {112, 0, "cpu-cfs-quota-period:d rotate-server-certificates:b"},
    {113, 125, "add-dir-header:b log-file log-file-max-size:i one-output:b skip-headers:b skip-log-headers:b"},
    {115, 116, "enable-cadvisor-json-apis:?"},
    {115, 120, "enable-cadvisor-json-endpoints:b"},
    {116, 0, "topology-manager-policy"},
    {116, 123, "cni-cache-dir"},
    {117, 0, "reserved-cpus windows-priorityclass"},
    {119, 0, "kernel-memcg-notification:b logging-format"},
    {120, 0, "image-credential-provider-bin-dir image-credential-provider-config topology-manager-scope"},
    {120, 123, "experimental-logging-sanitization:b"},
    {120, 136, "containerd-namespace"},
    {121, 0, "memory-manager-policy reserved-memory"},
    {122, 0, "cpu-manager-policy-options seccomp-default:?"},
    {123, 0, "log-json-info-buffer-size log-json-split-stream:b"},
    {125, 0, "local-storage-capacity-isolation:b"},
    {126, 0, "topology-manager-policy-options"},
    {128, 0, "config-dir"},
    {130, 0, "log-text-info-buffer-size log-text-split-stream:b"},
    {131, 0, "fail-cgroupv1:b"},
};

constexpr FlagSpan proxy_flag_spans[] = {
    {102, 0,
     "bind-address boot-id-file cluster-cidr config-sync-period:d conntrack-tcp-timeout-established:d healthz-bind-address healthz-port:i "
     "help:b hostname-override "
     "iptables-masquerade-bit:i iptables-sync-period:d kube-api-burst:i kube-api-qps:f kubeconfig log-flush-frequency:d machine-id-file "
     "masquerade-all:b master oom-score-adj:i "
     "proxy-mode v:i version:? vmodule"},
    {102, 102, "google-json-key:?"},
    {102, 114, "cleanup-iptables:b conntrack-max:i"},
    {102, 115, "resource-container"},
    {102, 125, "alsologtostderr:b log-backtrace-at log-dir logtostderr:b stderrthreshold udp-timeout:d"},
    {102, 130, "proxy-port-range:?"},
    {103, 0, "conntrack-max-per-core:i kube-api-content-type"},
    {104, 0, "conntrack-min:i conntrack-tcp-timeout-close-wait:d feature-gates"},
    {105, 0, "iptables-min-sync-period:d"},
    {107, 0, "cleanup:b config ipvs-min-sync-period:d ipvs-scheduler ipvs-sync-period:d metrics-bind-address profiling:b write-config-to"},
    {109, 120, "cleanup-ipvs:b"},
    {110, 0, "nodeport-addresses windows-service:b"},
    {111, 0, "ipvs-exclude-cidrs metrics-port:i"},
    {113, 0, "ipvs-strict-arp:b"},
    {113, 125, "add-dir-header:b log-file log-file-max-size:i one-output:b skip-headers:b skip-log-headers:b"},
    {114, 0, "enable-dsr:b network-name source-vip"},
    {118, 0, "detect-local-mode ipvs-tcp-timeout:d ipvs-tcpfin-timeout:d ipvs-udp-timeout:d show-hidden-metrics-for-version"},
    {119, 0, "bind-address-hard-fail:b logging-format"},
    {120, 123, "experimental-logging-sanitization:b"},
    {123, 0, "log-json-info-buffer-size log-json-split-stream:b"},
    {124, 0, "forward-healthcheck-vip:b pod-bridge-interface pod-interface-name-prefix root-hnsendpoint-name"},
    {126, 0, "iptables-localhost-nodeports:b"},
    {129, 0, "conntrack-tcp-be-liberal:b conntrack-udp-timeout-stream:d conntrack-udp-timeout:d init-only:b"},
    {130, 0, "log-text-info-buffer-size log-text-split-stream:b"},
};

constexpr FlagSpan etcd_flag_spans[] = {
    {200, 0,
     "advertise-client-urls:? cert-file cluster-active-size:? cluster-remove-delay:? cluster-sync-interval:? config:? cors:? data-dir "
     "discovery-fallback:? discovery-srv "
     "election-timeout:i force-new-cluster:b force:? heartbeat-interval:i initial-advertise-peer-urls:? initial-cluster "
     "initial-cluster-state:? initial-cluster-token key-file "
     "listen-client-urls listen-peer-urls:? max-result-buffer:? max-retry-attempts:? max-snapshots:i max-wals:i name peer-cert-file "
     "peer-election-timeout:? "
     "peer-heartbeat-interval:? peer-key-file retry-interval:? snapshot-count:i snapshot:? v:? version:b vv:?"},
    {200, 203, "addr:? bind-addr:? peer-addr:? peer-bind-addr:? peers-file:? peers:?"},
    {200, 303, "ca-file peer-ca-file"},
    {200, 305, "proxy:?"},
    {200, 306, "discovery discovery-proxy"},
    {201, 0, "client-cert-auth:b peer-client-cert-auth:b peer-trusted-ca-file trusted-ca-file"},
    {201, 304, "debug:b log-package-levels"},
    {201, 305, "proxy-dial-timeout:i proxy-failure-wait:i proxy-read-timeout:i proxy-refresh-interval:i proxy-write-timeout:i"},
    {202, 0, "wal-dir"},
    {202, 203, "experimental-gRPC-addr:? experimental-v3demo:b"},
    {203, 0, "enable-pprof:b strict-reconfig-check:b"},
    {203, 203, "experimental-auto-compaction-retention:i"},
    {300, 0, "auto-compaction-retention:? auto-tls:b config-file peer-auto-tls:b quota-backend-bytes:i"},
    {301, 0, "initial-election-tick-advance:b metrics"},
    {301, 304, "log-output"},
    {302, 0, "auth-token cipher-suites:? grpc-keepalive-interval:d grpc-keepalive-min-time:d grpc-keepalive-timeout:d max-request-bytes:i"},
    {302, 305, "enable-v2:b"},
    {302, 306, "experimental-peer-skip-client-san-verification:b"},
    {303, 0, "auth-token-ttl:i auto-compaction-mode client-crl-file listen-metrics-urls max-txn-ops:i peer-cert-allowed-cn peer-crl-file"},
    {303, 305, "experimental-enable-v2v3"},
    {303, 306, "experimental-corrupt-check-time:d experimental-initial-corrupt-check:b"},
    {304, 0,
     "backend-batch-interval:d backend-batch-limit:i bcrypt-cost:i client-cert-allowed-hostname discovery-srv-name enable-grpc-gateway:b "
     "host-whitelist:? "
     "listen-client-http-urls:? log-level log-outputs:? logger max-concurrent-streams:? peer-cert-allowed-hostname pre-vote:b "
     "tls-max-version tls-min-version unsafe-no-fsync:b"},
    {304, 304, "experimental-backend-bbolt-freelist-type next-cluster-version-compatible:b"},
    {304, 306,
     "experimental-compaction-batch-limit:i experimental-enable-lease-checkpoint-persist:b experimental-enable-lease-checkpoint:b "
     "experimental-warning-apply-duration:d "
     "experimental-watch-progress-notify-interval:d"},
    {305, 0,
     "backend-bbolt-freelist-type client-cert-file client-key-file enable-log-rotation:b log-rotation-config-json peer-client-cert-file "
     "peer-client-key-file raft-read-timeout:d "
     "raft-write-timeout:d self-signed-cert-validity:i socket-reuse-address:b socket-reuse-port:b v2-deprecation:?"},
    {305, 306,
     "experimental-bootstrap-defrag-threshold-megabytes:i experimental-compact-hash-check-enabled:b experimental-compact-hash-check-time:d "
     "experimental-compaction-sleep-interval:d experimental-distributed-tracing-address experimental-distributed-tracing-instance-id "
     "experimental-distributed-tracing-sampling-rate:i experimental-distributed-tracing-service-name experimental-downgrade-check-time:d "
     "experimental-enable-distributed-tracing:b experimental-memory-mlock:b experimental-snapshot-catchup-entries:i "
     "experimental-stop-grpc-service-on-defrag:b "
     "experimental-txn-mode-write-with-shared-buffer:b"},
    {306, 0,
     "bootstrap-defrag-threshold-megabytes:i compact-hash-check-time:d compaction-batch-limit:i compaction-sleep-interval:d "
     "corrupt-check-time:d discovery-cacert discovery-cert "
     "discovery-dial-timeout:d discovery-endpoints:? discovery-insecure-skip-tls-verify:b discovery-insecure-transport:b "
     "discovery-keepalive-time:d "
     "discovery-keepalive-timeout:d discovery-key discovery-password discovery-request-timeout:d discovery-token discovery-user "
     "distributed-tracing-address "
     "distributed-tracing-instance-id distributed-tracing-sampling-rate:i distributed-tracing-service-name downgrade-check-time:d "
     "enable-distributed-tracing:b feature-gates "
     "log-format max-learners:i memory-mlock:b peer-skip-client-san-verification:b snapshot-catchup-entries:i warning-apply-duration:d "
     "warning-unary-request-duration:d "
     "watch-progress-notify-interval:d"},
    {306, 306, "experimental-warning-unary-request-duration:d"},
};

constexpr FlagSpan admission_plugin_spans[] = {
    {102, 0,
     "AlwaysAdmit AlwaysDeny AlwaysPullImages LimitRanger NamespaceAutoProvision NamespaceExists NamespaceLifecycle ResourceQuota "
     "ServiceAccount"},
    {102, 110, "InitialResources"},
    {102, 120, "DenyEscalatingExec DenyExecOnPrivileged"},
    {102, 129, "SecurityContextDeny"},
    {102, 130, "PersistentVolumeLabel"},
    {103, 0, "LimitPodHardAntiAffinityTopology"},
    {103, 124, "PodSecurityPolicy"},
    {104, 0, "DefaultStorageClass ImagePolicyWebhook"},
    {105, 0, "OwnerReferencesPermissionEnforcement PodNodeSelector"},
    {106, 0, "DefaultTolerationSeconds"},
    {106, 119, "PodPreset"},
    {107, 0, "EventRateLimit NodeRestriction PersistentVolumeClaimResize PodTolerationRestriction Priority"},
    {107, 108, "GenericAdmissionWebhook"},
    {107, 113, "Initializers"},
    {109, 0, "ExtendedResourceToleration MutatingAdmissionWebhook ValidatingAdmissionWebhook"},
    {109, 109, "PVCProtection"},
    {110, 0, "StorageObjectInUseProtection"},
    {112, 0, "TaintNodesByCondition"},
    {116, 0, "RuntimeClass"},
    {118, 0, "CertificateApproval CertificateSigning CertificateSubjectRestriction DefaultIngressClass"},
    {121, 0, "DenyServiceExternalIPs"},
    {122, 0, "PodSecurity"},
    {126, 0, "ValidatingAdmissionPolicy"},
    {127, 0, "ClusterTrustBundleAttest"},
    {132, 0, "MutatingAdmissionPolicy"},
    {133, 0, "PodTopologyLabels"},
    {135, 0, "NodeDeclaredFeatureValidator"},
    {136, 0, "PodGroupProtection PodResizeValidator"},
    {136, 136, "JobValidation PodGroupWorkloadExists"},
};
constexpr FlagSpan authorizer_spans[] = {{102, 0, "ABAC AlwaysAllow AlwaysDeny Webhook"}, {103, 0, "RBAC"}, {107, 0, "Node"}};
constexpr FlagSpan storage_backend_spans[] = {{103, 0, "etcd3"}, {103, 112, "etcd2"}};
constexpr FlagSpan resource_lock_spans[] = {
    {107, 123, "configmaps endpoints"}, {114, 0, "leases"}, {117, 127, "configmapsleases endpointsleases"}};
constexpr FlagSpan kubelet_authorizer_spans[] = {{105, 0, "AlwaysAllow Webhook"}};
constexpr FlagSpan cgroup_driver_spans[] = {{104, 0, "cgroupfs systemd"}};
constexpr FlagSpan proxy_mode_spans[] = {{102, 0, "iptables"}, {102, 125, "userspace"}, {108, 0, "ipvs kernelspace"}, {129, 0, "nftables"}};
constexpr FlagSpan cluster_state_spans[] = {{200, 0, "existing new"}};
constexpr FlagSpan compaction_mode_spans[] = {{303, 0, "periodic revision"}};

FlagFacts facts_of_spans(std::span<const FlagSpan> spans) {
  FlagFacts facts;
  for (const FlagSpan& span : spans) {
    for (std::string_view rest = span.names; !rest.empty();) {
      const std::string_view word = rest.substr(0, rest.find(' '));
      rest.remove_prefix(std::min(rest.size(), word.size() + 1));
      const std::size_t colon = word.find(':');
      facts[word.substr(0, colon)] = {span.first, span.last, colon == word.npos ? FlagType::text : static_cast<FlagType>(word.back())};
    }
  }
  return facts;
}

template <class Key>
const FlagFacts& facts_or_none(const std::map<Key, FlagFacts>& table, const Key& key) {
  static const FlagFacts none;
  const auto found = table.find(key);
  return found == table.end() ? none : found->second;
}

}  // namespace

const FlagFacts& flag_facts(std::string_view component) {
  static const std::map<std::string_view, FlagFacts> table = {
      {"kube-apiserver", facts_of_spans(apiserver_flag_spans)}, {"kube-controller-manager", facts_of_spans(manager_flag_spans)},
      {"kube-scheduler", facts_of_spans(scheduler_flag_spans)}, {"kubelet", facts_of_spans(kubelet_flag_spans)},
      {"kube-proxy", facts_of_spans(proxy_flag_spans)},         {"etcd", facts_of_spans(etcd_flag_spans)},
  };
  return facts_or_none(table, component);
}

const FlagFacts& flag_words(std::string_view component, std::string_view flag) {
  static const std::map<std::pair<std::string_view, std::string_view>, FlagFacts> table = {
      {{"kube-apiserver", "admission-control"}, facts_of_spans(admission_plugin_spans)},
      {{"kube-apiserver", "enable-admission-plugins"}, facts_of_spans(admission_plugin_spans)},
      {{"kube-apiserver", "disable-admission-plugins"}, facts_of_spans(admission_plugin_spans)},
      {{"kube-apiserver", "authorization-mode"}, facts_of_spans(authorizer_spans)},
      {{"kube-apiserver", "storage-backend"}, facts_of_spans(storage_backend_spans)},
      {{"kube-controller-manager", "leader-elect-resource-lock"}, facts_of_spans(resource_lock_spans)},
      {{"kube-scheduler", "leader-elect-resource-lock"}, facts_of_spans(resource_lock_spans)},
      {{"kubelet", "authorization-mode"}, facts_of_spans(kubelet_authorizer_spans)},
      {{"kubelet", "cgroup-driver"}, facts_of_spans(cgroup_driver_spans)},
      {{"kube-proxy", "proxy-mode"}, facts_of_spans(proxy_mode_spans)},
      {{"etcd", "initial-cluster-state"}, facts_of_spans(cluster_state_spans)},
      {{"etcd", "auto-compaction-mode"}, facts_of_spans(compaction_mode_spans)},
  };
  return facts_or_none(table, std::pair(component, flag));
}

bool has_flag_facts(std::string_view component, MinorRelease release) {
  if (component == "etcd") return release >= 200 && release <= 307;
  return !flag_facts(component).empty() && release >= 102 && release <= 137;
}

}  // namespace skidpad::catalog
