# FAIL: with an old view, LeaderWorkerSet v0.10.0 gives a live StatefulSet a deleted owner, and the garbage collector removes it.
topology: {etcd: 1, control_plane: 1, workers: 1}
images: {"*/lws/lws*": ./lws/bin/manager, "*": stand_in}
install: [{kustomize: ./lws/config/default}]
controllers:
  own: [{name: operator, deployment: lws-system/lws-controller-manager}]
faults:
  - {kind: apply, file: ./lws/config/samples/leaderworkerset_v1_leaderworkerset.yaml}
  - {when: at_rest, kind: patch, object: {kind: LeaderWorkerSet, name: leaderworkerset-sample}, patch: [{op: add, path: /spec/leaderWorkerTemplate/workerTemplate/spec/containers/0/image, value: other}]}
  - {when: at_rest, kind: delete, file: ./lws/config/samples/leaderworkerset_v1_leaderworkerset.yaml}
  - {when: at_rest, kind: apply, file: ./lws/config/samples/leaderworkerset_v1_leaderworkerset.yaml}
trial:
  disturb: [{how: old_view, process: operator, step: 3, resource: leaderworkersets.leaderworkerset.x-k8s.io, until: 4}]
