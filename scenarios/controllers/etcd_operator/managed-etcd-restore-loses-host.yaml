# The host that is chosen for a restore has just lost power, and its Node is deleted. The restore begins again on another host.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-restore-loses-host
behaviours: [K9, E16]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 2

controllers:
  etcd_operator:
    size: 1
    backup_every: "60x healer_poll_interval"

steady_state:
  hold: "5s"
  within: "4m"
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: restore_etcd
    target: managed_etcd_all
  - name: loss
    when: etcd_operator:recovery_step:restore
    kind: power_off
    target: worker_0
    duration: "30m"
    until_recovered: true
  - after: "2x healer_poll_interval"
    kind: delete_node
    target: same_as_loss

blast_radius:
  nodes: 2
  roles: [worker]
  objects: [Node]

expect:
  recovered_within: "12x healer_poll_interval + 1m"
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "40m"
