# A worker is lost while no new machine comes up: each replacement fails, and the wait before the next attempt doubles, so that the attempts
# last until there are machines again. With shorter waits, the healer would have given up by then.
#
# yaml-language-server: $schema=../schema.json
name: replacements-fail
behaviours: [N7]
drivers: [sim]
profile: kubernetes

topology:
  type: overlapping-planes
  etcd: 3
  control_plane: 3
  workers: 3

controllers:
  node_healer:
    never_joined_after: "1.5x machine_provision_delay"

workload:
  deployments:
    - name: web
      image: echo
      replicas: 6
      service: web

steady_state:
  hold: "5s"
  within: "2m"
  nodes_ready: all
  pods_ready: all
  etcd_healthy: all
  api_servers_ready: all

faults:
  - at: "0s"
    kind: no_new_machines
    target: worker_0
    duration: "16m30s"
  - after: "2s"
    kind: power_off
    target: worker_0

blast_radius:
  nodes: 1
  roles: [worker]

probes:
  - name: web
    kind: http
    service: web
    interval: "500ms"
    timeout: "1s"

expect:
  recovered_within: "19m"   # the healer does not wait out the full time for a machine that is off
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, fuse_respected, nothing_left_behind]

deadline: "30m"
