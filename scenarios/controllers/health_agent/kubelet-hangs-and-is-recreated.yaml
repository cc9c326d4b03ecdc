# A kubelet is no container, and serves its health only on the loopback address. When it hangs, the agent on its host ends it, and the host
# starts a new one.
#
# yaml-language-server: $schema=../schema.json
name: kubelet-hangs-and-is-recreated
behaviours: [H6]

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
      metadata: {name: kubelet, namespace: kube-system}
      spec: {hostService: kubelet, selector: {}, port: 10248, requestLine: GET /healthz HTTP/1.0, loopback: true}

controllers:
  health_checker: {}

steady_state:
  hold: "5s"
  within: "4m"
  nodes_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - {at: "1s", kind: stop_process, target: one_worker, process: kubelet, duration: "25s"}

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  objects:
    - {kind: Event, namespace: kube-system, cel: "self.reason == 'Removing' && self.source.component == 'health-checker'", count: 1}
    - {kind: Event, namespace: kube-system, cel: "self.reason == 'Reconciled' && self.source.component == 'health-checker'", count: 1}

deadline: "5m"
