# A worker with half of a Service's pods loses power, and users notice nothing. This does not hold on Kubernetes.
name: dead-endpoint
topology: {type: overlapping-planes, etcd: 1, control_plane: 1, workers: 2}
workload:
  deployments:
    - {name: web, image: echo, replicas: 2, service: web}
steady_state: {hold: "5s", within: "3m", nodes_ready: all, pods_ready: all}
faults:
  - {at: "2s", kind: power_off, target: worker_with_workload, duration: "80s"}
blast_radius: {nodes: 1, roles: [worker]}
probes:
  - {name: web, kind: http, service: web, interval: "100ms", timeout: "100ms"}
expect:
  downtime_max: {web: "1s"}
deadline: "10m"
