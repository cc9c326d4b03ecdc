# FAIL: with an old view, Dragonfly's operator v1.6.1 deletes a newer NetworkPolicy by its name.
topology: {etcd: 1, control_plane: 1, workers: 1}
images: {"*/dragonflydb/operator*": ./dragonfly-operator/bin/manager, "*": stand_in}
install: [{kustomize: ./dragonfly-operator/config/default}]
controllers:
  own: [{name: operator, deployment: dragonfly-operator-system/dragonfly-operator-controller-manager}]
faults:
  - {kind: apply, file: ./dragonfly-operator/config/samples/v1alpha1_dragonfly.yaml}
  - {when: at_rest, kind: patch, object: {kind: Dragonfly, name: dragonfly-sample}, patch: {spec: {networkPolicyEnabled: false}}}
  - {when: at_rest, kind: patch, object: {kind: Dragonfly, name: dragonfly-sample}, patch: {spec: {networkPolicyEnabled: true}}}
trial:
  disturb: [{how: old_view, process: operator, step: 2, call: delete networkpolicies.networking.k8s.io default/dragonfly-sample, until: 3}]
