# A member is replaced while the API refuses to delete Secrets. The repair does not wait for that, and the old key is deleted later.
#
# yaml-language-server: $schema=../schema.json
name: managed-etcd-secret-will-not-go
behaviours: [E16]
drivers: [sim]

topology:
  type: overlapping-planes
  etcd: 1
  control_plane: 1
  workers: 4

controllers:
  etcd_operator:
    size: 3
    tls: true

steady_state:
  hold: "5s"
  within: "4m"
  managed_etcd_healthy: all

faults:
  - at: "2s"
    kind: reinstall_machine
    target: managed_etcd_follower

mishaps:
  - process: etcd_operator
    call: "DELETE /api/v1/namespaces/kube-system/secrets/*"
    how: failing
    duration: "2x healer_poll_interval"

blast_radius:
  nodes: 1
  roles: [worker]

expect:
  guarantees: [no_healthy_voter_removed, nothing_left_behind]

deadline: "10m"
