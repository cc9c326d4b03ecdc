# A single etcd member that is killed while its disk is slow still has every write that it acknowledged. Releases before 3.4.21 and 3.5.5
# acknowledge a write before it is in their log (etcd issue 14370).
#
# yaml-language-server: $schema=../schema.json
name: etcd-single-member-killed
behaviours: [E7]
drivers: [process]

topology:
  type: standalone
  etcd: 1
  control_plane: 1
  workers: 0
  etcd_arguments: ["--backend-batch-interval=10s"]    # until then, a write is only in the log

workload:
  traffic:
    - kind: etcd
      keys: 50
      clients: 10
      every: "50ms"

steady_state:
  hold: "2s"
  within: "4m"
  etcd_healthy: all

faults:
  - at: "1s"
    kind: slow_disk
    target: one_etcd
    delay: "1ms"
    write_delay: "500ms"
    duration: "10s"
  - after: "2s250ms"    # in the middle of a slow write, since the fault before is confirmed at the end of one
    kind: kill_process
    target: one_etcd
    process: etcd

blast_radius:
  nodes: 1
  roles: [etcd]

expect:
  guarantees: [no_acknowledged_write_lost]

deadline: "2m"
