# A kubelet hangs, and the API server on its node dies: both the API and the kubelet's list still say that its pod runs. The checkpointer
# checks what really runs and activates the checkpoint. A pod that is bound to the node meanwhile has never run there, and gets no
# checkpoint until it has.
#
# yaml-language-server: $schema=../schema.json
name: kubelet-frozen-apiserver-dead
behaviours: [C1, C2, C4, C12]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1
  hosting: self_hosted

workload:
  traffic:
    - kind: api
      clients: 2
      keys: 4
      every: "500ms"

steady_state:
  hold: "20s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - name: hang
    at: "2s"
    kind: stop_process
    process: kubelet
    target: control_plane_1
    duration: "2x node_monitor_grace_period"
  - kind: kill_process
    process: kube_apiserver
    target: same_as_hang
  - kind: bind_pod
    target: same_as_hang

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]
  objects: [Pod]

probes:
  - name: api
    kind: api_read
    interval: "500ms"
    timeout: "1s"

expect:
  guarantees: [checkpoints_follow, no_acknowledged_write_lost, objects_preserved, checkpoints_settled, no_double_control_plane, nothing_left_behind]

deadline: "400s"
