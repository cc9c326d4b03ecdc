# An administrator runs skidpad-bootstrap by hand next to a running control plane. It renders, recovers and creates what it is asked to, in
# order; if something is missing or in the way, it says what, and changes nothing.
#
# yaml-language-server: $schema=../schema.json
name: bootstrapper-by-hand
behaviours: [B1, B2, B3, B4, R3, R4, R7]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 2
  workers: 0
  hosting: self_hosted

workload:
  traffic:
    - kind: api
      clients: 2
      keys: 4
      every: "500ms"

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - name: late                # the cluster is self-hosted only when this one serves as well
    during: pivot
    kind: stop_process
    process: checkpointer
    target: control_plane_1
    duration: "0.6x node_monitor_grace_period"
  - at: "2s"
    kind: delete_pods
    process: kube_scheduler
    target: control_plane_0

blast_radius:
  nodes: 2
  roles: [control_plane, worker, etcd]
  objects: [Pod]

expect:
  guarantees: [bootstrapper_exact, no_acknowledged_write_lost, objects_preserved, nothing_left_behind]

deadline: "400s"
