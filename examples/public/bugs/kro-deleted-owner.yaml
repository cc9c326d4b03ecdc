# FAIL: with an old view, kro v0.9.3 gives a new revision a deleted owner, and the garbage collector removes it.
topology: {etcd: 1, control_plane: 1, workers: 1}
images: {"*kro/kro*": ./kro/bin/manager, "*": stand_in}
install: [{helm: {chart: ./kro/helm}}]
controllers:
  own: [{name: operator, deployment: default/kro}]
faults:
  - {kind: apply, file: ./kro/examples/kubernetes/webapp/rg.yaml}
  - {when: at_rest, kind: delete, file: ./kro/examples/kubernetes/webapp/rg.yaml}
  - {when: at_rest, kind: apply, file: ./kro/examples/kubernetes/webapp/rg.yaml}
trial:
  disturb: [{how: old_view, process: operator, step: 2, resource: resourcegraphdefinitions.kro.run, until: 3}]
