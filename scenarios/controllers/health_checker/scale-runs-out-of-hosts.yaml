# A workload needs a host for each pod, and there are too few for its maximum. The policy takes back the pods that found none, and is locked. It
# goes on within 60 s when a worker is added, and does not shrink the workload when one is drained.
#
# yaml-language-server: $schema=../schema.json
name: scale-runs-out-of-hosts
behaviours: [P4]
drivers: [sim, process]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

install:
  - objects:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec:
              affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}]}}
              containers:
                - {name: app, image: "skidpad/workload:1"}
      - {apiVersion: skidpad.dev/v1, kind: ScalePolicy, metadata: {name: web}, spec: {target: {kind: Deployment, name: web}, min: 1, max: 5, increment: 2}}

controllers:
  health_checker: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - {at: "1s", kind: add_worker, target: one_worker}
  - when: {kind: ScalePolicy, condition: Ready, cel: "self.status.replicas == 3"}
    at: "5s"
    latest: "4m"
    kind: drain_node
    target: one_worker
    duration: "10s"

blast_radius:
  nodes: 2
  roles: [worker]
  objects: [Node, Pod]

expect:
  guarantees: [scaled_by_policy]
  objects:
    - {kind: ScalePolicy, name: web, condition: Locked}
    - {kind: Pod, selector: app=web, count: 3}

deadline: "10m"
