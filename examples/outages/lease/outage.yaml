# FAIL: while the leader is frozen, the other replica writes before it has the Lease.
topology: {etcd: 1, control_plane: 1, workers: 3}
images:
  "example.com/website-operator*": {program: ../../bin/operator, args: [--ignore-lease]}
  "nginx*": stand_in
install: [../../operator/config]
controllers:
  own: [{name: operator, deployment: websites/operator}]
faults:
  - {kind: stop_process, process: operator, duration: "12s"}
  - {kind: apply, file: ../../operator/website.yaml}
