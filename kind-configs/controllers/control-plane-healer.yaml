# Generated from its addon.cpp: control-plane-healer replaces control-plane and etcd machines, together with their etcd members; for static pods only.
# First create the Secret kube-system/control-plane-healer with these keys, which kustomization.yaml explains:
#   etcd-ca.crt
#   etcd-client.crt
#   etcd-client.key
#   provider
#   provider-token
#   templates.json
apiVersion: v1
kind: ServiceAccount
metadata: {name: control-plane-healer, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "skidpad:control-plane-healer"}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get, patch, delete]}
  - {apiGroups: [""], resources: [pods], verbs: [list, delete]}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
  - {apiGroups: [""], resources: [events], verbs: [create, patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: "skidpad:control-plane-healer"}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "skidpad:control-plane-healer"}
subjects: [{kind: ServiceAccount, name: control-plane-healer, namespace: kube-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: "skidpad:control-plane-healer", namespace: kube-system}
rules:
  - {apiGroups: [""], resources: [configmaps], verbs: [create]}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create]}
  - {apiGroups: [""], resourceNames: [control-plane-healer-state], resources: [configmaps], verbs: [get, update]}
  - {apiGroups: [coordination.k8s.io], resourceNames: [control-plane-healer], resources: [leases], verbs: [get, update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: "skidpad:control-plane-healer", namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: "skidpad:control-plane-healer"}
subjects: [{kind: ServiceAccount, name: control-plane-healer, namespace: kube-system}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {labels: {app: control-plane-healer}, name: control-plane-healer, namespace: kube-system}
spec:
  replicas: 3
  selector: {matchLabels: {app: control-plane-healer}}
  strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}, type: RollingUpdate}
  template:
    metadata: {labels: {app: control-plane-healer}}
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]}]}
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {app: control-plane-healer}}, topologyKey: kubernetes.io/hostname}]
      containers:
        - command:
            - control-plane-healer
            - --provider=$(PROVIDER)
            - --provider-token-file=/etc/control-plane-healer/provider-token
            - --templates=/etc/control-plane-healer/templates.json
            - --bind-address=$(POD_IP)
            - --metrics-port=9100
            - --poll-interval=10s
            - --node-monitor-grace-period=50s
            - --drain-timeout=10m0s
            - --unhealthy-after=5m0s
            - --never-joined-after=10m0s
            - --handover-timeout=1m0s
            - --min-healthy-period=1h0m0s
            - --retry-period=1m0s
            - --max-retry=5
            - --leader-elect=true
            - --leader-elect-lease-duration=15s
            - --leader-elect-renew-deadline=10s
            - --leader-elect-retry-period=2s
            - --etcd-cafile=/etc/control-plane-healer/etcd-ca.crt
            - --etcd-certfile=/etc/control-plane-healer/etcd-client.crt
            - --etcd-keyfile=/etc/control-plane-healer/etcd-client.key
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: PROVIDER, valueFrom: {secretKeyRef: {key: provider, name: control-plane-healer}}}
          image: skidpad
          name: control-plane-healer
          ports: [{containerPort: 9100, name: metrics}]
          readinessProbe: {httpGet: {path: /readyz, port: 9100}, periodSeconds: 1}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true}
          volumeMounts: [{mountPath: /etc/control-plane-healer, name: config}, {mountPath: /tmp, name: temporary}]
      priorityClassName: system-cluster-critical
      securityContext: {runAsGroup: 65532, runAsNonRoot: true, runAsUser: 65532, seccompProfile: {type: RuntimeDefault}}
      serviceAccountName: control-plane-healer
      tolerations: [{effect: NoSchedule, key: node-role.kubernetes.io/control-plane, operator: Exists}]
      volumes: [{name: config, projected: {sources: [{secret: {name: control-plane-healer}}]}}, {emptyDir: {}, name: temporary}]
