# A member of etcd hangs while the API is away. The agents find that the other two are healthy, and recreate it. Its agent is killed before the
# API is back, and still delivers the audit lines.
#
# yaml-language-server: $schema=../schema.json
name: etcd-member-hangs-without-api
behaviours: [H6, H8]

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 1

install:
  - wait: false
    object:
      apiVersion: skidpad.dev/v1
      kind: HealthCheck
      metadata: {name: etcd, namespace: kube-system}
      spec: {selector: {matchLabels: {component: etcd}}, port: 2381, requestLine: GET /health HTTP/1.0, strategy: recreateOnQuorum}

controllers:
  health_checker: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - {at: "1s", kind: stop_process, target: all_control_planes, process: kube_apiserver, duration: "35s"}
  - {at: "2s", kind: stop_process, target: etcd_follower, process: etcd, duration: "34s"}
  - {at: "28s", kind: kill_process, target: {pods: app=health-agent, namespace: kube-system}}

blast_radius:
  nodes: 4
  roles: [worker, control_plane, etcd]

expect:
  objects:
    - {kind: Event, namespace: kube-system, cel: "self.reason == 'Removing' && self.source.component == 'health-agent'", count: 1}
    - {kind: Event, namespace: kube-system, cel: "self.reason == 'Reconciled' && self.source.component == 'health-agent'", count: 1}

deadline: "5m"
