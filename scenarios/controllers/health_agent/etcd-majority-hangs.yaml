# Two of three members of etcd hang, which takes the API away, and the third fails its checks too. The agents recreate none of them: neither
# below the quorum, nor while the members return.
#
# yaml-language-server: $schema=../schema.json
name: etcd-majority-hangs
behaviours: [H8]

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
  - {at: "1s", kind: stop_process, target: etcd_0, process: etcd, duration: "25s"}
  - {at: "1s", kind: stop_process, target: etcd_1, process: etcd, duration: "25s"}

blast_radius:
  nodes: 2
  roles: [control_plane, etcd]

expect:
  objects:
    - {kind: Event, namespace: kube-system, cel: "self.reason == 'Removing' && self.source.component == 'health-agent'", count: 0}
    - {kind: Event, namespace: kube-system, cel: "self.reason == 'Creating' && self.source.component == 'health-checker'", count: 0}

deadline: "5m"
