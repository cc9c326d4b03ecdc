# The clock of one worker is an hour ahead for a while, later that of another is ten minutes behind. Neither is taken for dead because of
# the times in its heartbeats, and when the second really loses power, that is detected as quickly as ever.
#
# yaml-language-server: $schema=../schema.json
name: worker-clock-jump
behaviours: [N1, H5]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  node_healer:
    max_unhealthy: "40%"

workload:
  deployments:
    - name: web
      image: echo
      replicas: 6
      service: web

steady_state:
  hold: "1x healer_poll_interval + 5s"   # so that the healer's last count is read
  within: "2m"
  nodes_ready: all
  pods_ready: all

faults:
  - at: "2s"
    kind: clock_jump
    target: worker_0
    offset: "1h"
    duration: "3x node_monitor_grace_period"
  - after: "4x node_monitor_grace_period"
    name: behind
    kind: clock_jump
    target: worker_1
    offset: "10m"
    behind: true
    duration: "10x node_monitor_grace_period"
  - after: "2x node_monitor_grace_period"
    kind: power_off
    target: same_as_behind

blast_radius:
  nodes: 2
  roles: [worker]

expect:
  nodes_replaced: 1
  guarantees: [one_remediation_at_a_time, fuse_respected, controllers_up, nothing_left_behind]

deadline: "40m"
