# Two workloads start slowly: one is Ready long before its HealthCheck passes, the other has only a readiness probe. Each starts at its minimum, and
# grows by its increment once all its pods are healthy. When the maximum is lowered, the newest pods go, although the oldest share their node.
#
# yaml-language-server: $schema=../schema.json
name: scale-in-steps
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
              containers:
                - {name: app, image: "skidpad/workload:1", args: [--start-delay=6s]}
      - apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db}
        spec:
          serviceName: db
          selector: {matchLabels: {app: db}}
          template:
            metadata: {labels: {app: db}}
            spec:
              containers:
                - {name: app, image: "skidpad/workload:1", args: [--start-delay=6s], readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}}
      - {apiVersion: skidpad.dev/v1, kind: HealthCheck, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}}, port: 8080, requestLine: GET /healthz HTTP/1.0, interval: 1000, responseTimeout: 1000}}

controllers:
  health_checker: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  api_servers_ready: all

faults:
  - {at: "1s", kind: drain_node, target: one_worker, duration: "8s"}
  - after: "1s"
    kind: apply
    object: {apiVersion: skidpad.dev/v1, kind: ScalePolicy, metadata: {name: web}, spec: {target: {kind: Deployment, name: web}, min: 4, max: 7, increment: 2}}
  - after: "1s"
    kind: apply
    object: {apiVersion: skidpad.dev/v1, kind: ScalePolicy, metadata: {name: db}, spec: {target: {kind: StatefulSet, name: db}, min: 1, max: 3}}
  - when: {kind: ScalePolicy, condition: Ready, count: 2}
    at: "4s"
    latest: "3m"
    kind: patch
    object: {kind: ScalePolicy, name: web}
    patch: {spec: {max: 4}}

blast_radius:
  nodes: 1
  roles: [worker]
  objects: [Pod, ScalePolicy]

expect:
  guarantees: [scaled_by_policy]
  objects:
    - {kind: Pod, selector: app=web, count: 4}
    - {kind: Pod, selector: app=db, count: 3}

deadline: "10m"
