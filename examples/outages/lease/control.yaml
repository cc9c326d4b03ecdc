# PASS: the other replica waits for the Lease, and the former leader exits when it wakes up.
topology: {etcd: 1, control_plane: 1, workers: 3}
images:
  "example.com/website-operator*": ../../bin/operator
  "nginx*": stand_in
install: [../../operator/config]
controllers:
  own: [{name: operator, deployment: websites/operator}]
faults:
  - {kind: stop_process, process: operator, duration: "12s"}
  - {kind: apply, file: ../../operator/website.yaml}
