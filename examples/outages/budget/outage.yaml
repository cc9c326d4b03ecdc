# FAIL: the budget needs both pods, so their nodes cannot be drained.
topology: {etcd: 1, control_plane: 1, workers: 3}
images: {"*": stand_in}
install:
  - ../../guestbook/manifests.yaml
  - object:
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: guestbook, namespace: guestbook}
      spec: {minAvailable: 2, selector: {matchLabels: {app: guestbook}}}
faults:
  - {kind: upgrade_cluster, target: all_nodes, to: next}
