# yaml-language-server: $schema=../schema.json
# A drained worker gets its share of pods back.
# Small enough for `skidpad explore --trials`.
name: trials-pod-spreader
behaviours: [N8]
drivers: [sim, process]
topology: {etcd: 1, control_plane: 1, workers: 2}
controllers:
  pod_spreader: {}
workload:
  deployments: [{name: web, image: echo, replicas: 2}]
steady_state: {hold: "4x healer_poll_interval + 5s", nodes_ready: all, pods_ready: all}
faults:
  - {kind: drain_node, target: worker_0, duration: "10s"}
expect:
  guarantees: [workload_spread]
