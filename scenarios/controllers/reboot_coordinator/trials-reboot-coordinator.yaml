# yaml-language-server: $schema=../schema.json
# A worker that asks for a reboot is drained, rebooted and returned to service.
# Small enough for `skidpad explore --trials`.
name: trials-reboot-coordinator
behaviours: [N9]
drivers: [sim, process]
topology: {etcd: 1, control_plane: 1, workers: 1}
controllers:
  reboot_coordinator: {}
workload: {}
faults:
  - {kind: request_reboot, target: worker_0}
expect:
  guarantees: [reboots_complete]
