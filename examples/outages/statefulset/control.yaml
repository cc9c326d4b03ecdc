# PASS: the node healer deletes the machine and its Node, so the pod can start elsewhere.
topology: {etcd: 1, control_plane: 1, workers: 3}
images: {"*": stand_in}
install: [../../guestbook/manifests.yaml]
controllers: {node_healer: {}}
faults:
  - {kind: power_off, target: {pods: "app=guestbook", namespace: guestbook, count: 1}}
deadline: "2x toleration + 15s"
