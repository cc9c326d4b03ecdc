# PASS: the budget allows one pod to be evicted at a time.
topology: {etcd: 1, control_plane: 1, workers: 3}
images: {"*": stand_in}
install:
  - ../../guestbook/manifests.yaml
  - object:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: guestbook, namespace: guestbook}
      spec: {minAvailable: 1, selector: {matchLabels: {app: guestbook}}}
faults:
  - {kind: upgrade_cluster, target: all_nodes, to: next}
