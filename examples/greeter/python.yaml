# A Greeting ends up the same, wherever its operator is disturbed. This one is built on kopf.
topology: {etcd: 1, control_plane: 1, workers: 1}
images: {"example.com/greeter*": ./greeter.py}
install: [./config.yaml]
controllers:
  own: [{name: operator, deployment: greeter/greeter}]
faults:
  - {kind: apply, file: ./greeting.yaml}
  - {when: at_rest, kind: patch, object: {kind: Greeting, name: hello}, patch: {spec: {text: Hi}}}
  - {when: at_rest, kind: delete, file: ./greeting.yaml}
  - {when: at_rest, kind: apply, file: ./greeting.yaml}
trial: {patience: "15s"}  # It never waits for longer than a second.
