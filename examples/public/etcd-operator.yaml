# etcd-io/etcd-operator v0.2.0 grows a cluster, although it is killed in between and a member loses power.
topology: {etcd: 1, control_plane: 1, workers: 3}
images: {"etcd-operator*": ./etcd-operator/bin/manager, "*/etcd:*": etcd}
install:
  - kustomize: ./etcd-operator/config/default
  - object: {apiVersion: operator.etcd.io/v1alpha1, kind: EtcdCluster, metadata: {name: store}, spec: {version: v3.5.21, size: 3, storageSpec: {storageClassName: standard, volumeSizeRequest: 1Gi}}}
controllers:
  own: [{name: operator, deployment: etcd-operator-system/etcd-operator-controller-manager}]
steady_state:
  objects: [{kind: StatefulSet, name: store, cel: "self.status.readyReplicas >= 3"}]
faults:
  - {kind: power_off, target: {pods: "app=store", count: 1}, duration: "5s"}
  - {when: recovered, kind: patch, object: {kind: EtcdCluster, name: store}, patch: {spec: {size: 5}}}
  - {when: {kind: StatefulSet, name: store, cel: "self.spec.replicas == 4"}, kind: kill_process, process: operator}
expect:
  objects: [{kind: StatefulSet, name: store, cel: "self.status.readyReplicas == 5"}]
deadline: "3m"
