# PASS: the second DNS pod gets all queries once the lost node is NotReady.
topology: {etcd: 1, control_plane: 1, workers: 3, dns_replicas: 2}
controllers: {}
faults:
  - {kind: power_off, target: {pods: "k8s-app=kube-dns", namespace: kube-system, count: 1}, duration: "4x node_monitor_grace_period"}
probes:
  - {name: dns, kind: dns, host: kubernetes.default.svc.cluster.local}
expect:
  downtime_max: {dns: "1.5x node_monitor_grace_period"}
