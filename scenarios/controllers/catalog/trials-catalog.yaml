# yaml-language-server: $schema=../schema.json
# A new template changes a flag of the scheduler.
# Small enough for `skidpad explore --trials`.
name: trials-catalog
behaviours: [H15]
drivers: [sim, process]
topology: {etcd: 1, control_plane: 1, workers: 0}
controllers:
  version_operator: {}
  catalog:
    from_template: "scheduler: {image: kube-scheduler, command: [kube-scheduler]}"
    to_template: "scheduler: {image: kube-scheduler, command: [kube-scheduler, --v=2]}"
workload: {}
faults:
  - {kind: change_template, target: control_plane_0, template: next}
expect:
  guarantees: [template_taken_whole]
