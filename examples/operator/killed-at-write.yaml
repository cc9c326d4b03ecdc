# A new Website becomes ready, although the operator is killed after its first write for it.
topology: {etcd: 1, control_plane: 1, workers: 3}
images: {"example.com/website-operator*": ../bin/operator, "nginx*": stand_in}
install: [./config]
controllers:
  own: [{name: operator, deployment: websites/operator}]
faults:
  - {kind: apply, file: ./website.yaml}
  - {kind: kill_at_write, process: operator, write: 1}
expect:
  recovered_within: "1m"
  objects: [{kind: Website, name: blog, cel: "self.status.readyReplicas == 2"}]
