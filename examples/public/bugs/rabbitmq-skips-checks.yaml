# FAIL: with an old view, RabbitMQ's operator v2.22.3 switches off the checks before a stop for the pod of a newer cluster.
topology: {etcd: 1, control_plane: 1, workers: 1}
images: {"*cluster-operator*": ./cluster-operator/bin/manager, "*": stand_in}
install: [{kustomize: ./cluster-operator/config/installation}]
controllers:
  own: [{name: operator, deployment: rabbitmq-system/rabbitmq-cluster-operator}]
faults:
  - {kind: apply, file: ./cluster-operator/docs/examples/hello-world/rabbitmq.yaml}
  - {when: at_rest, kind: delete, file: ./cluster-operator/docs/examples/hello-world/rabbitmq.yaml}
  - {when: at_rest, kind: apply, file: ./cluster-operator/docs/examples/hello-world/rabbitmq.yaml}
trial:
  disturb: [{how: old_view, process: operator, step: 2, call: update pods default/hello-world-server-0, resource: rabbitmqclusters.rabbitmq.com, until: 3}]
