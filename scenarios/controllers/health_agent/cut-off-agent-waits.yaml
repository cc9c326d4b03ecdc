# The host of the only API server is cut off from etcd and from the other agents. The API server fails its checks, and a new one would too.
# Its agent hears no second opinion and leaves it alone, also in the moments after the links are back.
#
# yaml-language-server: $schema=../schema.json
name: cut-off-agent-waits
behaviours: [H4, H14]

topology:
  type: separated-planes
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
  - {at: "1s", kind: partition, target: control_plane_0, duration: "25s"}

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]

expect:
  objects:
    - {kind: Event, namespace: kube-system, cel: "self.reason == 'Removing' && self.source.component == 'health-agent'", count: 0}
    - {kind: Event, namespace: kube-system, cel: "self.reason == 'Creating' && self.source.component == 'health-checker'", count: 0}

deadline: "5m"
