# FAIL: with an old view, Strimzi's access operator 0.3.0 deletes a newer Secret by its name.
topology: {etcd: 1, control_plane: 1, workers: 1}
images: {"*/access-operator*": ./kafka-access-operator/bin/manager, "*": stand_in}
install: [./kafka.yaml, ./kafka-access-operator/install]
controllers:
  own: [{name: operator, deployment: strimzi-access-operator/strimzi-access-operator}]
faults:
  - {kind: apply, file: ./kafka-access-operator/examples/kafka-access.yaml}
  - {when: at_rest, kind: patch, object: {kind: KafkaAccess, name: my-kafka-access}, patch: {spec: {secretName: renamed}}}
  - {when: at_rest, kind: patch, object: {kind: KafkaAccess, name: my-kafka-access}, patch: {spec: {secretName: null}}}
trial:
  disturb: [{how: old_view, process: operator, step: 2, call: delete secrets default/my-kafka-access, until: 3}]
