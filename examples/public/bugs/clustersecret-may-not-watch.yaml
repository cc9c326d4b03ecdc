# FAIL: the plain manifests of ClusterSecret 0.7.0 do not let it watch CRDs. Its chart does.
topology: {etcd: 1, control_plane: 1, workers: 1}
images: {"*/clustersecret*": ./ClusterSecret/bin/manager, "*": stand_in}
install: [./ClusterSecret/yaml/00_rbac.yaml, ./ClusterSecret/yaml/01_crd.yaml, ./ClusterSecret/yaml/02_deployment.yaml]
controllers:
  own: [{name: operator, deployment: clustersecret/clustersecret}]
faults:
  - {kind: apply, object: {apiVersion: clustersecret.io/v1, kind: ClusterSecret, metadata: {name: shared}, matchNamespace: [clustersecret], data: {a: "YQ=="}}}
trial: {}
