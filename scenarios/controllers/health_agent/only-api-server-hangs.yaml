# The only API server hangs, so the health checker can do nothing. Its three reporters agree among themselves, and the agent on its host
# recreates it. The audit lines appear when the API is back.
#
# yaml-language-server: $schema=../schema.json
name: only-api-server-hangs
behaviours: [H3, H6]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

install:
  - wait: false
    object:
      apiVersion: skidpad.dev/v1
      kind: HealthCheck
      metadata: {name: kube-apiserver, namespace: kube-system}
      spec: {selector: {matchLabels: {component: kube-apiserver}}, port: 6443, requestLine: GET /healthz HTTP/1.0}

controllers:
  health_checker: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - {at: "1s", kind: stop_process, target: control_plane_0, process: kube_apiserver, duration: "25s"}

blast_radius:
  nodes: 1
  roles: [control_plane, etcd]

expect:
  objects:
    - {kind: Pod, namespace: kube-system, selector: component=kube-apiserver, cel: "self.status.containerStatuses[0].lastState.terminated.exitCode == 137"}
    - {kind: Event, namespace: kube-system, cel: "self.reason == 'Removing' && self.source.component == 'health-agent'", count: 1}
    - {kind: Event, namespace: kube-system, cel: "self.reason == 'Creating' && self.source.component == 'health-agent'", count: 1}
    - {kind: Event, namespace: kube-system, cel: "self.reason == 'Reconciled' && self.source.component == 'health-agent'", count: 1}

deadline: "5m"
