# FAIL: nobody confirms that the node is off, so its pod stays Terminating and gets no successor.
topology: {etcd: 1, control_plane: 1, workers: 3}
images: {"*": stand_in}
install: [../../guestbook/manifests.yaml]
controllers: {}
faults:
  - {kind: power_off, target: {pods: "app=guestbook", namespace: guestbook, count: 1}}
deadline: "2x toleration + 15s"
