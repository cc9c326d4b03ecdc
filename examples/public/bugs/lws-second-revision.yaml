# FAIL: killed after it creates a revision, LeaderWorkerSet v0.10.0 creates a second one.
topology: {etcd: 1, control_plane: 1, workers: 1}
images: {"*/lws/lws*": ./lws/bin/manager, "*": stand_in}
install: [{kustomize: ./lws/config/default}]
controllers:
  own: [{name: operator, deployment: lws-system/lws-controller-manager}]
faults:
  - {kind: apply, file: ./lws/config/samples/leaderworkerset_v1_leaderworkerset.yaml}
trial:
  disturb: [{how: killed, process: operator, step: 1, call: "create controllerrevisions.apps default/leaderworkerset-sample-*"}]
