# A Website ends up the same, wherever its operator is disturbed. Try it with `skidpad explore`.
topology: {etcd: 1, control_plane: 1, workers: 1}
images:
  # To get a finding, plant one of the bugs in mistakes.go: args: [--mistakes=strict-cleanup]
  "example.com/website-operator*": {program: ../bin/operator, args: []}
  "nginx*": stand_in
install: [./config]
controllers:
  own: [{name: operator, deployment: websites/operator}]
faults:
  - {kind: apply, file: ./website.yaml}
  - {when: at_rest, kind: patch, object: {kind: Website, name: blog}, patch: {spec: {replicas: 3}}}
  - {when: at_rest, kind: delete, file: ./website.yaml}
  - {when: at_rest, kind: apply, file: ./website.yaml}
