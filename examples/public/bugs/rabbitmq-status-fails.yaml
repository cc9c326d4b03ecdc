# FAIL: RabbitMQ's operator v2.22.3 does not repeat a write of its status that fails, so observedGeneration stays behind.
topology: {etcd: 1, control_plane: 1, workers: 1}
images: {"*cluster-operator*": ./cluster-operator/bin/manager, "*": stand_in}
install: [{kustomize: ./cluster-operator/config/installation}]
controllers:
  own: [{name: operator, deployment: rabbitmq-system/rabbitmq-cluster-operator}]
faults:
  - {kind: apply, file: ./cluster-operator/docs/examples/hello-world/rabbitmq.yaml}
  - {when: at_rest, kind: patch, object: {kind: RabbitmqCluster, name: hello-world}, patch: {spec: {autoEnableAllFeatureFlags: true}}}
trial:
  disturb: [{how: fails, process: operator, step: 2, call: patch rabbitmqclusters.rabbitmq.com/status default/hello-world, sets: status.observedGeneration}]
