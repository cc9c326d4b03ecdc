# The etcd operator restores a lost quorum and adds learners, under a check whose initializing timeout is far too short for that. The health
# checker recreates none of the members.
#
# yaml-language-server: $schema=../schema.json
name: health-etcd-recovery
behaviours: [H11]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 3

install:
  - object:
      apiVersion: skidpad.dev/v1
      kind: HealthCheck
      metadata: {name: members, namespace: kube-system}
      spec:
        selector: {matchLabels: {app: etcd}}
        port: 2382
        requestLine: GET /health HTTP/1.0
        interval: 1000
        responseTimeout: 1000
        initializingTimeout: 1000
        reinitializingTimeout: 1000
        strategy: recreateOnQuorum

controllers:
  etcd_operator:
    size: 3
    auto_recover: true
    grace: "3x healer_poll_interval"
  health_checker: {}

steady_state:
  hold: "5s"
  within: "3m"
  nodes_ready: all
  managed_etcd_healthy: all

faults:
  - kind: reinstall_machine
    target: managed_etcd_majority

blast_radius:
  nodes: 3
  roles: [worker]

expect:
  objects:
    - kind: HealthCheck
      name: members
      cel: "self.status.replacements == 0"
  guarantees: [healthy_left_alone, health_quorum_kept, nothing_left_behind]

deadline: "10m"
