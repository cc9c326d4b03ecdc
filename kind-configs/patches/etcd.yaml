# For clusters that are upgraded: kubeadm's own probe notices a start only after 10 to 20 seconds.
spec:
  containers:
    - name: etcd
      startupProbe: {initialDelaySeconds: 1, periodSeconds: 1, failureThreshold: 250}
