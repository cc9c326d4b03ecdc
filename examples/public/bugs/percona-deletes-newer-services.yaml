# FAIL: with an old view, Percona's XtraDB operator v1.19.0 deletes newer Services by their names.
topology: {etcd: 1, control_plane: 1, workers: 1}
images: {"percona/*-operator*": ./percona-xtradb-cluster-operator/bin/manager, "*": stand_in}
install: [{file: ./percona-xtradb-cluster-operator/deploy/bundle.yaml, namespace: default}]
controllers:
  own: [{name: operator, deployment: default/percona-xtradb-cluster-operator}]
faults:
  - {kind: apply, file: ./percona-xtradb-cluster-operator/deploy/cr-minimal.yaml, namespace: default}
  - {when: at_rest, kind: patch, object: {api_version: pxc.percona.com/v1, kind: PerconaXtraDBCluster, name: minimal-cluster, namespace: default}, patch: {spec: {haproxy: {enabled: false}}}}
  - {when: at_rest, kind: patch, object: {api_version: pxc.percona.com/v1, kind: PerconaXtraDBCluster, name: minimal-cluster, namespace: default}, patch: {spec: {haproxy: {enabled: true}}}}
trial:
  disturb: [{how: old_view, process: operator, step: 2, call: delete services default/minimal-cluster-haproxy-replicas, resource: perconaxtradbclusters.pxc.percona.com, until: 3}]
