# FAIL: ClusterSecret 0.7.0 does not repeat a delete that fails, so the Secret stays.
topology: {etcd: 1, control_plane: 1, workers: 1}
images: {"*/clustersecret*": ./ClusterSecret/bin/manager, "*": stand_in}
install: [./ClusterSecret/yaml/00_rbac.yaml, ./ClusterSecret/yaml/01_crd.yaml, ./ClusterSecret/yaml/02_deployment.yaml]
controllers:
  own: [{name: operator, deployment: clustersecret/clustersecret}]
faults:
  - {kind: apply, object: {apiVersion: clustersecret.io/v1, kind: ClusterSecret, metadata: {name: shared}, matchNamespace: [clustersecret], data: {a: "YQ=="}}}
  - {when: at_rest, kind: delete, object: {kind: ClusterSecret, name: shared}}
trial:
  disturb: [{how: fails, process: operator, step: 2, call: delete secrets clustersecret/shared}]
