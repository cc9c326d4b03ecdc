# The guestbook is whole again soon after one of its nodes returns.
topology: {etcd: 1, control_plane: 1, workers: 3}
images: {"*": stand_in}
install: [./manifests.yaml]
faults:
  - {kind: power_off, target: {pods: "app=guestbook", namespace: guestbook, count: 1}, duration: "2x node_monitor_grace_period"}
expect: {recovered_within: "1x floor + 30s"}
