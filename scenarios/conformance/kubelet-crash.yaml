# A kubelet that is killed comes back and finds its pods running: the node stays in the cluster, and no machine is replaced. Its pods
# are not Ready until it has probed them again; those on other workers serve the users meanwhile.
#
# yaml-language-server: $schema=../schema.json
name: kubelet-crash
behaviours: [N1]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 3

controllers:
  node_healer: {}

workload:
  deployments:
    - name: web
      image: echo
      replicas: 6
      service: web

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  probe_success: "100%"

faults:
  - at: "2s"
    kind: kill_process
    target: worker_with_workload
    process: kubelet

blast_radius:
  nodes: 1
  roles: [worker]

probes:
  - name: web
    kind: http
    service: web
    interval: "250ms"
    timeout: "1s"

expect:
  recovered_within: "1x floor + 1x node_monitor_grace_period + 20s"
  downtime_max:
    web: "1x probe_period + 2s"  # where all pods are on that worker
  nodes_replaced: 0
  guarantees: [fuse_respected, nothing_left_behind]

deadline: "4x node_monitor_grace_period + 1m"
