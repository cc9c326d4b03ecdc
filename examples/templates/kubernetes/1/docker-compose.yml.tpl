etcd:
  image: registry.k8s.io/etcd:3.5.21-0
  command: [etcd, "--listen-metrics-urls=http://0.0.0.0:2381", --snapshot-count=20000]
  {{- if eq .Values.CONSTRAINT_TYPE "required" }}
  labels:
    io.rancher.scheduler.affinity:host_label: etcd=true
  {{- end }}

kubernetes:
  image: registry.k8s.io/kube-apiserver:v1.34.3
  command: [kube-apiserver, --event-ttl=2h]
  {{- if eq .Values.CONSTRAINT_TYPE "required" }}
  labels:
    io.rancher.scheduler.affinity:host_label: orchestration=true
  {{- end }}

controller-manager:
  image: registry.k8s.io/kube-controller-manager:v1.34.3
  command: [kube-controller-manager, --terminated-pod-gc-threshold=1000]
  {{- if eq .Values.CONSTRAINT_TYPE "required" }}
  labels:
    io.rancher.scheduler.affinity:host_label: orchestration=true
  {{- end }}

scheduler:
  image: registry.k8s.io/kube-scheduler:v1.34.3
  command: [kube-scheduler]
  {{- if eq .Values.CONSTRAINT_TYPE "required" }}
  labels:
    io.rancher.scheduler.affinity:host_label: orchestration=true
  {{- end }}

kubelet:
  image: example.com/kubelet:v1.34.3
  command: [kubelet, --healthz-bind-address=0.0.0.0, "--max-pods=${MAX_PODS}"]
  labels:
    io.rancher.scheduler.global: "true"

proxy:
  image: registry.k8s.io/kube-proxy:v1.34.3
  command: [kube-proxy]
  labels:
    io.rancher.scheduler.global: "true"

dashboard:
  image: example.com/dashboard:2
  {{- if eq .Values.CONSTRAINT_TYPE "required" }}
  labels:
    io.rancher.scheduler.affinity:host_label: orchestration=true
  {{- end }}
