# FAIL: the only DNS pod is on the lost node, so no name resolves.
topology: {etcd: 1, control_plane: 1, workers: 3, dns_replicas: 1}
controllers: {}
faults:
  - {kind: power_off, target: {pods: "k8s-app=kube-dns", namespace: kube-system, count: 1}, duration: "4x node_monitor_grace_period"}
probes:
  - {name: dns, kind: dns, host: kubernetes.default.svc.cluster.local}
expect:
  downtime_max: {dns: "1.5x node_monitor_grace_period"}
